/** Monitors a simulated cluster from outside its processes. It reports events, and records invariant violations. */
import type { Assignment, StormBase } from "../../platform/wire/thrift/index.ts";
import type { Check, EventBody, SlotAddress } from "./events.ts";
import type { FaultInjector } from "./fault-injector.ts";
import type { SimulatedCluster, WorkerProcess } from "./simulated-cluster.ts";
import { listSlots, StateTracker } from "./state-tracker.ts";

export const pollIntervalMs = 5;
const workersEveryMs = 500;
/** On a large cluster, a topology's worker events within this interval are merged into one line. */
const gatherMs = 1000;
const reportEachMax = 20;
/** A healthy word count has an ack about twice a second, so a longer gap than this is an interruption. */
const ackGapMsMax = 1500;
/** A sentence that is in flight can still be acked this long after a fault. */
const inFlightMs = 100;

interface WorkerEventBatch {
  readonly event: "workers-started" | "workers-ended";
  readonly id: string;
  readonly slots: SlotAddress[];
}

export class Observer {
  readonly tracker: StateTracker;
  readonly violations = new Set<string>();
  readonly failedChecks = new Set<Check["check"]>();
  /** Acked sentences since the last `forgetAcks`, by topology. */
  readonly acked = new Map<string, number>();
  ackedInAll = 0;
  /** Called after each poll. Polls happen at the same virtual times in every run. */
  afterPoll: (() => void) | null = null;
  readonly #cluster: SimulatedCluster;
  readonly #injector: FaultInjector;
  readonly #report: (actor: string, event: EventBody) => void;
  readonly #removedMs = new Map<string, number>();
  readonly #gathered = new Map<string, WorkerEventBatch>();
  readonly #lastAckMs = new Map<string, number>();
  readonly #faultTimesMs: number[] = [];
  /** The time at which the worker of a slot exited, by `formatSlotKey`. */
  readonly #vacated = new Map<string, number>();
  /** For each topology with a restarted worker and no ack since: the time at which the old worker exited. */
  readonly #interruptedMs = new Map<string, number>();
  #joined = 0;
  #settled = false;
  /** The last time at which there was at most one leader. */
  #oneLeadsMs = 0;
  #leader = "";
  /**
   * The leader roles that were already reported. A partitioned leader keeps its role, and must not be reported again.
   */
  readonly #reportedRoles = new WeakSet<object>();
  #workersMs = 0;

  constructor(cluster: SimulatedCluster, disturber: FaultInjector, report: (actor: string, event: EventBody) => void) {
    this.#cluster = cluster;
    this.#injector = disturber;
    this.#report = report;
    this.tracker = new StateTracker({
      onSupervisorJoined: (host) => this.#onSupervisorJoined(host),
      onSupervisorLost: (host) => report(host, { event: "supervisor-lost" }),
      onTopology: (id, before, after) => this.#onTopology(id, before, after),
      onAssignment: (id, before, after) => this.#onAssignment(id, before, after),
      onViolation: (what, check) => this.reportViolation(what, check),
    });
    cluster.listener = {
      onWorkerStarted: (worker) => this.#onWorkerStarted(worker),
      onWorkerEnded: (worker) => this.#onWorkerEnded(worker),
      onAcked: (id) => this.#ack(id),
    };
    this.#schedulePoll();
  }

  /** Call when all initial supervisors have joined. Later joins are reported individually. */
  markSettled(): void {
    this.#settled = true;
    this.#report("cluster", { event: "supervisors-joined", count: this.#joined });
  }

  /** Records a violation. `check` is the check to mark as failed; by default only the run as a whole fails. */
  reportViolation(what: string, check?: Check["check"]): void {
    if (check !== undefined) this.failedChecks.add(check);
    if (this.violations.has(what)) return;
    this.violations.add(what);
    this.#report("cluster", { event: "violation", what });
  }

  noteFault(): void {
    this.#faultTimesMs.push(Math.round(this.#cluster.world.nowMs));
  }

  forgetAcks(): void {
    this.acked.clear();
  }

  #schedulePoll(): void {
    const { world } = this.#cluster;
    world.at(world.nowMs + pollIntervalMs, () => {
      this.#poll();
      this.afterPoll?.();
      this.#schedulePoll();
    });
  }

  #poll(): void {
    const { zooKeeper, leaders, world } = this.#cluster;
    for (const [host, server] of zooKeeper.serving) {
      this.tracker.read(server);
      if (server.role?.mode !== "leader") continue;
      if (this.#reportedRoles.has(server.role)) continue;
      // Skip a paused leader, which cannot know yet that it was replaced.
      if (zooKeeper.process(host)?.stopped === true) continue;
      this.#reportedRoles.add(server.role);
      this.#report(host, { event: "ensemble-leader" });
    }
    this.#checkLeaders(leaders);
    const [leader = ""] = leaders;
    if (leader !== "" && leader !== this.#leader) {
      this.#leader = leader;
      this.#report(leader, { event: "nimbus-leader" });
    }
    if (world.nowMs - this.#workersMs < workersEveryMs) return;
    this.#workersMs = world.nowMs;
    this.#checkWorkers();
  }

  /**
   * Reports a violation if two nimbuses lead for too long. An overlap is allowed until a partitioned ZooKeeper server
   * detects the partition, as with Apache ZooKeeper. The state tracker detects any write by the stale leader.
   */
  #checkLeaders(leaders: readonly string[]): void {
    const { world, zooKeeper } = this.#cluster;
    if (leaders.length < 2) this.#oneLeadsMs = world.nowMs;
    else if (world.nowMs - this.#oneLeadsMs > zooKeeper.followerTimeoutMs + pollIntervalMs)
      this.reportViolation(`${leaders.join(" and ")} are leaders at the same time`, "one-writer");
  }

  #checkWorkers(): void {
    const { workers, world, timing } = this.#cluster;
    const owners = new Map<string, string>();
    for (const { host, port, topologyId } of workers) {
      const slot = `${host}:${port}`;
      const other = owners.get(slot);
      if (other !== undefined)
        this.reportViolation(
          `two workers are running on ${slot}, for ${other} and ${topologyId}`,
          "one-owner-per-slot",
        );
      owners.set(slot, topologyId);
      const removedMs = this.#removedMs.get(topologyId);
      if (removedMs === undefined) continue;
      const sinceMs = world.nowMs - Math.max(removedMs, this.#injector.getLastFaultMs(host));
      if (sinceMs > timing.goneMsMax)
        this.reportViolation(
          `a worker on ${slot} is running ${topologyId}, which was killed ${Math.round(sinceMs / 1000)} s ago`,
          "killed-stays-killed",
        );
    }
  }

  #onSupervisorJoined(host: string): void {
    this.#joined++;
    if (this.#settled) this.#report(host, { event: "supervisor-joined" });
  }

  #onTopology(id: string, before: StormBase | null, after: StormBase | null): void {
    if (after === null) {
      this.#removedMs.set(id, this.#cluster.world.nowMs);
      this.#report("nimbus", { event: "topology-removed", id });
    } else if (before === null) this.#report("nimbus", { event: "topology-created", id });
    else if (before.status !== after.status)
      this.#report("nimbus", { event: "topology-status", id, status: after.status });
  }

  #onAssignment(id: string, before: Assignment | null, after: Assignment | null): void {
    if (after === null) return;
    const had = before === null ? new Set<string>() : listSlots(before);
    const has = listSlots(after);
    const toAddresses = (slots: Iterable<string>) => [...slots].map((slot) => this.#toAddress(slot)).sort(compareSlots);
    if (before === null || before.executor_node_port.length === 0) {
      this.#report("nimbus", { event: "assigned", id, slots: toAddresses(has) });
      return;
    }
    const addedSlots = toAddresses([...has].filter((slot) => !had.has(slot)));
    const removedSlots = toAddresses([...had].filter((slot) => !has.has(slot)));
    for (const slot of addedSlots) this.#vacated.delete(formatSlotKey(id, slot));
    this.#report("nimbus", { event: "reassigned", id, addedSlots, removedSlots, workers: has.size });
  }

  #toAddress(slot: string): SlotAddress {
    const at = slot.lastIndexOf(":");
    return { host: this.tracker.getHost(slot.slice(0, at)), port: Number(slot.slice(at + 1)) };
  }

  get #isSmall(): boolean {
    return this.#cluster.supervisorHosts.length <= reportEachMax;
  }

  #onWorkerStarted(worker: WorkerProcess): void {
    const { topologyId: id, host, port } = worker;
    const exitMs = this.#vacated.get(formatSlotKey(id, worker));
    if (exitMs === undefined) this.#reportWorker("workers-started", worker);
    else {
      this.#interruptedMs.set(id, exitMs);
      this.#report(host, { event: "worker-restarted", id, port });
    }
  }

  #onWorkerEnded(worker: WorkerProcess): void {
    const { topologyId: id, host, port, tasks } = worker;
    this.#reportWorker("workers-ended", worker);
    if (!this.#isSmall || this.#removedMs.has(id)) return;
    this.#vacated.set(formatSlotKey(id, worker), this.#cluster.world.nowMs);
    const counts = tasks.flatMap((task) => [...task.counts.values()]);
    const total = counts.reduce((sum, count) => sum + count, 0);
    if (total > 0) this.#report(host, { event: "counts-lost", port, words: counts.length, total });
  }

  /** Reports a worker event. A small cluster gets a line for each worker, and a large one a line for each topology. */
  #reportWorker(event: WorkerEventBatch["event"], { topologyId: id, host, port }: WorkerProcess): void {
    const { world } = this.#cluster;
    if (this.#isSmall) {
      this.#report(host, { event, id, slots: [{ host, port }] });
      return;
    }
    const name = `${event} ${id}`;
    const known = this.#gathered.get(name);
    if (known !== undefined) {
      known.slots.push({ host, port });
      return;
    }
    const gathered: WorkerEventBatch = { event, id, slots: [{ host, port }] };
    this.#gathered.set(name, gathered);
    world.at(world.nowMs + gatherMs, () => {
      this.#gathered.delete(name);
      this.#report("nodes", { ...gathered, slots: gathered.slots.sort(compareSlots) });
    });
  }

  #ack(id: string): void {
    this.ackedInAll++;
    this.acked.set(id, (this.acked.get(id) ?? 0) + 1);
    const { nowMs } = this.#cluster.world;
    const lastMs = this.#lastAckMs.get(id);
    this.#lastAckMs.set(id, nowMs);
    if (lastMs === undefined) this.#report("nodes", { event: "tuples-flow", id });
    else this.#reportResumption(id, lastMs);
    this.#interruptedMs.delete(id);
  }

  /** Reports an ack that ends a gap, or that is the first since a worker was restarted after a fault. */
  #reportResumption(id: string, lastAckMs: number): void {
    const gapMs = Math.round(this.#cluster.world.nowMs - lastAckMs);
    const hasGap = gapMs > ackGapMsMax;
    const sinceMs = hasGap ? lastAckMs : this.#interruptedMs.get(id);
    if (sinceMs === undefined) return;
    const faultMs = this.#faultTimesMs.find((atMs) => atMs >= sinceMs - inFlightMs) ?? null;
    if (hasGap || faultMs !== null) this.#report("nodes", { event: "tuples-flow-again", id, gapMs, faultMs });
  }
}

function formatSlotKey(id: string, { host, port }: SlotAddress): string {
  return `${id} ${host}:${port}`;
}

/** Sorts node2 before node10. */
function compareSlots(a: SlotAddress, b: SlotAddress): number {
  const getHostNumber = (host: string) => Number(/\d+$/.exec(host)?.[0] ?? 0);
  return getHostNumber(a.host) - getHostNumber(b.host) || a.port - b.port;
}
