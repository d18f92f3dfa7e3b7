/**
 * A further thread of a worker. It loads the topology's code again, and runs its executors like a small worker whose peers are the other
 * threads. The first thread does everything else for it: other workers, logs, errors and ZooKeeper.
 */
import { must, toErrorData } from "../../../platform/base/index.ts";
import type { LogLevel, Runtime } from "../../../runtime/index.ts";
import { getUserCodeScope, planTopology, runInModuleScope } from "../../executor/index.ts";
import { type Conf, mergeConf, type TransactionalState } from "../../topology/index.ts";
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
import {
  type FromThread,
  type ThreadCode,
  type ThreadSpec,
  type ThreadState,
  type ToThread,
  thrownFromData,
  thrownToData,
} from "./messages.ts";

/** Default: imports the user's files. */
export type LoadThreadCode = (
  runtime: Runtime,
  code: ThreadCode,
) => Promise<Omit<LoadedCode, "mapUserPaths"> & { readonly conf?: Conf }>;

/** Nobody waits for a thread that has been in one call for this long. */
const stuckSecs = 1;

export class ExecutorThread {
  readonly #runtime: Runtime;
  readonly #load: LoadThreadCode;
  readonly #send: (message: FromThread) => void;
  readonly #calls = new Map<number, PromiseWithResolvers<unknown>>();
  readonly #findStuck = createHangDetector(stuckSecs, () => this.#onStuck());
  #findHang: ((blockedSecs: number) => void) | null = null;
  #worker: Worker | null = null;
  #state: ThreadState | null = null;
  #life: "new" | "open" | "running" | "over" = "new";
  #callsMade = 0;

  /** The first thread ends this one. */
  constructor(runtime: Runtime, load: LoadThreadCode = loadThreadCode) {
    const parent = must(runtime.processes.parentChannel(), "a channel to the first thread");
    this.#runtime = runtime;
    this.#load = load;
    this.#send = (message) => parent.send(message);
    parent.onMessage(
      (message) =>
        void this.#handleMessage(message as ToThread).catch((thrown: unknown) => this.handleUncaught(thrown)),
    );
  }

  /** The function for `startLoopWatchdog`. */
  readonly blocked = (secs: number): void => {
    this.#findStuck(secs);
    this.#findHang?.(secs);
  };

  /** Passes on a line of the log, or one that user code has printed. */
  forwardOutput(to: LogLevel | "stdout" | "stderr", line: string): void {
    this.#send({ type: "said", speaker: this.#worker?.threadName ?? null, to, line });
  }

  /** Ends the worker for an error that nobody caught. Call it from Node's own event: only then it is known whose code ran. */
  handleUncaught(thrown: unknown): void {
    const scope = getUserCodeScope();
    this.#worker?.abandon();
    const taskId = scope === null || scope === "module" ? null : (scope.taskIds[0] ?? null);
    this.#send({ type: "failed", taskId, thrown: thrownToData(thrown) });
  }

  async #handleMessage(message: ToThread): Promise<void> {
    if (message.type === "load") return this.#make(message.order);
    const worker = must(this.#worker, "a thread that has loaded its code");
    switch (message.type) {
      case "open":
        if (!(await worker.open()) || this.#life === "over") return;
        this.#life = "open";
        this.#send({ type: "opened" });
        return this.#applyState(worker);
      case "state":
        this.#state = message.state;
        return this.#applyState(worker);
      case "ask-progress":
        return this.#send({ type: "progress", progress: this.#getProgress(worker) });
      case "ask":
        return this.#answer(worker, message.round, message.entriesMax);
      case "ask-memory":
        return this.#send({
          type: "memory",
          round: message.round,
          memory: await worker.gatherMemory(message.collectsGarbage),
        });
      case "let-go":
        return worker.releaseHeld(message.depth);
      case "last-ticks":
        return worker.sendLastTicks(message.depth);
      case "returned": {
        const call = this.#calls.get(message.call);
        this.#calls.delete(message.call);
        return message.thrown === undefined
          ? call?.resolve(message.value)
          : call?.reject(thrownFromData(message.thrown));
      }
      case "abandon":
        return worker.abandon();
      case "stop":
        this.#life = "over";
        await worker.stop();
        worker.abandon();
        return this.#send({ type: "stopped" });
    }
  }

  #answer(worker: Worker, round: number, entriesMax: number | null): void {
    const { clock } = this.#runtime;
    const [facts = { busy: 0, tasks: [] }] = worker.threadFacts;
    const progress = this.#getProgress(worker);
    const counters = worker.counters();
    const startMs = clock.monotonicMs();
    const report = entriesMax === null ? worker.report(false) : worker.report(true, entriesMax);
    const response = { progress, counters, report, readMs: clock.monotonicMs() - startMs, facts };
    this.#send({ type: "answer", round, results: entriesMax !== null, response });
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
  }: ThreadSpec): Promise<void> {
    const runtime = this.#runtime;
    const send = this.#send;
    const { topology, conf = {}, files = [] } = await runInModuleScope(() => this.#load(runtime, code));
    const worker = new Worker({
      ...identity,
      runtime,
      topology,
      plan: planTopology(topology.description, mergeConf(conf, code.conf), executors),
      assignment,
      worker: thread,
      workerTasks: identity.tasks,
      transactional: this.#createTransactionalState(),
      transport: createRingTransport(runtime, { memory, thread }),
      listener: {
        onFailure: ({ taskId, thrown }) => send({ type: "failed", taskId, thrown: thrownToData(thrown) }),
        onReportedError: ({ taskId, thrown }) => send({ type: "reported", taskId, thrown: thrownToData(thrown) }),
        onProblem: (error) => send({ type: "problem", error: toErrorData(error) }),
      },
      ...(isWatched
        ? {
            sightings: { event: (line) => send({ type: "event", line }), step: (step) => send({ type: "step", step }) },
          }
        : {}),
    });
    this.#worker = worker;
    this.#findHang = createHangDetector(
      hangSecs,
      (hang) => send({ type: "hung", hang }),
      () => worker.conf["storm-lab.executor.hang.secs"],
    );
    await worker.listen();
    worker.connect(new Map([...assignment.keys()].map((each) => [each, formatRingAddress(each)])));
    this.#warnOfMainThreadCalls();
    const variable = await findModuleVariable(runtime, files);
    send({ type: "loaded", variable, call: await findMainThreadCall(runtime, files) });
  }

  /** Node takes a handler of a signal in this thread, and never calls it. The executors can no longer go back to the first thread. */
  #warnOfMainThreadCalls(): void {
    const reported = new Set<string>();
    this.#runtime.threads.watchMainThreadCalls((call, here) => {
      if (getUserCodeScope() === null || isCalledByStormLab(here) || reported.has(call)) return;
      reported.add(call);
      this.#send({ type: "problem", error: toErrorData(lateMainThreadCallError(call, listUserFrames(here)[0])) });
    });
  }

  #applyState(worker: Worker): void {
    const state = this.#state;
    if (state === null || this.#life === "new" || this.#life === "over") return;
    worker.setDebug((componentId) => state.debug.get(componentId) ?? 0);
    if (this.#life === "running") worker.setActive(state.active);
    else if (state.started) {
      this.#life = "running";
      worker.start(state.active);
    }
  }

  #getProgress(worker: Worker) {
    return this.#life === "running" ? worker.localProgress : { ...worker.localProgress, quiet: false, resting: false };
  }

  #onStuck(): void {
    this.#send({ type: "stuck" });
    this.#runtime.timers.soon(() => this.#send({ type: "unstuck" }));
  }

  #createTransactionalState(): TransactionalState {
    const createProxy =
      <T>(method: keyof TransactionalState) =>
      (...args: unknown[]): Promise<T> => {
        const answer = Promise.withResolvers<unknown>();
        this.#calls.set(++this.#callsMade, answer);
        this.#send({ type: "call", call: this.#callsMade, method, args });
        return answer.promise as Promise<T>;
      };
    return {
      get: createProxy("get"),
      set: createProxy("set"),
      replace: createProxy("replace"),
      remove: createProxy("remove"),
      list: createProxy("list"),
    };
  }
}

function loadThreadCode(runtime: Runtime, code: ThreadCode): ReturnType<LoadThreadCode> {
  return "file" in code
    ? loadTopology(runtime, code.file, code.args)
    : loadCode(runtime, code.directory, code.topology);
}
