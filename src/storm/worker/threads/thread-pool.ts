/** Starts, queries and stops the additional threads of a worker from its main thread. */
import { fromErrorData, type StormLabError } from "../../../platform/base/index.ts";
import {
  createNotifier,
  type Runtime,
  Scope,
  startThread,
  stretchTimeout,
  type ThreadChannel,
  type ThreadEnd,
  thrownFromData,
  withTimeout,
} from "../../../runtime/index.ts";
import type { DebugSink } from "../../executor/index.ts";
import type { LossStore, TransactionalState } from "../../topology/index.ts";
import type { Hang } from "../hangs.ts";
import type { ThreadMemory } from "../memory-watch.ts";
import { threadEndedError, threadTimeoutError } from "./errors.ts";
import type { AdditionalThread, FirstThread, ThreadResponse, ThreadSpec } from "./messages.ts";

export interface PoolOptions {
  readonly runtime: Runtime;
  readonly heapMbMax: number;
  readonly transactional: TransactionalState;
  readonly losses: LossStore;
  readonly debugSink: DebugSink | undefined;
  /** An error that cannot be attributed to a task is reported with the thread's first task. */
  onFailure(taskId: number, thrown: unknown): void;
  onReportedError(taskId: number, thrown: unknown): void;
  onProblem(error: StormLabError): void;
  onHang(hang: Hang): void;
}

/** Describes a thread that has not started yet. */
export interface ThreadPlan {
  readonly order: ThreadSpec;
  readonly componentIds: readonly string[];
  /** A placeholder until the thread's first response. */
  readonly response: ThreadResponse;
}

interface Member extends ThreadChannel<AdditionalThread, FirstThread> {
  readonly plan: ThreadPlan;
  response: ThreadResponse;
  owesProgress: boolean;
  isStuck: boolean;
}

/**
 * The timeout of a call to a thread, which responds within milliseconds unless user code blocks it. It is shorter than
 * the time for which a local run waits for this worker.
 */
const responseTimeoutMs = 4000;
/** The timeout for an idle thread is longer, because it is slow only if its results are large. */
const resultsMsMax = 60_000;
/** A thread needs seconds to collect the garbage of a large heap. */
const memoryMsMax = 15_000;

export class ThreadPool {
  /** Storm's name for the executor whose line is being written. */
  executorName: string | null = null;
  /** The first module-level variable found in the user's code. */
  variable: string | null = null;
  /** The first call in the user's modules that works only in the main thread. */
  mainThreadCall: string | null = null;
  /** Sends an event to every thread. */
  readonly notifyAll = createNotifier<AdditionalThread>(() => this.#members.map(({ thread }) => thread));
  readonly #options: PoolOptions;
  readonly #scope: Scope;
  readonly #members: readonly Member[];
  /** Called on the first failure to release waiting callers, because the other threads may never respond. */
  readonly #waiting = new Set<() => void>();
  #isFailed = false;

  constructor(options: PoolOptions, plans: readonly ThreadPlan[]) {
    this.#options = options;
    this.#scope = new Scope(options.runtime);
    this.#members = plans.map((plan) => this.#start(plan));
  }

  /** The latest response of each thread. */
  get responses(): ThreadResponse[] {
    return this.#members.map(({ response }) => response);
  }

  get #responsive(): Member[] {
    return this.#members.filter(({ isStuck }) => !isStuck);
  }

  /** Loads the topology in every thread. Resolves with false if a thread failed or the pool was stopped. */
  load(): Promise<boolean> {
    const loaded = this.#callEach(this.#members, async ({ channel, plan }) => {
      const { variable, call } = await channel.call.load(plan.order);
      this.variable ??= variable;
      this.mainThreadCall ??= call;
    });
    return this.#waitUnlessFailed(loaded);
  }

  /** Opens the components in every thread. Resolves like `load`. */
  async open(): Promise<boolean> {
    const opened = this.#callEach(this.#members, ({ channel }) => channel.call.open());
    return (await this.#waitUnlessFailed(opened)) && (await opened).every(Boolean);
  }

  /** Asks all threads for their progress. Returns false if some have not responded to the previous request yet. */
  requestProgress(): boolean {
    if (this.#members.some(({ owesProgress }) => owesProgress)) return false;
    void this.#callEach(this.#members, async (member) => {
      member.owesProgress = true;
      const progress = await member.channel.call.getProgress();
      member.response = { ...member.response, progress };
      member.owesProgress = false;
    });
    return true;
  }

  /**
   * Collects reports. An unresponsive thread keeps its previous one. A null `entriesMax` omits the published values.
   */
  async gather(entriesMax: number | null): Promise<void> {
    const polled = this.#responsive;
    const silent = new Set(polled);
    const answered = this.#callEach(polled, async (member) => {
      const response = await member.channel.call.report(entriesMax);
      const { report, readMs } = entriesMax === null ? member.response : response;
      member.response = { ...response, report: { ...report, tasks: response.report.tasks }, readMs };
      silent.delete(member);
    });
    const limitMs = polled.every(({ response }) => response.progress.quiet) ? resultsMsMax : responseTimeoutMs;
    await withTimeout<unknown>(
      this.#options.runtime.timers,
      stretchTimeout(this.#options.runtime.timers, limitMs),
      this.#waitUnlessFailed(answered),
      () => {
        const componentIds = [...silent].flatMap(({ plan }) => plan.componentIds);
        if (entriesMax !== null) this.#options.onProblem(threadTimeoutError(componentIds, limitMs));
      },
    );
  }

  /** Returns the memory of the threads that respond in time. */
  async gatherMemory(collectsGarbage: boolean): Promise<ThreadMemory[]> {
    const measured = new Map<Member, readonly ThreadMemory[]>();
    const answered = this.#callEach(this.#responsive, async (member) =>
      measured.set(member, await member.channel.call.gatherMemory(collectsGarbage)),
    );
    await withTimeout<unknown>(this.#options.runtime.timers, memoryMsMax, answered, () => {});
    return this.#members.flatMap((member) => measured.get(member) ?? []);
  }

  /** Closes the components and stops the threads, without waiting for a thread that is stuck in a call. */
  async stop(): Promise<void> {
    await this.#callEach(this.#members, async ({ channel, isStuck }) =>
      isStuck ? channel.notify.stop() : channel.call.stop(),
    );
    await this.#scope.close();
  }

  kill(): void {
    void this.#scope.close();
  }

  #start(plan: ThreadPlan): Member {
    const { runtime, heapMbMax } = this.#options;
    const toExitError = (end: ThreadEnd) => threadEndedError(plan.componentIds, end, heapMbMax);
    const handlers = this.#createHandlers(plan, (isStuck) => {
      member.isStuck = isStuck;
    });
    const name = `executors-${plan.order.thread}`;
    const started = startThread<AdditionalThread, FirstThread>(runtime, this.#scope, {
      name,
      heapMbMax,
      handlers,
      toExitError,
    });
    const member: Member = { ...started, plan, response: plan.response, owesProgress: false, isStuck: false };
    void started.thread.exited.then((end) => this.#fail(plan, null, toExitError(end)));
    return member;
  }

  #createHandlers(plan: ThreadPlan, onStuck: FirstThread["onStuck"]): FirstThread {
    const options = this.#options;
    const { runtime, transactional, losses, debugSink } = options;
    return {
      onStuck,
      onFailure: (taskId, thrown) => this.#fail(plan, taskId, thrownFromData(thrown)),
      onReportedError: (taskId, thrown) => options.onReportedError(taskId, thrownFromData(thrown)),
      onProblem: (error) => options.onProblem(fromErrorData(error)),
      onHang: (hang) => options.onHang(hang),
      onOutput: (executorName, to, line) => {
        this.executorName = executorName;
        if (to === "stdout" || to === "stderr") runtime.threads.print(to, line);
        else runtime.log.write(to, line);
        this.executorName = null;
      },
      onDebugEvent: (line) => debugSink?.event(line),
      onDebugStep: (step) => debugSink?.step(step),
      get: (path) => transactional.get(path),
      set: (path, text) => transactional.set(path, text),
      replace: (path, before, after) => transactional.replace(path, before, after),
      remove: (path) => transactional.remove(path),
      list: (path) => transactional.list(path),
      getLoss: (key) => losses.getLoss(key),
      setLoss: (key, loss) => losses.setLoss(key, loss),
    };
  }

  /** Never rejects. A failed call is reported as a failure of its thread. */
  #callEach(members: readonly Member[], call: (member: Member) => Promise<unknown>): Promise<unknown[]> {
    return Promise.all(
      members.map((member) => call(member).catch((thrown: unknown) => this.#fail(member.plan, null, thrown))),
    );
  }

  #fail(plan: ThreadPlan, taskId: number | null, thrown: unknown): void {
    if (this.#isFailed || this.#scope.signal.aborted) return;
    this.#isFailed = true;
    this.#options.onFailure(taskId ?? plan.response.facts.tasks[0] ?? 0, thrown);
    for (const wake of this.#waiting) wake();
  }

  async #waitUnlessFailed(answered: Promise<unknown>): Promise<boolean> {
    const { promise: failed, resolve } = Promise.withResolvers<void>();
    this.#waiting.add(resolve);
    if (!this.#isFailed) await Promise.race([answered, failed]);
    this.#waiting.delete(resolve);
    return !this.#isFailed && !this.#scope.signal.aborted;
  }
}
