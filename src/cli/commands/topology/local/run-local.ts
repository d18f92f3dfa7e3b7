/**
 * Runs a topology and shows it: as a live table on a terminal, else as plain lines.
 * With JSON output it prints one object at the end.
 */

import {
  escapeControls,
  formatProgramWords,
  isStormLabError,
  joinCommands,
  quoteTypedArg,
} from "../../../../platform/base/index.ts";
import { findMovedServers, type Runtime, Scope, type Timer, waitForAbort } from "../../../../runtime/index.ts";
import { servicePorts } from "../../../../services/index.ts";
import { labRunVariable } from "../../../../software/local-runs.ts";
import { debuggerConf, parseOverrides } from "../../../../storm/conf/index.ts";
import {
  type LocalRun,
  loadLocalRun,
  type ProgressOptions,
  runToCompletion,
  type Until,
} from "../../../../storm/local/index.ts";
import { lossKinds } from "../../../../storm/topology/index.ts";
import { createZeromqLinks } from "../../../../storm/transport/index.ts";
import { LocalRunWatch } from "../../../../storm/user-code/index.ts";
import type { CommandContext } from "../../../command.ts";
import { getShellCommand, isInDashboard } from "../../../shell.ts";
import { captureOutput } from "../../../user-code-output.ts";
import type { CommandTranslator } from "../../shared/texts.ts";
import { listOwnTopics } from "../kafka-sources.ts";
import { listSettingWords, type ProgramSettings, workersMax } from "../program-options.ts";
import { showHang, watchLocalRun } from "./blocked-loop.ts";
import { reportGraph, type Transcript } from "./lab-problems.ts";
import { waitForNodeDebugger } from "./local-debugger.ts";
import { warnOfLoss } from "./losses.ts";
import { MistakeWarnings } from "./mistake-warnings.ts";
import { toNamedRun } from "./named-run.ts";
import { renderProgress, renderWatermarks } from "./report-text.ts";
import { endRun, Screen } from "./screen.ts";
import { guardClusterStores } from "./store-guard.ts";
import { UserCodeGuard } from "./user-code-guard.ts";
import { printStayEvent } from "./waiting.ts";

export interface LocalArgs extends ProgramSettings {
  readonly file: string;
  readonly args: readonly string[];
  /** True means that `file` is a jar, a Java source or a folder of them. Default: false. */
  readonly isJava?: boolean;
  /** Resets the states that are stored in a database. Default: false. */
  readonly fresh?: boolean;
  /** True for a run started by `dev`, which suggests no further commands at the end. Default: false. */
  readonly isDev?: boolean;
  /** When the run ends. By default, a topology that reads Kafka keeps running. */
  readonly until?: Until | undefined;
  /** True means that the run first waits for a debugger. Default: false. */
  readonly opensDebugger?: boolean;
  /** Gets a copy of the output. Default: none. */
  readonly transcript?: Transcript;
}

/** Starts the run, or returns null if it has already ended. Calling `onBusy` suppresses the slow-start notice. */
export type RunLoader = (screen: Screen, runtime: Runtime, onBusy: () => void) => Promise<LocalRun | null>;

const redrawMs = 500;
/** The interval between reads of the results, which may be large. */
const resultsMs = 2000;
/** The maximum number of entries read from each task for the final table. JSON output has no such limit. */
const finalEntriesMax = 100_000;
const plainLineMs = 2000;
/**
 * The delay before the user is told to send records. Trident reads its topics' end offsets just after `open`, and would
 * skip records that were sent earlier.
 */
const readyMs = 500;
/** The delay before the slow-start notice. It is longer for Java. */
const slowMs = 5000;
const slowJavaMs = 20_000;

/** Runs a topology locally. `load` starts programs that are not topology files. */
export async function runLocal(context: CommandContext, localArgs: LocalArgs, load?: RunLoader): Promise<void> {
  if (load !== undefined) return showRun(context, localArgs, load);
  const runtime = context.openRuntime({ name: "local" });
  const refused = new AbortController();
  await using scope = new Scope(runtime);
  await findMovedServers(servicePorts);
  await guardClusterStores(runtime, scope, localArgs, (error) => refused.abort(error));
  const interrupted = AbortSignal.any([context.interrupted, refused.signal]);
  // The refusal replaces the connection error that it causes.
  await showRun({ ...context, interrupted }, localArgs).finally(() => refused.signal.throwIfAborted());
}

async function showRun(context: CommandContext, localArgs: LocalArgs, load?: RunLoader): Promise<void> {
  const runtime = context.openRuntime({
    name: "local",
    ...(!localArgs.isJava && countWorkers(localArgs) > 1 ? { links: createZeromqLinks() } : {}),
  });
  const screen = new Screen(context, runtime.timers, localArgs.transcript);
  if (load === undefined && localArgs.opensDebugger)
    await waitForNodeDebugger(runtime, screen, countWorkers(localArgs));
  const userCodeGuard = new UserCodeGuard<LocalRun>(context, () => screen.restore());
  const { globals, stdout } = context;
  // Capture output only for a topology file, because other programs run in a separate process.
  if (load === undefined && (globals.output !== "text" || stdout.interactive || localArgs.transcript !== undefined))
    userCodeGuard.releasePrints = captureOutput(process, screen.printed);
  if (load === undefined) watchLocalRun(context, screen, runtime.timers, () => userCodeGuard.run?.conf);
  const slowAfterMs = load === undefined ? slowMs : slowJavaMs;
  const slow = reportWhenSlow(runtime, screen, slowAfterMs, () => screen.t("toBeLoaded", { file: localArgs.file }));
  const endLoading = () => {
    slow.cancel();
    context.status.end();
  };
  // A program that controls its own LocalCluster counts as loaded, although its top-level code is still running.
  void new LocalRunWatch().waitForRun().then(endLoading);
  // The module's top-level code may wait for something that never comes.
  // Without this timer, Node would then end the process.
  const alive = runtime.timers.every(slowMs, () => {});
  try {
    const run = await Promise.race([
      (load ?? loadFile(context, localArgs))(screen, runtime, () => slow.cancel()),
      userCodeGuard.failed,
      waitForAbort(context.interrupted).then(() => null),
    ]);
    if (run === null) {
      if (context.interrupted.aborted) screen.printNote(screen.t("stoppedBeforeLoaded"));
      return;
    }
    endLoading();
    userCodeGuard.run = run;
    run.completed.catch(() => {
      userCodeGuard.hasFailed = true;
    });
    const shown = context.globals.output === "text" ? toNamedRun(run) : run;
    reportGraph(context, localArgs.transcript, shown);
    screen.begin(shown);
    await runToItsEnd(context, { runtime, run: shown, screen, localArgs });
  } catch (error) {
    // The program has already run its topology itself.
    if (isStormLabError(error, "SL-PROGRAM-RAN-ITSELF")) return;
    throw error;
  } finally {
    slow.cancel();
    alive.cancel();
    userCodeGuard.release();
  }
}

function loadFile(context: CommandContext, localArgs: LocalArgs): RunLoader {
  return async (screen, runtime) => {
    const conf = parseOverrides(localArgs.overrides);
    const run = await loadLocalRun({
      runtime,
      ...localArgs,
      ...(localArgs.opensDebugger
        ? { workers: 1, conf: { ...conf, ...debuggerConf } }
        : { workers: countWorkers(localArgs), conf }),
      workerCommand: "local-worker",
      onError: (error) => screen.printError(error),
      onWarning: (text) => screen.printWarning(text),
      onOutput: screen.printed,
      onHang: (hang) => showHang(context, screen, hang),
    });
    const topics = localArgs.request.services.includes("kafka") === true ? listOwnTopics(run.kafkaSources ?? []) : [];
    try {
      if (topics.length > 0)
        await (await import("../../../../services/servers.ts")).createServiceClient(runtime).provideTopics(topics);
    } catch (error) {
      await run.stop();
      throw error;
    }
    return run;
  };
}

interface LocalRunContext {
  readonly runtime: Runtime;
  readonly run: LocalRun;
  readonly screen: Screen;
  readonly localArgs: LocalArgs;
}

async function runToItsEnd(context: CommandContext, runContext: LocalRunContext): Promise<void> {
  const { globals, interrupted } = context;
  const { runtime, run, screen, localArgs } = runContext;
  const slow = reportWhenSlow(runtime, screen, slowMs, () =>
    screen.t("toOpen", { components: run.describePending()[screen.t.language] }),
  );
  void waitForAbort(interrupted).then(() => slow.cancel());
  const mistakes = new MistakeWarnings(run.name, screen);
  let announcement = null as Timer | null;
  const abandon = () => {
    slow.cancel();
    announcement?.cancel();
    screen.restore();
  };
  const { report, seconds, closeError } = await runToCompletion(runtime, run, {
    signal: interrupted,
    progress: globals.output === "text" ? showProgress(run, screen, mistakes) : null,
    ...(globals.output === "text" ? { entriesMax: finalEntriesMax } : {}),
    onOpen: () => {
      slow.cancel();
      // Do not announce a run as ready if a component failed in `open`.
      announcement = runtime.timers.after(readyMs, () => announceWaiting(run, screen));
    },
    onFailure: abandon,
  });
  announcement?.cancel();
  try {
    if (report === null) screen.printNote(screen.t("stoppedBeforeOpen", { seconds: seconds.toFixed(1) }));
    else {
      const hasMistake = mistakes.printAll(report, !interrupted.aborted);
      const last = [screen.t(interrupted.aborted ? "stoppedAfter" : "doneIn", { seconds: seconds.toFixed(1) }), ""];
      // Show the watermarks only if windows may still be open: after Ctrl-C, or for a Java program.
      const watermarks = interrupted.aborted || localArgs.isJava ? renderWatermarks(report.components, screen.t) : [];
      endRun(context, { live: screen.live, flow: run.flow, transcript: localArgs.transcript }, report, seconds, [
        ...watermarks,
        ...last,
      ]);
      if (!interrupted.aborted && !hasMistake) printNextCommands(context, localArgs, screen.t);
      for (const [component, { counters }] of Object.entries(report.components))
        for (const kind of lossKinds) warnOfLoss(context, { kind, component, count: counters[kind] ?? 0 });
    }
    if (closeError === null) return;
    // Errors are normally suppressed after an interruption, but this one comes from user code, so print it.
    if (interrupted.aborted) screen.printError(closeError);
    throw closeError;
  } catch (error) {
    abandon();
    throw error;
  }
}

function announceWaiting({ isUnbounded, kafkaSources = [] }: LocalRun, screen: Screen): void {
  const topics = [...new Set(kafkaSources.flatMap((source) => source.topics))];
  if (isUnbounded !== true || topics.length === 0) return;
  printStayEvent(screen, { type: "waiting", topics, startingTasks: 0 }, listOwnTopics(kafkaSources).length > 0);
}

/** The note is not a warning, which a lab would quote as the fault of the program: the machine may just be slow. */
function reportWhenSlow(runtime: Runtime, screen: Screen, afterMs: number, what: () => string): Timer {
  return runtime.timers.after(afterMs, () =>
    screen.printNote(screen.t("stillWaiting", { seconds: afterMs / 1000, what: escapeControls(what()) })),
  );
}

function showProgress({ flow }: LocalRun, screen: Screen, mistakes: MistakeWarnings): ProgressOptions {
  const { live } = screen;
  if (live !== null)
    return {
      intervalMs: redrawMs,
      resultsIntervalMs: resultsMs,
      onProgress: (report, seconds) => {
        mistakes.printNew(report);
        live.draw(report, seconds);
      },
    };
  let lastCounts = "";
  let lastWatermarks: readonly string[] = [];
  return {
    intervalMs: plainLineMs,
    resultsIntervalMs: null,
    onProgress: (report, seconds) => {
      const { components } = report;
      mistakes.printNew(report);
      const counts = renderProgress(components, flow, 0, screen.t);
      // Repeating an unchanged line would scroll away a warning, or the command that the user must type.
      if (counts !== lastCounts) screen.printNote(renderProgress(components, flow, seconds, screen.t));
      lastCounts = counts;
      const watermarks = renderWatermarks(components, screen.t);
      for (const line of watermarks) if (!lastWatermarks.includes(line)) screen.printNote(line);
      lastWatermarks = watermarks;
    },
  };
}

/** The suggestions are not part of the run's output, so a lab's check and its report never get them. */
function printNextCommands({ globals, stdout }: CommandContext, localArgs: LocalArgs, t: CommandTranslator): void {
  const isRunByLab = process.env[labRunVariable] !== undefined;
  if (globals.output !== "text" || localArgs.isDev === true || isInDashboard() || isRunByLab) return;
  const lines = nextCommands(localArgs, t).flatMap(([what, command]) => [`  ${what}`, `    ${command}`]);
  stdout.write(`${[`${t("next")}:`, ...lines].join("\n")}\n`);
}

/** Returns the number of workers that the user has asked for, or 1. */
export function countWorkers({ overrides }: LocalArgs): number {
  const given = parseOverrides(overrides)["topology.workers"];
  return typeof given === "number" ? Math.min(given, workersMax) : 1;
}

function nextCommands(localArgs: LocalArgs, t: CommandTranslator): Array<readonly [string, string]> {
  const { file, args, isJava, words, request } = localArgs;
  const program = getShellCommand();
  if (isJava) {
    const services = request.services.length > 0 ? ` --with ${request.services.join(",")}` : "";
    const settings = listSettingWords({ request: { ...request, services: [] }, words });
    const commands = [`${program} up${services}`, `${program} submit ${formatProgramWords([...settings, file], args)}`];
    return [[t("onCluster"), joinCommands(commands, process.env)]];
  }
  // Leave out `--workers N`, because one hint sets it and the other does not need it.
  const settings = listSettingWords(localArgs).filter((word, at, all) => ![word, all[at - 1]].includes("--workers"));
  const formatRerun = (...options: string[]) =>
    `${program} local ${formatProgramWords([...settings, file, ...options], args)}`;
  const next: Array<readonly [string, string]> = [];
  if (countWorkers(localArgs) === 1) next.push([t("inWorkers"), formatRerun("--workers", "2")]);
  next.push([t("asJson"), formatRerun("--output", "json")]);
  const starter = file.replace(/(?<=^|\/)solution(?=\/topology\.ts$)/, "starter");
  // Suggest the starter without the user's arguments, because it prints too much for a long input.
  if (starter !== file) next.push([t("beginners"), `${program} local ${quoteTypedArg(starter)}`]);
  return next;
}
