/** Runs `storm-lab local APP.jar CLASS`, and displays the program's progress. */

import { predictLaunch } from "../../../../java/build/index.ts";
import { TraceFilter } from "../../../../java/index.ts";
import { escapeControls, exitCodes } from "../../../../platform/base/index.ts";
import { relative } from "../../../../platform/base/paths.ts";
import { getLabHome } from "../../../../runtime/index.ts";
import { labRunVariable, recordLocalRun } from "../../../../software/local-runs.ts";
import { parseOverrides } from "../../../../storm/conf/index.ts";
import {
  debugLimit,
  type JavaProgram,
  type LocalStandby,
  planDebugging,
  prepareLocalJar,
  startLocalStandby,
} from "../../../../storm/java/local/index.ts";
import type { CommandContext } from "../../../command.ts";
import { printBuildEvent } from "../../shared/java-output.ts";
import { badOptionError } from "../../shared/option-values.ts";
import { warn } from "../../shared/texts.ts";
import { prepareJavaProgram, readJvmOptions } from "../java-build.ts";
import { listSettingWords } from "../program-options.ts";
import { reportProblem } from "./lab-problems.ts";
import { announceJavaDebugger, openJavaDebugger } from "./local-debugger.ts";
import { warnOfLoss } from "./losses.ts";
import { ProgramServices } from "./program-services.ts";
import { countWorkers, type LocalArgs, type RunLoader, runLocal } from "./run-local.ts";
import { printStayEvent } from "./waiting.ts";

/** The number of slots in Storm's LocalCluster. */
const localSlots = 6;

/**
 * Starts the JVM ahead of `runLocalJar`. Returns null if that is not possible; `runLocalJar` then starts the JVM
 * itself, and reports any error.
 */
export async function startStandby(
  context: CommandContext,
  { file: path, args: argv, overrides, request, libraries, until, opensDebugger }: LocalArgs,
): Promise<LocalStandby | null> {
  // These runs need JVM options that depend on the program, so the JVM cannot start early.
  if (request.services.length > 0 || until === "ctrl-c") return null;
  const runtime = context.openRuntime({ name: "local", level: "error", keepsFilesPrivate: true });
  const options = {
    stormHome: libraries.stormHome,
    jvmOptions: readJvmOptions(),
    conf: parseOverrides(overrides),
    ...(path.endsWith(".jar") ? null : await predictLaunch(runtime.fs, { command: "local", path, argv })),
  };
  if (opensDebugger || planDebugging(options, null) !== null) return null;
  return startLocalStandby({ runtime, labHome: getLabHome() }, options).catch(() => null);
}

/**
 * Runs a jar, source file or folder, and returns the exit code. `args` is the main class (optional for sources) and its
 * arguments. Unless a standby is `given`, the JVM starts while the sources compile.
 */
export async function runLocalJar(
  context: CommandContext,
  localArgs: LocalArgs,
  given: LocalStandby | null = null,
): Promise<number> {
  const { file: path, args: argv, overrides, transcript } = localArgs;
  requireSlots(localArgs);
  const conf = parseOverrides(overrides);
  const runtime = context.openRuntime({ name: "local", level: "error", keepsFilesPrivate: true });
  const isRunByLab = process.env[labRunVariable] !== undefined;
  // A run with a transcript is already recorded.
  await using _record =
    isRunByLab || transcript !== undefined ? null : await recordLocalRun(runtime, getLabHome(), path);
  await using standby = given ?? (path.endsWith(".jar") ? null : await startStandby(context, localArgs));
  await using services = new ProgramServices(context, localArgs);
  await using relay = localArgs.opensDebugger ? await openJavaDebugger(runtime) : null;
  let program: JavaProgram | null = null;
  let traces = null as TraceFilter | null;
  let hasGivenUp = false;
  const load: RunLoader = async (screen, _, onBusy) => {
    const built = await prepareJavaProgram(context, runtime, {
      command: "local",
      path,
      argv,
      ...localArgs.libraries,
      options: listSettingWords(localArgs),
    });
    const debugging = planDebugging({ conf, jvmOptions: readJvmOptions() }, relay?.jvmPort ?? null);
    traces = new TraceFilter(built.argv[0] ?? "", context.globals.verbose, (line) => screen.printed("stderr", line));
    const prepared = await prepareLocalJar(
      { runtime, labHome: getLabHome(), onEvent: (event) => printBuildEvent(context, event) },
      {
        ...built,
        standby,
        conf,
        until: localArgs.until,
        ...debugging,
        provide: (needs) => services.provide({ runtime, screen, needs, folder: built.workingFolder, onBusy }),
        onStaying: (event) => printStayEvent(screen, event, services.isKafkaHere),
        onConnection: (text) => screen.printNote(escapeControls(text[screen.t.language])),
        onOutput: (stream, line) => (stream === "stderr" ? traces?.add(line) : screen.printed(stream, line)),
        onEnding: ({ isComplete, isTimeLimit = false, reason }) => {
          hasGivenUp ||= isTimeLimit;
          if (isTimeLimit && transcript !== undefined) transcript.isConclusive = false;
          if (isComplete) screen.printNote(reason[screen.t.language]);
          else screen.printWarning(reason);
        },
        onWarning: (text) => (traces?.isFailing ? undefined : screen.printWarning(text)),
        onOpenPort: (port) => screen.printNote(`! ${screen.t("opensZooKeeper", { port })}`),
      },
    );
    program = prepared.program;
    // The user pressed Ctrl-C during startup.
    if (context.interrupted.aborted) return program.stop().then(() => null);
    screen.printNote(screen.t("startsStorm", { program: prepared.mainClass }));
    const folder = relative(".", built.workingFolder ?? ".");
    if (folder !== "") screen.printNote(screen.t("worksIn", { folder }));
    if (debugging !== null) {
      onBusy();
      announceJavaDebugger(screen, relay?.port ?? null);
    }
    const run = await program.run();
    if (run?.conf?.["topology.debug"] === true) screen.printNote(screen.t("debugLimit", debugLimit));
    return run;
  };
  try {
    await runLocal(context, { ...localArgs, isJava: true }, load);
    await printLastWarnings(context, localArgs, program);
  } catch (error) {
    traces?.noteError(error);
    // After a lab's timeout, errors such as "no spout has emitted" are only a consequence of the timeout.
    if (!(isRunByLab && hasGivenUp)) throw error;
  } finally {
    // Stop the program here too, because Ctrl-C may arrive before it has submitted a topology.
    await (program as JavaProgram | null)?.stop();
    traces?.flush();
  }
  return isRunByLab && hasGivenUp ? exitCodes.deadline : exitCodes.done;
}

function requireSlots(localArgs: LocalArgs): void {
  const workers = countWorkers(localArgs);
  if (workers > localSlots)
    throw badOptionError("--workers", `${workers}`, {
      en: `at most ${localSlots} when running Java without a cluster`,
      zh: `不超过 ${localSlots} 的数（不使用集群的 Java）`,
    });
}

async function printLastWarnings(
  context: CommandContext,
  { transcript }: LocalArgs,
  program: JavaProgram | null,
): Promise<void> {
  // A run that Ctrl-C has ended has not checked its windows yet.
  program?.checkWindows();
  if (program !== null) warnOfLoss(context, program.lateLoss);
  // Repeat the first warning, because it may have scrolled off the screen.
  const problem = await program?.describeFirstProblem();
  if (!problem) return;
  warn(context, escapeControls(problem[context.globals.language]));
  reportProblem(context, transcript, { ...problem, severity: "exception" });
}
