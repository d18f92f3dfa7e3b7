/** Runs one instance of a bolt: it executes, acks and fails tuples, and counts them. */
import { getErrorMessage, isPromise } from "../../platform/base/index.ts";
import {
  type BoltComponent,
  type IBasicBolt,
  type IRichBolt,
  isFailedException,
  isLocalRun,
} from "../topology/index.ts";
import { BasicCollector, BoltCollector } from "./bolt-collectors.ts";
import { DeferredAcks } from "./deferred-acks.ts";
import { elapsedUsSince, nowUs, type TaskEnvironment } from "./environment.ts";
import type { ResultTrees } from "./event-time/result-trees.ts";
import type { SourceRounds } from "./event-time/source-rounds.ts";
import type { TaskOutputs } from "./outputs.ts";
import { ackProbe, type StreamInfo } from "./plan.ts";
import { ProbeGate } from "./queue-probes.ts";
import type { SharedAnchors } from "./shared-anchors.ts";
import { InputStats, Sampler } from "./stats.ts";
import type { TaskContext } from "./task-context.ts";
import type { TaskTuple } from "./tuple.ts";

export class BoltTask {
  readonly context: TaskContext;
  readonly outputs: TaskOutputs;
  /** Null if the bolt has no window. */
  readonly sharedAnchors: SharedAnchors | null;
  /** Both are null unless this is a `WindowBoltTask`. */
  readonly rounds: SourceRounds | null = null;
  readonly results: ResultTrees | null = null;
  /** Counters indexed by input stream number. An entry is created when the stream's first tuple arrives. */
  readonly inputs: InputStats[] = [];
  /** The number of executions that have returned a promise which has not settled. */
  inFlight = 0;
  /** The number of such promises that have settled. */
  settled = 0;
  protected readonly environment: TaskEnvironment;
  readonly #component: BoltComponent;
  readonly #collector: BoltCollector;
  readonly #rich: IRichBolt | null;
  readonly #basic: IBasicBolt | null;
  readonly sampler: Sampler;
  readonly #shared: BasicCollector | null;
  readonly #inFlightMax: number;
  readonly #probeGate = new ProbeGate();
  #hooked = false;
  /** The stream of the last tuple, and its counters. Most tasks read only one stream. */
  #stream: StreamInfo | null = null;
  #stats = new InputStats();
  /** The tuple being executed, if it is sampled. `#ackedWithin` records whether it was acked during the execution. */
  #sampled: TaskTuple | null = null;
  #ackedWithin = false;
  /** Called with true when the task reaches its limit of concurrent executions, and with false when one settles. */
  fullChanged: (full: boolean) => void = () => {};

  constructor(
    component: BoltComponent,
    context: TaskContext,
    outputs: TaskOutputs,
    environment: TaskEnvironment,
    sharedAnchors: SharedAnchors | null = null,
  ) {
    this.sharedAnchors = sharedAnchors;
    if (sharedAnchors !== null)
      context.shareAnchors = (anchors) => sharedAnchors.share(anchors as readonly TaskTuple[] | null);
    this.#component = component;
    this.context = context;
    this.outputs = outputs;
    this.environment = environment;
    this.#collector = new BoltCollector(this);
    // A collector that wraps ours, such as that of `storm-lab check`, watches each tuple.
    context.createAckGroup = (given) => new DeferredAcks(given, given === this.#collector ? this.inputs : null);
    outputs.onEmitAfterAck = () => this.#onEmitAfterAck();
    this.#rich = component.componentKind === "rich-bolt" ? component : null;
    this.#basic = component.componentKind === "basic-bolt" ? component : null;
    const rate = context.conf["topology.stats.sample.rate"] as number;
    this.sampler = new Sampler(rate, (bound) => environment.random.below(bound), !isLocalRun(context));
    this.#inFlightMax = context.conf["storm-lab.task.execute.max.in.flight"] as number;
    // Without concurrency, all executions share one collector, whose input is set before each execution.
    this.#shared =
      this.#basic !== null && this.#inFlightMax === 1 ? new BasicCollector(this, null as unknown as TaskTuple) : null;
  }

  async prepare(): Promise<void> {
    const { conf } = this.context;
    await this.context.savepoints.open(() =>
      this.#rich === null
        ? this.#basic?.prepare(conf, this.context)
        : this.#rich.prepare(conf, this.context, this.#collector),
    );
    if (this.context.hooks.length === 0) return;
    this.#hooked = true;
    this.sampler.takeAll();
    this.outputs.setHooks(this.context.hooks);
    for (const hook of this.context.hooks) hook.prepare?.(conf, this.context);
  }

  async cleanup(): Promise<void> {
    this.context.savepoints.stop();
    try {
      await this.#component.cleanup();
    } finally {
      this.outputs.close();
      for (const hook of this.context.hooks) hook.cleanup?.();
    }
  }

  execute(tuple: TaskTuple): void {
    if (tuple.stream.acks && this.#intercept(tuple)) return;
    const stats = tuple.stream === this.#stream ? this.#stats : this.#getStats(tuple.stream);
    stats.executed++;
    const measured = this.sampler.shouldSample();
    if (measured) this.#sample(tuple);
    const { tracer } = this.outputs;
    if (tracer !== null && tuple.root !== null && (tuple.root.isMarked || tuple.more !== null))
      tracer.traceTuple("executed", tuple);
    const returned = this.call(tuple);
    if (returned !== undefined && isPromise(returned)) this.#await(returned, tuple, stats);
    else if (measured) this.#measure(tuple, stats);
  }

  ack(tuple: TaskTuple): void {
    if (tuple.settled) this.environment.acks.prepareRepeat();
    tuple.settled = true;
    const stats = tuple.stream === this.#stream ? this.#stats : this.#getStats(tuple.stream);
    stats.acked++;
    if (tuple.root !== null) {
      this.environment.acks.ack(tuple, this.context.thisTaskId);
      const { tracer } = this.outputs;
      if (tracer !== null && (tuple.root.isMarked || tuple.more !== null)) tracer.traceTuple("acked", tuple);
    }
    if (tuple.sampledUs !== 0) this.#recordAckLatency(tuple, stats);
  }

  failTuple(tuple: TaskTuple): void {
    if (tuple.settled) this.environment.acks.prepareRepeat();
    tuple.settled = true;
    this.#getStats(tuple.stream).failed++;
    this.environment.acks.fail(tuple, this.context.thisTaskId);
    this.outputs.tracer?.traceTuple("failed", tuple);
    if (this.context.hooks.length === 0) return;
    const failLatencyMs = tuple.sampledUs === 0 ? undefined : elapsedUsSince(this.environment, tuple.sampledUs) / 1000;
    const info = { tuple, failingTaskId: this.context.thisTaskId, failLatencyMs };
    for (const hook of this.context.hooks) hook.boltFail?.(info);
  }

  resetTimeout(tuple: TaskTuple): void {
    this.environment.acks.resetTimeout(tuple, this.context.thisTaskId);
  }

  report(thrown: unknown): void {
    const { thisComponentId: componentId, thisTaskId: taskId } = this.context;
    this.environment.listener.onReportedError({ componentId, taskId, thrown });
  }

  protected call(tuple: TaskTuple): void | Promise<void> {
    return this.#rich !== null ? this.#rich.execute(tuple) : this.#executeBasic(tuple);
  }

  /** Handles an ack message that is meant for this task itself. Returns false if it is for the bolt, an acker. */
  #intercept(tuple: TaskTuple): boolean {
    if (tuple.stream.streamId === ackProbe) this.#answerProbe(tuple.sourceTask, tuple.values[0] as number);
    else if (this.sharedAnchors === null) return false;
    else {
      this.sharedAnchors.receive(tuple);
      this.context.trees?.receive(tuple);
      this.results?.receive(tuple);
    }
    return true;
  }

  #answerProbe(spoutTask: number, probeId: number): void {
    const finished = this.inputs.reduce((sum, { acked, failed }) => sum + acked + failed, 0);
    if (!this.#probeGate.mayAnswer(spoutTask, probeId, finished, this.inFlight + this.context.unfinished)) return;
    // The answer must not overtake the acks of the tuples before it.
    this.environment.acks.flush();
    this.environment.sendProbe(this.context.thisTaskId, spoutTask, probeId);
  }

  /**
   * Called when a bolt emits with an anchor that it has already acked. Sends that ack now, so that the new tuple's ack
   * from another worker cannot overtake it. As in Storm, the tree then completes without the new tuple, which is not
   * replayed if it is lost.
   */
  #onEmitAfterAck(): void {
    this.environment.acks.flush();
  }

  #executeBasic(tuple: TaskTuple): void | Promise<void> {
    const collector = this.#shared ?? new BasicCollector(this, tuple);
    collector.input = tuple;
    try {
      const promise = (this.#basic as IBasicBolt).execute(tuple, collector);
      if (!isPromise(promise)) {
        this.ack(tuple);
        return undefined;
      }
      return promise.then(
        () => this.ack(tuple),
        (thrown: unknown) => this.#failBasic(tuple, thrown),
      );
    } catch (thrown) {
      this.#failBasic(tuple, thrown);
      return undefined;
    }
  }

  /** A `FailedException` fails the input. Any other error is fatal to the worker. */
  #failBasic(tuple: TaskTuple, thrown: unknown): void {
    if (!isFailedException(thrown)) throw thrown;
    if (thrown.name === "ReportedFailedException") this.report(thrown);
    else this.environment.log.debug(`tuple failed: ${getErrorMessage(thrown)}`);
    this.failTuple(tuple);
  }

  #await(promise: Promise<void>, tuple: TaskTuple, stats: InputStats): void {
    if (++this.inFlight === this.#inFlightMax) this.fullChanged(true);
    if (this.#ackedWithin) stats.process.record(elapsedUsSince(this.environment, tuple.sampledUs));
    this.#ackedWithin = false;
    this.#sampled = null;
    stats.unfinished++;
    promise.then(
      () => {
        if (tuple.sampledUs !== 0) this.#measure(tuple, stats);
        this.#onFinished(stats);
      },
      (thrown: unknown) => {
        this.#onFinished(stats);
        const { thisComponentId: componentId, thisTaskId: taskId } = this.context;
        this.environment.fail({ componentId, taskId, thrown });
      },
    );
  }

  #onFinished(stats: InputStats): void {
    stats.unfinished--;
    this.settled++;
    if (this.inFlight-- === this.#inFlightMax) this.fullChanged(false);
    this.environment.wake();
  }

  /**
   * Starts timing a tuple. If the bolt acks during `execute` and has no hooks, the ack is timed at the end of
   * `execute`. That saves a clock read, which costs as much as a small bolt's whole execution.
   */
  #sample(tuple: TaskTuple): void {
    this.#sampled = this.#hooked ? null : tuple;
    this.#ackedWithin = false;
    tuple.sampledUs = nowUs(this.environment);
  }

  #recordAckLatency(tuple: TaskTuple, stats: InputStats): void {
    if (tuple === this.#sampled) {
      this.#ackedWithin = true;
      return;
    }
    const latencyUs = elapsedUsSince(this.environment, tuple.sampledUs);
    stats.process.record(latencyUs);
    if (!this.#hooked) return;
    const info = { tuple, ackingTaskId: this.context.thisTaskId, processLatencyMs: latencyUs / 1000 };
    for (const hook of this.context.hooks) hook.boltAck?.(info);
  }

  #getStats(stream: StreamInfo): InputStats {
    const stats = this.inputs[stream.index] ?? new InputStats();
    this.inputs[stream.index] = stats;
    this.#stream = stream;
    this.#stats = stats;
    return stats;
  }

  #measure(tuple: TaskTuple, stats: InputStats): void {
    const latencyUs = elapsedUsSince(this.environment, tuple.sampledUs);
    stats.execute.record(latencyUs);
    if (this.#ackedWithin) stats.process.record(latencyUs);
    this.#ackedWithin = false;
    this.#sampled = null;
    if (!this.#hooked) return;
    const info = { tuple, executingTaskId: this.context.thisTaskId, executeLatencyMs: latencyUs / 1000 };
    for (const hook of this.context.hooks) hook.boltExecute?.(info);
  }
}
