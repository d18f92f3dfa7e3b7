/** Compares the student's saved code with the running topology, and builds the command that replaces it. */
import { isStormLabError } from "../../platform/base/index.ts";
import { digestLabSources, labSourcesKey } from "../../software/lab-folders.ts";
import { findCompileError } from "./compile-error.ts";
import type { CheckContext, StepResult, Submission } from "./lab.ts";
import { findLastEditMs } from "./lab-files.ts";

/** A run number is the time in seconds, cut to six digits. */
const runNumbers = 1_000_000;

/** Returns the arguments of the storm-lab command that compiles the program and replaces its topology. */
export function buildReplaceArgs({ args, needsRunNumber }: Submission, nowMs: number): string[] {
  const runNumber = needsRunNumber === true ? [`${Math.floor(nowMs / 1000) % runNumbers}`] : [];
  return ["submit", ...args, ...runNumber, "--replace"];
}

/**
 * Tells whether the cluster runs older code than the student's files, and compiles code that has not been submitted.
 * A topology that was submitted from another folder is never called outdated.
 */
export async function inspectSavedCode(
  context: CheckContext,
  { topology, args }: Submission,
  stepStartedMs: number,
): Promise<Pick<StepResult, "isCodeOutdated" | "compileError">> {
  const { runtime, folder, cluster } = context;
  const running = await cluster.findTopology(topology).catch((error: unknown) => {
    // The step's own check reports an unreachable cluster.
    if (isStormLabError(error)) return null;
    throw error;
  });
  const submitted = running?.configuration[labSourcesKey];
  const isNew =
    submitted === undefined
      ? (await findLastEditMs(runtime, folder)) > stepStartedMs
      : submitted !== (await digestLabSources(runtime.fs, folder));
  if (!isNew) return {};
  const compileError = await findCompileError(context, args);
  return { isCodeOutdated: submitted !== undefined, ...(compileError !== null && { compileError }) };
}
