/** Runs a program that talks to a cluster, like `storm jar`. Its LocalCluster is a stand-in: see Submitter.java. */

import {
  describeConnection,
  ErrorOutput,
  type JarOptions,
  type JavaContext,
  NeedReader,
  type ProgramEvent,
  parseConnection,
  spawnJava,
  type UnmetNeed,
} from "../../../java/index.ts";
import { listJvmOptions, type Toolchain, writeStandInJar } from "../../../java/toolchain.ts";
import { Scope } from "../../../runtime/index.ts";
import { buildJarProcess, formatLoggingFile, type JarProcessOptions, workerLibrary } from "../../../tools/index.ts";
import { writeLauncher, writeSubmitterLogging } from "../jar-launcher/shared-files.ts";

export interface ProgramContext extends JavaContext<ProgramEvent> {
  /** Ends the program with SIGTERM. */
  readonly signal: AbortSignal;
}

export interface ProgramOptions
  extends Pick<Toolchain, "java" | "stormHome">,
    Pick<JarOptions, "argv" | "workingFolder" | "jvmOptions">,
    Pick<JarProcessOptions, "jar" | "jars" | "front" | "artifacts" | "config" | "overrides"> {
  /** True: the program shares this process's standard input and output, and only its errors come as events. */
  readonly inheritStdout: boolean;
}

export interface ProgramResult {
  /** Null means that a signal has ended the program. */
  readonly code: number | null;
  /** The text of its `ErrorOutput`. */
  readonly errors: string;
  readonly need: UnmetNeed | null;
}

/** The events of Submitter.java. */
interface SubmitterListener {
  /** A LocalCluster of the program has submitted its first topology to the cluster. */
  onLocalClusterRedirected(): void;
  /** The program is ended, since it has not submitted for a while. */
  onIdle(): void;
}

export async function runProgram(context: ProgramContext, options: ProgramOptions): Promise<ProgramResult> {
  const { runtime, labHome, signal, onEvent } = context;
  const { java, stormHome, inheritStdout, jvmOptions = [] } = options;
  const toolchain = { runtime, labHome, onEvent, java, stormHome };
  const logging = `-Dlog4j.configurationFile=${formatLoggingFile(await writeSubmitterLogging(runtime, labHome))}`;
  const { args } = buildJarProcess({
    ...options,
    home: stormHome,
    library: workerLibrary,
    launcher: await writeLauncher(toolchain),
    replacements: [await writeStandInJar(toolchain, "submitter")],
    mainClass: "stormlab.submit.Submitter",
    args: options.argv,
    flags: [...(await listJvmOptions(runtime.fs, java, "client", inheritStdout)), logging, ...jvmOptions],
  });

  const errors = new ErrorOutput();
  const needs = new NeedReader();
  await using scope = new Scope(runtime);
  const { child } = await spawnJava<object, SubmitterListener>(runtime, scope, {
    program: java,
    args,
    cwd: options.workingFolder ?? ".",
    output: inheritStdout ? "terminal" : "pipe",
    handlers: {
      onLocalClusterRedirected: () => onEvent({ type: "localClusterRedirected" }),
      onIdle: () => onEvent({ type: "idleProgramEnded" }),
    },
    onOutput: (stream, line) => {
      const connection = parseConnection(line);
      onEvent(
        connection === null
          ? { type: "output", stream, line }
          : { type: "connection", text: describeConnection(connection) },
      );
      errors.add(line);
      needs.add(line);
    },
  });
  signal.addEventListener("abort", () => child.signal("SIGTERM"), { signal: scope.signal });
  const { code } = await child.exited;
  return { code, errors: errors.text, need: needs.first };
}
