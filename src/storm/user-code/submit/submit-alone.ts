/**
 * A program that was started by itself, with `node driver.ts`, submits through `storm-lab submit`. That command runs the program once more,
 * packs the code that it loads, and stops it at the same submission.
 */
import { exitCodes, quoteTypedArg, StormLabError, suggest } from "../../../platform/base/index.ts";
import { createRealRuntime, getSelfCommand } from "../../../runtime/index.ts";

/** Tells `storm-lab submit` which of the program's submissions to make; the earlier ones are done. */
export const submissionVariable = "STORM_LAB_SUBMISSION";

let submissions = 0;

/** Resolves when the cluster has taken it. Throws SL-PROGRAM-ALONE and SL-PROGRAM-SUBMIT. */
export async function submitAlone(name: string): Promise<void> {
  const [, file, ...args] = process.argv;
  if (file === undefined) throw notInFileError(name);
  submissions++;
  const runtime = createRealRuntime({ name: "submit", self: { command: getSelfCommand() } });
  const child = await runtime.processes.spawn({
    program: "storm-lab",
    args: ["submit", file, "--", ...args],
    env: { [submissionVariable]: String(submissions) },
  });
  const { code } = await child.exited;
  if (code !== exitCodes.done) throw submitFailedError(name, file, code);
}

function notInFileError(name: string): StormLabError {
  return new StormLabError({
    code: "SL-PROGRAM-ALONE",
    what: `"${name}" is not submitted: the program is not in a file`,
    why: "its code must be packed for the workers, which load it again",
    hint: suggest("write it into a file: node driver.ts, or {0}", "storm-lab submit driver.ts"),
    exitCode: exitCodes.usage,
  });
}

function submitFailedError(name: string, file: string, code: number | null): StormLabError {
  return new StormLabError({
    code: "SL-PROGRAM-SUBMIT",
    what: `"${name}" is not submitted`,
    why:
      code === null ? `a signal ended storm-lab submit ${file}` : `storm-lab submit ${file} failed; its error is above`,
    hint: suggest(
      "correct what the message names; to run without a cluster: {0}",
      `storm-lab local ${quoteTypedArg(file)}`,
    ),
    exitCode: exitCodes.refused,
  });
}
