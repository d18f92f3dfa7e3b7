/**
 * Runs a Java program that is no topology, such as a client of DRPC or a producer for Kafka,
 * with Storm's jars on its class path.
 */
import {
  formatNeedWarning,
  type JarOptions,
  mainFailed,
  prepareProgram,
  programFailedError,
} from "../../../java/index.ts";
import { type ProgramContext, runProgram } from "./run-program.ts";

export interface ClientOptions extends JarOptions {
  /** The storm.yaml of the user's cluster. Null means Storm's defaults. */
  readonly confFile: string | null;
}

/** Submitter.java then refuses a LocalCluster, since nobody has asked to submit. */
const clientOnly = "-Dstorm-lab.client.only=true";

/**
 * Returns the program's own exit code, or null after an interruption. Throws like `prepareProgram`, and SL-JAR-FAILED.
 */
export async function runJavaClient(context: ProgramContext, options: ClientOptions): Promise<number | null> {
  const prepared = await prepareProgram(context, "run", options);
  await using linked = prepared.linked;
  const [jar = options.jar, ...jars] = linked.paths;
  const { code, errors, need } = await runProgram(context, {
    ...{ java: prepared.java, stormHome: prepared.home, workingFolder: prepared.workingFolder, argv: options.argv },
    ...{ jar, jars, front: linked.front, artifacts: {}, config: options.confFile, overrides: [], inheritStdout: true },
    jvmOptions: [clientOnly, ...(options.jvmOptions ?? [])],
  });
  if (context.signal.aborted) return null;
  if (code === null || errors.startsWith(mainFailed)) throw programFailedError(prepared.run, code, errors, need);
  if (need !== null) context.onEvent({ type: "jarWarning", text: formatNeedWarning(need, "run") });
  return code;
}
