/** A windowed bolt processes windows of tuples. Source: IWindowedBolt of Storm 2.8. */
import type { MaybeAsync } from "../../../platform/base/index.ts";
import type { Conf, HostedBolt, OutputCollector, TopologyContext, Tuple } from "../../topology/index.ts";

/** A windowed bolt gets this instead of a tuple. */
export interface TupleWindow {
  /**
   * All tuples of the window, in the order in which they came, or in the order of their own time if they have one.
   * The first call copies a long window. A window that you keep still has the same tuples later.
   */
  get(): readonly Tuple[];
  /** The tuples that the previous window did not have. */
  getNew(): readonly Tuple[];
  /** The tuples that have left since the previous window. */
  getExpired(): readonly Tuple[];
  /** Milliseconds since 1970, or in the tuples' own time. Returns null if the window's length is a number of tuples. */
  getStartTimestamp(): number | null;
  /** Returns the end of the window, in milliseconds since 1970, or in the tuples' own time. */
  getEndTimestamp(): number;
}

/** A tuple's own time, in milliseconds. */
export type TimestampExtractor = (tuple: Tuple) => number;

/** A bolt over windows. `BaseWindowedBolt` has everything but `execute`. */
export interface IWindowedBolt extends HostedBolt {
  /** Returns null if tuples have no time of their own, so the time of their arrival counts. */
  getTimestampExtractor(): TimestampExtractor | null;
  /**
   * The collector anchors emits to all tuples of the current window. A tuple is acked when it leaves its last window.
   */
  prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): MaybeAsync;
  /** If it returns a promise, the next window waits for it. An error ends the worker. */
  execute(window: TupleWindow): MaybeAsync;
  /** Releases what `prepare` has opened, when the task stops. A killed worker never calls it. */
  cleanup(): MaybeAsync;
}
