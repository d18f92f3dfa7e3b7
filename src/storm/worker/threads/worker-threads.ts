/**
 * Moves executors to additional threads before they are prepared (docs/design/workers.md). If
 * `storm-lab.worker.threads` is set, all executors are distributed. Otherwise only CPU-bound bolts are, so a
 * lightweight worker stays single-threaded.
 */

import { findMin, getErrorMessage, pluralize, type StormLabError } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { Scope, stretchTimeout, withTimeout } from "../../../runtime/index.ts";
import {
  BoltExecutor,
  type Executor,
  type ExecutorRange,
  getUserCodeScope,
  type TaskRunner,
  type WorkerIdentity,
} from "../../executor/index.ts";
import { kafkaSourcesKey } from "../../topology/index.ts";
import { createRingMemory, createRingTransport, type Endpoint, formatRingAddress } from "../../transport/index.ts";
import { isCalledByStormLab } from "../../user-code/index.ts";
import { Peers } from "../peers.ts";
import type { LocalProgress } from "../progress.ts";
import type { ThreadOptions, WorkerOptions } from "../worker-options.ts";
import { BoltProfiler } from "./bolt-profiler.ts";
import { describeCopiedVariable, describeMainThreadCall, moduleVariableError, threadsUnusedError } from "./errors.ts";
import { assignToThreads } from "./layout.ts";
import type { ThreadState } from "./messages.ts";
import { type ThreadPlan, ThreadPool } from "./thread-pool.ts";

export interface WorkerThreadsOptions extends WorkerOptions {
  readonly threads: ThreadOptions;
  readonly identity: WorkerIdentity;
  readonly runner: TaskRunner;
  /** The connection to the other workers. */
  readonly peers: Peers;
}

/**
 * Profiling lasts up to 250 ms, counted in five slices, so that one long pause of the process uses up only one slice.
 */
const profileSliceMs = 50;
const profileSlices = 5;
/** The timeout for an additional thread to load the topology's code. */
const loadMsMax = 60_000;
/** An executor that requests this percentage of a core with `setCPULoad` counts as CPU-bound. Storm's default is 10. */
const computingPercent = 50;
const threadsMax = 64;

export class WorkerThreads {
  /** Null if no additional thread runs executors. */
  pool: ThreadPool | null = null;
  readonly #options: WorkerThreadsOptions;
  readonly #scope: Scope;
  readonly #configuredThreads: number | null;
  /** The executors of each bolt that is being profiled. All but the first are withheld. */
  #tried: BoltExecutor[][] = [];
  /** The executors that the user has declared CPU-bound. They are withheld too. */
  #declared: BoltExecutor[] = [];
  /**
   * The executors of Trident Kafka sources with several executors in this worker. They get threads without profiling,
   * because their first calls do not reveal a backlog (docs/design/workers.md).
   */
  #kafkaSources: BoltExecutor[] = [];
  #state: ThreadState = { started: false, active: false, debug: new Map() };
  #loading: ThreadPool | null = null;
  #opened = Promise.resolve(false);
  #endpoint: Endpoint | null = null;
  /** The first call of a task that would not work in an additional thread. Packages may make such calls, too. */
  #mainThreadCall: string | null = null;
  #unwatch: (() => void) | null = null;
  #isDeciding = false;

  constructor(options: WorkerThreadsOptions) {
    this.#options = options;
    this.#scope = new Scope(options.runtime);
    this.#scope.defer(() => {
      this.#loading?.kill();
      this.#unwatch?.();
    });
    this.#configuredThreads = options.plan.conf["storm-lab.worker.threads"] as number | null;
  }

  /**
   * Call it before the runner opens, which must wait for `released`. `done` resolves when the additional threads have
   * opened their components. Both resolve with false after a failure. Returns null if there is nothing to wait for.
   */
  open(): { readonly released: Promise<boolean>; readonly done: Promise<boolean> } | null {
    const { runner, threads } = this.#options;
    if (this.#configuredThreads === null) {
      if (threads.cores > 1) this.#withhold();
      return null;
    }
    const executorsByThread = assignToThreads<Executor>(
      runner.executors,
      0,
      Math.min(this.#configuredThreads, threadsMax),
    );
    if (executorsByThread.length === 0) return null;
    const released = this.#spread(executorsByThread).then(() => !this.#scope.signal.aborted);
    return { released, done: released.then(() => this.#opened) };
  }

  start(active: boolean): void {
    this.update({ started: true, active });
    if (this.#isDeciding)
      this.#decide().catch((thrown: unknown) => this.#fail(this.#options.identity.tasks[0] ?? 0, thrown));
  }

  update(change: Partial<ThreadState>): void {
    this.#state = { ...this.#state, ...change };
    this.pool?.notifyAll.setState(this.#state);
  }

  /** Merges the progress of all threads. A tuple between threads counts as both sent and received. */
  mergeProgress(own: LocalProgress): LocalProgress {
    const stats = this.#endpoint?.stats();
    const all = [own, ...(this.pool?.responses.map(({ progress }) => progress) ?? [])];
    const depths = all.flatMap(({ keptAt }) => keptAt ?? []);
    const tickDepths = all.flatMap(({ tickAt }) => tickAt ?? []);
    return {
      quiet: !this.#isDeciding && all.every(({ quiet }) => quiet),
      isAtRest: !this.#isDeciding && all.every(({ isAtRest }) => isAtRest),
      keptAt: depths.length === 0 ? null : findMin(depths),
      tickAt: tickDepths.length === 0 ? null : findMin(tickDepths),
      waitsForTick: all.some(({ waitsForTick }) => waitsForTick),
      sent: all.reduce((sum, { sent }) => sum + sent, stats?.tuplesSent ?? 0),
      received: all.reduce((sum, { received }) => sum + received, stats?.tuplesReceived ?? 0),
    };
  }

  abandon(): void {
    void this.#scope.close();
    this.pool?.notifyAll.abandon();
  }

  /** Returns null if there is nothing to wait for. */
  stop(): Promise<void> | null {
    void this.#scope.close();
    return this.pool?.stop().then(() => this.#endpoint?.close(0)) ?? null;
  }

  #withhold(): void {
    const { runtime, runner, plan, topology } = this.#options;
    // Subprocess components need no thread, because they already run in parallel.
    const shells = topology.description.components.flatMap(({ id, shell }) => (shell === undefined ? [] : [id]));
    const bolts = runner.executors
      .filter((each) => each instanceof BoltExecutor)
      .filter((bolt) => !shells.includes(bolt.componentId));
    const isDeclared = ({ componentId }: Executor): boolean =>
      Number(plan.components.get(componentId)?.conf["topology.component.cpu.pcore.percent"]) >= computingPercent;
    const others = Map.groupBy(
      bolts.filter((bolt) => !isDeclared(bolt)),
      ({ componentId }) => componentId,
    );
    this.#declared = bolts.filter(isDeclared);
    const readsKafka = ({ componentId }: Executor): boolean =>
      plan.components.get(componentId)?.conf[kafkaSourcesKey] !== undefined;
    const parallel = [...others.values()].filter((executors) => executors.length > 1);
    this.#kafkaSources = parallel.flat().filter(readsKafka);
    this.#tried = parallel.filter((executors) => !executors.some(readsKafka));
    const withheld = [
      ...this.#declared,
      ...this.#kafkaSources,
      ...this.#tried.flatMap((executors) => executors.slice(1)),
    ];
    for (const executor of withheld) runner.withhold(executor);
    this.#isDeciding = withheld.length > 0;
    if (!this.#isDeciding) return;
    this.#unwatch = runtime.threads.watchMainThreadCalls((call, here) => {
      if (getUserCodeScope() !== null && !isCalledByStormLab(here)) this.#mainThreadCall ??= call;
    });
  }

  async #decide(): Promise<void> {
    const { runtime, threads, listener } = this.#options;
    const trials = this.#tried.map(([probe, ...rest]) => ({
      trial: new BoltProfiler(probe as BoltExecutor, runtime.clock),
      rest,
    }));
    let slices = 0;
    const limit = this.#scope.every(profileSliceMs, () => {
      if (++slices === profileSlices) for (const { trial } of trials) trial.end();
    });
    const judged = trials.map(async ({ trial, rest }) => {
      const computes = await trial.verdict;
      const refusal = computes ? trial.refusal : null;
      if (refusal !== null) listener.onProblem(threadsUnusedError(listComponentIds(rest), refusal));
      if (computes && refusal === null) return rest;
      await this.#admit(rest);
      return [];
    });
    const computing = (await Promise.all(judged)).filter((executors) => executors.length > 0);
    limit.cancel();
    const movable = [...computing.flat(), ...this.#declared, ...this.#kafkaSources];
    const executorsByThread = assignToThreads(movable, computing.length, Math.min(threads.cores, threadsMax));
    await this.#admit(movable.filter((executor) => !executorsByThread.flat().includes(executor)));
    if (executorsByThread.length > 0 && !this.#scope.signal.aborted) await this.#spread(executorsByThread);
    this.#unwatch?.();
    if (this.pool === null) await this.#admit(executorsByThread.flat());
    this.#isDeciding = false;
  }

  async #admit(executors: readonly BoltExecutor[]): Promise<void> {
    // The runner has already reported any error to the listener.
    for (const executor of executors) await this.#options.runner.admit(executor).catch(() => {});
  }

  /** Leaves `pool` null if the threads cannot be used. */
  async #spread(executorsByThread: readonly (readonly Executor[])[]): Promise<void> {
    const { runtime, runner, peers, plan, listener, identity, debugSink, threads } = this.#options;
    const plans = this.#createPlans(executorsByThread);
    const { memory, assignment } = (plans[0] as ThreadPlan).order;
    let problem = {
      en: `a thread did not load the topology within ${loadMsMax / 1000} s`,
      zh: `某个线程未能在 ${loadMsMax / 1000} 秒内加载 topology`,
    };
    const pool: ThreadPool = new ThreadPool(
      {
        runtime,
        heapMbMax: plan.conf["storm-lab.worker.thread.memory.max.mb"] as number,
        transactional: identity.transactional,
        losses: identity.losses,
        debugSink,
        onFailure: (taskId, thrown) => {
          if (this.pool === pool || this.#configuredThreads !== null) this.#fail(taskId, thrown);
          else
            problem = {
              en: `an additional thread cannot load the topology: ${getErrorMessage(thrown)}`,
              zh: `额外的线程无法加载 topology：${getErrorMessage(thrown)}`,
            };
        },
        onReportedError: (taskId, thrown) =>
          listener.onReportedError({ componentId: plan.componentOfTask[taskId - 1] ?? "", taskId, thrown }),
        onProblem: (error) => listener.onProblem(error),
        onHang: (hang) => threads.onHang(hang),
      },
      plans,
    );
    this.#loading = pool;
    const inner = new Peers(0, assignment, plan, () => runner, { onProblem: (error) => listener.onProblem(error) });
    const endpoint = await createRingTransport(runtime, { memory, thread: 0 }).open(inner);
    const isLoaded = await withTimeout(
      runtime.timers,
      stretchTimeout(runtime.timers, loadMsMax),
      pool.load(),
      () => false,
    );
    if (this.#scope.signal.aborted || !this.#canUseThreads(executorsByThread.flat(), isLoaded ? null : problem, pool)) {
      pool.kill();
      return endpoint.close(0);
    }
    this.pool = pool;
    this.#loading = null;
    this.#endpoint = endpoint;
    inner.endpoint = endpoint;
    for (const { order } of plans) endpoint.connect(order.thread, formatRingAddress(order.thread));
    peers.bridge(inner);
    for (const executor of executorsByThread.flat()) runner.release(executor);
    runtime.log.debug(
      `Running ${listComponentIds(executorsByThread.flat()).join(", ")} in ${pluralize(executorsByThread.length, "additional thread")}`,
    );
    this.#opened = pool.open();
    this.update({});
  }

  /**
   * Returns true if the executors may move to additional threads. Automatic threading is skipped if it could change
   * behaviour, as with module-level variables. If the user set the thread count, such variables only cause a warning.
   */
  #canUseThreads(executors: readonly Executor[], problem: Text | null, pool: ThreadPool): boolean {
    const { variable } = pool;
    const reportProblem = (error: StormLabError) => this.#options.listener.onProblem(error);
    if (this.#configuredThreads === null) {
      const call = pool.mainThreadCall ?? this.#mainThreadCall;
      const copied = variable === null ? null : describeCopiedVariable(variable);
      const why = problem ?? (call === null ? copied : describeMainThreadCall(call));
      if (why === null) return true;
      // Do not warn about Kafka sources, because they were never measured as CPU-bound.
      const computing = executors.filter((executor) => !this.#kafkaSources.some((source) => source === executor));
      if (computing.length > 0) reportProblem(threadsUnusedError(listComponentIds(computing), why));
      else this.#options.runtime.log.info(`Keeping ${listComponentIds(executors).join(", ")} in one thread: ${why.en}`);
      return false;
    }
    if (problem !== null) this.#fail(executors[0]?.taskIds[0] ?? 0, new Error(problem.en));
    else if (variable !== null) reportProblem(moduleVariableError(variable));
    return problem === null;
  }

  #createPlans(executorsByThread: readonly (readonly Executor[])[]): ThreadPlan[] {
    const { plan, runner, threads, debugSink } = this.#options;
    const { transactional: _, losses: _losses, ...identity } = this.#options.identity;
    const tasksByThread = executorsByThread.map((executors) => executors.flatMap(({ taskIds }) => taskIds));
    const given = new Set(tasksByThread.flat());
    const others = plan.componentOfTask.map((_, index) => index + 1).filter((taskId) => !given.has(taskId));
    const common = {
      code: threads.code,
      hangSecs: threads.hangSecs,
      identity,
      executors: plan.executors.map(({ tasks }): ExecutorRange => [tasks[0] as number, tasks.at(-1) as number]),
      assignment: new Map([others, ...tasksByThread].entries()),
      memory: createRingMemory(executorsByThread.length + 1),
      isWatched: debugSink !== undefined,
    };
    const counters = runner.counters();
    return tasksByThread.map((tasks, index) => ({
      order: { ...common, thread: index + 1 },
      componentIds: listComponentIds(executorsByThread[index] ?? []),
      response: {
        progress: {
          quiet: false,
          isAtRest: false,
          keptAt: null,
          tickAt: null,
          waitsForTick: false,
          sent: 0,
          received: 0,
        },
        counters: counters.filter(({ taskId }) => tasks.includes(taskId)),
        report: { results: {}, tasks: [] },
        readMs: 0,
        facts: { busy: 0, tasks },
      },
    }));
  }

  #fail(taskId: number, thrown: unknown): void {
    const { runner, plan, listener } = this.#options;
    runner.abandon();
    this.abandon();
    listener.onFailure({ componentId: plan.componentOfTask[taskId - 1] ?? "", taskId, thrown });
  }
}

function listComponentIds(executors: readonly Executor[]): string[] {
  return [...new Set(executors.map(({ componentId }) => componentId))];
}
