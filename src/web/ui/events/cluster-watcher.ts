/**
 * Takes a picture of the cluster whenever a watch fires, and once a second for changes that no watch reports.
 * It records the differences as events. If something appears and disappears between two pictures, there is no event.
 */
import type { Runtime } from "../../../runtime/index.ts";
import type { ComponentNameCache } from "../../../storm/client/index.ts";
import { type ClusterState, watchZnodes, type ZnodeWatcher } from "../../../storm/cluster-state/index.ts";
import { type ClusterSnapshot, emptySnapshot, takeSnapshot } from "./cluster-snapshot.ts";
import { diffSnapshots } from "./diff-snapshots.ts";
import { EventLog } from "./event-log.ts";

const pollIntervalMs = 1000;

export class ClusterWatcher {
  readonly log: EventLog;
  #snapshot: ClusterSnapshot = emptySnapshot;
  #isFirst = true;
  readonly #watcher: ZnodeWatcher;

  /** Without `names`, events have only the ids of components. */
  constructor(runtime: Runtime, state: ClusterState, names?: ComponentNameCache) {
    this.log = new EventLog(runtime.clock, undefined, names);
    this.#watcher = watchZnodes(runtime, {
      name: "cluster",
      pollMs: pollIntervalMs,
      read: (watch) => takeSnapshot(state, watch),
      onValue: (snapshot) => {
        // An event cannot wait for nimbus, so the names are fetched ahead.
        if (snapshot.leader !== null) for (const id of snapshot.topologies.keys()) void names?.fetch(id);
        this.#onSnapshot(snapshot);
      },
    });
  }

  /** The last picture. */
  get snapshot(): ClusterSnapshot {
    return this.#snapshot;
  }

  stop(): void {
    this.#watcher.stop();
  }

  #onSnapshot(snapshot: ClusterSnapshot): void {
    const before = this.#snapshot;
    this.#snapshot = snapshot;
    // The state at the first look is not an event.
    if (!this.#isFirst) this.log.add(diffSnapshots(before, snapshot));
    this.#isFirst = false;
  }
}
