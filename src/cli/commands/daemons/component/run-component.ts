/** Loads a component and runs it for the worker that has started this process. Errors are reported to that worker. */
import { hostname } from "node:os";
import {
  exitCodes,
  getErrorMessage,
  isStormLabError,
  quoteTypedArg,
  type StormLabError,
  suggest,
} from "../../../../platform/base/index.ts";
import type { Handshake } from "../../../../platform/wire/multilang/index.ts";
import { type Runtime, waitForAbort } from "../../../../runtime/index.ts";
import { runInModuleScope } from "../../../../storm/executor/index.ts";
import { ComponentProcess, type ErrorFormatter, Parent } from "../../../../storm/multilang/child/index.ts";
import { ShellBolt, ShellSpout } from "../../../../storm/multilang/index.ts";
import type { AnyComponent } from "../../../../storm/topology/index.ts";
import { type LoadedComponent, loadComponent } from "../../../../storm/user-code/index.ts";
import { openComponentWorker } from "../../../../storm/worker/component-worker.ts";
import { componentError, publishComponentResults, reportedError } from "../../../../storm/worker/index.ts";
import type { CommandContext } from "../../../command.ts";
import { renderError } from "../../../render-error.ts";
import { captureOutput } from "../../../user-code-output.ts";
import { componentAloneError } from "../../shared/errors.ts";
import { UserCodeGuard } from "../../topology/local/user-code-guard.ts";

export interface ComponentArgs {
  readonly file: string;
  readonly id: string;
  readonly args: readonly string[];
}

export async function runComponent(context: CommandContext, { file, id, args }: ComponentArgs): Promise<number> {
  const runtime = context.openRuntime({ name: "component" });
  const userCodeGuard = new UserCodeGuard<ComponentProcess>(context, (error) => userCodeGuard.run?.fail(error));
  // Forward the output of user code to the worker. The worker also logs this process's standard error.
  const startCatching = () => {
    userCodeGuard.releasePrints = captureOutput(process, (stream, line) => {
      if (stream === "stdout" && userCodeGuard.run !== null) userCodeGuard.run.print(line);
      else context.stderr.write(`${line}\n`);
    });
  };
  startCatching();
  const loading = runInModuleScope(() => loadComponent(runtime, file, id, args));
  const loaded = await Promise.race([loading, userCodeGuard.failed]).catch(
    (thrown: unknown) => new LoadFailure(thrown),
  );
  // From now on, standard output belongs to the worker.
  userCodeGuard.releasePrints();
  if (!(loaded instanceof LoadFailure) && isProcess(loaded.component)) return runAsSubprocess(context, runtime, loaded);
  const parent = new Parent(runtime);
  startCatching();
  try {
    const handshake = await parent.readHandshake();
    if (handshake !== null) await parent.sendPid(handshake);
    if (loaded instanceof LoadFailure) throw loadError(loaded.thrown, id, handshake);
    if (handshake === null) throw noParentProcessError(quoteTypedArg(file));
    const { component, topology, mapUserPaths, ...directories } = loaded;
    const errors = createErrorFormatter(mapUserPaths);
    await using worker = await openComponentWorker(runtime, handshake, topology.description, hostname());
    userCodeGuard.run = new ComponentProcess({
      runtime,
      parent,
      handshake: worker.handshake,
      worker: worker.identity,
      component,
      topology,
      directories,
      errors,
    });
    await using _results = await publishComponentResults(runtime, handshake, userCodeGuard.run, process.ppid);
    const error = await userCodeGuard.run.run(Promise.race([parent.ended, waitForAbort(context.interrupted)]));
    if (error === null) return exitCodes.done;
    context.stderr.write(mapUserPaths(renderError(error, { ...context.globals, output: "text" }, context.stderr)));
    return error.exitCode;
  } catch (thrown) {
    if (parent.isGreeted) parent.send({ command: "error", msg: describeThrown(thrown) });
    parent.flush();
    throw thrown;
  } finally {
    userCodeGuard.release();
  }
}

class LoadFailure {
  readonly thrown: unknown;

  constructor(thrown: unknown) {
    this.thrown = thrown;
  }
}

/** Wraps an exception from the component's constructor in an error that names the component and its task. */
function loadError(thrown: unknown, componentId: string, handshake: Handshake | null): unknown {
  if (isStormLabError(thrown) || handshake === null) return thrown;
  return componentError({ componentId, taskId: handshake.context.taskid, thrown });
}

function isProcess(component: AnyComponent): component is ShellBolt | ShellSpout {
  return component instanceof ShellBolt || component instanceof ShellSpout;
}

/**
 * Runs a component that is a separate program. It inherits this process's stdin, which is still unread, and stdout, so
 * the worker communicates with it directly.
 */
async function runAsSubprocess(context: CommandContext, runtime: Runtime, loaded: LoadedComponent): Promise<number> {
  const { args: commandLine, env, inResources } = (loaded.component as ShellBolt | ShellSpout).command;
  const [program = "", ...args] = commandLine;
  const cwdOption = inResources ? { cwd: loaded.resourcesDirectory } : {};
  const child = await runtime.processes.spawn({ program, args, env, ...cwdOption, output: "terminal" });
  context.interrupted.addEventListener("abort", () => child.signal("SIGTERM"));
  return (await child.exited).code ?? exitCodes.refused;
}

function createErrorFormatter(mapToUserSource: (text: string) => string): ErrorFormatter {
  return {
    toFatalError: componentError,
    toReportedError: reportedError,
    format: (error) => mapToUserSource(describeThrown(error)),
  };
}

/** Formats an error in a few lines, for the worker's log and Storm's UI. */
function describeThrown(thrown: unknown): string {
  if (!isStormLabError(thrown)) return getErrorMessage(thrown);
  const { message, why, trace } = thrown;
  return [message, ...(trace.length > 0 ? trace.map((frame) => `    ${frame}`) : [why])].join("\n");
}

function noParentProcessError(file: string): StormLabError {
  return componentAloneError({
    what: {
      en: "standard input was closed before any request arrived from a worker",
      zh: "尚未收到 worker 的消息，标准输入即已关闭",
    },
    why: {
      en: "this command is started by Storm's ShellSpout or ShellBolt, which sends requests on standard input",
      zh: "这条命令由 Storm 的 ShellSpout 和 ShellBolt 启动，并从标准输入接收指令",
    },
    hint: suggest(
      { en: "to run the whole topology, use `{0}`", zh: "如需运行整个 topology，请使用 `{0}`" },
      `storm-lab local ${quoteTypedArg(file)}`,
    ),
  });
}
