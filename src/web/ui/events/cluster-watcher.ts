/**
 * Takes a snapshot of the cluster whenever a watch fires, and once a second for changes that no watch reports. The
 * differences are recorded as events, so a change that is reverted between two snapshots produces none.
 */
import type { Clock, Runtime } from "../../../runtime/index.ts";
import type { ComponentNameCache } from "../../../storm/client/index.ts";
import { type ClusterState, watchZnodes, type ZnodeWatcher } from "../../../storm/cluster-state/index.ts";
import { type ClusterSnapshot, emptySnapshot, takeSnapshot } from "./cluster-snapshot.ts";
import { diffSnapshots } from "./diff-snapshots.ts";
import { EndedWorkers } from "./ended-workers.ts";
import { EventLog, type NewEvent } from "./event-log.ts";
import { UnconfirmedWorkers } from "./unconfirmed-workers.ts";

const pollIntervalMs = 1000;
/** A longer gap between two snapshots means that ZooKeeper was unavailable. */
const gapMsMax = 5000;
/** The events that may be seen only when a session expires. */
const sessionEvents = ["nimbus-lost", "leader-lost", "leader-elected", "supervisor-lost", "worker-ended"];

export interface ClusterWatcherOptions {
  /** The timeout of the daemons' ZooKeeper sessions. */
  readonly sessionTimeoutMs: number;
  /** Without it, events have only the ids of components. */
  readonly names?: ComponentNameCache;
}

/**
 * A period without snapshots. ZooKeeper expires no session while it has no quorum, so the znodes of daemons that gave
 * up meanwhile outlast the outage by a session timeout.
 */
interface Outage {
  /** The last snapshot before it, and its time. */
  readonly before: ClusterSnapshot;
  readonly sinceMs: number;
  /** When the abandoned znodes are gone. */
  readonly settledMs: number;
}

export class ClusterWatcher {
  readonly log: EventLog;
  readonly unconfirmedWorkers = new UnconfirmedWorkers();
  readonly #endedWorkers = new EndedWorkers();
  #snapshot: ClusterSnapshot = emptySnapshot;
  #snapshotAtMs = 0;
  #outage: Outage | null = null;
  readonly #sessionTimeoutMs: number;
  readonly #clock: Clock;
  /** The callbacks that wait for the first snapshot, or null once it has been taken. */
  #waiting: Set<() => void> | null = new Set();
  readonly #watcher: ZnodeWatcher;

  constructor(runtime: Runtime, state: ClusterState, { sessionTimeoutMs, names }: ClusterWatcherOptions) {
    this.#clock = runtime.clock;
    this.#sessionTimeoutMs = sessionTimeoutMs;
    this.log = new EventLog(runtime.clock, undefined, names);
    this.#watcher = watchZnodes(runtime, {
      name: "cluster",
      pollMs: pollIntervalMs,
      read: (watch) => takeSnapshot(state, watch),
      onValue: (snapshot) => {
        // Prefetch the names, because recording an event must not wait for nimbus.
        if (snapshot.leader !== null) for (const id of snapshot.topologies.keys()) void names?.fetch(id);
        this.#onSnapshot(this.#endedWorkers.omit(this.#snapshot, snapshot), runtime.clock.nowMs());
      },
    });
  }

  get snapshot(): ClusterSnapshot {
    return this.#snapshot;
  }

  /** False while ZooKeeper cannot be read. */
  get isCurrent(): boolean {
    return this.#clock.nowMs() - this.#snapshotAtMs <= gapMsMax;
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

  #onSnapshot(read: ClusterSnapshot, nowMs: number): void {
    const before = this.#snapshot;
    const waiting = this.#waiting;
    const beforeMs = waiting === null ? this.#snapshotAtMs : nowMs;
    const isAfterGap = waiting === null && !this.isCurrent;
    if (isAfterGap)
      this.#outage = {
        before,
        sinceMs: beforeMs,
        ...this.#outage,
        settledMs: nowMs + this.#sessionTimeoutMs + gapMsMax,
      };
    const outage = this.#outage;
    if (outage !== null && nowMs >= outage.settledMs) this.#outage = null;
    this.#snapshot = this.#outage !== null && hasDoubtfulLeader(read, this.#outage) ? { ...read, leader: null } : read;
    this.#snapshotAtMs = nowMs;
    this.#waiting = null;
    const findSinceMs = ({ event, slot }: NewEvent): number | undefined => {
      const ended =
        event === "worker-ended" ? this.unconfirmedWorkers.findSinceMs(`${slot?.host}:${slot?.port}`) : undefined;
      return ended ?? (isAfterGap || sessionEvents.includes(event) ? outage?.sinceMs : undefined);
    };
    // The initial snapshot produces no events.
    const events = (waiting === null ? diffSnapshots(before, this.#snapshot) : []).map((event) => {
      const sinceMs = findSinceMs(event);
      return sinceMs === undefined ? event : { ...event, sinceMs };
    });
    this.unconfirmedWorkers.update(before, beforeMs, read, isAfterGap);
    this.log.add(events);
    for (const callback of waiting ?? []) callback();
  }
}

/** Returns true if a standby from before the outage heads the queue, because its znode may be an abandoned one. */
function hasDoubtfulLeader({ latchZnodes: [first = ""] }: ClusterSnapshot, { before }: Outage): boolean {
  return before.latchZnodes.indexOf(first) > 0;
}
