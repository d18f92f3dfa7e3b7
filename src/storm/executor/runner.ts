/**
 * Creates, opens, measures and closes all tasks of one thread of a worker, and runs their turns. Tuples for other tasks
 * go to `remote`.
 */

import { isStormLabError, must } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { StormTopology, TaskHook } from "../topology/index.ts";
import { AckBatcher, findAckStreams } from "./ack-batcher.ts";
import { Acker, type PendingRoot } from "./acker.ts";
import type { BoltTask } from "./bolt-task.ts";
import { snapshotBolt, snapshotSpout, type TaskCounters, type TaskSnapshot } from "./counters.ts";
import { createTask } from "./create-task.ts";
import { DebugSampler, type DebugSink } from "./debug-sampler.ts";
import { EdgeIds } from "./edge-ids.ts";
import type { Locate } from "./emit-watch.ts";
import type { ComponentFailure, RunnerListener, TaskEnvironment } from "./environment.ts";
import { EventLogger } from "./event-logger.ts";
import { BoltExecutor, type Executor, SpoutExecutor } from "./executor.ts";
import { FailureCleanups } from "./failure-cleanups.ts";
import { HeldTuples } from "./held-tuples.ts";
import { IdleCheck } from "./idle-check.ts";
import { LoadMonitor } from "./load-monitor.ts";
import { Loop } from "./loop.ts";
import { summarizeTask, type TaskMetrics } from "./metrics.ts";
import type { RemoteOutlet } from "./outputs.ts";
import {
  computeDepths,
  type ExecutorPlan,
  getComponent,
  getProbeStream,
  isSystemKind,
  type PlannedComponent,
  type TopologyPlan,
} from "./plan.ts";
import type { PublishedPart } from "./published-values.ts";
import type { SpoutTask } from "./spout-task.ts";
import { StallWatch } from "./stall-watch.ts";
import { TaskCalls } from "./task-calls.ts";
import { TaskContext, type WorkerIdentity } from "./task-context.ts";
import { getUserCodeScope, type TaskScope } from "./task-scope.ts";
import { TaskWatches } from "./task-watches.ts";
import { TaskTuple } from "./tuple.ts";
import { TurnScheduler } from "./turn-scheduler.ts";
import { Wiring } from "./wiring.ts";

export interface RunnerOptions {
  readonly runtime: Runtime;
  readonly topology: StormTopology;
  readonly plan: TopologyPlan;
  readonly worker: WorkerIdentity;
  /** Set only in additional threads: the worker's tasks that this thread runs. */
  readonly threadTasks?: readonly number[];
  readonly remote: RemoteOutlet;
  readonly listener: RunnerListener;
  /** Every task that runs user code gets these hooks. */
  readonly hooks: readonly TaskHook[];
  /** Receives debug events and trace steps. If absent, none are reported. */
  readonly debugSink?: DebugSink;
  readonly locate: Locate;
}

/**
 * The maximum number of tuples in a queue, even if `topology.executor.receive.buffer.size` allows more. An executor
 * drains it in two steps. With Storm's default of 32,768, each garbage collection copies whole queues of live tuples,
 * and two workers lose a sixth of their throughput.
 */
const queueTuplesMax = 2048;

export class TaskRunner {
  readonly idleCheck: IdleCheck;
  readonly #options: RunnerOptions;
  readonly loop: Loop;
  readonly #turns: TurnScheduler;
  readonly #ids: EdgeIds;
  readonly #environment: TaskEnvironment & { readonly acks: AckBatcher };
  readonly #executorOfTask = new Map<number, Executor>();
  readonly #spouts: SpoutExecutor[] = [];
  readonly #bolts: BoltExecutor[] = [];
  /** The executors of ackers and event loggers. */
  readonly #systemBolts: BoltExecutor[] = [];
  readonly #ackers: Acker[] = [];
  readonly #feeders: Map<number, Executor[]>;
  readonly #held = new Set<number>();
  readonly #calls: TaskCalls;
  readonly #loads: LoadMonitor;
  readonly #wiring: Wiring;
  readonly #withheld = new Set<Executor>();
  readonly #debugging: DebugSampler;
  readonly #watches: TaskWatches;
  #made = false;
  #halted = false;
  #failed = false;
  /** The error of a user's constructor or grouping, thrown while the tasks were created. `open` reports it. */
  #unmade: ComponentFailure | null = null;
  readonly #cleanups: FailureCleanups;

  constructor(options: RunnerOptions) {
    const { runtime, plan, topology, remote } = options;
    const stalls = new StallWatch(options.listener);
    const heldTuples = new HeldTuples();
    this.#options = options;
    this.#watches = new TaskWatches(plan, options.locate);
    this.#cleanups = new FailureCleanups(runtime.log);
    this.loop = new Loop(runtime.timers, () => this.#turns.take());
    this.#ids = new EdgeIds(runtime.random);
    this.#debugging = new DebugSampler({ runtime, plan, debugSink: options.debugSink ?? null });
    this.#calls = new TaskCalls((failure) => this.#fail(failure), runtime.log);
    const findExecutor = (taskId: number) => this.#executorOfTask.get(taskId);
    const wiring = new Wiring({ plan, topology, ids: this.#ids, near: new Set(options.worker.tasks), findExecutor });
    this.#wiring = wiring;
    const acks = new AckBatcher(remote, this.loop, (root) => findExecutor(root.spoutTask)?.complete(root));
    const spouts = this.#spouts;
    const bolts = this.#bolts;
    const systemBolts = this.#systemBolts;
    this.#turns = new TurnScheduler({
      clock: runtime.clock,
      acks,
      spouts,
      bolts,
      systemBolts,
      remote,
      keepsStepsShort: options.threadTasks !== undefined,
    });
    this.#loads = new LoadMonitor({
      runtime,
      turns: this.#turns,
      calls: this.#calls,
      held: this.#held,
      remote,
      findExecutor,
      onSecond: () => {
        stalls.sample(bolts);
        heldTuples.renew(bolts, runtime.clock.monotonicMs());
        this.#watches.sample();
      },
    });
    this.idleCheck = new IdleCheck({ plan, acks, spouts, bolts, systemBolts });
    this.#environment = {
      log: runtime.log,
      random: runtime.random,
      remote,
      acks,
      deliver: (tuple) => this.#deliver(tuple),
      sendProbe: (sourceTask, targetTask, probeId) =>
        this.#deliver(new TaskTuple([probeId, 0], getProbeStream(plan), sourceTask, targetTask, null, 0, 0)),
      listener: stalls.listener,
      nowMs: () => runtime.clock.monotonicMs(),
      wake: () => this.loop.wake(),
      resume: (executor) => {
        this.#turns.resume(executor);
        this.loop.wake();
      },
      wakeAfter: (delayMs) => this.loop.wakeAfter(delayMs),
      // `stop` does not wait for an asynchronous call, whose emit is then no mistake of the component.
      fail: (failure) => {
        if (!isStormLabError(failure.thrown, "SL-EMIT-CLOSED")) this.#fail(failure);
      },
    };
    const mine = new Set(options.threadTasks ?? options.worker.tasks);
    const executors = plan.executors.filter((executor) => executor.tasks.every((taskId) => mine.has(taskId)));
    try {
      for (const executor of executors) this.#addExecutor(executor);
      const depths = computeDepths(plan);
      this.#bolts.sort((a, b) => (depths.get(a.componentId) ?? 0) - (depths.get(b.componentId) ?? 0));
      // Routes need all queues, so they are created after all executors.
      acks.setAckers(plan.ackerTasks.map((taskId) => wiring.getTarget(taskId)));
      this.#wire(wiring);
    } catch (thrown) {
      if (this.#unmade === null) throw thrown;
    }
    this.#made = true;
    this.#feeders = wiring.connectBackpressure(this.executors);
  }

  /**
   * Prepares bolts, then opens spouts. Rejects with the value that user code threw.
   * `toFailure` tells which component threw it.
   */
  async open(): Promise<void> {
    if (this.#unmade !== null) {
      this.#fail(this.#unmade);
      throw this.#unmade.thrown;
    }
    const calls = this.#calls;
    for (const { tasks } of [...this.#systemBolts, ...this.#bolts].filter((bolt) => !this.#withheld.has(bolt)))
      for (const task of tasks) if (!this.#halted) await calls.open(task.context, () => task.prepare());
    for (const { tasks } of this.#spouts)
      for (const task of tasks) if (!this.#halted) await calls.open(task.context, () => task.open());
  }

  /** The executors of the user's components. */
  get executors(): (SpoutExecutor | BoltExecutor)[] {
    return [...this.#spouts, ...this.#bolts];
  }

  /** Defers preparing an executor, and queues its tuples, until `admit` or `release`. Must be called before `open`. */
  withhold(executor: BoltExecutor): void {
    this.#withheld.add(executor);
    executor.blocked++;
  }

  /** Prepares a withheld executor, and lets it run. Rejects like `open`. */
  async admit(executor: BoltExecutor): Promise<void> {
    for (const task of executor.tasks) if (!this.#halted) await this.#calls.open(task.context, () => task.prepare());
    executor.blocked--;
    this.loop.wake();
  }

  /**
   * Hands an unopened executor over to another thread, forwarding its queued tuples to `remote`. Throws SL-TUPLE-VALUE.
   */
  release(executor: Executor): void {
    executor.stopTicks();
    for (const list of [this.#spouts, this.#bolts] as Executor[][])
      if (list.includes(executor)) list.splice(list.indexOf(executor), 1);
    for (let tuple = executor.queue.shift(); tuple !== undefined; tuple = executor.queue.shift())
      this.#options.remote.send(tuple);
    for (const taskId of executor.taskIds) {
      this.#executorOfTask.delete(taskId);
      this.#wiring.getTarget(taskId).queue = null;
      this.#feeders.set(taskId, executor.producers);
    }
    this.loop.wake();
  }

  /** The task that `open` or `stop` is waiting for. */
  get awaited(): TaskScope | null {
    return this.#calls.awaited;
  }

  /** Stops immediately and permanently. No more turns, timers or user code will run. */
  abandon(): void {
    this.#failed = true;
    this.#halt();
  }

  /** Starts the turns. Spouts emit at once if `active` is true. */
  start(active: boolean): void {
    if (this.#halted) return;
    const { runtime, plan } = this.#options;
    for (const executor of [...this.#spouts, ...this.#bolts, ...this.#systemBolts]) {
      const { conf } = getComponent(plan, executor.taskIds[0] as number);
      const timeouts = this.#bolts.includes(executor as BoltExecutor)
        ? false
        : conf["topology.enable.message.timeouts"];
      if (timeouts === true)
        executor.startTicks(runtime.timers, plan.tick, conf["topology.message.timeout.secs"] as number);
      if (timeouts === true && executor instanceof SpoutExecutor) executor.startProbes(runtime.timers, plan);
      const tickSecs = conf["topology.tick.tuple.freq.secs"];
      if (typeof tickSecs === "number" && this.#bolts.includes(executor as BoltExecutor))
        executor.startTicks(runtime.timers, plan.tick, tickSecs);
      for (const { rounds } of executor.tasks) rounds?.start(runtime.timers);
    }
    this.#loads.start(() => this.executors);
    if (active) this.activate();
    this.loop.start();
  }

  activate(): void {
    this.#setActive(true);
  }

  deactivate(): void {
    this.#setActive(false);
  }

  /** Sets the share of each component's emits that is sampled, in percent. */
  setDebug(getPercent: (componentId: string) => number): void {
    this.#debugging.sample(getPercent, this.executors);
  }

  /** Accepts a tuple from another worker. Returns false if the target task does not run in this thread. */
  receive(tuple: TaskTuple): boolean {
    const executor = this.#executorOfTask.get(tuple.targetTask);
    executor?.queue.push(tuple);
    return executor !== undefined;
  }

  /** Sets whether a remote task's queue is full. Local producers pause while it is. */
  setHeld(taskId: number, held: boolean): void {
    if (this.#held.has(taskId) === held) return;
    if (held) this.#held.add(taskId);
    else this.#held.delete(taskId);
    for (const executor of this.#feeders.get(taskId) ?? []) executor.blocked += held ? 1 : -1;
    if (!held) this.loop.wake();
  }

  /**
   * The component and tasks whose code is running, even in a timer or after an `await`. Null means that no user code
   * runs.
   */
  get executing(): ExecutorPlan | null {
    const scope = getUserCodeScope();
    const executor = scope === null || scope === "module" ? undefined : this.#executorOfTask.get(scope.taskIds[0] ?? 0);
    return executor === undefined ? null : { componentId: executor.componentId, tasks: executor.taskIds };
  }

  /** The fraction of the last second that was spent running turns. */
  get load(): number {
    return this.#loads.busyShare;
  }

  /** If a user's gauge throws, notifies the listener and rethrows, as `results` does. */
  metrics(): TaskMetrics[] {
    const readUserMetrics = (context: TaskContext) => this.#calls.runSync(context, () => context.userMetrics());
    return this.#mapSnapshots((snapshot, context) => summarizeTask(snapshot, readUserMetrics(context)));
  }

  /** The roots that this worker's ackers are tracking. */
  get pendingRoots(): readonly PendingRoot[] {
    return this.#ackers.flatMap(({ entries }) => entries);
  }

  /** Returns the counts by stream. It calls no user code. */
  counters(): TaskCounters[] {
    return this.#mapSnapshots((snapshot) => snapshot);
  }

  #mapSnapshots<T>(convert: (snapshot: TaskSnapshot, context: TaskContext) => T): T[] {
    const { streams } = this.#options.plan;
    return [
      ...this.#spouts.flatMap(({ tasks }) => tasks.map((task) => [snapshotSpout(task), task] as const)),
      ...this.#bolts.flatMap(({ tasks }) => tasks.map((task) => [snapshotBolt(task, streams), task] as const)),
    ].map(([snapshot, { context }]) => convert(this.#watches.withEvidence(snapshot), context));
  }

  /** The contexts of the tasks that run user code. */
  get contexts(): TaskContext[] {
    return [...this.#spouts, ...this.#bolts].flatMap(({ tasks }) => tasks.map(({ context }) => context));
  }

  /** Returns what each task has published, by name, with at most `entriesMax` entries of a large value. */
  results(entriesMax: number): Map<string, PublishedPart>[] {
    return this.contexts.map((context) => this.#calls.runSync(context, () => context.readResults(entriesMax)));
  }

  /**
   * Stops turns and timers at once. Then it closes the spouts and cleans up the bolts that were opened,
   * unless one has failed. Errors of user code are logged.
   */
  async stop(): Promise<void> {
    this.#halt();
    if (this.#failed) return this.#cleanups.run();
    const calls = this.#calls;
    for (const { active, tasks } of this.#spouts)
      if (active) for (const task of tasks) await calls.close(task.context, () => task.deactivate());
    for (const { tasks } of this.#spouts) for (const task of tasks) await calls.close(task.context, () => task.close());
    for (const { tasks } of this.#bolts)
      for (const task of tasks) await calls.close(task.context, () => task.cleanup());
  }

  #deliver(tuple: TaskTuple): void {
    if (!this.receive(tuple)) this.#options.remote.send(tuple);
    this.loop.wake();
  }

  #addExecutor(planned: ExecutorPlan): void {
    const component = must(this.#options.plan.components.get(planned.componentId), `component ${planned.componentId}`);
    const queueSize = Math.min(component.conf["topology.executor.receive.buffer.size"] as number, queueTuplesMax);
    const make = (taskId: number) => this.#makeTask(component, taskId);
    const executor =
      component.kind === "spout"
        ? new SpoutExecutor(
            component.id,
            planned.tasks.map(make) as SpoutTask[],
            queueSize,
            this.#environment,
            this.loop,
          )
        : new BoltExecutor(
            component.id,
            planned.tasks.map(make) as BoltTask[],
            queueSize,
            this.#environment,
            this.loop,
          );
    for (const taskId of planned.tasks) this.#executorOfTask.set(taskId, executor);
    if (executor instanceof SpoutExecutor) this.#spouts.push(executor);
    else if (isSystemKind(component.kind)) this.#systemBolts.push(executor);
    else this.#bolts.push(executor);
  }

  #makeTask(component: PlannedComponent, taskId: number): SpoutTask | BoltTask {
    const { plan, topology, worker } = this.#options;
    const context = new TaskContext(plan, worker, taskId, {
      runtime: this.#options.runtime,
      wakeUp: () => this.#executorOfTask.get(taskId)?.wakeUp(),
      fail: (thrown) => this.#fail({ componentId: component.id, taskId, thrown }),
      reportError: (thrown) =>
        this.#environment.listener.onReportedError({ componentId: component.id, taskId, thrown }),
      isBlocked: () => (this.#executorOfTask.get(taskId)?.blocked ?? 0) > 0,
      addFailureCleanup: (cleanup) => this.#cleanups.add(cleanup),
    });
    if (!isSystemKind(component.kind)) for (const hook of this.#options.hooks) context.addTaskHook(hook);
    this.#environment.acks.addTask(taskId, findAckStreams(component.streams));
    const made = isSystemKind(component.kind)
      ? this.#makeSystemBolt(component.kind)
      : this.#calls.runSync(context, () => topology.makeComponent(component.id));
    this.#watches.add(taskId, component, made);
    return createTask(made, context, { plan, ids: this.#ids, loop: this.loop, environment: this.#environment });
  }

  #makeSystemBolt(kind: "acker" | "event-logger"): Acker | EventLogger {
    if (kind === "event-logger") return new EventLogger(this.#options.debugSink?.event ?? (() => {}));
    const acker = new Acker(() => Math.round(this.#turns.stepMs));
    this.#ackers.push(acker);
    return acker;
  }

  #wire(wiring: Wiring): void {
    for (const executor of [...this.#spouts, ...this.#bolts, ...this.#systemBolts]) {
      for (const task of executor.tasks) {
        const { outputs, context } = task;
        const component = getComponent(this.#options.plan, context.thisTaskId);
        outputs.connect(this.#calls.runSync(context, () => wiring.createOutStreams(component, context)));
        this.#watches.start(task);
      }
    }
  }

  #setActive(active: boolean): void {
    for (const { tasks } of this.executors)
      for (const { context, rounds } of tasks) {
        context.savepoints.noteActivation(active);
        if (rounds !== null) rounds.isActive = active;
      }
    this.#setSpoutsActive(active);
  }

  #setSpoutsActive(active: boolean): void {
    for (const executor of this.#spouts) {
      if (executor.active === active) continue;
      executor.active = active;
      for (const task of executor.tasks) {
        try {
          this.#calls.runSync(task.context, () => (active ? task.activate() : task.deactivate()));
        } catch {
          return;
        }
      }
    }
    this.loop.wake();
  }

  #fail(failure: ComponentFailure): void {
    if (this.#failed) return;
    if (!this.#made) {
      this.#unmade = failure;
      return;
    }
    this.#failed = true;
    this.#halt();
    this.#options.listener.onFailure(failure);
  }

  #halt(): void {
    this.#halted = true;
    this.#turns.end();
    this.loop.stop();
    this.#loads.stop();
    for (const executor of [...this.#spouts, ...this.#bolts, ...this.#systemBolts]) executor.stopTicks();
    if (this.#failed) void this.#cleanups.run();
  }
}
