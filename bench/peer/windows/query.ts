/** The options and the result of a query, on both sides. */
import { adRate, baseMs, disorderMs, lagMs } from "./events.ts";

/**
 * - `yahoo`: the views of each campaign in tumbling windows.
 * - `q3`: a join over all time, of the auctions of one category with their sellers in three states.
 * - `q5`: the auction with the most bids in each sliding window.
 * - `q7`: the highest bid of each tumbling window.
 * - `q8`: a join within tumbling windows, of new persons with their auctions.
 * - `q11`: the bids in each session of a bidder. The length is the session gap.
 */
export type QueryName = "yahoo" | "q3" | "q5" | "q7" | "q8" | "q11";

export interface Query {
  readonly name: QueryName;
  /** The number of events, a multiple of 200,000. */
  readonly events: number;
  readonly lengthMs: number;
  readonly slideMs: number;
  /** Only for `yahoo`: emits events in real time, starting at this wall-clock time. Default: at full speed. */
  readonly startMs?: number;
}

export interface QueryResult {
  readonly rows: number;
  readonly checksum: number;
  /** Only with `startMs`: the rows whose wait was measured, and the sum of their waits. */
  readonly timedRows: number;
  readonly waitMs: number;
}

/** storm-lab writes this file into the folder of the run when half of the events are done. */
export const halfFile = "half";

/**
 * The periods at both ends of a run in which latency is not measured. At first the engine is still starting, and the
 * last window is closed by the end of the input instead of a watermark.
 */
const untimedMs = { first: 3000, last: 1000 };

/** Returns a window's latency: the time since the event that closes it was due. Returns null if it is not timed. */
export function measureWaitMs({ startMs, events }: Query, endMs: number, nowMs: number): number | null {
  const dueMs = endMs + lagMs - disorderMs - baseMs;
  if (startMs === undefined || dueMs < untimedMs.first || dueMs > (events * 1000) / adRate - untimedMs.last)
    return null;
  return nowMs - startMs - dueMs;
}
