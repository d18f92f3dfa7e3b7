/**
 * A worker process of a local run. It loads the same module as its parent, runs its share of the tasks, and is
 * controlled by the parent.
 */
import { must, toErrorData } from "../../platform/base/index.ts";
import { Channel, type ParentChannel, type Runtime, type Timer } from "../../runtime/index.ts";
import { planTopology, runInModuleScope } from "../executor/index.ts";
import { mergeConf, nameComponentSpecs } from "../topology/index.ts";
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
import { hangSecs, type LocalWorker, type LocalWorkerListener, type WorkerSpec } from "./messages.ts";

const keepAliveMs = 60_000;

export interface WorkerProcessOptions {
  readonly runtime: Runtime;
  readonly parent: ParentChannel;
  /** Passes each uncaught error to `claim` before the process exits. */
  readonly claimErrors: (claim: (thrown: unknown) => boolean) => void;
  /** Registers the callback for `startLoopWatchdog`. */
  readonly watchLoop: (blocked: (secs: number) => void) => void;
  /** Reports a hanging call. The event loop may be blocked at that time. */
  readonly onHang: (hang: Hang) => void;
}

/** Resolves when the parent has sent stop. If the parent dies, this process exits too. */
export async function runWorkerProcess(options: WorkerProcessOptions): Promise<void> {
  const { runtime, parent, claimErrors } = options;
  const channel = new Channel<LocalWorkerListener, LocalWorker>(parent);
  const listener = channel.notify;
  const { promise: stopped, resolve: stop } = Promise.withResolvers<void>();
  let worker: Worker | null = null;
  let memoryWatch: Timer | null = null;
  const handleHang = (hang: Hang): void =>
    hang.isFatal ? listener.onFailure(toErrorData(hangError(hang))) : options.onHang(hang);
  options.watchLoop(createHangDetector(hangSecs, handleHang, () => worker?.conf["storm-lab.executor.hang.secs"]));
  claimErrors((thrown) => {
    const error = uncaughtError(thrown);
    if (error === null) return false;
    worker?.abandon();
    listener.onFailure(toErrorData(error));
    return true;
  });
  const getWorker = () => must(worker, "a worker that has loaded its code");
  const handlers: LocalWorker = {
    load: async (spec) => {
      worker = await loadWorker(runtime, spec, listener, handleHang);
      memoryWatch = reportMemory(runtime, worker, spec, listener);
      return worker.listen();
    },
    connect: (addresses) => getWorker().connect(addresses),
    open: async () => getWorker().open(),
    start: () => getWorker().start(true),
    getProgress: () => getWorker().localProgress,
    report: (results, entriesMax) => gatherReport(getWorker(), results, entriesMax),
    releaseHeld: (depth) => getWorker().releaseHeld(depth),
    sendLastTicks: (depth) => getWorker().sendLastTicks(depth),
    stop: async () => {
      memoryWatch?.cancel();
      await worker?.stop();
      stop();
    },
  };
  channel.listen(handlers, (thrown) => listener.onFailure(toErrorData(toWorkerError(thrown))));
  // Waiting for a message of the parent does not keep a process alive.
  const alive = runtime.timers.every(keepAliveMs, () => {});
  await stopped;
  alive.cancel();
}

function reportMemory(runtime: Runtime, worker: Worker, spec: WorkerSpec, listener: LocalWorkerListener): Timer {
  return watchMemory({
    runtime,
    worker,
    limitMb: spec.memoryLimitMb,
    onWarning: (problem) => listener.onMemoryLow(problem),
    onFull: (problem) => {
      worker.abandon();
      listener.onFailure(toErrorData(memoryFullError(problem, null)));
    },
  });
}

async function gatherReport(worker: Worker, results: boolean, entriesMax: number): Promise<WorkerReport> {
  if (results) return (await worker.gatherReport(entriesMax)).report;
  await worker.gather();
  return worker.report(false);
}

async function loadWorker(
  runtime: Runtime,
  spec: WorkerSpec,
  listener: LocalWorkerListener,
  onHang: (hang: Hang) => void,
): Promise<Worker> {
  const { name, conf, topology, codeDirectory } = await runInModuleScope(() =>
    loadTopology(runtime, spec.file, spec.args),
  );
  const plan = planTopology(topology.description, mergeConf(conf, spec.conf));
  const names = nameComponentSpecs(topology.description.components);
  const listen = "tcp://127.0.0.1:0";
  return new Worker({
    runtime,
    topologyId: spec.topologyId,
    topologyName: name,
    topology,
    plan,
    assignment: assignTasks(plan, spec.workers),
    worker: spec.worker,
    port: 0,
    codeDirectory,
    transport: createFrameTransport(runtime, { worker: spec.worker, topologyId: spec.topologyId, listen }),
    threads: {
      code: { file: spec.file, args: spec.args, conf: spec.conf },
      cores: Math.floor(runtime.threads.cores / spec.workers),
      hangSecs,
      onHang,
    },
    listener: {
      onFailure: (failure) => listener.onFailure(toErrorData(componentError(failure, names))),
      onReportedError: (failure) => listener.onError(toErrorData(reportedError(failure, names))),
      onProblem: (error) => listener.onError(toErrorData(error)),
    },
  });
}
