/**
 * Decides which executors are alive, from the heartbeats that supervisors and workers send over Thrift.
 * Nimbus uses its own clock from the moment a heartbeat arrives, so a wrong clock on a worker does no harm.
 * Source: HeartbeatCache of Storm 2.8, and the rules of nimbus.task.timeout.secs and nimbus.task.launch.secs.
 */

import type { Assignment, SupervisorWorkerHeartbeat } from "../../platform/wire/thrift/index.ts";
import type { Clock } from "../../runtime/index.ts";
import type { Executor } from "./system-topology.ts";

export interface LivenessRules {
  /** An executor without a heartbeat for this long is considered dead. */
  readonly timeoutSecs: number;
  /** The grace period in which an executor newly assigned to a running supervisor needs no heartbeat. */
  readonly launchSecs: number;
}

/**
 * When an executor's last heartbeats arrived on the monotonic clock, by the node that forwarded them. A replaced worker
 * that comes back after a partition must not displace those of its successor.
 */
type LastHeartbeats = Map<string | null, number>;

/** Limits memory use, because any client can send heartbeats for unknown topologies. */
const topologiesMax = 10_000;
const executorsMax = 100_000;
const nodesMax = 4;

export class HeartbeatCache {
  readonly #clock: Clock;
  /** By topology, and then by executor. */
  readonly #lastHeartbeats = new Map<string, Map<string, LastHeartbeats>>();
  /** When this nimbus became the leader. Every executor is treated as having sent a heartbeat at that time. */
  #sinceMs = Number.NEGATIVE_INFINITY;

  /** When this nimbus joined the cluster, on the monotonic clock and the wall clock. */
  #start = { monotonicMs: Number.NEGATIVE_INFINITY, secs: Number.NEGATIVE_INFINITY };

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Call once nimbus has connected to ZooKeeper. The whole cluster may be starting host by host, so previously assigned
   * executors get the launch timeout for their first heartbeat instead of being reassigned.
   */
  recordStart(): void {
    this.#start = { monotonicMs: this.#clock.monotonicMs(), secs: Math.floor(this.#clock.nowMs() / 1000) };
  }

  begin(): void {
    this.#lastHeartbeats.clear();
    this.#sinceMs = this.#clock.monotonicMs();
  }

  /** The seconds since this nimbus last became the leader. Undefined if it never has. */
  get leaderAgeSecs(): number | undefined {
    return Number.isFinite(this.#sinceMs) ? Math.floor((this.#clock.monotonicMs() - this.#sinceMs) / 1000) : undefined;
  }

  /** `node` is the supervisor that forwarded the heartbeat, or null if the worker sent it directly. */
  record({ storm_id, executors }: SupervisorWorkerHeartbeat, node: string | null): void {
    const known = this.#lastHeartbeats.get(storm_id);
    if (known === undefined && this.#lastHeartbeats.size >= topologiesMax) return;
    const heartbeats = known ?? new Map<string, LastHeartbeats>();
    this.#lastHeartbeats.set(storm_id, heartbeats);
    const atMs = this.#clock.monotonicMs();
    for (const { task_start, task_end } of executors) {
      const name = formatExecutor([task_start, task_end]);
      if (!heartbeats.has(name) && heartbeats.size >= executorsMax) continue;
      const others = [...(heartbeats.get(name) ?? [])].filter(([sender]) => sender !== node);
      heartbeats.set(name, new Map([...others.slice(1 - nodesMax), [node, atMs]]));
    }
  }

  /**
   * Returns the live executors. An executor without a start time is unassigned, and therefore not alive. The launch
   * grace period applies only to the supervisors in `present`, which can launch workers. They also get it for their
   * first report to a new leader, because they may still be waiting for a frozen one.
   */
  findAlive(
    id: string,
    executors: readonly Executor[],
    assignment: Assignment,
    rules: LivenessRules,
    present: ReadonlyMap<string, unknown>,
  ): Executor[] {
    const heartbeats = this.#lastHeartbeats.get(id);
    const nowSecs = Math.floor(this.#clock.nowMs() / 1000);
    const starts = new Map(
      assignment.executor_start_time_secs.map(([[first = 0, last = 0], secs]) => [formatExecutor([first, last]), secs]),
    );
    const nodes = new Map(
      assignment.executor_node_port.map(([[first = 0, last = 0], { node }]) => [formatExecutor([first, last]), node]),
    );
    const isStarting = this.#clock.monotonicMs() - this.#start.monotonicMs < rules.launchSecs * 1000;
    const isNewLeader = this.#clock.monotonicMs() - this.#sinceMs < rules.launchSecs * 1000;
    return executors.filter((executor) => {
      const name = formatExecutor(executor);
      const startSecs = starts.get(name);
      if (startSecs === undefined) return false;
      const lacksHeartbeat = heartbeats?.has(name) !== true;
      if (isStarting && startSecs < this.#start.secs && lacksHeartbeat) return true;
      const node = nodes.get(name);
      const hasGrace = nowSecs - startSecs < rules.launchSecs || (isNewLeader && lacksHeartbeat);
      if (hasGrace && node !== undefined && present.has(node)) return true;
      return this.#clock.monotonicMs() - this.#getLastMs(heartbeats?.get(name), node) < rules.timeoutSecs * 1000;
    });
  }

  /** Returns true if the executor has sent a heartbeat since this nimbus became the leader. */
  hasHeardFrom(id: string, executor: Executor): boolean {
    return this.#lastHeartbeats.get(id)?.has(formatExecutor(executor)) === true;
  }

  /** Ignores heartbeats from a worker that still runs on the executor's previous node. */
  #getLastMs(heartbeats: LastHeartbeats | undefined, node: string | undefined): number {
    return Math.max(this.#sinceMs, ...[null, node ?? null].flatMap((sender) => heartbeats?.get(sender) ?? []));
  }

  forget(id: string): void {
    this.#lastHeartbeats.delete(id);
  }

  /** The topologies that have sent heartbeats. */
  get topologies(): readonly string[] {
    return [...this.#lastHeartbeats.keys()];
  }
}

export function formatExecutor([first, last]: Executor): string {
  return `${first}-${last}`;
}
