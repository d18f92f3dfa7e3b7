/**
 * States keep values over many batches. A committed batch may be replayed when its ack was lost or a worker died. It
 * then has the same transaction id, and never comes after a newer batch. Source: Storm, "Trident state".
 */
import type { MaybeAsync } from "../../platform/base/index.ts";
import type { Conf, TopologyContext, Values } from "../../storm/topology/index.ts";
import type { Operation, TridentCollector } from "../operations.ts";
import type { TridentTuple } from "../trident-tuple.ts";

/** Values that outlive their batch. All updates of a batch take effect together, at its commit. */
export interface State {
  /** Updates until `commit` belong to this transaction. */
  beginCommit(txid: number): MaybeAsync;
  /** Ends the transaction that `beginCommit` has begun. A replay may commit the same `txid` again. */
  commit(txid: number): MaybeAsync;
  /**
   * Called instead of `beginCommit`, the updater and `commit` when the task has no tuples of the batch.
   * Storm calls nothing then. An opaque state can undo an earlier attempt at `txid` here. Default: nothing is done.
   */
  commitEmpty?(txid: number): MaybeAsync;
  /** Releases the state's resources. A killed worker never calls it. */
  close?(): MaybeAsync;
}

/**
 * The kind of spout that a state needs so that each tuple counts once. `transactional`: the spout replays a batch with
 * the same tuples. `opaque`: each tuple succeeds in exactly one batch. `none`: a replayed tuple counts again.
 */
export type Guarantee = "transactional" | "opaque" | "none";

/** Makes the state of each task. A task has the keys that the grouping sends to it. */
export interface StateFactory<S> {
  /** The kind of spout that the state needs so that each tuple counts once. */
  readonly guarantee: Guarantee;
  /** Makes the state of one task. `context.thisTaskIndex` is what Storm passes as `partitionIndex`. */
  makeState(conf: Conf, context: TopologyContext): MaybeAsync<S>;
}

/** A state with values by key, which `MapGet` reads. */
export interface ReadOnlyMapState<T> {
  /** Returns the values in the order of the keys; undefined where there is none. */
  multiGet(keys: readonly Values[]): MaybeAsync<readonly (T | undefined)[]>;
}

/** A state with values by key, which `persistentAggregate` writes. */
export interface MapState<T> extends State, ReadOnlyMapState<T> {
  /**
   * Applies `additions`, the batch's value for each key, and returns the new values. For a batch that is already
   * committed, returns the values of that commit.
   */
  multiUpdate<A>(
    keys: readonly Values[],
    additions: readonly A[],
    update: (stored: T | undefined, addition: A) => T,
  ): MaybeAsync<readonly T[]>;
}

/** For `partitionPersist`: applies a batch to the state. What it emits becomes the state's stream of new values. */
export interface StateUpdater<S> extends Operation {
  /**
   * Applies this task's tuples of a batch to the state, between `beginCommit` and `commit`. `tuples` is never empty.
   */
  updateState(state: S, tuples: readonly TridentTuple[], collector: TridentCollector): MaybeAsync;
}

/** For `stateQuery`: returns one result for each tuple, and emits values for it. */
export interface QueryFunction<S, T> extends Operation {
  /** Looks up all tuples of a batch at once. It must return one result for each tuple, in their order. */
  batchRetrieve(state: S, tuples: readonly TridentTuple[]): MaybeAsync<readonly T[]>;
  /** Emits the output fields for one tuple and its result. A promise is awaited before the next tuple. */
  execute(tuple: TridentTuple, result: T, collector: TridentCollector): unknown;
}
