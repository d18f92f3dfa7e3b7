/**
 * The state of the cluster as the ui daemon's event stream sends it: first a snapshot, then each change. This code is
 * pure.
 */
import type { UiAddress, UiClusterEvent } from "./ui-responses.ts";

export { ComponentNames } from "../topology/component-names.ts";
export { isSystemId } from "../topology/topology-id.ts";
export { attributeLateTuples, mergeWatermarks, type TaskProgress } from "../topology/watermark-status.ts";
export * from "./charts.ts";
export * from "./cluster-events.ts";
export * from "./latency.ts";
export * from "./pipeline-graph.ts";
export { formatShortNumber, getEdgeKey, Rates } from "./rates.ts";
export { describeWatermark, formatDateTime } from "./watermark-text.ts";

export interface UiSnapshotTopology {
  readonly id: string;
  readonly name: string;
  readonly status: string;
  /** The slots that the topology is assigned to. */
  readonly slots: readonly UiAddress[];
  /** The slots whose workers send heartbeats. */
  readonly liveWorkers: readonly UiAddress[];
}

export interface UiSnapshot {
  readonly leader: UiAddress | null;
  readonly nimbuses: readonly UiAddress[];
  readonly supervisors: readonly { readonly id: string; readonly host: string; readonly slots: number }[];
  readonly topologies: readonly UiSnapshotTopology[];
}

export const emptyUiSnapshot: UiSnapshot = { leader: null, nimbuses: [], supervisors: [], topologies: [] };

/** Returns the snapshot with the event applied. */
export function applyClusterEvent(snapshot: UiSnapshot, clusterEvent: UiClusterEvent): UiSnapshot {
  const { event, id = "", host = "", port = 0 } = clusterEvent;
  const address: UiAddress = { host, port };
  switch (event) {
    case "nimbus-joined":
      return { ...snapshot, nimbuses: [...removeAddress(snapshot.nimbuses, address), address] };
    case "nimbus-lost":
      return { ...snapshot, nimbuses: removeAddress(snapshot.nimbuses, address) };
    case "leader-elected":
      return { ...snapshot, leader: address };
    case "leader-lost":
      return {
        ...snapshot,
        leader: snapshot.leader !== null && isSame(snapshot.leader, address) ? null : snapshot.leader,
      };
    case "supervisor-joined": {
      const others = snapshot.supervisors.filter((each) => each.id !== id);
      return { ...snapshot, supervisors: [...others, { id, host, slots: clusterEvent.slots ?? 0 }] };
    }
    case "supervisor-lost":
      return { ...snapshot, supervisors: snapshot.supervisors.filter((each) => each.id !== id) };
    case "topology-submitted": {
      const { name = id, status = "" } = clusterEvent;
      const others = snapshot.topologies.filter((each) => each.id !== id);
      return { ...snapshot, topologies: [...others, { id, name, status, slots: [], liveWorkers: [] }] };
    }
    case "topology-removed":
      return { ...snapshot, topologies: snapshot.topologies.filter((each) => each.id !== id) };
    default:
      return {
        ...snapshot,
        topologies: snapshot.topologies.map((each) => (each.id === id ? applyTopologyEvent(each, clusterEvent) : each)),
      };
  }
}

function applyTopologyEvent(
  topology: UiSnapshotTopology,
  { event, status, slot, addedSlots = [], removedSlots = [] }: UiClusterEvent,
): UiSnapshotTopology {
  const { slots, liveWorkers } = topology;
  if (event === "topology-status") return { ...topology, status: status ?? topology.status };
  if (event === "topology-scheduled") {
    const kept = slots.filter((old) => ![...addedSlots, ...removedSlots].some((each) => isSame(each, old)));
    return { ...topology, slots: [...addedSlots, ...kept] };
  }
  if (event === "worker-started" && slot)
    return { ...topology, liveWorkers: [...removeAddress(liveWorkers, slot), slot] };
  if (event === "worker-ended" && slot) return { ...topology, liveWorkers: removeAddress(liveWorkers, slot) };
  return topology;
}

function isSame(a: UiAddress, b: UiAddress): boolean {
  return a.host === b.host && a.port === b.port;
}

function removeAddress(addresses: readonly UiAddress[], address: UiAddress): UiAddress[] {
  return addresses.filter((each) => !isSame(each, address));
}

/** Counts the assigned slots of these supervisors, because a worker may outlive its own. Without a list, all count. */
export function countUsedSlots({ topologies }: UiSnapshot, supervisors?: readonly { readonly host: string }[]): number {
  const hosts = supervisors && new Set(supervisors.map(({ host }) => host));
  return topologies.flatMap(({ slots }) => slots).filter(({ host }) => hosts?.has(host) ?? true).length;
}
