/** The counters of executors: by window ("600", "10800", "86400", ":all-time"), then by stream. */
import { map, pairs } from "../containers.ts";
import { optional, required, struct } from "../struct.ts";
import { double, i32, i64, string, type Type, type TypeOf } from "../types.ts";
import { union } from "../union.ts";
import { GlobalStreamId } from "./topology.ts";

const byWindow = <T>(value: Type<T>) => map(string, value);
const byStream = <T>(value: Type<T>) => byWindow(map(string, value));
const byInput = <T>(value: Type<T>) => byWindow(pairs(GlobalStreamId, value));

export const BoltStats = struct("BoltStats", {
  acked: required(1, byInput(i64)),
  failed: required(2, byInput(i64)),
  process_ms_avg: required(3, byInput(double)),
  executed: required(4, byInput(i64)),
  execute_ms_avg: required(5, byInput(double)),
});
export type BoltStats = TypeOf<typeof BoltStats>;

export const SpoutStats = struct("SpoutStats", {
  acked: required(1, byStream(i64)),
  failed: required(2, byStream(i64)),
  complete_ms_avg: required(3, byStream(double)),
});
export type SpoutStats = TypeOf<typeof SpoutStats>;

export const ExecutorSpecificStats = union("ExecutorSpecificStats", {
  bolt: optional(1, BoltStats),
  spout: optional(2, SpoutStats),
});
export type ExecutorSpecificStats = TypeOf<typeof ExecutorSpecificStats>;

/** storm-lab only: the thread that runs an executor. */
const ExecutorThread = struct("ExecutorThread", {
  /** The thread's index in its worker, starting at 0. */
  number: required(1, i32),
  /** The percentage of the last five seconds during which the thread was busy. */
  busy_percent: required(2, i32),
  /** The number of cores available to the worker. */
  cores: required(3, i32),
});

export const ExecutorStats = struct("ExecutorStats", {
  emitted: required(1, byStream(i64)),
  transferred: required(2, byStream(i64)),
  specific: required(3, ExecutorSpecificStats),
  rate: required(4, double),
  /** Storm has no such field, and skips it (docs/design/workers.md). */
  thread: optional(1000, ExecutorThread),
  /** storm-lab only: how many seconds this spout's tuples have been failing without any ack. */
  failing_secs: optional(1001, i32),
  /** storm-lab only: the seconds since a tuple of this spout has last failed. */
  failure_age_secs: optional(1002, i32),
  /** storm-lab only: how many tuples of this spout are waiting for acks. Absent if there are none. */
  pending: optional(1003, i32),
  /** storm-lab only: the `TaskEvidence` of the executor's tasks, as a JSON list. */
  evidence: optional(1004, string),
  /** storm-lab only: how many of this spout's failed tuples have timed out, by window. A bolt has failed the others. */
  timed_out: optional(1005, byWindow(i64)),
  /** storm-lab only: at least half of this spout's failures of the last ten minutes are this old, or older. */
  median_failure_age_secs: optional(1006, i32),
});
export type ExecutorStats = TypeOf<typeof ExecutorStats>;

/** The first and the last task of an executor. */
export const ExecutorInfo = struct("ExecutorInfo", {
  task_start: required(1, i32),
  task_end: required(2, i32),
});
export type ExecutorInfo = TypeOf<typeof ExecutorInfo>;
