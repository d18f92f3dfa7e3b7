/**
 * Loads a topology file or a program that calls StormSubmitter, packs its code, and submits each topology that it
 * builds.
 */
import {
  checkModuleFile,
  defineTopology,
  openModule,
  packCode,
  type SubmissionArguments,
  submissionVariable,
} from "../user-code/index.ts";
import type { SubmitContext } from "./context.ts";
import { type SubmitFileOptions, type SubmittedFromFile, submitTopology } from "./submit-topology.ts";

/**
 * Submits every topology that the file builds. Each is reported as an event immediately, because the user's program may
 * keep running. Throws SL-TOPOLOGY-NAME-TAKEN, and the errors of loading the file and of nimbus.
 */
export async function submitFile(context: SubmitContext, options: SubmitFileOptions): Promise<SubmittedFromFile[]> {
  const { runtime } = context;
  const { path, args, workingDirectory } = options;
  await checkModuleFile(runtime, path);
  const given: SubmissionArguments = { path, args, workingDirectory };
  const submitted: SubmittedFromFile[] = [];
  const only = Number(runtime.processes.environment[submissionVariable] ?? 0);
  const enough = Promise.withResolvers<void>();
  let received = 0;
  const { build, imports } = await openModule({
    runtime,
    given,
    // The user's program continues after its submit, as with Storm.
    // A worker runs the program again only up to the submit that it needs.
    enough: enough.promise,
    receive: async (submission, record) => {
      received++;
      if (received < only) return;
      const packed = await packCode({ runtime, given, imports: record, build: "program", name: submission.name });
      submitted.push(await submitTopology(context, options, submission, packed));
      if (only === 0) return;
      enough.resolve();
      await new Promise(() => {});
    },
  });
  try {
    if (build !== null) {
      const { name, conf: own = null, topology } = await defineTopology(given, build);
      const packed = await packCode({ runtime, given, imports, build: "function", name });
      submitted.push(await submitTopology(context, options, { name, conf: own, topology }, packed));
    }
  } finally {
    imports.close();
  }
  return submitted;
}
