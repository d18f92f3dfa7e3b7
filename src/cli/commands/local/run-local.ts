/** Runs a topology and shows it: as a live table on a terminal, else as plain lines. With JSON output it prints one object at the end. */
import {
  interruption,
  isSingleFile,
  isStormLabError,
  type Runtime,
  shellWord,
  type Timer,
  visibleText,
} from "../../../base/index.ts";
import { type LocalRun, loadLocalRun, type ProgressOptions, runToCompletion } from "../../../local/index.ts";
import { zeromqLinks } from "../../../transport/index.ts";
import { catchPrints } from "../../author-output.ts";
import type { CommandContext } from "../../command.ts";
import type { CommandSay } from "../texts.ts";
import { AuthorWatch } from "./author-watch.ts";
import { showHang, watchLocalRun } from "./blocked-loop.ts";
import { progressLine } from "./report-text.ts";
import { endRun, Screen } from "./screen.ts";

export interface LocalWords {
  readonly file: string;
  readonly args: readonly string[];
  readonly workers: number;
}

/** Starts what runs. Null: it has already ended. */
export type Load = (screen: Screen, runtime: Runtime) => Promise<LocalRun | null>;

const redrawMs = 500;
/** How often results are read, since they may be large. */
const resultsMs = 2000;
const plainLineMs = 2000;
/** After this time, storm-lab says what it is waiting for. Java takes longer to start. */
const slowMs = 5000;
const slowJavaMs = 20_000;

/** `load`: for programs that are no topology files. */
export async function runLocal(context: CommandContext, words: LocalWords, load?: Load): Promise<void> {
  const runtime = context.openRuntime({ name: "local", ...(words.workers > 1 ? { links: zeromqLinks() } : {}) });
  const screen = new Screen(context, runtime.timers);
  const author = new AuthorWatch<LocalRun>(context, () => screen.restore());
  const { globals, stdout } = context;
  if (globals.output !== "text" || stdout.interactive) author.releasePrints = catchPrints(process, screen.printed);
  if (load === undefined) watchLocalRun(context, screen, runtime.timers, () => author.run?.conf);
  const patienceMs = load === undefined ? slowMs : slowJavaMs;
  const slow = tellWhenSlow(runtime, screen, patienceMs, () => screen.say("toBeLoaded", { file: words.file }));
  // The module's top-level code may wait for something that never comes. Without this timer, Node would then end the process.
  const alive = runtime.timers.every(slowMs, () => {});
  try {
    const run = await Promise.race([
      (load ?? loadFile(context, words))(screen, runtime),
      author.failed,
      interruption(context.interrupted).then(() => null),
    ]);
    if (run === null) {
      if (context.interrupted.aborted) screen.note(screen.say("stoppedBeforeLoaded"));
      return;
    }
    slow.cancel();
    author.run = run;
    run.completed.catch(() => {
      author.hasFailed = true;
    });
    screen.begin(run);
    await runToItsEnd(context, { runtime, run, screen, words });
  } catch (error) {
    // The program has already run its topology itself.
    if (isStormLabError(error, "SL-PROGRAM-RAN-ITSELF")) return;
    throw error;
  } finally {
    slow.cancel();
    alive.cancel();
    author.release();
  }
}

function loadFile(context: CommandContext, words: LocalWords): Load {
  return (screen, runtime) =>
    loadLocalRun({
      runtime,
      ...words,
      workerCommand: "local-worker",
      onError: (error) => screen.error(error),
      onOutput: screen.printed,
      onHang: (hang) => showHang(context, screen, hang),
    });
}

interface Scene {
  readonly runtime: Runtime;
  readonly run: LocalRun;
  readonly screen: Screen;
  readonly words: LocalWords;
}

async function runToItsEnd(context: CommandContext, scene: Scene): Promise<void> {
  const { globals, interrupted } = context;
  const { runtime, run, screen, words } = scene;
  const slow = tellWhenSlow(runtime, screen, slowMs, () => screen.say("toOpen", { components: run.awaited() }));
  void interruption(interrupted).then(() => slow.cancel());
  const abandon = () => {
    slow.cancel();
    screen.restore();
  };
  const { report, seconds, closeError } = await runToCompletion(runtime, run, {
    signal: interrupted,
    progress: globals.output === "text" ? showProgress(run, screen) : null,
    onOpen: () => slow.cancel(),
    onFailure: abandon,
  });
  try {
    if (report === null) screen.note(screen.say("stoppedBeforeOpen", { seconds: seconds.toFixed(1) }));
    else {
      const last = lastLines(words, run, seconds, interrupted.aborted, screen.say);
      endRun(context, { live: screen.live, flow: run.flow }, report, seconds, last);
    }
    if (closeError === null) return;
    // After an interruption, errors of the command are not shown. This one is the author's, so it is shown here.
    if (interrupted.aborted) screen.error(closeError);
    throw closeError;
  } catch (error) {
    abandon();
    throw error;
  }
}

function tellWhenSlow(runtime: Runtime, screen: Screen, afterMs: number, what: () => string): Timer {
  return runtime.timers.after(afterMs, () =>
    screen.note(`! ${screen.say("stillWaiting", { seconds: afterMs / 1000, what: visibleText(what()) })}`),
  );
}

function showProgress({ flow }: LocalRun, screen: Screen): ProgressOptions {
  const { live } = screen;
  if (live !== null)
    return {
      intervalMs: redrawMs,
      resultsIntervalMs: resultsMs,
      onProgress: (report, seconds) => live.draw(report, seconds),
    };
  return {
    intervalMs: plainLineMs,
    resultsIntervalMs: null,
    onProgress: ({ components }, seconds) => screen.note(progressLine(components, flow, seconds, screen.say)),
  };
}

function lastLines(words: LocalWords, run: LocalRun, seconds: number, isStopped: boolean, say: CommandSay): string[] {
  const lines = [say(isStopped ? "stoppedAfter" : "doneIn", { seconds: seconds.toFixed(1) }), ""];
  if (isStopped) return lines;
  if (run.hasOwnCluster === true) return [...lines, say("ownCluster")];
  return [
    ...lines,
    `${say("next")}:`,
    ...nextCommands(words, say).flatMap(([what, command]) => [`  ${what}`, `    ${command}`]),
  ];
}

function nextCommands({ file, args, workers }: LocalWords, say: CommandSay): Array<readonly [string, string]> {
  const program = isSingleFile() ? shellWord(process.execPath) : "npx storm-lab";
  const line = [file, ...args].map(shellWord).join(" ");
  if (file.endsWith(".jar")) return [[say("onCluster"), `${program} up && ${program} submit ${line}`]];
  const again = `${program} local ${line}`;
  const next: Array<readonly [string, string]> = [];
  if (workers === 1) next.push([say("inWorkers"), `${again} --workers 2`]);
  next.push([say("asJson"), `${again} --output json`]);
  const starter = file.replace(/(?<=^|\/)solution(?=\/topology\.ts$)/, "starter");
  // The tutorial's version runs with its own short text, since it prints too much for a long one.
  if (starter !== file) next.push([say("tutorials"), `${program} local ${shellWord(starter)}`]);
  return next;
}
