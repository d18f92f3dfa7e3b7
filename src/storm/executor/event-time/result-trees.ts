/**
 * Tracks the results of an event-time window as a spout tracks its tuples, and emits them again when they fail.
 * Replaying their inputs would not do that, because the window has closed.
 */
import { RotatingMap } from "../../../platform/base/index.ts";
import { readMessageTimeoutMs } from "../../topology/index.ts";
import type { EdgeIds } from "../edge-ids.ts";
import type { TaskEnvironment } from "../environment.ts";
import { ackAck, ackFail, ackResetTimeout, type TopologyPlan } from "../plan.ts";
import { pollsPerTimeout, QueueProbes } from "../queue-probes.ts";
import { removeMark } from "../root-mark.ts";
import type { TaskContext } from "../task-context.ts";
import { Root, TaskTuple } from "../tuple.ts";
import type { SourceRounds } from "./source-rounds.ts";

interface Result {
  readonly emit: () => unknown;
  readonly mayGiveUp: boolean;
  readonly onEnd: (isComplete: boolean) => void;
  /** The period of `QueueProbes` in which it was emitted, or a bolt last reset its timeout. */
  period: number;
  firstFailureSecs: number | null;
}

export class ResultTrees {
  /** Set if the results feed another event-time window. */
  rounds: SourceRounds | null = null;
  readonly probes: QueueProbes;
  readonly #context: TaskContext;
  readonly #ids: EdgeIds;
  readonly #environment: TaskEnvironment;
  readonly #timeoutSecs: number;
  readonly #pending = new RotatingMap<Result>(2);
  /** The results that have failed more than once. They are emitted again each second. */
  #failed: Result[] = [];
  #current: Result | null = null;
  /** The first tuple of the current result's tree, which takes the place of its anchors. */
  #parent: TaskTuple | null = null;
  #seconds = 0;

  constructor(context: TaskContext, plan: TopologyPlan, ids: EdgeIds, environment: TaskEnvironment) {
    this.#context = context;
    this.#ids = ids;
    this.#environment = environment;
    this.#timeoutSecs = Math.ceil(readMessageTimeoutMs(context.conf) / 1000);
    this.probes = new QueueProbes(plan, context.thisComponentId, context.thisTaskId, environment.sendProbe);
  }

  /** Implements `WindowFlow.sendResult`. */
  send<T>(emit: () => T, mayGiveUp: boolean, onEnd: Result["onEnd"]): T {
    return this.#emit({ emit, mayGiveUp, onEnd, period: 0, firstFailureSecs: null }) as T;
  }

  /** Returns the anchors that an emit gets in place of `anchors`, or null if it is no result. */
  resolve(anchors: readonly TaskTuple[]): readonly TaskTuple[] | null {
    const result = this.#current;
    const tracked = result === null ? undefined : anchors.find(({ root }) => root !== null);
    if (result === null || tracked === undefined) return null;
    const { acks } = this.#environment;
    const { thisTaskId } = this.#context;
    const ids = this.#ids;
    ids.next();
    const hi = removeMark(ids.hi);
    const root = new Root(hi, acks.chooseLowHalf(hi, ids.lo));
    ids.next();
    root.fold(ids.hi, ids.lo);
    acks.start(root, thisTaskId);
    result.period = this.probes.period;
    this.#pending.set(root.hi, root.lo, result);
    this.rounds?.track(result);
    this.#parent = new TaskTuple([], tracked.stream, thisTaskId, thisTaskId, root, ids.hi, ids.lo);
    return [this.#parent];
  }

  /** Handles a message from an acker. */
  receive({ stream: { streamId }, values }: TaskTuple): void {
    const [hi, lo] = values as readonly [number, number];
    const result = this.#pending.get(hi, lo);
    if (result === undefined) return;
    if (streamId === ackAck) this.complete(hi, lo);
    if (streamId === ackFail) {
      this.#pending.take(hi, lo);
      this.#onFailed(result);
    }
    if (streamId === ackResetTimeout) {
      this.#pending.renew(hi, lo);
      result.period = this.probes.period;
      this.rounds?.onRenewed(result);
    }
  }

  complete(hi: number, lo: number): void {
    const result = this.#pending.take(hi, lo);
    if (result !== undefined) this.#end(result, true);
  }

  /** Call it once a second. As at a spout, a result does not time out while it waits behind a slow bolt. */
  onSecond(): void {
    this.#seconds++;
    const failed = this.#failed;
    this.#failed = [];
    this.#context.unfinished -= failed.length;
    for (const result of failed) this.#emit(result);
    if (this.#seconds % Math.ceil(this.#timeoutSecs / pollsPerTimeout) === 0) this.probes.poll(this.#pending.size > 0);
    if (this.#seconds % this.#timeoutSecs !== 0) return;
    this.#pending.rotate().forEach((result, hi, lo) => {
      if (result.period <= this.probes.lostPeriod) this.#onFailed(result);
      else {
        this.#pending.set(hi, lo, result);
        this.#environment.acks.resetTimeout({ root: new Root(hi, lo), more: null }, this.#context.thisTaskId);
      }
    });
  }

  #emit(result: Result): unknown {
    this.#current = result;
    try {
      return result.emit();
    } finally {
      const parent = this.#parent;
      this.#current = null;
      this.#parent = null;
      if (parent === null) this.#end(result, true);
      else this.#environment.acks.ack(parent, this.#context.thisTaskId);
    }
  }

  #onFailed(result: Result): void {
    const timeoutSecs = Number(this.#context.conf["topology.message.timeout.secs"]);
    if (result.firstFailureSecs === null) {
      result.firstFailureSecs = this.#seconds;
      this.#emit(result);
    } else if (result.mayGiveUp && this.#seconds - result.firstFailureSecs >= timeoutSecs) this.#end(result, false);
    else {
      this.#failed.push(result);
      this.#context.unfinished++;
    }
  }

  #end(result: Result, isComplete: boolean): void {
    this.rounds?.onAcked(result);
    result.onEnd(isComplete);
  }
}
