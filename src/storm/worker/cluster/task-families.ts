/**
 * Turns the counters of a worker's tasks into metrics with the names and labels of Storm's PrometheusStormReporter.
 * Source: StormMetricsCollector and TaskMetrics of Storm 3.2. This code is pure.
 */

import type { Labels, MetricFamily } from "../../../network/metrics/index.ts";
import type { Samples, TaskCounters, TaskMetrics } from "../../executor/index.ts";

export interface Measurements {
  /** The labels `topology`, `host` and `port`. */
  readonly worker: Labels;
  readonly now: readonly TaskCounters[];
  /** The counters from a few seconds ago. Latencies and capacity cover the period since then. */
  readonly before: readonly TaskCounters[];
  readonly elapsedMs: number;
  /** The counters and gauges that the user has registered. */
  readonly registered: readonly Pick<TaskMetrics, "taskId" | "componentId" | "counters" | "gauges" | "watermarks">[];
}

const helps = {
  storm_emit_count_total: "Tuples emitted.",
  storm_transfer_count_total: "Tuples transferred, counted once per receiving task.",
  storm_execute_count_total: "Tuples executed by a bolt.",
  storm_ack_count_total: "Tuples acked by a bolt, or tuple trees acked for a spout.",
  storm_fail_count_total: "Failed tuples or tuple trees.",
  storm_complete_latency: "Recent mean time from emit until the whole tree was acked, in milliseconds.",
  storm_execute_latency: "Recent mean execute latency, in milliseconds.",
  storm_process_latency: "Recent mean time from execute to ack, in milliseconds.",
  storm_capacity: "Recent fraction of time that the task spent in execute.",
  storm_watermark_seconds: "Watermark of an event-time operation, in seconds since the Unix epoch.",
  storm_watermark_held_by: "Always 1. The label identifies the partition that is holding back the watermark.",
  storm_open_windows: "Number of event-time windows waiting for the watermark.",
} as const;

type Point = readonly [name: string, labels: Labels, value: number];
type StormPoint = readonly [name: keyof typeof helps, labels: Labels, value: number];

export function buildTaskFamilies({ worker, now, before, elapsedMs, registered }: Measurements): MetricFamily[] {
  const earlier = new Map(before.map((task) => [task.taskId, task]));
  const addLabels = (task: Pick<TaskCounters, "taskId" | "componentId">, points: readonly Point[]) =>
    points.map(([name, own, value]) => {
      const labels = { ...worker, component: task.componentId, task: `${task.taskId}`, ...own };
      return { name, labels, value };
    });
  const series = [
    ...now.flatMap((task) => addLabels(task, buildPoints(task, earlier.get(task.taskId), elapsedMs))),
    ...registered.flatMap((task) => addLabels(task, [...buildWatermarkPoints(task), ...buildUserPoints(task)])),
  ];
  return [...Map.groupBy(series, ({ name }) => name)].map(([name, all]) => ({
    name,
    help: Object.hasOwn(helps, name) ? helps[name as keyof typeof helps] : "A metric registered by a component.",
    type: name.endsWith("_total") ? "counter" : "gauge",
    series: all,
  }));
}

function buildPoints(task: TaskCounters, before: TaskCounters | undefined, elapsedMs: number): StormPoint[] {
  const points: StormPoint[] = [];
  for (const { streamId: stream, emitted, transferred, acked, failed, complete } of task.outputs) {
    points.push(
      ["storm_emit_count_total", { stream }, emitted],
      ["storm_transfer_count_total", { stream }, transferred],
    );
    if (task.kind === "bolt") continue;
    const was = before?.outputs.find(({ streamId }) => streamId === stream);
    points.push(
      ["storm_ack_count_total", { stream }, acked],
      ["storm_fail_count_total", { stream }, failed],
      ["storm_complete_latency", { stream }, computeRecentMeanMs(complete, was?.complete)],
    );
  }
  let busyMs = 0;
  for (const { componentId, streamId, executed, acked, failed, execute, process } of task.inputs) {
    const labels = { stream: streamId, source_component: componentId };
    const was = before?.inputs.find((each) => each.componentId === componentId && each.streamId === streamId);
    const executeMs = computeRecentMeanMs(execute, was?.execute);
    busyMs += executeMs * (executed - (was?.executed ?? 0));
    points.push(
      ["storm_execute_count_total", labels, executed],
      ["storm_ack_count_total", labels, acked],
      ["storm_fail_count_total", labels, failed],
      ["storm_execute_latency", labels, executeMs],
      ["storm_process_latency", labels, computeRecentMeanMs(process, was?.process)],
    );
  }
  if (task.kind === "bolt") points.push(["storm_capacity", { stream: "default" }, busyMs / Math.max(1, elapsedMs)]);
  return points;
}

function buildWatermarkPoints({ watermarks = [] }: Pick<TaskMetrics, "watermarks">): StormPoint[] {
  const points: StormPoint[] = [];
  for (const [index, { atMs, heldBy, endsMs, sessions }] of watermarks.entries()) {
    const labels = { operation: String(index) };
    const open = sessions ?? endsMs?.length;
    if (atMs !== null) points.push(["storm_watermark_seconds", labels, atMs / 1000]);
    if (heldBy !== "") points.push(["storm_watermark_held_by", { ...labels, partition: heldBy }, 1]);
    if (open !== undefined) points.push(["storm_open_windows", labels, open]);
  }
  return points;
}

/** Without a recent sample it returns the mean of all samples. */
function computeRecentMeanMs(now: Samples, before: Samples | undefined): number {
  const { count, totalUs } = before === undefined || before.count === now.count ? { count: 0, totalUs: 0 } : before;
  return now.count === 0 ? 0 : (now.totalUs - totalUs) / (now.count - count) / 1000;
}

/**
 * A counter `pages.ok` becomes `pages_total{scope="ok"}`. A name with characters that Prometheus forbids is put in a
 * label: `词数` becomes `custom_total{name="词数"}`. The names of Storm's and the process's metrics are reserved.
 */
function buildUserPoints({ counters, gauges }: Measurements["registered"][number]): Point[] {
  const toPoints = (numbers: Readonly<Record<string, number>>, ending: string) =>
    Object.entries(numbers).map(([given, value]): Point => {
      const [, head = given, scope] = /^([^.]+)\.(.+)$/s.exec(given) ?? [];
      const name = /[a-z\d]/i.test(head) ? head.replace(/\W/g, "_").replace(/(_total)+$/, "") : "custom";
      const labels = { ...(scope === undefined ? {} : { scope }), ...(/\W/.test(head) ? { name: head } : {}) };
      return [name.replace(/^(?![a-z_])/i, "_") + ending, labels, value];
    });
  return [...toPoints(counters, "_total"), ...toPoints(gauges, "")].filter(([name]) => !isTaken.test(name));
}

const isTaken = /^(storm_|process_(start_time|cpu|resident_memory)_)/;
