/**
 * A batch bolt processes the finite set of tuples of one batch, such as one DRPC request.
 * Source: IBatchBolt of Storm 2.8.
 */
import type { MaybeAsync } from "../../platform/base/index.ts";
import type { Conf, OutputFieldsDeclarer, TopologyContext, Tuple, Values } from "../topology/index.ts";

/** The collector of a batch bolt. Emits are not anchored: the batch succeeds or fails as a whole. */
export interface BatchOutputCollector {
  /**
   * Emits a tuple on the `default` stream, and returns the ids of the tasks that it went to. The first value must be
   * the batch's id. Throws SL-EMIT-VALUES unless there is one value for each declared field, and none is undefined.
   */
  emit(values: Values): readonly number[];
  /**
   * Emits a tuple on a named stream. Throws SL-EMIT-STREAM if the component does not declare it, and SL-EMIT-VALUES.
   */
  emit(streamId: string, values: Values): readonly number[];
  /**
   * Sends a tuple to one task, like Storm's `emitDirect`. Throws SL-EMIT-DIRECT unless the stream is declared direct,
   * and the task subscribes to it with a direct grouping.
   */
  emitDirect(taskId: number, values: Values): void;
  /** Sends a tuple on a named direct stream to one task. Throws SL-EMIT-STREAM and SL-EMIT-DIRECT. */
  emitDirect(taskId: number, streamId: string, values: Values): void;
  /** Shows an error in the UI and the log, like Storm's `reportError`. The task continues, and no tuple fails. */
  reportError(error: Error): void;
}

/** A bolt with one instance per batch and task. Storm calls `prepare`, `execute` for each tuple, then `finishBatch`. */
export interface IBatchBolt {
  /** Identifies the kind of component for the builder. The base classes set it. */
  readonly componentKind: "batch-bolt";
  /** Declares the streams that the bolt emits. The first field of each holds the batch's id. */
  declareOutputFields(declarer: OutputFieldsDeclarer): unknown;
  /** Returns the conf of this bolt alone, which overrides the topology's. Default: none. */
  getComponentConfiguration?(): Conf | null;
  /**
   * Starts a batch. The batch's `id` is the first value of each input tuple, and must be that of each emitted tuple.
   * If it returns a promise, the batch waits for it.
   */
  prepare(conf: Conf, context: TopologyContext, collector: BatchOutputCollector, id: unknown): MaybeAsync;
  /** Processes a tuple, which is acked when this method returns. A `FailedException` fails the batch. */
  execute(tuple: Tuple): MaybeAsync;
  /** Called when the batch has no more tuples. */
  finishBatch(): MaybeAsync;
}

/**
 * A bolt that is notified when it has all tuples of a batch, such as one DRPC request. There is one object for each
 * batch and task.
 *
 * @example
 * class CountInBatch extends BaseBatchBolt {
 *   private collector!: BatchOutputCollector;
 *   private id: unknown;
 *   private count = 0;
 *   override declareOutputFields(declarer: OutputFieldsDeclarer) {
 *     return declarer.declare(["id", "count"]);
 *   }
 *   prepare(_conf: Conf, _context: TopologyContext, collector: BatchOutputCollector, id: unknown) {
 *     this.collector = collector;
 *     this.id = id;
 *   }
 *   execute() {
 *     this.count++;
 *   }
 *   finishBatch() {
 *     this.collector.emit([this.id, this.count]);
 *   }
 * }
 */
export abstract class BaseBatchBolt implements IBatchBolt {
  get componentKind(): "batch-bolt" {
    return "batch-bolt";
  }
  declareOutputFields(_declarer: OutputFieldsDeclarer): unknown {
    return undefined;
  }
  abstract prepare(conf: Conf, context: TopologyContext, collector: BatchOutputCollector, id: unknown): MaybeAsync;
  abstract execute(tuple: Tuple): MaybeAsync;
  abstract finishBatch(): MaybeAsync;
}
