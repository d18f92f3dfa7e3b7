/**
 * Runs an additional thread of a worker. It reloads the topology's code, and acts as a small worker whose peers are the
 * other threads. The main thread handles other workers, logs, errors and ZooKeeper on its behalf.
 */
import { must, toErrorData } from "../../../platform/base/index.ts";
import { Channel, type LogLevel, type Runtime, thrownToData } from "../../../runtime/index.ts";
import { getUserCodeScope, planTopology, runInModuleScope } from "../../executor/index.ts";
import { type Conf, mergeConf } from "../../topology/index.ts";
import { createRingTransport, formatRingAddress } from "../../transport/index.ts";
import {
  findMainThreadCall,
  findModuleVariable,
  isCalledByStormLab,
  type LoadedCode,
  listUserFrames,
  loadCode,
  loadTopology,
} from "../../user-code/index.ts";
import { createHangDetector } from "../hangs.ts";
import { Worker } from "../worker.ts";
import { lateMainThreadCallError } from "./errors.ts";
import type { AdditionalThread, FirstThread, ThreadCode, ThreadResponse, ThreadSpec, ThreadState } from "./messages.ts";

/** Loads the topology's code in a thread. The default implementation imports the user's files. */
export type LoadThreadCode = (
  runtime: Runtime,
  code: ThreadCode,
) => Promise<Omit<LoadedCode, "mapUserPaths"> & { readonly conf?: Conf }>;

/** A thread that has been in one call for this long is considered stuck, and is not waited for. */
const stuckSecs = 1;

export class ExecutorThread {
  readonly #runtime: Runtime;
  readonly #load: LoadThreadCode;
  readonly #parent: Channel<FirstThread, AdditionalThread>;
  readonly #findStuck = createHangDetector(stuckSecs, () => this.#onStuck());
  #findHang: ((blockedSecs: number) => void) | null = null;
  #worker: Worker | null = null;
  #state: ThreadState | null = null;
  #phase: "new" | "open" | "running" | "over" = "new";

  /** The thread runs until the main thread stops it. */
  constructor(runtime: Runtime, load: LoadThreadCode = loadThreadCode) {
    const parent = must(runtime.processes.parentChannel(), "a channel to the main thread");
    this.#runtime = runtime;
    this.#load = load;
    this.#parent = new Channel(parent);
    this.#parent.listen(this.#createHandlers(), (thrown) => this.handleUncaught(thrown));
  }

  /** The callback for `startLoopWatchdog`. */
  readonly blocked = (secs: number): void => {
    this.#findStuck(secs);
    this.#findHang?.(secs);
  };

  /** Forwards a log line, or a line that user code printed, to the main thread. */
  forwardOutput(to: LogLevel | "stdout" | "stderr", line: string): void {
    this.#parent.notify.onOutput(this.#worker?.threadName ?? null, to, line);
  }

  /**
   * Fails the worker with an uncaught error. Call it synchronously from Node's handler, so that the task is still
   * known.
   */
  handleUncaught(thrown: unknown): void {
    const scope = getUserCodeScope();
    this.#worker?.abandon();
    const taskId = scope === null || scope === "module" ? null : (scope.taskIds[0] ?? null);
    this.#parent.notify.onFailure(taskId, thrownToData(thrown));
  }

  #createHandlers(): AdditionalThread {
    const getWorker = () => must(this.#worker, "a thread that has loaded its code");
    return {
      load: (order) => this.#make(order),
      open: async () => {
        if (!(await getWorker().open()) || this.#phase === "over") return false;
        this.#phase = "open";
        this.#applyState(getWorker());
        return true;
      },
      setState: (state) => {
        this.#state = state;
        this.#applyState(getWorker());
      },
      getProgress: () => this.#getProgress(getWorker()),
      report: (entriesMax) => this.#report(getWorker(), entriesMax),
      gatherMemory: (collectsGarbage) => getWorker().gatherMemory(collectsGarbage),
      releaseHeld: (depth) => getWorker().releaseHeld(depth),
      sendLastTicks: (depth) => getWorker().sendLastTicks(depth),
      abandon: () => getWorker().abandon(),
      stop: async () => {
        this.#phase = "over";
        await getWorker().stop();
        getWorker().abandon();
      },
    };
  }

  #report(worker: Worker, entriesMax: number | null): ThreadResponse {
    const { clock } = this.#runtime;
    const [facts = { busy: 0, tasks: [] }] = worker.threadFacts;
    const progress = this.#getProgress(worker);
    const counters = worker.counters();
    const startMs = clock.monotonicMs();
    const report = entriesMax === null ? worker.report(false) : worker.report(true, entriesMax);
    return { progress, counters, report, readMs: clock.monotonicMs() - startMs, facts };
  }

  async #make({
    code,
    identity,
    executors,
    assignment,
    thread,
    memory,
    hangSecs,
    isWatched,
  }: ThreadSpec): ReturnType<AdditionalThread["load"]> {
    const runtime = this.#runtime;
    const { notify, call } = this.#parent;
    const { topology, conf = {}, files = [] } = await runInModuleScope(() => this.#load(runtime, code));
    const worker = new Worker({
      ...identity,
      runtime,
      topology,
      plan: planTopology(topology.description, mergeConf(conf, code.conf), executors),
      assignment,
      worker: thread,
      workerTasks: identity.tasks,
      transactional: { get: call.get, set: call.set, replace: call.replace, remove: call.remove, list: call.list },
      losses: { getLoss: call.getLoss, setLoss: call.setLoss },
      transport: createRingTransport(runtime, { memory, thread }),
      listener: {
        onFailure: ({ taskId, thrown }) => notify.onFailure(taskId, thrownToData(thrown)),
        onReportedError: ({ taskId, thrown }) => notify.onReportedError(taskId, thrownToData(thrown)),
        onProblem: (error) => notify.onProblem(toErrorData(error)),
      },
      ...(isWatched ? { debugSink: { event: notify.onDebugEvent, step: notify.onDebugStep } } : {}),
    });
    this.#worker = worker;
    this.#findHang = createHangDetector(hangSecs, notify.onHang, () => worker.conf["storm-lab.executor.hang.secs"]);
    await worker.listen();
    worker.connect(new Map([...assignment.keys()].map((each) => [each, formatRingAddress(each)])));
    this.#warnOfMainThreadCalls();
    const variable = await findModuleVariable(runtime, files);
    return { variable, call: await findMainThreadCall(runtime, files) };
  }

  /** Warns about signal handlers, which Node ignores in this thread. It is too late to move the executors back. */
  #warnOfMainThreadCalls(): void {
    const reported = new Set<string>();
    this.#runtime.threads.watchMainThreadCalls((call, here) => {
      if (getUserCodeScope() === null || isCalledByStormLab(here) || reported.has(call)) return;
      reported.add(call);
      this.#parent.notify.onProblem(toErrorData(lateMainThreadCallError(call, listUserFrames(here)[0])));
    });
  }

  #applyState(worker: Worker): void {
    const state = this.#state;
    if (state === null || this.#phase === "new" || this.#phase === "over") return;
    worker.setDebug((componentId) => state.debug.get(componentId) ?? 0);
    if (this.#phase === "running") worker.setActive(state.active);
    else if (state.started) {
      this.#phase = "running";
      worker.start(state.active);
    }
  }

  #getProgress(worker: Worker) {
    return this.#phase === "running"
      ? worker.localProgress
      : { ...worker.localProgress, quiet: false, isAtRest: false };
  }

  #onStuck(): void {
    this.#parent.notify.onStuck(true);
    this.#runtime.timers.soon(() => this.#parent.notify.onStuck(false));
  }
}

function loadThreadCode(runtime: Runtime, code: ThreadCode): ReturnType<LoadThreadCode> {
  return "file" in code
    ? loadTopology(runtime, code.file, code.args)
    : loadCode(runtime, code.directory, code.topology);
}
