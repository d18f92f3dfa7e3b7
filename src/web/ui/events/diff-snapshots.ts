/** Finds the events between two snapshots of a cluster. This code is pure. */
import { compareText, pushAll } from "../../../platform/base/index.ts";
import type { UiAddress } from "../../../storm/client/index.ts";
import type { ClusterSnapshot, TopologySnapshot, WorkerSnapshot } from "./cluster-snapshot.ts";
import type { NewEvent } from "./event-log.ts";

/** The tolerance for a worker's start time. A larger difference, or a lower uptime, indicates a new worker. */
const sameStartSecs = 1;

/** Returns the daemons' events first, and then the topologies'. */
export function diffSnapshots(before: ClusterSnapshot, after: ClusterSnapshot): NewEvent[] {
  const happened: NewEvent[] = [];
  for (const [key, address] of after.nimbuses)
    if (!before.nimbuses.has(key)) happened.push({ event: "nimbus-joined", ...address });
  for (const [key, address] of before.nimbuses)
    if (!after.nimbuses.has(key)) happened.push({ event: "nimbus-lost", ...address });
  pushAll(happened, diffLeader(before, after));
  for (const [id, { host, slots }] of after.supervisors)
    if (!before.supervisors.has(id)) happened.push({ event: "supervisor-joined", id, host, slots });
  for (const [id, { host }] of before.supervisors)
    if (!after.supervisors.has(id)) happened.push({ event: "supervisor-lost", id, host });
  for (const [id, topology] of after.topologies)
    pushAll(happened, diffTopology(id, before.topologies.get(id), topology));
  for (const [id, topology] of before.topologies) {
    if (after.topologies.has(id)) continue;
    for (const address of topology.beating.values())
      happened.push({ event: "worker-ended", id, place: toAddress(address) });
    happened.push({ event: "topology-removed", id, name: topology.name });
  }
  return happened;
}

function diffLeader({ leader: was, nimbuses }: ClusterSnapshot, after: ClusterSnapshot): NewEvent[] {
  const { leader } = after;
  if (was === leader) return [];
  const lost = was === null ? undefined : nimbuses.get(was);
  const elected = leader === null ? undefined : after.nimbuses.get(leader);
  return [
    ...(lost === undefined ? [] : [{ event: "leader-lost", ...lost } as const]),
    ...(elected === undefined ? [] : [{ event: "leader-elected", ...elected } as const]),
  ];
}

function diffTopology(id: string, before: TopologySnapshot | undefined, after: TopologySnapshot): NewEvent[] {
  const { name, status, workers } = after;
  const happened: NewEvent[] = [];
  if (before === undefined) happened.push({ event: "topology-submitted", id, name, status, workers });
  else if (before.status !== status) happened.push({ event: "topology-status", id, name, from: before.status, status });
  const given = [...after.slots].filter(([key]) => before?.slots.has(key) !== true).map(([, address]) => address);
  const taken = [...(before?.slots ?? [])].filter(([key]) => !after.slots.has(key)).map(([, address]) => address);
  if (given.length + taken.length > 0)
    happened.push({
      event: "topology-scheduled",
      id,
      given: given.sort(compareAddresses),
      taken: taken.sort(compareAddresses),
    });
  pushAll(happened, [...diffWorkers(id, before, after), ...diffErrors(id, before, after)]);
  return happened;
}

function diffWorkers(id: string, before: TopologySnapshot | undefined, after: TopologySnapshot): NewEvent[] {
  const happened: NewEvent[] = [];
  for (const [key, worker] of before?.beating ?? []) {
    const now = after.beating.get(key);
    if (now === undefined || isAnother(worker, now))
      happened.push({ event: "worker-ended", id, place: toAddress(worker) });
  }
  for (const [key, worker] of after.beating) {
    const was = before?.beating.get(key);
    if (was !== undefined && !isAnother(was, worker)) continue;
    happened.push({ event: "worker-started", id, place: toAddress(worker), executors: worker.executors });
  }
  return happened;
}

/** Returns true if the slot's worker was replaced. */
function isAnother(before: WorkerSnapshot, after: WorkerSnapshot): boolean {
  return after.startedSecs > before.startedSecs + sameStartSecs || after.uptimeSecs < before.uptimeSecs;
}

function diffErrors(id: string, before: TopologySnapshot | undefined, after: TopologySnapshot): NewEvent[] {
  const happened: NewEvent[] = [];
  for (const [component, { error, timeSecs, place }] of after.errors) {
    const was = before?.errors.get(component);
    if (was?.timeSecs === timeSecs && was.error === error) continue;
    happened.push({ event: "error", id, component, error, place });
  }
  return happened;
}

function toAddress({ host, port }: UiAddress): UiAddress {
  return { host, port };
}

function compareAddresses(a: UiAddress, b: UiAddress): number {
  return compareText(a.host, b.host) || a.port - b.port;
}
