/**
 * Tracks the workers whose last heartbeat may have outlived them. Nobody removes the heartbeat of a worker that exits
 * during an outage of ZooKeeper, or while it has neither a supervisor nor a nimbus, so only a new one shows that it
 * still runs. This code is pure.
 */
import { type ClusterSnapshot, identifyHeartbeat } from "./cluster-snapshot.ts";

interface Heartbeat {
  /** Differs between any two heartbeats of a slot. */
  readonly identity: string;
  /** The time of the last snapshot that did not have it yet. Its worker ran at some time after that. */
  readonly sinceMs: number;
  readonly isDoubtful: boolean;
}

export class UnconfirmedWorkers {
  /** By `host:port`. */
  #heartbeats = new Map<string, Heartbeat>();

  /** The workers' addresses, as `host:port`. */
  get slots(): string[] {
    return [...this.#heartbeats].flatMap(([slot, { isDoubtful }]) => (isDoubtful ? slot : []));
  }

  /** Returns the time since which an unconfirmed worker may have been gone. */
  findSinceMs(slot: string): number | undefined {
    const heartbeat = this.#heartbeats.get(slot);
    return heartbeat?.isDoubtful ? heartbeat.sinceMs : undefined;
  }

  /** Records the snapshot `read`. The one `before` it is from `beforeMs`. */
  update(before: ClusterSnapshot, beforeMs: number, read: ClusterSnapshot, isAfterOutage: boolean): void {
    // A new leader gives every worker time for its first heartbeat.
    const hasSameLeader = read.leader !== null && read.latchZnodes[0] === before.latchZnodes[0];
    const hasLostSupervisor = [...before.supervisors.keys()].some((id) => !read.supervisors.has(id));
    const isOrphan = (host: string) =>
      (!hasSameLeader || hasLostSupervisor) && ![...read.supervisors.values()].some((each) => each.host === host);
    const workers = [...read.topologies.values()].flatMap(({ liveWorkers }) => [...liveWorkers]);
    this.#heartbeats = new Map(
      workers.map(([slot, worker]) => {
        const identity = identifyHeartbeat(worker);
        const last = this.#heartbeats.get(slot);
        const known = last?.identity === identity ? last : { identity, sinceMs: beforeMs, isDoubtful: false };
        return [slot, isAfterOutage || isOrphan(worker.host) ? { ...known, isDoubtful: true } : known];
      }),
    );
  }
}
