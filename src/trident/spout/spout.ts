/**
 * The interfaces of Trident spouts. A coordinator decides what a batch contains, and emitters emit that content on each
 * attempt. ZooKeeper keeps the coordinator's decision until the batch has succeeded. Source: ITridentSpout and related
 * classes of Storm 2.8.
 */

import type { BatchDescription, BatchLimit } from "../../connectors/index.ts";
import type { MaybeAsync } from "../../platform/base/index.ts";
import type { Conf, FieldList, TopologyContext } from "../../storm/topology/index.ts";
import type { TridentCollector } from "../operations.ts";
import type { Guarantee } from "../state/state.ts";

/** One try at a batch: a transaction that fails is tried again with the next attempt id. */
export interface TransactionAttempt {
  /** The transaction id: 1, 2, 3 … in commit order. */
  readonly txid: number;
  /** The attempt number: 0 at first, and incremented by each replay. Storm: `getAttemptId`. */
  readonly attempt: number;
}

/** A source of batches. `M` is the metadata of a batch, which must be JSON data. */
export interface ITridentSpout<M> {
  /** Marks the object as a spout of batches, for `newStream`. */
  readonly componentKind: "trident-spout";
  /** What the spout promises about replays. */
  readonly guarantee: Guarantee;
  /** Returns the field names of the spout's tuples. */
  getOutputFields(): FieldList;
  /**
   * Returns the spout's conf. Only `topology.max.task.parallelism` is read, which limits the tasks of the spout and of
   * the operations that follow it. Default: no limit.
   */
  getComponentConfiguration?(): Conf | null;
  /**
   * Makes the coordinator, which decides what each batch contains. `streamId` is the id that was given to `newStream`.
   */
  getCoordinator(streamId: string, conf: Conf, context: TopologyContext): MaybeAsync<BatchCoordinator<M>>;
  /** Makes the emitter of one task, which emits that task's part of each batch. */
  getEmitter(streamId: string, conf: Conf, context: TopologyContext): MaybeAsync<Emitter<M>>;
}

/** Plans the batches of a stream. Each stream has one coordinator. */
export interface BatchCoordinator<M> {
  /**
   * Returns whether the next batch may begin. Connected streams begin a batch together if any of them is ready. For
   * `previous` and `limit`, see `initializeTransaction`. Default: true.
   */
  isReady?(txid: number, previous: M | null, limit: BatchLimit): MaybeAsync<boolean>;
  /** Returns true if nothing more will come, and `isReady` will always return false. A local run may end then. */
  isExhausted?(): boolean;
  /**
   * Plans a batch, and returns its metadata. `previous`: the previous batch's metadata, or null. `limit` matters only
   * if `describeBatch` gives the number of records. If such a spout is opaque, a batch that has timed out is planned
   * again, with the same `txid` and a lower limit.
   */
  initializeTransaction(txid: number, previous: M | null, limit: BatchLimit): MaybeAsync<M>;
  /**
   * Describes a batch's size and backlog. Called with the result of `initializeTransaction`, and repeatedly with the
   * last result while the source is exhausted. Default: no description.
   */
  describeBatch?(metadata: M, txid: number): BatchDescription;
  /** Called when the batch has succeeded and will not be replayed. */
  success?(txid: number): void;
  /** Releases the coordinator's resources. A killed worker never calls it. */
  close?(): MaybeAsync;
}

/** Emits one task's part of each batch. */
export interface Emitter<M> {
  /**
   * Emits this task's part of a batch. `metadata` is what the coordinator's `initializeTransaction` has returned.
   * A replay calls it again with the same `txid`.
   */
  emitBatch(transaction: TransactionAttempt, metadata: M, collector: TridentCollector): MaybeAsync;
  /** Called when the batch is being committed, before any later one. */
  commit?(transaction: TransactionAttempt): MaybeAsync;
  /** Called when the batch has succeeded and will not be replayed. */
  success?(transaction: TransactionAttempt): MaybeAsync;
  /**
   * For event time: returns an object that the emitter updates while it emits. `partition` is the partition being
   * emitted, or always null if the emitter sets `hasBacklog` itself. By default, a source has one partition.
   */
  trackPartitions?(): { readonly partition: string | null; readonly hasBacklog: boolean };
  /** Releases the emitter's resources. A killed worker never calls it. */
  close?(): MaybeAsync;
}
