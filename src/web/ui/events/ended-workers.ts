/**
 * Remembers the last heartbeat of each worker that has lost its slot. The heartbeat stays in ZooKeeper while its node
 * is cut off, so it would pass for a new worker if nimbus assigned the slot again. This code is pure.
 */
import type { ClusterSnapshot, TopologySnapshot, WorkerSnapshot } from "./cluster-snapshot.ts";

type Workers = ReadonlyMap<string, WorkerSnapshot>;

export class EndedWorkers {
  /** By topology id, and then by slot. */
  #ended = new Map<string, Workers>();

  /** Returns `read` without the heartbeats of ended workers. `before` is the last result. */
  omit(before: ClusterSnapshot, read: ClusterSnapshot): ClusterSnapshot {
    const ended = new Map<string, Workers>();
    const topologies = new Map<string, TopologySnapshot>();
    for (const [id, topology] of read.topologies) {
      const unassigned = [...(before.topologies.get(id)?.liveWorkers ?? [])].filter(
        ([slot]) => !topology.slots.has(slot),
      );
      const own = new Map([...(this.#ended.get(id) ?? []), ...unassigned]);
      const live = [...topology.liveWorkers].filter(([slot, worker]) => !isSameHeartbeat(worker, own.get(slot)));
      ended.set(id, own);
      topologies.set(id, { ...topology, liveWorkers: new Map(live) });
    }
    this.#ended = ended;
    return { ...read, topologies };
  }
}

function isSameHeartbeat({ startedSecs, uptimeSecs }: WorkerSnapshot, other: WorkerSnapshot | undefined): boolean {
  return startedSecs === other?.startedSecs && uptimeSecs === other.uptimeSecs;
}
