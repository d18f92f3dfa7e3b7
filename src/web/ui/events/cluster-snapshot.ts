/** A snapshot of the cluster's state in ZooKeeper. */
import { describeReportedError } from "../../../platform/base/index.ts";
import type { Assignment, StormBase } from "../../../platform/wire/thrift/index.ts";
import type { UiAddress } from "../../../storm/client/index.ts";
import type { ClusterState } from "../../../storm/cluster-state/index.ts";
import { cacheOnly, parseNimbusInfo } from "../../../storm/cluster-state/index.ts";

export interface WorkerSnapshot extends UiAddress {
  readonly executors: number;
  /** The worker's start time by its own clock, accurate to one second. */
  readonly startedSecs: number;
  /** The uptime in the worker's last heartbeat. */
  readonly uptimeSecs: number;
}

/** Returns a text that differs between any two heartbeats from one slot. */
export function identifyHeartbeat({ startedSecs, uptimeSecs }: WorkerSnapshot): string {
  return `${startedSecs} ${uptimeSecs}`;
}

export interface ErrorSnapshot {
  readonly error: string;
  /** Set if `error` has a translation. */
  readonly errorZh?: string;
  readonly timeSecs: number;
  readonly slot: UiAddress | null;
}

export interface TopologySnapshot {
  readonly name: string;
  readonly status: string;
  readonly workers: number;
  /** True if debugging is enabled for at least one component. */
  readonly isDebugged: boolean;
  /** The assigned slots, by `host:port`. */
  readonly slots: ReadonlyMap<string, UiAddress>;
  /** The workers that send heartbeats, by `host:port`. */
  readonly liveWorkers: ReadonlyMap<string, WorkerSnapshot>;
  /** The last error of each component. The entry for `__system` is the cause of a worker's crash. */
  readonly errors: ReadonlyMap<string, ErrorSnapshot>;
}

export interface ClusterSnapshot {
  /** All nimbuses, by `host:port`. */
  readonly nimbuses: ReadonlyMap<string, UiAddress>;
  /** `host:port` of the leader. Null means that there is none. */
  readonly leader: string | null;
  /** The znodes of the leader latch, in order. Each term of a leader has another first one. */
  readonly latchZnodes: readonly string[];
  readonly supervisors: ReadonlyMap<string, { readonly host: string; readonly slots: number }>;
  readonly topologies: ReadonlyMap<string, TopologySnapshot>;
}

export const emptySnapshot: ClusterSnapshot = {
  nimbuses: new Map(),
  leader: null,
  latchZnodes: [],
  supervisors: new Map(),
  topologies: new Map(),
};

/** Reads the cluster's state. `watch` is called at the next change, except for changes to heartbeats and errors. */
export async function takeSnapshot(state: ClusterState, watch: () => void): Promise<ClusterSnapshot> {
  const [ids, infos, queue] = await Promise.all([
    state.listTopologyIds(watch),
    state.getSupervisorInfos(watch),
    state.listLeaderCandidates(watch),
  ]);
  const addresses = queue.flatMap(({ id }) => parseNimbusInfo(id) ?? []);
  const hosts = new Map([...infos].map(([id, { hostname }]) => [id, hostname]));
  const topologies = await Promise.all(
    ids.map(async (id) => [id, await readTopology(state, id, hosts, watch)] as const),
  );
  return {
    nimbuses: new Map(addresses.map(({ host, port }) => [`${host}:${port}`, { host, port }])),
    leader: addresses[0] === undefined ? null : `${addresses[0].host}:${addresses[0].port}`,
    latchZnodes: queue.map(({ znode }) => znode),
    supervisors: new Map(
      [...infos].map(([id, { hostname, meta }]) => [id, { host: hostname, slots: meta?.length ?? 0 }]),
    ),
    topologies: new Map(topologies.flatMap(([id, topology]) => (topology === null ? [] : [[id, topology] as const]))),
  };
}

async function readTopology(
  state: ClusterState,
  id: string,
  hosts: ReadonlyMap<string, string>,
  watch: () => void,
): Promise<TopologySnapshot | null> {
  const [base, assignment] = await Promise.all([state.getStormBase(id, watch), state.getAssignment(id, watch)]);
  if (base === null) return null;
  const slots = listSlots(assignment, hosts);
  const [liveWorkers, errors] = await Promise.all([readLiveWorkers(state, id, slots), readErrors(state, id, base)]);
  const { name, status, num_workers: workers } = base;
  const isDebugged = [...(base.component_debug?.values() ?? [])].some(({ enable }) => enable === true);
  const addresses = new Map([...slots].map(([key, { address }]) => [key, address]));
  return { name, status, workers, isDebugged, slots: addresses, liveWorkers, errors };
}

interface AssignedSlot {
  readonly node: string;
  readonly address: UiAddress;
}

function listSlots(assignment: Assignment | null, hosts: ReadonlyMap<string, string>): Map<string, AssignedSlot> {
  const slots = new Map<string, AssignedSlot>();
  for (const [, { node, port: ports }] of assignment?.executor_node_port ?? []) {
    const host = assignment?.node_host.get(node) ?? hosts.get(node) ?? node;
    for (const port of ports) slots.set(`${host}:${port}`, { node, address: { host, port } });
  }
  return slots;
}

async function readLiveWorkers(
  state: ClusterState,
  id: string,
  slots: ReadonlyMap<string, AssignedSlot>,
): Promise<Map<string, WorkerSnapshot>> {
  const liveWorkers = new Map<string, WorkerSnapshot>();
  await Promise.all(
    [...slots].map(async ([key, { node, address }]) => {
      const heartbeat = await state.getWorkerHeartbeat(id, node, address.port, cacheOnly);
      if (heartbeat === null) return;
      const { time_secs, uptime_secs: uptimeSecs, executor_stats: executors } = heartbeat;
      liveWorkers.set(key, {
        ...address,
        executors: executors.length,
        startedSecs: time_secs - uptimeSecs,
        uptimeSecs,
      });
    }),
  );
  return liveWorkers;
}

async function readErrors(state: ClusterState, id: string, base: StormBase): Promise<Map<string, ErrorSnapshot>> {
  const errors = new Map<string, ErrorSnapshot>();
  await Promise.all(
    [...(base.component_executors?.keys() ?? []), "__system"].map(async (component) => {
      const last = await state.pollLastError(id, component);
      if (last === null) return;
      const { en, zh } = describeReportedError(last);
      const { error_time_secs: timeSecs, host, port } = last;
      const slot = host === undefined || port === undefined ? null : { host, port };
      errors.set(component, { error: en, ...(zh !== en && { errorZh: zh }), timeSecs, slot });
    }),
  );
  return errors;
}
