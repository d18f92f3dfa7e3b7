/** Runs a program that talks to a cluster, like `storm jar`. Its LocalCluster is replaced: see Submitter.java. */

import {
  type Connection,
  describeAgentLine,
  type JarOptions,
  type JavaContext,
  launchJvm,
  type Program,
  type ProgramEnd,
  type ProgramEvent,
  ProgramOutput,
  parseConnection,
} from "../../../java/index.ts";
import { describeLocalArchive, type Toolchain, writeStandInJar } from "../../../java/toolchain.ts";
import { type Child, type Runtime, Scope } from "../../../runtime/index.ts";
import { listRouteWarnings } from "../../../services/routes.ts";
import {
  buildJarProcess,
  formatLoggingFile,
  type JarProcessOptions,
  listStormJars,
  openClassArchive,
  workerLibrary,
} from "../../../software/index.ts";
import { prepareSharedArchive } from "../jar-launcher/shared-archive.ts";
import { writeLauncher, writeSubmitterLogging } from "../jar-launcher/shared-files.ts";

export interface ProgramContext extends JavaContext<ProgramEvent> {
  /** Stops the program with SIGTERM. */
  readonly signal: AbortSignal;
}

export interface ProgramOptions
  extends Pick<JarOptions, "jvmOptions">,
    Pick<JarProcessOptions, "config" | "overrides"> {
  /** If true, the program inherits standard input and output, and only standard error is reported as events. */
  readonly inheritStdout: boolean;
  /** A JVM that runs the program if it is suitable. Default: none. */
  readonly standby?: MainStandby | null;
  /** Called for each address that the program connects to. */
  readonly onConnection?: (connection: Connection) => void;
}

/** How the JVM for `main` is started. */
export interface MainLaunch {
  readonly program: string;
  readonly args: readonly string[];
  readonly cwd: string;
  readonly output: "terminal" | "pipe";
  readonly handlers: SubmitterListener;
  readonly onOutput: (stream: "stdout" | "stderr", line: string) => void;
}

/** A JVM that is waiting for a program's `main`. Disposing of it stops the JVM. */
export interface MainStandby extends AsyncDisposable {
  /** Passes the program to the JVM. Returns null if the JVM has exited or is unsuitable. Call it at most once. */
  take(launch: MainLaunch): Promise<Child | null>;
}

/** The events of Submitter.java. */
interface SubmitterListener {
  /** A LocalCluster of the program has submitted its first topology to the cluster. */
  onLocalClusterRedirected(): void;
  /** The program is being stopped because it has not submitted anything for a while. */
  onIdle(): void;
}

/** This class is loaded when the jar upload ends. By then, nearly all classes that a submission needs are loaded. */
const uploadedClass = "org/apache/storm/generated/Nimbus$finishFileUpload_result";

export async function runProgram(
  context: ProgramContext,
  program: Program,
  options: ProgramOptions,
): Promise<ProgramEnd> {
  const { runtime, labHome, signal, onEvent } = context;
  const { inheritStdout, jvmOptions = [] } = options;
  const { java, home: stormHome, toolchain, linked, artifacts, run } = program;
  const [jar = run.jar, ...jars] = linked.paths;
  const logging = await writeLoggingOption(runtime, labHome);
  const { library, replacements, afterStorm, archiveOptions } = await planClassPath(toolchain);
  await using scope = new Scope(runtime);
  const archive = await openClassArchive(runtime, archiveOptions);
  scope.defer(archive.finish);
  const { args } = buildJarProcess({
    ...options,
    ...{ jar, jars, artifacts, priorityJars: [...afterStorm, ...linked.priorityJars] },
    home: stormHome,
    library,
    launcher: await writeLauncher(toolchain),
    replacements,
    mainClass: "stormlab.submit.Submitter",
    args: [run.mainClass, ...run.args],
    flags: [...archive.flags, logging, ...program.jvmOptions, ...jvmOptions],
  });

  const output = new ProgramOutput();
  const launch: MainLaunch = {
    program: java,
    args,
    cwd: program.workingFolder,
    output: inheritStdout ? "terminal" : "pipe",
    handlers: {
      onLocalClusterRedirected: () => onEvent({ type: "localClusterRedirected" }),
      onIdle: () => onEvent({ type: "idleProgramEnded" }),
    },
    onOutput: (stream, line) => {
      const connection = describeAgentLine(line);
      onEvent(connection === null ? { type: "output", stream, line } : { type: "connection", text: connection });
      output.add(line);
      const parsed = parseConnection(line);
      if (parsed !== null) options.onConnection?.(parsed);
    },
  };
  const child =
    (await options.standby?.take(launch)) ?? (await launchJvm(runtime, scope, { role: "client", ...launch })).child;
  signal.addEventListener("abort", () => child.signal("SIGTERM"), { signal: scope.signal });
  const { code } = await child.exited;
  for (const text of listRouteWarnings(output.needs.routes)) onEvent({ type: "jarWarning", text });
  return output.summarize(code);
}

/** Writes the Log4j configuration for `main`, and returns the JVM option that selects it. */
export async function writeLoggingOption(runtime: Runtime, labHome: string): Promise<string> {
  return `-Dlog4j.configurationFile=${formatLoggingFile(await writeSubmitterLogging(runtime, labHome))}`;
}

/** Uses the class path and the archive of `local`, unless this Storm gives its clients other jars. */
export async function planClassPath(toolchain: Toolchain) {
  const { runtime, labHome, java, stormHome } = toolchain;
  const submitter = await writeStandInJar(toolchain, "submitter");
  const [all, ofClients] = await Promise.all(
    ["lib", workerLibrary].map((name) => runtime.fs.realPath(`${stormHome}/${name}`)),
  );
  const shared = all === ofClients ? await prepareSharedArchive(toolchain) : null;
  if (shared !== null)
    return {
      library: "lib",
      replacements: shared.replacements,
      afterStorm: [submitter],
      archiveOptions: shared,
    } as const;
  const classPath = [submitter, ...listStormJars(stormHome, workerLibrary)];
  const archiveOptions = { ...describeLocalArchive(labHome, java, classPath), requiredClass: uploadedClass };
  return { library: workerLibrary, replacements: [submitter], afterStorm: [], archiveOptions } as const;
}
