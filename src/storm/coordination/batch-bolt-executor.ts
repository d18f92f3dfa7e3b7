/**
 * Runs a batch bolt inside a CoordinatedBolt, with a new object for each id. Source: BatchBoltExecutor of Storm 2.8.
 */
import { isPromise, type MaybeAsync } from "../../platform/base/index.ts";
import {
  type Conf,
  copyComponent,
  type IRichBolt,
  isTick,
  type MapKey,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type TopologyContext,
  type Tuple,
  toMapKey,
} from "../topology/index.ts";
import { ackWhenExecuted, failTuple } from "./acked-tuple.ts";
import type { BatchOutputCollector, IBatchBolt } from "./batch-bolt.ts";
import type { FinishedCallback, TimeoutCallback } from "./callbacks.ts";

export class BatchBoltExecutor implements IRichBolt, FinishedCallback, TimeoutCallback {
  /** The bolt that is copied for each batch, or a function that creates a bolt. */
  private readonly bolt: IBatchBolt | (() => IBatchBolt);
  /** A bolt is a promise if its `prepare` has returned one. */
  private open!: Map<MapKey, MaybeAsync<IBatchBolt>>;
  private begin!: (id: unknown) => MaybeAsync<IBatchBolt>;
  private collector!: OutputCollector;

  constructor(bolt: IBatchBolt | (() => IBatchBolt)) {
    this.bolt = bolt;
  }

  get componentKind(): "rich-bolt" {
    return "rich-bolt";
  }

  declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    return this.getPrototype().declareOutputFields(declarer);
  }

  getComponentConfiguration(): Conf | null {
    return this.getPrototype().getComponentConfiguration?.() ?? null;
  }

  prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.open = new Map();
    this.collector = collector;
    const { bolt } = this;
    this.begin = (id) => {
      const begun = typeof bolt === "function" ? bolt() : copyComponent(bolt, context.thisComponentId);
      const prepared = begun.prepare(conf, context, collector as BatchOutputCollector, id);
      const ready = isPromise(prepared) ? prepared.then(() => begun) : begun;
      this.open.set(toMapKey(id), ready);
      return ready;
    };
  }

  execute(tuple: Tuple): void | Promise<void> {
    if (isTick(tuple)) return;
    const id = tuple.getValue(0);
    try {
      const bolt = this.open.get(toMapKey(id)) ?? this.begin(id);
      const executed = isPromise(bolt) ? bolt.then((ready) => ready.execute(tuple)) : bolt.execute(tuple);
      return ackWhenExecuted(this.collector, tuple, executed);
    } catch (thrown) {
      failTuple(this.collector, tuple, thrown);
      return undefined;
    }
  }

  /** Finishes a batch. For an empty batch, a bolt is created here just to call its `finishBatch`. */
  finishedId(id: unknown): void | Promise<void> {
    const bolt = this.open.get(toMapKey(id)) ?? this.begin(id);
    this.open.delete(toMapKey(id));
    return isPromise(bolt) ? bolt.then((ready) => ready.finishBatch()) : bolt.finishBatch();
  }

  timeoutId(id: unknown): void {
    this.open.delete(toMapKey(id));
  }

  cleanup(): void {}

  private getPrototype(): IBatchBolt {
    return typeof this.bolt === "function" ? this.bolt() : this.bolt;
  }
}
