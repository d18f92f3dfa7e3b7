/**
 * Builds Prometheus counters for topologies from the workers' latest heartbeats. Each worker has its own series, so
 * that a restart appears as a counter reset and not as a drop in a sum. System components and streams are omitted.
 */
import { counter, gauge, type Labels, type MetricFamily } from "../../../network/metrics/index.ts";
import { isSystemId } from "../../topology/index.ts";
import { type ExecutorHeartbeat, type ExecutorLocation, formatSlotName } from "../stats/executor-heartbeats.ts";
import { average, computeCapacity } from "../stats/sums.ts";
import { addCounted, createEmptyTotals, getWindowTotals, type Totals } from "../stats/totals.ts";

export interface MeasuredTopology {
  readonly name: string;
  readonly locations: readonly ExecutorLocation[];
  readonly heartbeats: readonly ExecutorHeartbeat[];
}

interface MeasuredComponent {
  readonly labels: Labels;
  readonly isBolt: boolean;
  readonly allTime: Totals;
  readonly lately: Totals;
}

const latelyWindow = "600";

export function buildTopologyFamilies(topologies: readonly MeasuredTopology[]): MetricFamily[] {
  const measured = topologies.flatMap(measure);
  const bolts = measured.filter(({ isBolt }) => isBolt);
  const spouts = measured.filter(({ isBolt }) => !isBolt);
  const toSamples = (some: readonly MeasuredComponent[], number: (measured: MeasuredComponent) => number) =>
    some.map((each) => [each.labels, number(each)] as const);
  const toAverageSecs = (totalMs: number, count: number) => average(totalMs, count) / 1000;
  const toTopologySamples = (number: (topology: MeasuredTopology) => number) =>
    topologies.map((each) => [{ topology: each.name }, number(each)] as const);
  return [
    gauge("storm_topology_workers", "Number of workers assigned to the topology.", toTopologySamples(countWorkers)),
    gauge(
      "storm_topology_executors",
      "Number of assigned executors.",
      toTopologySamples(({ locations }) => locations.length),
    ),
    counter(
      "storm_topology_emitted_total",
      "Tuples emitted.",
      toSamples(measured, ({ allTime }) => allTime.emitted),
    ),
    counter(
      "storm_topology_transferred_total",
      "Tuples transferred, counted once per receiving task.",
      toSamples(measured, ({ allTime }) => allTime.transferred),
    ),
    counter(
      "storm_topology_acked_total",
      "Tuples acked by a bolt, or tuple trees acked for a spout.",
      toSamples(measured, ({ allTime }) => allTime.acked),
    ),
    counter(
      "storm_topology_failed_total",
      "Failed tuples or tuple trees.",
      toSamples(measured, ({ allTime }) => allTime.failed),
    ),
    counter(
      "storm_topology_executed_total",
      "Tuples executed by a bolt.",
      toSamples(bolts, ({ allTime }) => allTime.executed),
    ),
    gauge(
      "storm_topology_capacity",
      "Utilization of the busiest executor over the last ten minutes. A value near 1 means that the component needs more executors.",
      toSamples(bolts, ({ lately }) => lately.capacity),
    ),
    gauge(
      "storm_topology_execute_latency_seconds",
      "Mean execute latency over the last ten minutes.",
      toSamples(bolts, ({ lately }) => toAverageSecs(lately.executeMs, lately.executed)),
    ),
    gauge(
      "storm_topology_process_latency_seconds",
      "Mean time from execute to ack over the last ten minutes.",
      toSamples(bolts, ({ lately }) => toAverageSecs(lately.processMs, lately.executed)),
    ),
    gauge(
      "storm_topology_complete_latency_seconds",
      "Mean time from emit until the whole tuple tree was acked, over the last ten minutes.",
      toSamples(spouts, ({ lately }) => toAverageSecs(lately.completeMs, lately.acked)),
    ),
  ];
}

function countWorkers({ locations }: MeasuredTopology): number {
  return new Set(locations.map(({ node, port }) => formatSlotName(node, port))).size;
}

function measure({ name, heartbeats }: MeasuredTopology): MeasuredComponent[] {
  const found = new Map<string, MeasuredComponent>();
  for (const { componentId, host, port, uptimeSecs, stats } of heartbeats) {
    if (isSystemId(componentId)) continue;
    const labels = { topology: name, component: componentId, worker: `${host}:${port}` };
    const key = JSON.stringify([componentId, labels.worker]);
    const { bolt } = stats.specific;
    const measured = found.get(key) ?? {
      labels,
      isBolt: bolt !== undefined,
      allTime: createEmptyTotals(),
      lately: createEmptyTotals(),
    };
    found.set(key, measured);
    addCounted(measured.allTime, getWindowTotals(stats, ":all-time", false));
    addCounted(measured.lately, getWindowTotals(stats, latelyWindow, false));
    if (bolt !== undefined) addCounted(measured.lately, { capacity: computeCapacity(bolt, uptimeSecs) });
  }
  return [...found.values()];
}
