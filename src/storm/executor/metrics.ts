/** Sums up the snapshots of tasks, by task and by component. This code is pure. */
import { findMax } from "../../platform/base/index.ts";
import { mergeWatermarks, type TaskEvidence, type WatermarkStatus } from "../topology/index.ts";
import type { TaskSnapshot } from "./counters.ts";
import { addLatency, computeMeanMs, computeQuantileMs, type LatencySnapshot, noLatency } from "./stats.ts";
import type { UserMetrics } from "./task-context.ts";

export interface TaskMetrics extends UserMetrics {
  readonly taskId: number;
  readonly componentId: string;
  readonly kind: "spout" | "bolt";
  readonly emitted: number;
  readonly transferred: number;
  readonly acked: number;
  readonly failed: number;
  /** The number of executed tuples. Only for bolts. */
  readonly executed: number;
  /** Only for spouts: the number of tracked tuples that are neither acked nor failed. */
  readonly pending: number;
  readonly execute: LatencySnapshot;
  readonly process: LatencySnapshot;
  readonly complete: LatencySnapshot;
  /** Counts by stream id (emitted) and by `component:stream` (executed). Excludes system streams other than ticks. */
  readonly emittedByStream: Readonly<Record<string, number>>;
  readonly executedByStream: Readonly<Record<string, number>>;
  readonly evidence?: TaskEvidence;
}

/** The metrics of a component over all its tasks, with the names and units of Storm's UI. */
export interface ComponentMetrics {
  readonly kind: "spout" | "bolt";
  readonly tasks: number;
  readonly emitted: number;
  readonly transferred: number;
  readonly acked: number;
  readonly failed: number;
  readonly executed: number;
  readonly executeLatencyMs: number;
  readonly processLatencyMs: number;
  readonly completeLatencyMs: number;
  readonly completeLatencyP99Ms: number;
  /**
   * The share of time that the component's busiest task spent in execute. Near 1, the component needs more executors.
   */
  readonly capacity: number;
  /** The user's counters by name, summed over the tasks. */
  readonly counters: Readonly<Record<string, number>>;
  /**
   * The user's gauges by name, then by task id. They are not summed, because a size or an age may have no meaningful
   * sum.
   */
  readonly gauges: Readonly<Record<string, Readonly<Record<number, number>>>>;
  /**
   * Only for a component with operations in event time.
   *
   * @internal
   */
  readonly watermarks?: readonly WatermarkStatus[];
}

/** Adds up a task's streams. `userMetrics` are the counters and gauges that the task has registered. */
export function summarizeTask(snapshot: TaskSnapshot, userMetrics: UserMetrics): TaskMetrics {
  const { taskId, componentId, kind, outputs, pending } = snapshot;
  const inputs = snapshot.inputs.filter(({ executed, acked, failed }) => executed + acked + failed > 0);
  // A spout's acks are counted by the stream that it emits, and a bolt's by the stream that it executes.
  const settled = kind === "spout" ? outputs : inputs;
  return {
    taskId,
    componentId,
    emitted: sumField(outputs, "emitted"),
    transferred: sumField(outputs, "transferred"),
    emittedByStream: Object.fromEntries(outputs.map(({ streamId, emitted }) => [streamId, emitted])),
    ...userMetrics,
    ...(snapshot.evidence && { evidence: snapshot.evidence }),
    kind,
    acked: sumField(settled, "acked"),
    failed: sumField(settled, "failed"),
    executed: sumField(inputs, "executed"),
    pending,
    execute: inputs.map(({ execute }) => execute).reduce(addLatency, noLatency),
    process: inputs.map(({ process }) => process).reduce(addLatency, noLatency),
    complete: outputs.map(({ complete }) => complete).reduce(addLatency, noLatency),
    executedByStream: Object.fromEntries(
      inputs.map((input) => [`${input.componentId}:${input.streamId}`, input.executed]),
    ),
  };
}

/** `uptimeMs` is how long the tasks have run. Capacity is measured over this time (Storm: ten minutes at most). */
export function aggregateMetrics(tasks: readonly TaskMetrics[], uptimeMs: number): Record<string, ComponentMetrics> {
  const byComponent = Map.groupBy(tasks, (task) => task.componentId);
  return Object.fromEntries([...byComponent].map(([id, group]) => [id, sumUp(group, uptimeMs)]));
}

function sumUp(tasks: readonly TaskMetrics[], uptimeMs: number): ComponentMetrics {
  const sum = (pick: (task: TaskMetrics) => number) => tasks.reduce((total, task) => total + pick(task), 0);
  const sumLatencies = (pick: (task: TaskMetrics) => LatencySnapshot) => tasks.map(pick).reduce(addLatency, noLatency);
  const complete = sumLatencies((task) => task.complete);
  const capacities = tasks.map((task) => (task.executed * computeMeanMs(task.execute)) / Math.max(1, uptimeMs));
  return {
    kind: tasks[0]?.kind ?? "bolt",
    tasks: tasks.length,
    emitted: sum((task) => task.emitted),
    transferred: sum((task) => task.transferred),
    acked: sum((task) => task.acked),
    failed: sum((task) => task.failed),
    executed: sum((task) => task.executed),
    executeLatencyMs: computeMeanMs(sumLatencies((task) => task.execute)),
    processLatencyMs: computeMeanMs(sumLatencies((task) => task.process)),
    completeLatencyMs: computeMeanMs(complete),
    completeLatencyP99Ms: computeQuantileMs(complete, 0.99),
    capacity: findMax(capacities, 0),
    ...sumUserMetrics(tasks),
    ...(tasks.some(({ watermarks }) => watermarks) && { watermarks: mergeWatermarks(tasks) }),
  };
}

function sumUserMetrics(tasks: readonly TaskMetrics[]): Pick<ComponentMetrics, "counters" | "gauges"> {
  const counters = new Map<string, number>();
  const gauges = new Map<string, Record<number, number>>();
  for (const task of tasks) {
    for (const [name, count] of Object.entries(task.counters)) counters.set(name, (counters.get(name) ?? 0) + count);
    for (const [name, value] of Object.entries(task.gauges))
      gauges.set(name, { ...gauges.get(name), [task.taskId]: value });
  }
  return { counters: Object.fromEntries(counters), gauges: Object.fromEntries(gauges) };
}

function sumField<K extends string>(items: readonly Readonly<Record<K, number>>[], key: K): number {
  return items.reduce((total, item) => total + item[key], 0);
}
