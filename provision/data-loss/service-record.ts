/** Decides whether a service has lost data, and which topologies that affects. This code is pure. */
import type { ServerActivity } from "../../src/services/index.ts";
import { parseTopologyName } from "../../src/storm/topology/topology-id.ts";

/** What ZooKeeper keeps about a service. */
export interface ServiceRecord {
  /** The counter in the data folder is written first, so it is lower than this one only after a loss. */
  readonly counter: number;
  /** The latest submission under each name. Ended ones stay, because a later submit may continue their work. */
  readonly users: readonly ServiceUser[];
  readonly activity: ServerActivity | null;
}

interface ServiceUser {
  readonly topologyId: string;
  /** The last counter at which the topology ran. */
  readonly counter: number;
  /** True once the server has been written to while the topology ran. Until then, a flush is part of its setup. */
  readonly hasSeenWrites: boolean;
}

export interface Observation {
  /** The counter in the data folder, or 0 if there is none. */
  readonly counter: number;
  /** The running topologies that use the service. */
  readonly topologyIds: readonly string[];
  /** Null if the server does not report it, or has not responded. */
  readonly activity: ServerActivity | null;
}

export interface DataLoss {
  readonly kind: "reverted" | "wiped" | "flushed";
  readonly topologyIds: readonly string[];
}

export const emptyRecord: ServiceRecord = { counter: 0, users: [], activity: null };
/** Keeps the znode small. The topologies that ended longest ago are forgotten first. */
const endedUsersMax = 100;

/** Returns null if the service has lost nothing since the record was written. */
export function findDataLoss(record: ServiceRecord, seen: Observation): DataLoss | null {
  const listIds = (isAffected: (user: ServiceUser) => boolean) =>
    record.users.filter(isAffected).map(({ topologyId }) => topologyId);
  if (seen.counter < record.counter) {
    const kind = seen.counter === 0 ? "wiped" : "reverted";
    return { kind, topologyIds: listIds(({ counter }) => counter > seen.counter) };
  }
  if (!hasRisen("flushes", record, seen)) return null;
  const topologyIds = listIds((user) => user.hasSeenWrites && seen.topologyIds.includes(user.topologyId));
  return topologyIds.length === 0 ? null : { kind: "flushed", topologyIds };
}

/** Returns the next record of a service whose counter storm-lab keeps in the data folder. */
export function advanceRecord(record: ServiceRecord, seen: Observation): ServiceRecord {
  // Count on from ZooKeeper's value only, so that a reverted folder cannot catch up while ZooKeeper rejects writes.
  return recordObservation(record, seen, Math.max(record.counter + 1, seen.counter));
}

/** Returns the next record, with the `counter` that the service now has. */
export function recordObservation(record: ServiceRecord, seen: Observation, counter: number): ServiceRecord {
  const isWritten = hasRisen("changes", record, seen) && !hasRisen("flushes", record, seen);
  const running = seen.topologyIds.map((topologyId) => {
    const known = record.users.find((user) => user.topologyId === topologyId);
    return { topologyId, counter, hasSeenWrites: known !== undefined && (known.hasSeenWrites || isWritten) };
  });
  const names = new Set(seen.topologyIds.map(parseTopologyName));
  const ended = record.users.filter(({ topologyId }) => !names.has(parseTopologyName(topologyId)));
  return { counter, users: [...running, ...ended.slice(0, endedUsersMax)], activity: seen.activity ?? record.activity };
}

export function hasRisen(count: "flushes" | "changes", { activity: before }: ServiceRecord, { activity }: Observation) {
  return activity !== null && activity[count] > (before?.runId === activity.runId ? before[count] : 0);
}
