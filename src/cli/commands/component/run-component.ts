/** Loads a component and runs it for the worker that has started this process. Errors are reported to that worker. */
import {
  exitCodes,
  interruption,
  isStormLabError,
  messageOf,
  type Runtime,
  StormLabError,
  shellWord,
} from "../../../base/index.ts";
import { type LoadedComponent, loadComponent } from "../../../code/index.ts";
import { inModuleScope } from "../../../executor/index.ts";
import { ComponentProcess, type ErrorWords, Parent } from "../../../multilang/child/index.ts";
import { ShellBolt, ShellSpout } from "../../../multilang/index.ts";
import type { AnyComponent } from "../../../topology/index.ts";
import type { Handshake } from "../../../wire/multilang/index.ts";
import { componentError, publishComponentResults, reportedError } from "../../../worker/index.ts";
import { catchPrints } from "../../author-output.ts";
import type { CommandContext } from "../../command.ts";
import { renderError } from "../../render-error.ts";
import { AuthorWatch } from "../local/author-watch.ts";

export interface ComponentWords {
  readonly file: string;
  readonly id: string;
  readonly args: readonly string[];
}

export async function runComponent(context: CommandContext, { file, id, args }: ComponentWords): Promise<number> {
  const runtime = context.openRuntime({ name: "component" });
  const author = new AuthorWatch<ComponentProcess>(context, (error) => author.run?.fail(error));
  // Standard error also goes to the worker's log.
  const startCatching = () => {
    author.releasePrints = catchPrints(process, (stream, line) => {
      if (stream === "stdout" && author.run !== null) author.run.print(line);
      else context.stderr.write(`${line}\n`);
    });
  };
  startCatching();
  const loading = inModuleScope(() => loadComponent(runtime, file, id, args));
  const loaded = await Promise.race([loading, author.failed]).catch((thrown: unknown) => new NotLoaded(thrown));
  // From now on, standard output belongs to the worker.
  author.releasePrints();
  if (!(loaded instanceof NotLoaded) && isProcess(loaded.component)) return becomeProcess(context, runtime, loaded);
  const parent = new Parent(runtime);
  startCatching();
  try {
    const handshake = await parent.handshake();
    if (handshake !== null) await parent.greet(handshake);
    if (loaded instanceof NotLoaded) throw loadError(loaded.thrown, id, handshake);
    if (handshake === null) throw nobodyTalks(shellWord(file));
    const { component, inAuthorsWords, ...places } = loaded;
    const words = errorWords(inAuthorsWords);
    author.run = new ComponentProcess({ runtime, parent, handshake, component, places, words });
    await using _results = await publishComponentResults(runtime, handshake, author.run, process.ppid);
    const error = await author.run.run(Promise.race([parent.ended, interruption(context.interrupted)]));
    if (error === null) return exitCodes.done;
    context.stderr.write(inAuthorsWords(renderError(error, context.globals, context.stderr)));
    return error.exitCode;
  } catch (thrown) {
    if (parent.isGreeted) parent.say({ command: "error", msg: textOf(thrown) });
    parent.flush();
    throw thrown;
  } finally {
    author.release();
  }
}

class NotLoaded {
  readonly thrown: unknown;

  constructor(thrown: unknown) {
    this.thrown = thrown;
  }
}

/** If the component threw while it was made, the error names it and its task. */
function loadError(thrown: unknown, componentId: string, handshake: Handshake | null): unknown {
  if (isStormLabError(thrown) || handshake === null) return thrown;
  return componentError({ componentId, taskId: handshake.context.taskid, thrown });
}

function isProcess(component: AnyComponent): component is ShellBolt | ShellSpout {
  return component instanceof ShellBolt || component instanceof ShellSpout;
}

/**
 * The component is a program of its own. It inherits this process's input and output, so the worker talks with it directly. Nothing of the
 * worker's input has been read yet.
 */
async function becomeProcess(context: CommandContext, runtime: Runtime, loaded: LoadedComponent): Promise<number> {
  const { words, env, inResources } = (loaded.component as ShellBolt | ShellSpout).command;
  const [program = "", ...args] = words;
  const place = inResources ? { cwd: loaded.resourcesDirectory } : {};
  const child = await runtime.processes.spawn({ program, args, env, ...place, output: "terminal" });
  context.interrupted.addEventListener("abort", () => child.signal("SIGTERM"));
  return (await child.exited).code ?? exitCodes.refused;
}

function errorWords(inAuthorsWords: (text: string) => string): ErrorWords {
  return { failed: componentError, reported: reportedError, textOf: (error) => inAuthorsWords(textOf(error)) };
}

/** Makes a text for the worker's log and for Storm's UI, which have room for a few lines. */
function textOf(thrown: unknown): string {
  if (!isStormLabError(thrown)) return messageOf(thrown);
  const { message, why, trace } = thrown;
  return [message, ...(trace.length > 0 ? trace.map((frame) => `    ${frame}`) : [why])].join("\n");
}

function nobodyTalks(file: string): StormLabError {
  return new StormLabError({
    code: "SL-COMPONENT-ALONE",
    what: {
      en: "standard input ended before a worker had said anything",
      zh: "还没有收到 worker 的消息，标准输入就结束了",
    },
    why: {
      en: "Storm's ShellSpout and ShellBolt start this command, and tell it over standard input what to do",
      zh: "这条命令由 Storm 的 ShellSpout 和 ShellBolt 启动，并从标准输入接收指令",
    },
    hint: {
      en: `to run the whole topology: storm-lab local ${file}`,
      zh: `运行整个 topology：storm-lab local ${file}`,
    },
    exitCode: exitCodes.usage,
  });
}
