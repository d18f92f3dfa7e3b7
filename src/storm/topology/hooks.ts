/**
 * The events that a `TaskHook` receives (Storm, Hooks).
 * Times are in milliseconds, and undefined if the tuple was not sampled.
 */
import type { Tuple } from "./tuple.ts";

/** A tuple that a task has emitted, and the tasks that get it. */
export interface EmitInfo {
  /** The emitted values. */
  readonly values: readonly unknown[];
  /** The id of the stream. */
  readonly stream: string;
  /** The id of the task that emitted the tuple. */
  readonly taskId: number;
  /** The ids of the tasks that get the tuple. */
  readonly outTasks: readonly number[];
}

/** Describes a spout message whose tuple tree was fully acked. */
export interface SpoutAckInfo {
  /** The id that the spout gave to `emit`. */
  readonly messageId: unknown;
  /** The id of the spout's task. */
  readonly spoutTaskId: number;
  /** The milliseconds from the emit to the ack. Undefined means that the tuple was not sampled. */
  readonly completeLatencyMs: number | undefined;
}

/** Describes a spout message that failed or timed out. */
export interface SpoutFailInfo {
  /** The id that the spout gave to `emit`. */
  readonly messageId: unknown;
  /** The id of the spout's task. */
  readonly spoutTaskId: number;
  /** The milliseconds from the emit to the failure. Undefined means that the tuple was not sampled. */
  readonly failLatencyMs: number | undefined;
}

/** A bolt task has executed a tuple. */
export interface BoltExecuteInfo {
  /** The input tuple. */
  readonly tuple: Tuple;
  /** The id of the bolt's task. */
  readonly executingTaskId: number;
  /** The milliseconds that `execute` took. Undefined means that the tuple was not sampled. */
  readonly executeLatencyMs: number | undefined;
}

/** A bolt task has acked a tuple. */
export interface BoltAckInfo {
  /** The input tuple. */
  readonly tuple: Tuple;
  /** The id of the bolt's task. */
  readonly ackingTaskId: number;
  /** The milliseconds from the start of `execute` to the ack. Undefined means that the tuple was not sampled. */
  readonly processLatencyMs: number | undefined;
}

/** A bolt task has failed a tuple. */
export interface BoltFailInfo {
  /** The input tuple. */
  readonly tuple: Tuple;
  /** The id of the bolt's task. */
  readonly failingTaskId: number;
  /** The milliseconds from the start of `execute` to the failure. Undefined means that the tuple was not sampled. */
  readonly failLatencyMs: number | undefined;
}
