/** Runs one instance of a spout: its loop step, its pending tuples, and their acks and fails. */

import { isPromise, RotatingMap } from "../../platform/base/index.ts";
import { type IRichSpout, isLocalRun, type SpoutOutputCollector } from "../topology/index.ts";
import type { EdgeIds } from "./edge-ids.ts";
import { elapsedUsSince, nowUs, type TaskEnvironment } from "./environment.ts";
import type { SourceRounds } from "./event-time/source-rounds.ts";
import type { OutStream, TaskOutputs } from "./outputs.ts";
import { OwnPosition } from "./own-position.ts";
import { ackAck, ackFail, ackProbe, ackResetTimeout, tickStream } from "./plan.ts";
import type { QueueProbes } from "./queue-probes.ts";
import { Sampler } from "./stats.ts";
import type { TaskContext } from "./task-context.ts";
import { Root, type TaskTuple } from "./tuple.ts";

interface Pending {
  readonly messageId: unknown;
  readonly out: OutStream;
  /** 0 if the tuple is not sampled. */
  readonly startUs: number;
  /** The period of `QueueProbes` in which the tuple was emitted, or a bolt last reset its timeout. */
  period: number;
}

type Outcome = "completed" | "tree-failed" | "timed-out";

/** A tuple tree that completed or failed while `nextTuple` was in progress. */
interface Deferred {
  readonly entry: Pending;
  readonly hi: number;
  readonly lo: number;
  readonly outcome: Outcome;
  readonly latencyUs: number | undefined;
}

/** Storm rotates two buckets every message timeout, so a tuple fails after one to two timeouts. */
const pendingBuckets = 2;

export class SpoutTask {
  readonly context: TaskContext;
  readonly outputs: TaskOutputs;
  /** True if the last `nextTuple` said that the spout is exhausted, and nothing has happened since. */
  exhausted = false;
  /** True if an asynchronous `nextTuple` is in progress. */
  awaiting = false;
  /** The number of calls of `nextTuple` that have returned a promise. */
  asyncCalls = 0;
  /** Called when an asynchronous `nextTuple` is done. The argument tells whether it emitted. */
  settled: (emitted: boolean) => void = () => {};
  readonly #spout: IRichSpout;
  readonly #environment: TaskEnvironment;
  readonly #ids: EdgeIds;
  readonly sampler: Sampler;
  /** The percentage of new roots to trace while a tracer is set. */
  tracePercent = 0;
  /** Null unless the task waits for slow bolts. */
  probes: QueueProbes | null = null;
  /** Null unless this is a `SourceSpoutTask`. */
  readonly rounds: SourceRounds | null = null;
  readonly #tracked: boolean;
  #pending = new RotatingMap<Pending>(pendingBuckets);
  #deferred: Deferred[] = [];
  #emits = 0;
  #position: OwnPosition | null = null;

  constructor(
    spout: IRichSpout,
    context: TaskContext,
    outputs: TaskOutputs,
    tracked: boolean,
    ids: EdgeIds,
    environment: TaskEnvironment,
  ) {
    this.#spout = spout;
    this.context = context;
    this.outputs = outputs;
    this.#tracked = tracked;
    this.#ids = ids;
    this.#environment = environment;
    const rate = context.conf["topology.stats.sample.rate"] as number;
    this.sampler = new Sampler(rate, (bound) => environment.random.below(bound), !isLocalRun(context));
  }

  get pendingCount(): number {
    return this.#pending.size + this.#deferred.length;
  }

  async open(): Promise<void> {
    const { conf } = this.context;
    const part = {
      isAtRest: () => this.pendingCount === 0 && !this.awaiting,
      countPending: () => this.pendingCount,
      countChanges: () => this.#emits,
      noteDrained: async () => (this.exhausted ? this.#position?.store() : undefined),
    };
    this.#position = OwnPosition.create(this.context);
    if (this.#position !== null) await this.#position.load();
    await this.context.savepoints.open(() => this.#spout.open(conf, this.context, this.#createCollector()), part);
    if (this.context.hooks.length === 0) return;
    this.outputs.setHooks(this.context.hooks);
    for (const hook of this.context.hooks) hook.prepare?.(conf, this.context);
  }

  activate(): void {
    this.exhausted = false;
    this.#spout.activate();
  }

  deactivate(): void {
    this.#spout.deactivate();
  }

  async close(): Promise<void> {
    this.context.savepoints.stop();
    try {
      await this.#spout.close();
    } finally {
      this.outputs.close();
      for (const hook of this.context.hooks) hook.cleanup?.();
    }
  }

  /** Returns true if the spout emitted, or may still emit because it returned a promise. */
  nextTuple(): boolean {
    if (this.context.savepoints.isPaused) return false;
    const before = this.#emits;
    const promise = this.#spout.nextTuple();
    if (!isPromise(promise)) return this.#emits !== before;
    this.awaiting = true;
    this.asyncCalls++;
    promise.then(
      () => {
        this.awaiting = false;
        this.settled(this.#emits !== before);
        this.#environment.wake();
      },
      (thrown: unknown) => {
        const { thisComponentId: componentId, thisTaskId: taskId } = this.context;
        this.#environment.fail({ componentId, taskId, thrown });
      },
    );
    return true;
  }

  /** Called when a tuple tree completes in this thread before the acker was told of it. */
  onCompleted(root: Root): void {
    this.#onEnded(this.#pending.take(root.hi, root.lo), root.hi, root.lo, "completed");
  }

  get hasDeferred(): boolean {
    return this.#deferred.length > 0;
  }

  /**
   * Delivers the acks and fails deferred during the last `nextTuple`. Returns their number, and counts them in `scope`.
   */
  reportDeferred(scope: { calls: number }): number {
    const deferred = this.#deferred;
    if (deferred.length === 0 || this.awaiting) return 0;
    this.#deferred = [];
    for (const { entry, hi, lo, outcome, latencyUs } of deferred) {
      scope.calls++;
      if (outcome === "completed") this.#onAcked(entry, hi, lo, latencyUs);
      else this.#onFailed(entry, hi, lo, outcome, latencyUs);
    }
    return deferred.length;
  }

  /** Handles acker messages and ticks. */
  receive(tuple: TaskTuple): void {
    const hi = tuple.values[0] as number;
    const lo = tuple.values[1] as number;
    switch (tuple.stream.streamId) {
      case ackAck:
        this.#onEnded(this.#pending.take(hi, lo), hi, lo, "completed");
        return;
      case ackFail:
        this.#onEnded(this.#pending.take(hi, lo), hi, lo, "tree-failed");
        return;
      case ackResetTimeout:
        this.#resetTimeout(hi, lo);
        return;
      case ackProbe:
        this.probes?.onAnswer(tuple.sourceTask, hi);
        return;
      case tickStream:
        if (this.probes !== null) this.#renewWaiting(this.probes.lostPeriod);
        this.#pending.rotate().forEach((entry, rootHi, rootLo) => {
          this.#onEnded(entry, rootHi, rootLo, "timed-out");
        });
        return;
    }
  }

  #resetTimeout(hi: number, lo: number): void {
    const entry = this.#pending.get(hi, lo);
    if (entry === undefined) return;
    entry.period = this.probes?.period ?? 0;
    this.rounds?.onRenewed(entry.messageId);
    this.#pending.renew(hi, lo);
  }

  /** Resets the timeouts of the expiring tuples that may still wait behind a slow bolt, here and at their ackers. */
  #renewWaiting(lostPeriod: number): void {
    const waiting: Root[] = [];
    this.#pending.oldest.forEach(({ period }, hi, lo) => {
      if (period > lostPeriod) waiting.push(new Root(hi, lo));
    });
    for (const root of waiting) {
      this.#pending.renew(root.hi, root.lo);
      this.#environment.acks.resetTimeout({ root, more: null }, this.context.thisTaskId);
    }
  }

  /** As in Storm, a null message id means that the tuple is not tracked. */
  #createCollector(): SpoutOutputCollector {
    return {
      emit: (first: string | readonly unknown[], second?: unknown, third?: unknown) =>
        typeof first === "string"
          ? this.#emit(first, second as readonly unknown[], third ?? undefined)
          : this.#emit(null, first, second ?? undefined),
      emitDirect: (taskId: number, first: string | readonly unknown[], second?: unknown, third?: unknown) =>
        typeof first === "string"
          ? this.#emitDirect(taskId, first, second as readonly unknown[], third ?? undefined)
          : this.#emitDirect(taskId, null, first, second ?? undefined),
      reportError: (thrown: Error) => this.#report(thrown),
      exhausted: () => {
        this.exhausted = true;
        this.context.savepoints.noteForgetful();
      },
    };
  }

  #emit(streamId: string | null, values: readonly unknown[], messageId: unknown): readonly number[] {
    const out = this.begin(streamId, values, messageId);
    if (this.#position?.isNew(values, messageId) === false) return this.#skip(messageId);
    // Validate first, so that a rejected emit does not create a root.
    out.checkNotDirect();
    if (messageId === undefined) return this.outputs.emitUntracked(out, values);
    if (!this.#tracked) {
      const tasks = this.outputs.emitUntracked(out, values);
      this.#onAcked({ messageId, out, startUs: 0, period: 0 }, 0, 0);
      return tasks;
    }
    return this.outputs.emitRoot(out, values, this.#createRoot(out, messageId));
  }

  #emitDirect(taskId: number, streamId: string | null, values: readonly unknown[], messageId: unknown): void {
    const out = this.begin(streamId, values, messageId);
    if (this.#position?.isNew(values, messageId) === false) return void this.#skip(messageId);
    const target = this.outputs.getDirectTarget(out, taskId);
    if (messageId !== undefined && this.#tracked) {
      this.outputs.emitRootTo(out, values, this.#createRoot(out, messageId), target);
      return;
    }
    this.outputs.emitDirectUntracked(out, values, target);
    if (messageId !== undefined) this.#onAcked({ messageId, out, startUs: 0, period: 0 }, 0, 0);
  }

  #skip(messageId: unknown): readonly number[] {
    if (messageId !== undefined) this.#spout.ack(messageId);
    return [];
  }

  protected begin(streamId: string | null, values: readonly unknown[], messageId: unknown): OutStream {
    const out = this.outputs.stream(streamId);
    out.check(values);
    if (this.outputs.sampled) this.outputs.messageId = messageId;
    this.#emits++;
    this.exhausted = false;
    return out;
  }

  #createRoot(out: OutStream, messageId: unknown): Root {
    const ids = this.#ids;
    const { acks } = this.#environment;
    const { tracer } = this.outputs;
    ids.next();
    const { thisTaskId } = this.context;
    const hi = tracer === null ? ids.hi : tracer.markRoot(ids.hi, thisTaskId, this.tracePercent);
    const root = new Root(hi, acks.chooseLowHalf(hi, ids.lo));
    if (tracer !== null) tracer.traceRoot("tree-started", root.hi, root.lo, thisTaskId, messageId);
    const startUs = this.sampler.shouldSample() || this.context.hooks.length > 0 ? nowUs(this.#environment) : 0;
    this.#pending.set(root.hi, root.lo, { messageId, out, startUs, period: this.probes?.period ?? 0 });
    acks.start(root, thisTaskId);
    return root;
  }

  /** Acks and fails are delivered only between `nextTuple` calls. As in Storm, that delay does not count as latency. */
  #onEnded(entry: Pending | undefined, hi: number, lo: number, outcome: Outcome): void {
    if (entry === undefined) return;
    const latencyUs = entry.startUs === 0 ? undefined : elapsedUsSince(this.#environment, entry.startUs);
    if (this.awaiting) this.#deferred.push({ entry, hi, lo, outcome, latencyUs });
    else if (outcome === "completed") this.#onAcked(entry, hi, lo, latencyUs);
    else this.#onFailed(entry, hi, lo, outcome, latencyUs);
  }

  #onAcked(entry: Pending, hi: number, lo: number, latencyUs?: number): void {
    this.outputs.tracer?.traceRoot("completed", hi, lo, this.context.thisTaskId, entry.messageId);
    const stats = entry.out.tracked;
    stats.acked++;
    if (latencyUs !== undefined) stats.complete.record(latencyUs);
    this.rounds?.onAcked(entry.messageId);
    this.#spout.ack(entry.messageId);
    if (this.context.hooks.length === 0) return;
    const completeLatencyMs = latencyUs === undefined ? undefined : latencyUs / 1000;
    const info = { messageId: entry.messageId, spoutTaskId: this.context.thisTaskId, completeLatencyMs };
    for (const hook of this.context.hooks) hook.spoutAck?.(info);
  }

  #onFailed(entry: Pending, hi: number, lo: number, outcome: Outcome, latencyUs: number | undefined): void {
    this.outputs.tracer?.traceRoot(outcome, hi, lo, this.context.thisTaskId, entry.messageId);
    entry.out.tracked.failed++;
    if (outcome === "timed-out") entry.out.tracked.timedOut++;
    this.exhausted = false;
    this.#position?.noteFailure();
    this.#spout.fail(entry.messageId);
    if (this.context.hooks.length === 0) return;
    const failLatencyMs = latencyUs === undefined ? undefined : latencyUs / 1000;
    const info = { messageId: entry.messageId, spoutTaskId: this.context.thisTaskId, failLatencyMs };
    for (const hook of this.context.hooks) hook.spoutFail?.(info);
  }

  #report(thrown: unknown): void {
    const { thisComponentId: componentId, thisTaskId: taskId } = this.context;
    this.#environment.listener.onReportedError({ componentId, taskId, thrown });
  }
}
