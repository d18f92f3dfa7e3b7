/**
 * Computes the statistics for a component's page: totals for every window, and its streams, inputs and executors for
 * one window. Source: StatsUtil of Storm 2.8.
 */

import type {
  BoltStats,
  ComponentAggregateStats,
  ComponentPageInfo,
  ExecutorAggregateStats,
  ExecutorStats,
  GlobalStreamId,
  SpoutStats,
} from "../../../platform/wire/thrift/index.ts";
import { isSystemId } from "../../topology/index.ts";
import type { ExecutorHeartbeat } from "./executor-heartbeats.ts";
import { computeCapacity, formatInputName, windows } from "./sums.ts";
import {
  addCounted,
  createEmptyTotals,
  getWindowTotals,
  type Totals,
  toBoltAggregate,
  toSpoutAggregate,
} from "./totals.ts";

export type ComponentPageStats = Required<
  Pick<ComponentPageInfo, "num_executors" | "num_tasks" | "window_to_stats" | "sid_to_output_stats" | "exec_stats">
> &
  Pick<ComponentPageInfo, "gsid_to_input_stats">;

/** Aggregates the heartbeats of one component's executors. */
export function aggregateComponentStats(
  heartbeats: readonly ExecutorHeartbeat[],
  kind: "SPOUT" | "BOLT",
  window: string,
  includeSys: boolean,
): ComponentPageStats {
  const aggregate = kind === "SPOUT" ? toSpoutAggregate : toBoltAggregate;
  const aggregateWindow = (each: string): ComponentAggregateStats => {
    const sum = createEmptyTotals();
    for (const { stats } of heartbeats) addCounted(sum, getWindowTotals(stats, each, includeSys));
    return aggregate(sum);
  };
  const outputs = new Sums();
  const inputs = new Sums<GlobalStreamId>();
  for (const { stats } of heartbeats) {
    addOutputs(outputs, stats, window, includeSys);
    if (stats.specific.bolt !== undefined) addInputs(inputs, stats.specific.bolt, window);
    if (stats.specific.spout !== undefined) addAcks(outputs, stats.specific.spout, window);
  }
  return {
    num_executors: heartbeats.length,
    num_tasks: heartbeats.reduce((sum, { executor }) => sum + executor[1] - executor[0] + 1, 0),
    window_to_stats: new Map(windows.map((each) => [each, aggregateWindow(each)])),
    sid_to_output_stats: new Map(outputs.entries().map(([stream, counted]) => [stream, aggregate(counted)])),
    exec_stats: heartbeats.map((heartbeat) => aggregateExecutorStats(heartbeat, window, includeSys)),
    ...(kind === "BOLT"
      ? { gsid_to_input_stats: inputs.entries().map(([input, counted]) => [input, toBoltAggregate(counted)] as const) }
      : {}),
  };
}

function aggregateExecutorStats(
  heartbeat: ExecutorHeartbeat,
  window: string,
  includeSys: boolean,
): ExecutorAggregateStats {
  const { executor, componentId, host, port, uptimeSecs, stats } = heartbeat;
  const counted = createEmptyTotals();
  addCounted(counted, getWindowTotals(stats, window, includeSys));
  const { bolt } = stats.specific;
  if (bolt !== undefined) addCounted(counted, { capacity: computeCapacity(bolt, uptimeSecs) });
  return {
    exec_summary: {
      executor_info: { task_start: executor[0], task_end: executor[1] },
      component_id: componentId,
      host,
      port,
      uptime_secs: uptimeSecs,
    },
    stats: bolt === undefined ? toSpoutAggregate(counted) : toBoltAggregate(counted),
  };
}

function addOutputs(outputs: Sums, stats: ExecutorStats, window: string, includeSys: boolean): void {
  for (const key of ["emitted", "transferred"] as const) {
    for (const [stream, count] of stats[key].get(window) ?? []) {
      if (includeSys || !isSystemId(stream)) outputs.add(stream, stream, { [key]: count });
    }
  }
}

function addAcks(outputs: Sums, spout: SpoutStats, window: string): void {
  const acked = spout.acked.get(window);
  for (const [stream, count] of acked ?? []) outputs.add(stream, stream, { acked: count });
  for (const [stream, count] of spout.failed.get(window) ?? []) outputs.add(stream, stream, { failed: count });
  for (const [stream, average] of spout.complete_ms_avg.get(window) ?? []) {
    outputs.add(stream, stream, { completeMs: average * (acked?.get(stream) ?? 0) });
  }
}

function addInputs(inputs: Sums<GlobalStreamId>, bolt: BoltStats, window: string): void {
  const executed = new Map((bolt.executed.get(window) ?? []).map(([input, count]) => [formatInputName(input), count]));
  const add = (input: GlobalStreamId, more: Partial<Totals>) => inputs.add(formatInputName(input), input, more);
  for (const [input, count] of bolt.acked.get(window) ?? []) add(input, { acked: count });
  for (const [input, count] of bolt.failed.get(window) ?? []) add(input, { failed: count });
  for (const [input, count] of bolt.executed.get(window) ?? []) add(input, { executed: count });
  for (const [input, average] of bolt.execute_ms_avg.get(window) ?? []) {
    add(input, { executeMs: average * (executed.get(formatInputName(input)) ?? 0) });
  }
  for (const [input, average] of bolt.process_ms_avg.get(window) ?? []) {
    add(input, { processMs: average * (executed.get(formatInputName(input)) ?? 0) });
  }
}

/** Adds up values by key, and keeps the order of the keys. */
class Sums<K = string> {
  readonly #sums = new Map<string, { readonly key: K; readonly counted: Totals }>();

  add(name: string, key: K, more: Partial<Totals>): void {
    const sum = this.#sums.get(name) ?? { key, counted: createEmptyTotals() };
    this.#sums.set(name, sum);
    addCounted(sum.counted, more);
  }

  entries(): (readonly [K, Totals])[] {
    return [...this.#sums.values()].map(({ key, counted }) => [key, counted] as const);
  }
}
