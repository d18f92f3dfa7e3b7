/**
 * Tracks the workers whose last heartbeat may predate an outage of ZooKeeper. Nobody can remove the heartbeat of a
 * worker that exits meanwhile, so only a new one shows that it still runs. This code is pure.
 */
import { type ClusterSnapshot, identifyHeartbeat } from "./cluster-snapshot.ts";

interface Heartbeat {
  /** The worker's `host:port`. */
  readonly slot: string;
  /** Differs between any two heartbeats. */
  readonly key: string;
}

export class UnconfirmedWorkers {
  #heartbeats: readonly (Heartbeat & { readonly sinceMs: number })[] = [];

  /** The workers' addresses, as `host:port`. */
  get slots(): string[] {
    return this.#heartbeats.map(({ slot }) => slot);
  }

  /** Returns the start of the outage since which the worker has sent no heartbeat, if there is one. */
  findSinceMs(slot: string): number | undefined {
    return this.#heartbeats.find((each) => each.slot === slot)?.sinceMs;
  }

  /** Records a snapshot. `outageMs` is the start of an outage that has ended with it. */
  update(snapshot: ClusterSnapshot, outageMs?: number): void {
    if (this.#heartbeats.length === 0 && outageMs === undefined) return;
    const earlier = new Map(this.#heartbeats.map(({ key, sinceMs }) => [key, sinceMs]));
    this.#heartbeats = listHeartbeats(snapshot).flatMap((heartbeat) => {
      const sinceMs = earlier.get(heartbeat.key) ?? outageMs;
      return sinceMs === undefined ? [] : { ...heartbeat, sinceMs };
    });
  }
}

function listHeartbeats({ topologies }: ClusterSnapshot): Heartbeat[] {
  return [...topologies.values()].flatMap(({ liveWorkers }) =>
    [...liveWorkers].map(([slot, worker]) => ({ slot, key: `${slot} ${identifyHeartbeat(worker)}` })),
  );
}
