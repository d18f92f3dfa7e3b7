/** A worker process of a local run. It loads the same module as its parent, runs its share of the tasks, and obeys the parent. */
import {
  errorToData,
  isStormLabError,
  messageOf,
  type ParentChannel,
  type Runtime,
  StormLabError,
  shortageOf,
} from "../base/index.ts";
import { loadTopology } from "../code/index.ts";
import { inModuleScope, planTopology } from "../executor/index.ts";
import { mergeConf } from "../topology/index.ts";
import { frameTransport } from "../transport/index.ts";
import {
  componentError,
  type Hang,
  hangError,
  hangFinder,
  reportedError,
  uncaughtError,
  Worker,
} from "../worker/index.ts";
import { dealTasks } from "./assign.ts";
import { type FromWorker, hangSecs, type ToWorker, type WorkerOrder } from "./messages.ts";

const keepAliveMs = 60_000;

export interface WorkerProcessOptions {
  readonly runtime: Runtime;
  readonly parent: ParentChannel;
  /** Passes each error that nobody has caught to `claim` before the process ends. */
  readonly claimErrors: (claim: (thrown: unknown) => boolean) => void;
  /** Gets the function for `startLoopWatchdog`. */
  readonly watchLoop: (blocked: (secs: number) => void) => void;
  /** Shows a call that does not return. The event loop may be blocked. */
  readonly onHang: (hang: Hang) => void;
}

/** Resolves when the parent has sent stop. If the parent dies, this process ends, too. */
export async function runWorkerProcess(options: WorkerProcessOptions): Promise<void> {
  const { runtime, parent, claimErrors } = options;
  const say = (message: FromWorker): void => parent.send(message);
  const { promise: stopped, resolve: stop } = Promise.withResolvers<void>();
  let worker: Worker | null = null;
  const hung = (hang: Hang): void =>
    hang.isFatal ? say({ type: "failed", error: errorToData(hangError(hang)) }) : options.onHang(hang);
  options.watchLoop(hangFinder(hangSecs, hung, () => worker?.conf["storm-lab.executor.hang.secs"]));
  claimErrors((thrown) => {
    const error = uncaughtError(thrown);
    if (error === null) return false;
    worker?.abandon();
    say({ type: "failed", error: errorToData(error) });
    return true;
  });
  const obey = async (message: ToWorker): Promise<void> => {
    switch (message.type) {
      case "load":
        worker = await loadWorker(runtime, message.order, say, hung);
        say({ type: "listening", address: await worker.listen() });
        return;
      case "connect":
        worker?.connect(new Map(message.addresses.entries()));
        if (await worker?.open()) say({ type: "opened" });
        return;
      case "start":
        worker?.start(true);
        return;
      case "ask-progress":
        if (worker !== null) say({ type: "progress", round: message.round, progress: worker.localProgress });
        return;
      case "ask-report":
        await worker?.gather(message.results);
        if (worker !== null) say({ type: "report", round: message.round, report: worker.report(message.results) });
        return;
      case "let-go":
        worker?.letGo(message.depth);
        return;
      case "stop":
        await worker?.stop();
        stop();
    }
  };
  parent.onMessage((message) => {
    obey(message as ToWorker).catch((thrown: unknown) => say({ type: "failed", error: errorToData(asError(thrown)) }));
  });
  // Waiting for a message of the parent does not keep a process alive.
  const alive = runtime.timers.every(keepAliveMs, () => {});
  await stopped;
  alive.cancel();
}

async function loadWorker(
  runtime: Runtime,
  order: WorkerOrder,
  say: (message: FromWorker) => void,
  hung: (hang: Hang) => void,
): Promise<Worker> {
  const { name, conf, topology, codeDirectory } = await inModuleScope(() =>
    loadTopology(runtime, order.file, order.args),
  );
  const plan = planTopology(topology.description, mergeConf(conf, order.conf));
  const listen = "tcp://127.0.0.1:0";
  return new Worker({
    runtime,
    topologyId: order.topologyId,
    topologyName: name,
    topology,
    plan,
    assignment: dealTasks(plan, order.workers),
    worker: order.worker,
    port: 0,
    codeDirectory,
    transport: frameTransport(runtime, { worker: order.worker, topologyId: order.topologyId, listen }),
    threads: {
      code: { file: order.file, args: order.args, conf: order.conf },
      cores: Math.floor(runtime.threads.cores / order.workers),
      hangSecs,
      hung,
    },
    listener: {
      failed: (failure) => say({ type: "failed", error: errorToData(componentError(failure)) }),
      reported: (failure) => say({ type: "reported", error: errorToData(reportedError(failure)) }),
      problem: (error) => say({ type: "reported", error: errorToData(error) }),
    },
  });
}

function asError(thrown: unknown): StormLabError {
  const known = isStormLabError(thrown) ? thrown : shortageOf(thrown);
  if (known !== null) return known;
  const what = `a worker process failed: ${messageOf(thrown)}`;
  return new StormLabError({
    code: "SL-BUG",
    what,
    why: "this is a mistake in storm-lab",
    hint: "run the command again with --verbose, and report what it prints",
    cause: thrown,
  });
}
