/** A worker process of a local run. It loads the same module as its parent, runs its share of the tasks, and obeys the parent. */
import { toErrorData } from "../../platform/base/index.ts";
import type { ParentChannel, Runtime, Timer } from "../../runtime/index.ts";
import { planTopology, runInModuleScope } from "../executor/index.ts";
import { mergeConf } from "../topology/index.ts";
import { createFrameTransport } from "../transport/index.ts";
import { loadTopology } from "../user-code/index.ts";
import {
  componentError,
  createHangDetector,
  type Hang,
  hangError,
  memoryFullError,
  reportedError,
  toWorkerError,
  uncaughtError,
  Worker,
  type WorkerReport,
  watchMemory,
} from "../worker/index.ts";
import { assignTasks } from "./assign.ts";
import { type FromWorker, hangSecs, type ToWorker, type WorkerSpec } from "./messages.ts";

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
  const send = (message: FromWorker): void => parent.send(message);
  const { promise: stopped, resolve: stop } = Promise.withResolvers<void>();
  let worker: Worker | null = null;
  let memoryWatch: Timer | null = null;
  const handleHang = (hang: Hang): void =>
    hang.isFatal ? send({ type: "failed", error: toErrorData(hangError(hang)) }) : options.onHang(hang);
  options.watchLoop(createHangDetector(hangSecs, handleHang, () => worker?.conf["storm-lab.executor.hang.secs"]));
  claimErrors((thrown) => {
    const error = uncaughtError(thrown);
    if (error === null) return false;
    worker?.abandon();
    send({ type: "failed", error: toErrorData(error) });
    return true;
  });
  const handleMessage = async (message: ToWorker): Promise<void> => {
    switch (message.type) {
      case "load":
        worker = await loadWorker(runtime, message.order, send, handleHang);
        memoryWatch = reportMemory(runtime, worker, message.order, send);
        send({ type: "listening", address: await worker.listen() });
        return;
      case "connect":
        worker?.connect(new Map(message.addresses.entries()));
        if (await worker?.open()) send({ type: "opened" });
        return;
      case "start":
        worker?.start(true);
        return;
      case "ask-progress":
        if (worker !== null) send({ type: "progress", round: message.round, progress: worker.localProgress });
        return;
      case "ask-report":
        if (worker !== null)
          send({ type: "report", round: message.round, report: await gatherReport(worker, message) });
        return;
      case "let-go":
        worker?.releaseHeld(message.depth);
        return;
      case "last-ticks":
        worker?.sendLastTicks(message.depth);
        return;
      case "stop":
        memoryWatch?.cancel();
        await worker?.stop();
        stop();
    }
  };
  parent.onMessage((message) => {
    handleMessage(message as ToWorker).catch((thrown: unknown) =>
      send({ type: "failed", error: toErrorData(toWorkerError(thrown)) }),
    );
  });
  // Waiting for a message of the parent does not keep a process alive.
  const alive = runtime.timers.every(keepAliveMs, () => {});
  await stopped;
  alive.cancel();
}

function reportMemory(runtime: Runtime, worker: Worker, order: WorkerSpec, send: (message: FromWorker) => void): Timer {
  return watchMemory({
    runtime,
    worker,
    limitMb: order.memoryLimitMb,
    onWarning: (problem) => send({ type: "memory-low", problem }),
    onFull: (problem) => {
      worker.abandon();
      send({ type: "failed", error: toErrorData(memoryFullError(problem, null)) });
    },
  });
}

async function gatherReport(
  worker: Worker,
  { results, entriesMax }: Extract<ToWorker, { type: "ask-report" }>,
): Promise<WorkerReport> {
  if (results) return (await worker.gatherReport(entriesMax)).report;
  await worker.gather();
  return worker.report(false);
}

async function loadWorker(
  runtime: Runtime,
  order: WorkerSpec,
  send: (message: FromWorker) => void,
  onHang: (hang: Hang) => void,
): Promise<Worker> {
  const { name, conf, topology, codeDirectory } = await runInModuleScope(() =>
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
    assignment: assignTasks(plan, order.workers),
    worker: order.worker,
    port: 0,
    codeDirectory,
    transport: createFrameTransport(runtime, { worker: order.worker, topologyId: order.topologyId, listen }),
    threads: {
      code: { file: order.file, args: order.args, conf: order.conf },
      cores: Math.floor(runtime.threads.cores / order.workers),
      hangSecs,
      onHang,
    },
    listener: {
      onFailure: (failure) => send({ type: "failed", error: toErrorData(componentError(failure)) }),
      onReportedError: (failure) => send({ type: "reported", error: toErrorData(reportedError(failure)) }),
      onProblem: (error) => send({ type: "reported", error: toErrorData(error) }),
    },
  });
}
