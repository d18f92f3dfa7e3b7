/**
 * Takes a snapshot of the cluster whenever a watch fires, and once a second for changes that no watch reports. The
 * differences are recorded as events, so a change that is reverted between two snapshots produces none.
 */
import type { Runtime } from "../../../runtime/index.ts";
import type { ComponentNameCache } from "../../../storm/client/index.ts";
import { type ClusterState, watchZnodes, type ZnodeWatcher } from "../../../storm/cluster-state/index.ts";
import { type ClusterSnapshot, emptySnapshot, takeSnapshot } from "./cluster-snapshot.ts";
import { diffSnapshots } from "./diff-snapshots.ts";
import { EventLog } from "./event-log.ts";

const pollIntervalMs = 1000;
/** A longer gap between two snapshots means that ZooKeeper was unavailable. */
const gapMsMax = 5000;

export class ClusterWatcher {
  readonly log: EventLog;
  #snapshot: ClusterSnapshot = emptySnapshot;
  #snapshotAtMs = 0;
  /** The callbacks that wait for the first snapshot, or null once it has been taken. */
  #waiting: Set<() => void> | null = new Set();
  readonly #watcher: ZnodeWatcher;

  /** Without `names`, events have only the ids of components. */
  constructor(runtime: Runtime, state: ClusterState, names?: ComponentNameCache) {
    this.log = new EventLog(runtime.clock, undefined, names);
    this.#watcher = watchZnodes(runtime, {
      name: "cluster",
      pollMs: pollIntervalMs,
      read: (watch) => takeSnapshot(state, watch),
      onValue: (snapshot) => {
        // Prefetch the names, because recording an event must not wait for nimbus.
        if (snapshot.leader !== null) for (const id of snapshot.topologies.keys()) void names?.fetch(id);
        this.#onSnapshot(snapshot, runtime.clock.nowMs());
      },
    });
  }

  get snapshot(): ClusterSnapshot {
    return this.#snapshot;
  }

  /**
   * Calls `callback` as soon as the cluster has been read, which may be immediately. Until then, `snapshot` is empty.
   * Returns a function that cancels the call.
   */
  whenLoaded(callback: () => void): () => void {
    if (this.#waiting === null) callback();
    else this.#waiting.add(callback);
    return () => void this.#waiting?.delete(callback);
  }

  stop(): void {
    this.#watcher.stop();
  }

  #onSnapshot(snapshot: ClusterSnapshot, nowMs: number): void {
    const before = this.#snapshot;
    const gap = nowMs - this.#snapshotAtMs > gapMsMax && { sinceMs: this.#snapshotAtMs };
    this.#snapshot = snapshot;
    this.#snapshotAtMs = nowMs;
    const waiting = this.#waiting;
    this.#waiting = null;
    // The initial snapshot produces no events.
    if (waiting === null) this.log.add(diffSnapshots(before, snapshot).map((event) => ({ ...event, ...gap })));
    else for (const callback of waiting) callback();
  }
}
