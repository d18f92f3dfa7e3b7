/**
 * The numbers of a topology's page: each component in one window, and the whole topology in every window. Source: StatsUtil of Storm 2.8.
 */

import { isSystemId } from "../../topology/index.ts";
import type { TopologyStats } from "../../wire/thrift/index.ts";
import { addCounted, boltAggregate, type Counted, countedIn, nothingCounted, spoutAggregate } from "./counted.ts";
import type { ExecutorBeat } from "./executor-beats.ts";
import { average, capacityOf, windows } from "./sums.ts";

/** `includeSys`: counts the system's components and streams, too. */
export function topologyNumbers(beats: readonly ExecutorBeat[], window: string, includeSys: boolean) {
  const spouts = new Map<string, Counted>();
  const bolts = new Map<string, Counted>();
  const seen = beats.filter(({ componentId }) => includeSys || !isSystemId(componentId));
  for (const { componentId, executor, uptimeSecs, stats } of seen) {
    const { bolt } = stats.specific;
    const component = sumOf(bolt === undefined ? spouts : bolts, componentId);
    addCounted(component, { executors: 1, tasks: executor[1] - executor[0] + 1 });
    addCounted(component, countedIn(stats, window, includeSys));
    if (bolt !== undefined) addCounted(component, { capacity: capacityOf(bolt, uptimeSecs) });
  }
  return {
    spouts: new Map([...spouts].map(([id, counted]) => [id, spoutAggregate(counted)])),
    bolts: new Map([...bolts].map(([id, counted]) => [id, boltAggregate(counted)])),
    /** Acked, failed and latency are those of the spouts, so they count whole tuple trees. */
    stats: inEveryWindow(seen, includeSys),
  };
}

function inEveryWindow(beats: readonly ExecutorBeat[], includeSys: boolean): TopologyStats {
  const sums = new Map(windows.map((window) => [window, nothingCounted()]));
  for (const { stats } of beats) {
    for (const [window, sum] of sums) {
      const { emitted = 0, transferred = 0, ...ofTrees } = countedIn(stats, window, includeSys);
      addCounted(sum, { emitted, transferred, ...(stats.specific.spout === undefined ? {} : ofTrees) });
    }
  }
  const byWindow = (value: (sum: Counted) => number) => new Map([...sums].map(([window, sum]) => [window, value(sum)]));
  return {
    window_to_emitted: byWindow(({ emitted }) => emitted),
    window_to_transferred: byWindow(({ transferred }) => transferred),
    window_to_complete_latencies_ms: byWindow(({ completeMs, acked }) => average(completeMs, acked)),
    window_to_acked: byWindow(({ acked }) => acked),
    window_to_failed: byWindow(({ failed }) => failed),
  };
}

function sumOf(sums: Map<string, Counted>, id: string): Counted {
  const sum = sums.get(id) ?? nothingCounted();
  sums.set(id, sum);
  return sum;
}
