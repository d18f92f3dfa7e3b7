/**
 * A CoordinatedBolt detects when it has received all tuples of a batch, whose id is the first value of every tuple.
 * Upstream tasks report on a direct stream how many tuples they sent to each task. Once all have arrived, it calls
 * `finishedId` on the wrapped bolt and reports its own counts downstream. Source: CoordinatedBolt of Storm 2.8.
 */
import { isPromise } from "../../platform/base/index.ts";
import {
  type Conf,
  type EmitInfo,
  type IRichBolt,
  isFailedException,
  isTick,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type StreamId,
  type TopologyContext,
  type Tuple,
  toSystemContext,
} from "../topology/index.ts";
import { hasFinishedCallback, hasTimeoutCallback } from "./callbacks.ts";
import { createCoordinatedCollector } from "./coordinated-collector.ts";
import { TimeCacheMap } from "./time-cache-map.ts";
import { Tracking } from "./tracking.ts";
import { WrappingBolt } from "./wrapping-bolt.ts";

/** Storm's Constants.COORDINATED_STREAM_ID. */
export const coordinatedStreamId = "org.apache.storm.coordination.CoordinatedBolt/coord-stream";

/** Whether a single task or all tasks of a source report their counts for a batch. */
export type SourceArgs = "single" | "all";

export interface CoordinationSpec {
  /** The sources by component id. Empty for the first bolt, where each tuple is a complete batch. */
  readonly sources: Readonly<Record<string, SourceArgs>>;
  /** A stream that announces batch ids. Only the task that receives the announcement finishes the batch. */
  readonly idStream: StreamId | null;
}

type TupleKind = "regular" | "id" | "coordination";

export class CoordinatedBolt extends WrappingBolt {
  private readonly spec: CoordinationSpec;
  private collector!: OutputCollector;
  private tracked!: TimeCacheMap<unknown, Tracking>;
  /** Caches the last lookup, because the tuples of a batch usually arrive consecutively. */
  private lastId: unknown = undefined;
  private lastTracking: Tracking | undefined = undefined;
  private sourceReports = 0;
  /** The downstream tasks to which this task reports its counts. */
  private nextTasks: readonly number[] = [];

  constructor(bolt: IRichBolt, spec: CoordinationSpec) {
    super(bolt);
    this.spec = spec;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    this.bolt.declareOutputFields(declarer);
    return declarer.declareStream(coordinatedStreamId, true, ["id", "count"]);
  }

  prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): void | Promise<void> {
    this.collector = collector;
    const { bolt } = this;
    const expiryMs = (conf["topology.message.timeout.secs"] as number) * 1000;
    this.tracked = new TimeCacheMap(toSystemContext(context).runtime.clock, expiryMs, (id) => {
      this.lastTracking = undefined;
      if (hasTimeoutCallback(bolt)) bolt.timeoutId(id);
    });
    this.sourceReports = 0;
    for (const [id, which] of Object.entries(this.spec.sources))
      this.sourceReports += which === "single" ? 1 : context.getComponentTasks(id).length;
    const targets = context.getTargets(context.thisComponentId).get(coordinatedStreamId) ?? new Map<string, unknown>();
    const { defersTaskIds } = toSystemContext(context);
    if (defersTaskIds) context.addTaskHook({ emit: (info) => this.onTaskIds(info) });
    this.nextTasks = [...targets.keys()].flatMap((id) => context.getComponentTasks(id));
    return bolt.prepare(
      conf,
      context,
      createCoordinatedCollector(collector, {
        onEmit: (id, tasks) => {
          const tracking = this.find(id);
          if (tracking === undefined) return;
          if (defersTaskIds) tracking.pendingEmits++;
          else tracking.countEmit(tasks);
        },
        onAck: (tuple) => this.onAck(tuple),
        onFail: (tuple) => this.onFail(tuple),
      }),
    );
  }

  execute(tuple: Tuple): void | Promise<void> {
    // A tick is not part of any request.
    if (isTick(tuple)) return this.bolt.execute(tuple);
    const kind = this.getKind(tuple);
    if (kind === "regular") {
      this.getTracking(tuple.getValue(0));
      return this.bolt.execute(tuple);
    }
    const id = tuple.getValue(0);
    const tracking = this.getTracking(id);
    if (kind === "id") tracking.idReceived = true;
    else {
      tracking.reports++;
      tracking.expected += tuple.getNumber(1);
    }
    // Hold the id tuple (or, without an id stream, the count reports) unacked until the batch has finished.
    if (kind === (this.spec.idStream === null ? "coordination" : "id")) tracking.held.push(tuple);
    else this.collector.ack(tuple);
    return this.check(id, tracking, tuple);
  }

  private getKind(tuple: Tuple): TupleKind {
    const stream = tuple.getSourceStreamId();
    const { idStream } = this.spec;
    if (idStream !== null && stream === idStream.streamId && tuple.getSourceComponent() === idStream.componentId)
      return "id";
    return this.sourceReports > 0 && stream === coordinatedStreamId ? "coordination" : "regular";
  }

  private getTracking(id: unknown): Tracking {
    const known = this.find(id);
    if (known !== undefined) return known;
    const tracking = new Tracking(this.spec.idStream !== null);
    this.tracked.set(id, tracking);
    this.lastTracking = tracking;
    return tracking;
  }

  private find(id: unknown): Tracking | undefined {
    if (id === this.lastId && this.lastTracking !== undefined) return this.lastTracking;
    this.lastId = id;
    this.lastTracking = this.tracked.get(id);
    return this.lastTracking;
  }

  private forget(id: unknown): void {
    this.lastTracking = undefined;
    this.tracked.take(id);
  }

  private onTaskIds({ values, stream, outTasks }: EmitInfo): void {
    const tracking = stream === coordinatedStreamId ? undefined : this.find(values[0]);
    if (tracking === undefined) return;
    tracking.countEmit(outTasks);
    if (--tracking.pendingEmits === 0) tracking.onEmitsResolved?.();
  }

  private onAck(tuple: Tuple): void {
    const id = tuple.getValue(0);
    const tracking = this.find(id);
    if (tracking === undefined) {
      // The batch has failed or timed out.
      this.collector.ack(tuple);
      return;
    }
    tracking.received++;
    // This tuple may complete the batch, so ack it only after the emits that it triggers.
    const finished = this.check(id, tracking, tuple);
    if (finished === undefined) this.ackAfter(tracking, tuple);
    else void finished.then(() => this.ackAfter(tracking, tuple));
  }

  private ackAfter(tracking: Tracking, tuple: Tuple): void {
    if (tracking.onEmitsResolved === null) this.collector.ack(tuple);
    else tracking.held.push(tuple);
  }

  private onFail(tuple: Tuple): void {
    const id = tuple.getValue(0);
    const tracking = this.find(id);
    if (tracking !== undefined) this.failBatch(id, tracking);
    this.collector.fail(tuple);
  }

  /** Finishes the batch if all its tuples have arrived. `anchor` is the tuple that completed it. */
  private check(id: unknown, tracking: Tracking, anchor: Tuple): void | Promise<void> {
    if (tracking.failed || tracking.finishing || !tracking.isComplete(this.sourceReports)) return undefined;
    tracking.finishing = true;
    const { bolt } = this;
    try {
      const finished = hasFinishedCallback(bolt) ? bolt.finishedId(id) : undefined;
      if (!isPromise(finished)) {
        this.finish(id, tracking, anchor);
        return undefined;
      }
      return finished.then(
        () => this.finish(id, tracking, anchor),
        (thrown: unknown) => this.onFinishError(id, tracking, thrown),
      );
    } catch (thrown) {
      this.onFinishError(id, tracking, thrown);
      return undefined;
    }
  }

  private finish(id: unknown, tracking: Tracking, anchor: Tuple): void {
    if (tracking.pendingEmits > 0) {
      // Finish in a callback. Awaiting the emits' task ids would deadlock, because the worker's response is queued
      // behind tuples that wait for this execution.
      tracking.onEmitsResolved = () => this.finish(id, tracking, anchor);
      return;
    }
    for (const task of this.nextTasks)
      this.collector.emitDirect(task, coordinatedStreamId, anchor, [id, tracking.emitted.get(task) ?? 0]);
    for (const tuple of tracking.held) this.collector.ack(tuple);
    this.forget(id);
  }

  private onFinishError(id: unknown, tracking: Tracking, thrown: unknown): void {
    if (!isFailedException(thrown)) throw thrown;
    if (thrown.name === "ReportedFailedException") this.collector.reportError(thrown);
    this.failBatch(id, tracking);
  }

  private failBatch(id: unknown, tracking: Tracking): void {
    tracking.failed = true;
    for (const tuple of tracking.held) this.collector.fail(tuple);
    this.forget(id);
    if (hasTimeoutCallback(this.bolt)) this.bolt.timeoutId(id);
  }
}
