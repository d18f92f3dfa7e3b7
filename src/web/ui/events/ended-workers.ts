/**
 * Remembers the last heartbeat of each worker that has lost its slot. The heartbeat stays in ZooKeeper while its node
 * is cut off, so it would pass for a new worker if nimbus assigned the slot again. This code is pure.
 */
import { type ClusterSnapshot, identifyHeartbeat } from "./cluster-snapshot.ts";

export class EndedWorkers {
  /** The last heartbeats, by topology id and then by slot. */
  readonly #ended = new Map<string, Map<string, string>>();

  /** Returns `read` without the heartbeats of ended workers. `before` is the last result. */
  omit(before: ClusterSnapshot, read: ClusterSnapshot): ClusterSnapshot {
    for (const [id, { liveWorkers }] of before.topologies)
      for (const [slot, worker] of liveWorkers)
        if (read.topologies.get(id)?.slots.has(slot) === false)
          this.#ended.set(id, new Map(this.#ended.get(id)).set(slot, identifyHeartbeat(worker)));
    if (this.#ended.size === 0) return read;
    const topologies = new Map(read.topologies);
    for (const [id, ended] of this.#ended) {
      const topology = topologies.get(id);
      if (topology === undefined) this.#ended.delete(id);
      else {
        const live = [...topology.liveWorkers].filter(([slot, each]) => identifyHeartbeat(each) !== ended.get(slot));
        topologies.set(id, { ...topology, liveWorkers: new Map(live) });
      }
    }
    return { ...read, topologies };
  }
}
