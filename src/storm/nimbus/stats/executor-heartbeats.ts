/** Reads the counters of a topology's executors from their workers' last heartbeats in ZooKeeper. */

import type {
  Assignment,
  ClusterWorkerHeartbeat,
  ExecutorStats,
  NodeInfo,
} from "../../../platform/wire/thrift/index.ts";
import type { ClusterState } from "../../cluster-state/index.ts";
import type { Executor } from "../system-topology.ts";

export interface ExecutorLocation {
  readonly executor: Executor;
  readonly componentId: string;
  /** The supervisor's id. */
  readonly node: string;
  readonly host: string;
  readonly port: number;
}

export interface ExecutorHeartbeat extends ExecutorLocation {
  readonly uptimeSecs: number;
  /** When the worker wrote the heartbeat, in Unix seconds on its own clock. */
  readonly timeSecs?: number;
  readonly stats: ExecutorStats;
}

/** Returns where the executors are assigned, in the order of their tasks. */
export function listExecutorLocations(
  assignment: Assignment | null,
  components: ReadonlyMap<number, string>,
): ExecutorLocation[] {
  const locations = (assignment?.executor_node_port ?? []).map(([[first = 0, last = 0], slot]): ExecutorLocation => {
    const node = slot.node;
    const host = assignment?.node_host.get(node) ?? node;
    return { executor: [first, last], componentId: components.get(first) ?? "", node, host, port: getPort(slot) };
  });
  return locations.sort((a, b) => a.executor[0] - b.executor[0]);
}

export function getPort({ port }: NodeInfo): number {
  return [...port][0] ?? 0;
}

/** Returns `node:port`. */
export function formatSlotName(node: string, port: number): string {
  return `${node}:${port}`;
}

/**
 * Reads the heartbeat of each executor from its assigned worker, ignoring stale workers regardless of their clocks.
 * Executors without a heartbeat are omitted.
 */
export async function readExecutorHeartbeats(
  state: ClusterState,
  id: string,
  locations: readonly ExecutorLocation[],
): Promise<ExecutorHeartbeat[]> {
  const bySlot = new Map(locations.map((location) => [formatSlotName(location.node, location.port), location]));
  const heartbeats = new Map<string, ClusterWorkerHeartbeat | null>();
  await Promise.all(
    [...bySlot].map(async ([slot, { node, port }]) => {
      heartbeats.set(slot, await state.getWorkerHeartbeat(id, node, port));
    }),
  );
  return locations.flatMap((location) => {
    const heartbeat = heartbeats.get(formatSlotName(location.node, location.port));
    const found = heartbeat?.executor_stats.find(
      ([{ task_start, task_end }]) => task_start === location.executor[0] && task_end === location.executor[1],
    );
    return heartbeat == null || found === undefined
      ? []
      : [{ ...location, uptimeSecs: heartbeat.uptime_secs, timeSecs: heartbeat.time_secs, stats: found[1] }];
  });
}
