/**
 * Computes the statistics for a topology's page: each component in one window, and the whole topology in every window.
 * Source: StatsUtil of Storm 2.8.
 */

import type { TopologyStats } from "../../../platform/wire/thrift/index.ts";
import { isSystemId } from "../../topology/index.ts";
import type { ExecutorHeartbeat } from "./executor-heartbeats.ts";
import { average, computeCapacity, windows } from "./sums.ts";
import {
  addCounted,
  createEmptyTotals,
  getWindowTotals,
  type Totals,
  toBoltAggregate,
  toSpoutAggregate,
} from "./totals.ts";

/** If `includeSys` is true, system components and streams are counted too. */
export function aggregateTopologyStats(
  heartbeats: readonly Omit<ExecutorHeartbeat, "node" | "host" | "port">[],
  window: string,
  includeSys: boolean,
) {
  const spouts = new Map<string, Totals>();
  const bolts = new Map<string, Totals>();
  const seen = heartbeats.filter(({ componentId }) => includeSys || !isSystemId(componentId));
  for (const { componentId, executor, uptimeSecs, stats } of seen) {
    const { bolt } = stats.specific;
    const component = getOrCreateTotals(bolt === undefined ? spouts : bolts, componentId);
    addCounted(component, { executors: 1, tasks: executor[1] - executor[0] + 1 });
    addCounted(component, getWindowTotals(stats, window, includeSys));
    if (bolt !== undefined) addCounted(component, { capacity: computeCapacity(bolt, uptimeSecs) });
  }
  return {
    spouts: new Map([...spouts].map(([id, counted]) => [id, toSpoutAggregate(counted)])),
    bolts: new Map([...bolts].map(([id, counted]) => [id, toBoltAggregate(counted)])),
    /** Acked, failed and latency are those of the spouts, so they count whole tuple trees. */
    stats: aggregateAllWindows(seen, includeSys),
  };
}

function aggregateAllWindows(
  heartbeats: readonly Pick<ExecutorHeartbeat, "stats">[],
  includeSys: boolean,
): TopologyStats {
  const sums = new Map(windows.map((window) => [window, createEmptyTotals()]));
  for (const { stats } of heartbeats) {
    for (const [window, sum] of sums) {
      const { emitted = 0, transferred = 0, ...ofTrees } = getWindowTotals(stats, window, includeSys);
      addCounted(sum, { emitted, transferred, ...(stats.specific.spout === undefined ? {} : ofTrees) });
    }
  }
  const mapWindows = (value: (sum: Totals) => number) =>
    new Map([...sums].map(([window, sum]) => [window, value(sum)]));
  return {
    window_to_emitted: mapWindows(({ emitted }) => emitted),
    window_to_transferred: mapWindows(({ transferred }) => transferred),
    window_to_complete_latencies_ms: mapWindows(({ completeMs, acked }) => average(completeMs, acked)),
    window_to_acked: mapWindows(({ acked }) => acked),
    window_to_failed: mapWindows(({ failed }) => failed),
  };
}

function getOrCreateTotals(sums: Map<string, Totals>, id: string): Totals {
  const sum = sums.get(id) ?? createEmptyTotals();
  sums.set(id, sum);
  return sum;
}
