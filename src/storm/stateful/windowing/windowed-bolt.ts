/** A windowed bolt processes windows of tuples. Source: IWindowedBolt of Storm 2.8. */
import type { MaybeAsync } from "../../../platform/base/index.ts";
import type { Conf, HostedBolt, OutputCollector, TopologyContext, Tuple } from "../../topology/index.ts";

/** A window of tuples, which is passed to a windowed bolt's `execute`. */
export interface TupleWindow {
  /**
   * Returns all tuples of the window, ordered by event time if it is used, and otherwise by arrival. For a large
   * window, the first call makes a copy. A window's tuples never change, so it is safe to keep the window.
   */
  get(): readonly Tuple[];
  /** Returns the tuples that were not in the previous window. */
  getNew(): readonly Tuple[];
  /** Returns the tuples that have expired since the previous window. */
  getExpired(): readonly Tuple[];
  /** Returns the start of the window in epoch milliseconds or event time, or null for a count-based window. */
  getStartTimestamp(): number | null;
  /** Returns the end of the window in epoch milliseconds or event time. */
  getEndTimestamp(): number;
}

/** Returns a tuple's event time in milliseconds. */
export type TimestampExtractor = (tuple: Tuple) => number;

/** A bolt that processes windows of tuples. `BaseWindowedBolt` implements everything except `execute`. */
export interface IWindowedBolt extends HostedBolt {
  /** Returns the function that extracts event time, or null if arrival time is used. */
  getTimestampExtractor(): TimestampExtractor | null;
  /**
   * Prepares a task. The collector anchors emits to all tuples of the current window. A tuple is acked when it leaves
   * its last window.
   */
  prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): MaybeAsync;
  /** Processes a window. If it returns a promise, the next window waits for it. An error is fatal to the worker. */
  execute(window: TupleWindow): MaybeAsync;
  /** Releases what `prepare` has opened, when the task stops. A killed worker never calls it. */
  cleanup(): MaybeAsync;
}
