/**
 * These are the operations that a user can pass to a Trident stream. An operation with one method and nothing to
 * prepare may be a plain function. Source: the operations of Storm 2.8 (org.apache.storm.trident.operation).
 */
import type { MaybeAsync } from "../platform/base/index.ts";
import type { Conf, TopologyContext, Values } from "../storm/topology/index.ts";
import type { TridentTuple } from "./trident-tuple.ts";

/** Emits the values of a Trident operation. */
export interface TridentCollector {
  /**
   * Emits one tuple, with one value for each output field of the operation.
   * The batch is tracked as a whole, so there are no anchors.
   */
  emit(values: Values): void;
  /** Shows an error in the UI and the log, like Storm's `reportError`. The task continues, and no tuple fails. */
  reportError(error: Error): void;
}

export interface Operation {
  /** Called once in each task, before its first batch. */
  prepare?(conf: Conf, context: TopologyContext): MaybeAsync;
  /** Releases what `prepare` has opened, when the task stops. A killed worker never calls it. */
  cleanup?(): MaybeAsync;
}

/**
 * Emits values that are added to the tuple. Each emit makes one tuple; a tuple without an emit is dropped.
 * A returned promise is awaited at the end of the batch, so the calls for different tuples overlap.
 * Throw `FailedException` to replay the batch.
 */
export interface TridentFunction extends Operation {
  /** Processes one tuple, which has only the input fields. It is Storm's `Function.execute`. */
  execute(tuple: TridentTuple, collector: TridentCollector): MaybeAsync;
}

/** Decides which tuples stay in the stream. */
export interface Filter extends Operation {
  /** Returns true to keep the tuple, and false to drop it. A promise is awaited at the end of the batch. */
  isKeep(tuple: TridentTuple): MaybeAsync<boolean>;
}

/**
 * Maps each tuple to a value, and combines two values into one. Each partition combines its own values before it sends
 * anything. A method that returns a promise causes SL-CODE-ASYNC.
 */
export interface CombinerAggregator<T> {
  /** Returns the value of a single tuple, such as 1 for a count. */
  init(tuple: TridentTuple): T;
  /**
   * Combines two values into one. The result must not depend on the order in which values are combined. It may change
   * `first` and return it, unless that has functions or `#private` members: Trident cannot copy those for a replay.
   */
  combine(first: T, second: T): T;
  /** The value for no tuples at all. It may be null, as for a minimum: the first value is then taken as it is. */
  zero(): T;
}

/**
 * Folds tuples into a value, one at a time. All tuples are sent to a single task. A method that returns a promise
 * causes SL-CODE-ASYNC.
 */
export interface ReducerAggregator<T> {
  /** Returns the value before the first tuple. */
  init(): T;
  /**
   * Returns the value after one more tuple. It may change `before` and return it, unless that has functions or
   * `#private` members: Trident cannot copy those for a replay.
   */
  reduce(before: T, tuple: TridentTuple): T;
}

/**
 * An aggregator that may emit any number of tuples at any time. Only `prepare` and `cleanup` may return a promise; from
 * another method, it causes SL-CODE-ASYNC.
 */
export interface Aggregator<S> extends Operation {
  /** Returns a new state for the batch `txid`, or for one group of it. The other two methods get that state. */
  init(txid: number, collector: TridentCollector): S;
  /** Adds one tuple to `state`, by changing that object. */
  aggregate(state: S, tuple: TridentTuple, collector: TridentCollector): void;
  /** Called after the last tuple of the batch or group. Emit the results here. */
  complete(state: S, collector: TridentCollector): void;
}

export type AnyAggregator = CombinerAggregator<unknown> | ReducerAggregator<unknown> | Aggregator<unknown>;

export type FunctionLike = TridentFunction | TridentFunction["execute"];
export type FilterLike = Filter | Filter["isKeep"];

export function isCombiner(aggregator: AnyAggregator): aggregator is CombinerAggregator<unknown> {
  return "combine" in aggregator;
}
