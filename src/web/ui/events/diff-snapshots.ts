/** Finds the events between two snapshots of a cluster. This code is pure. */
import { compareText, pushAll } from "../../../platform/base/index.ts";
import type { UiAddress } from "../../../storm/client/index.ts";
import type { ClusterSnapshot, TopologySnapshot, WorkerSnapshot } from "./cluster-snapshot.ts";
import type { NewEvent } from "./event-log.ts";

/** The tolerance for a worker's start time. A larger difference, or a lower uptime, indicates a new worker. */
const sameStartSecs = 1;

/** Returns the daemons' events first, and then the topologies'. */
export function diffSnapshots(before: ClusterSnapshot, after: ClusterSnapshot): NewEvent[] {
  const events: NewEvent[] = [];
  for (const [key, address] of after.nimbuses)
    if (!before.nimbuses.has(key)) events.push({ event: "nimbus-joined", ...address });
  for (const [key, address] of before.nimbuses)
    if (!after.nimbuses.has(key)) events.push({ event: "nimbus-lost", ...address });
  pushAll(events, diffLeader(before, after));
  for (const [id, { host, slots }] of after.supervisors)
    if (!before.supervisors.has(id)) events.push({ event: "supervisor-joined", id, host, slots });
  for (const [id, { host }] of before.supervisors)
    if (!after.supervisors.has(id)) events.push({ event: "supervisor-lost", id, host });
  for (const [id, topology] of after.topologies) pushAll(events, diffTopology(id, before.topologies.get(id), topology));
  for (const [id, topology] of before.topologies) {
    if (after.topologies.has(id)) continue;
    for (const address of topology.liveWorkers.values())
      events.push({ event: "worker-ended", id, slot: toAddress(address) });
    events.push({ event: "topology-removed", id, name: topology.name });
  }
  return events;
}

function diffLeader({ leader: was, nimbuses, latchZnodes }: ClusterSnapshot, after: ClusterSnapshot): NewEvent[] {
  const { leader } = after;
  if (was === leader && latchZnodes[0] === after.latchZnodes[0]) return [];
  const lost = was === null ? undefined : nimbuses.get(was);
  const elected = leader === null ? undefined : after.nimbuses.get(leader);
  return [
    ...(lost === undefined ? [] : [{ event: "leader-lost", ...lost } as const]),
    ...(elected === undefined ? [] : [{ event: "leader-elected", ...elected } as const]),
  ];
}

function diffTopology(id: string, before: TopologySnapshot | undefined, after: TopologySnapshot): NewEvent[] {
  const { name, status, workers } = after;
  const events: NewEvent[] = [];
  if (before === undefined) events.push({ event: "topology-submitted", id, name, status, workers });
  else if (before.status !== status) events.push({ event: "topology-status", id, name, from: before.status, status });
  const addedSlots = [...after.slots].filter(([key]) => before?.slots.has(key) !== true).map(([, address]) => address);
  const removedSlots = [...(before?.slots ?? [])]
    .filter(([key]) => !after.slots.has(key))
    .map(([, address]) => address);
  if (addedSlots.length + removedSlots.length > 0)
    events.push({
      event: "topology-scheduled",
      id,
      addedSlots: addedSlots.sort(compareAddresses),
      removedSlots: removedSlots.sort(compareAddresses),
    });
  pushAll(events, [...diffWorkers(id, before, after), ...diffErrors(id, before, after)]);
  return events;
}

function diffWorkers(id: string, before: TopologySnapshot | undefined, after: TopologySnapshot): NewEvent[] {
  const events: NewEvent[] = [];
  for (const [key, worker] of before?.liveWorkers ?? []) {
    const now = after.liveWorkers.get(key);
    if (now === undefined || isAnother(worker, now))
      events.push({ event: "worker-ended", id, slot: toAddress(worker) });
  }
  for (const [key, worker] of after.liveWorkers) {
    const was = before?.liveWorkers.get(key);
    if (was !== undefined && !isAnother(was, worker)) continue;
    events.push({ event: "worker-started", id, slot: toAddress(worker), executors: worker.executors });
  }
  return events;
}

/** Returns true if the slot's worker was replaced. */
function isAnother(before: WorkerSnapshot, after: WorkerSnapshot): boolean {
  return after.startedSecs > before.startedSecs + sameStartSecs || after.uptimeSecs < before.uptimeSecs;
}

function diffErrors(id: string, before: TopologySnapshot | undefined, after: TopologySnapshot): NewEvent[] {
  const events: NewEvent[] = [];
  for (const [component, { timeSecs, slot, ...texts }] of after.errors) {
    const was = before?.errors.get(component);
    if (was?.timeSecs === timeSecs && was.error === texts.error) continue;
    // A worker that crashes within a second has no events of its own, so its error stands for its start.
    const key = `${slot?.host}:${slot?.port}`;
    const isUnseen = after.slots.has(key) && !after.liveWorkers.has(key) && before?.liveWorkers.has(key) !== true;
    events.push({
      event: "error",
      id,
      component,
      ...texts,
      slot,
      ...(isUnseen && component !== "__system" && { isAtStart: true }),
    });
  }
  return events;
}

function toAddress({ host, port }: UiAddress): UiAddress {
  return { host, port };
}

function compareAddresses(a: UiAddress, b: UiAddress): number {
  return compareText(a.host, b.host) || a.port - b.port;
}
