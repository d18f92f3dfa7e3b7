/** Reads a topology's numbers without a nimbus, from what its workers keep in ZooKeeper. */

import type { GlobalStreamId, StormTopology } from "../../../platform/wire/thrift/index.ts";
import type { ClusterState } from "../../cluster-state/index.ts";
import { Constants } from "../../topology/index.ts";
import type { ConfObject } from "../conf-values.ts";
import { mapTasksToComponents } from "../system-topology.ts";
import { type ExecutorBeat, listExecutorLocations, readBeats } from "./executor-heartbeats.ts";
import { aggregateTopologyStats } from "./topology-stats.ts";

export interface TopologyTotals extends Pick<ReturnType<typeof aggregateTopologyStats>, "spouts" | "bolts"> {
  /** Storm counts each tick as an input. These are the bolts' numbers without ticks. */
  readonly boltsWithoutTicks: TopologyTotals["bolts"];
  /** The tuples that spouts have emitted with a message id, and that are neither acked nor failed. */
  readonly pending: number;
  /** The first task of each assigned executor, also of those without a heartbeat. */
  readonly executors: readonly number[];
}

/** Everything is counted since the start. */
export async function readNumbers(
  state: ClusterState,
  id: string,
  conf: ConfObject,
  topology: StormTopology,
): Promise<TopologyTotals> {
  const locations = listExecutorLocations(await state.getAssignment(id), mapTasksToComponents(conf, topology));
  const beats = await readBeats(state, id, locations);
  const { spouts, bolts } = aggregateTopologyStats(beats, allTime, false);
  const boltsWithoutTicks = aggregateTopologyStats(beats.map(omitTicks), allTime, false).bolts;
  let pending = 0;
  for (const { stats } of beats)
    for (const [{ streamId }, count] of stats.specific.bolt?.executed.get(allTime) ?? [])
      if (streamId === "__ack_init") pending += count;
  for (const { common_stats } of spouts.values()) pending -= (common_stats?.acked ?? 0) + (common_stats?.failed ?? 0);
  return { spouts, bolts, boltsWithoutTicks, pending, executors: locations.map(({ executor: [first] }) => first) };
}

function omitTicks(beat: ExecutorBeat): ExecutorBeat {
  const { bolt } = beat.stats.specific;
  if (bolt === undefined) return beat;
  const isData = ([{ streamId }]: readonly [GlobalStreamId, number]) => streamId !== Constants.SYSTEM_TICK_STREAM_ID;
  const omit = (windows: typeof bolt.executed) => new Map([[allTime, (windows.get(allTime) ?? []).filter(isData)]]);
  const inputs = { executed: omit(bolt.executed), acked: omit(bolt.acked), failed: omit(bolt.failed) };
  return { ...beat, stats: { ...beat.stats, specific: { bolt: { ...bolt, ...inputs } } } };
}

const allTime = ":all-time";
