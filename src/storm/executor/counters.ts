/**
 * Takes snapshots of a task's cumulative per-stream counters. Executor statistics, Prometheus metrics and results are
 * all derived from these snapshots.
 */
import type { TaskEvidence } from "../topology/index.ts";
import type { BoltTask } from "./bolt-task.ts";
import type { StreamInfo } from "./plan.ts";
import type { SpoutTask } from "./spout-task.ts";
import type { LatencySnapshot } from "./stats.ts";

/** Measured durations, one for each sampled tuple. */
export interface Samples {
  readonly count: number;
  readonly totalUs: number;
}

/** Counts of one stream that a task emits. `acked`, `failed` and `complete` count only a spout's tracked tuples. */
export interface OutputCounters<S extends Samples = Samples> {
  readonly streamId: string;
  readonly emitted: number;
  readonly transferred: number;
  readonly acked: number;
  readonly failed: number;
  /** The failed tuples that no bolt has failed. */
  readonly timedOut: number;
  readonly complete: S;
}

/** The counters for one input stream of a bolt task, including the tick stream. */
export interface InputCounters<S extends Samples = Samples> {
  readonly componentId: string;
  readonly streamId: string;
  /** As in Storm, a tuple counts as executed once its call has ended. */
  readonly executed: number;
  readonly acked: number;
  readonly failed: number;
  readonly execute: S;
  readonly process: S;
}

export interface TaskCounters<S extends Samples = Samples> {
  readonly taskId: number;
  readonly componentId: string;
  readonly kind: "spout" | "bolt";
  /** System streams are omitted. */
  readonly outputs: readonly OutputCounters<S>[];
  readonly inputs: readonly InputCounters<S>[];
  /** Only for spouts: the number of tracked tuples that are neither acked nor failed. */
  readonly pending: number;
  /** Absent for storm-lab's own components. */
  readonly evidence?: TaskEvidence | undefined;
}

/** A task's counters at one moment, with the distribution of each duration. */
export type TaskSnapshot = TaskCounters<LatencySnapshot>;

/** Copies a spout's counters. It calls no user code. */
export function snapshotSpout(task: SpoutTask): TaskSnapshot {
  return { ...snapshotOutputs(task), kind: "spout", inputs: [], pending: task.pendingCount };
}

/** Copies a bolt's counters. It calls no user code. `streams` are the plan's streams. */
export function snapshotBolt(task: BoltTask, streams: readonly StreamInfo[]): TaskSnapshot {
  const inputs: InputCounters<LatencySnapshot>[] = [];
  for (const [index, stats] of Object.entries(task.inputs)) {
    const stream = streams[Number(index)];
    if (stream === undefined) continue;
    const { componentId, streamId } = stream;
    const { acked, failed } = stats;
    const executed = stats.executed - stats.unfinished;
    const execute = stats.execute.snapshot();
    const process = stats.process.snapshot();
    inputs.push({ componentId, streamId, executed, acked, failed, execute, process });
  }
  return { ...snapshotOutputs(task), kind: "bolt", inputs, pending: 0 };
}

function snapshotOutputs(task: SpoutTask | BoltTask) {
  const outputs: OutputCounters<LatencySnapshot>[] = [];
  for (const [streamId, { info, emitted, transferred, tracked }] of task.outputs.streams) {
    if (info.system) continue;
    const { acked, failed, timedOut } = tracked;
    outputs.push({ streamId, emitted, transferred, acked, failed, timedOut, complete: tracked.complete.snapshot() });
  }
  return { taskId: task.context.thisTaskId, componentId: task.context.thisComponentId, outputs };
}
