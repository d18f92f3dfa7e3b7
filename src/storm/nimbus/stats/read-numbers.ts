/** Reads a topology's numbers without a nimbus, from what its workers keep in ZooKeeper. */

import type { StormTopology } from "../../../platform/wire/thrift/index.ts";
import type { ClusterState } from "../../cluster-state/index.ts";
import type { ConfObject } from "../conf-values.ts";
import { mapTasksToComponents } from "../system-topology.ts";
import { listExecutorLocations, readBeats } from "./executor-heartbeats.ts";
import { aggregateTopologyStats } from "./topology-stats.ts";

export interface TopologyTotals extends Pick<ReturnType<typeof aggregateTopologyStats>, "spouts" | "bolts"> {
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
  let pending = 0;
  for (const { stats } of beats)
    for (const [{ streamId }, count] of stats.specific.bolt?.executed.get(allTime) ?? [])
      if (streamId === "__ack_init") pending += count;
  for (const { common_stats } of spouts.values()) pending -= (common_stats?.acked ?? 0) + (common_stats?.failed ?? 0);
  return { spouts, bolts, pending, executors: locations.map(({ executor: [first] }) => first) };
}

const allTime = ":all-time";
