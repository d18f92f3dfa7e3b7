/**
 * Runs the scheduling loop. Each round reads the cluster, lets the scheduler decide, writes what has changed and
 * informs the supervisors. Rounds run after every change and every nimbus.monitor.freq.secs. Source:
 * Nimbus.mkAssignments.
 */
import { getErrorMessage, type MaybeAsync, SerialQueue } from "../../../platform/base/index.ts";
import { describeScheduling, type SchedulingDetail } from "../../../platform/i18n/storm-texts.ts";
import { type Assignment, applicationError, type TopologySummary } from "../../../platform/wire/thrift/index.ts";
import type { Runtime, Timer } from "../../../runtime/index.ts";
import type { AssignmentChange } from "../../cluster-state/index.ts";
import type { AssignedWorker, Schedule, Scheduler } from "../../scheduler/index.ts";
import type { HeartbeatCache } from "../heartbeats.ts";
import type { Term } from "../leader-role.ts";
import type { NimbusSettings } from "../settings.ts";
import { type AssignmentPush, groupAssignmentsByNode, pushTo } from "./assignment-push.ts";
import { buildAssignment, describeAssignment, findChangedNodes, isSameAssignment } from "./assignments.ts";
import {
  buildSnapshot,
  type ClusterView,
  getLivenessRules,
  readView,
  type TopologyEntry,
  type ViewSources,
} from "./cluster-view.ts";

/** The scheduling status of a topology, as the fields of a Thrift response. */
export type SchedulingFields = Pick<TopologySummary, "sched_status" | "sched_detail">;

export interface SchedulingContext extends ViewSources {
  readonly settings: NimbusSettings;
  readonly heartbeats: HeartbeatCache;
  readonly scheduler: Scheduler<MaybeAsync<Schedule>>;
  readonly push: AssignmentPush;
}

const attemptsMax = 5;

export class Scheduling {
  readonly #context: SchedulingContext;
  readonly #runtime: Runtime;
  readonly #queue = new SerialQueue();
  readonly #statuses = new Map<string, SchedulingFields>();
  #term: Term | null = null;
  #timer: Timer | null = null;
  #waiting = false;

  constructor(context: SchedulingContext) {
    this.#context = context;
    this.#runtime = context.runtime;
  }

  /** Schedules until this nimbus loses leadership. */
  begin(term: Term): void {
    this.#term = term;
    const timer = this.#runtime.timers.every(this.#context.settings.monitorMs, () => this.requestRound());
    this.#timer = timer;
    term.over.addEventListener("abort", () => this.#end(term, timer), { once: true });
    this.requestRound();
  }

  /** Starts a round as soon as the current one is over. */
  requestRound(): void {
    if (this.#waiting || this.#term === null) return;
    this.#waiting = true;
    this.#queue
      .run(() => {
        this.#waiting = false;
        return this.#runRound(null);
      })
      .then((done) => {
        if (!done) this.requestRound();
      })
      .catch((error: unknown) => {
        if (this.#term !== null) this.#runtime.log.error(`Error while making assignments: ${getErrorMessage(error)}`);
      });
  }

  /** Reschedules the topology as if it had no slots. Resolves once the new assignment is written. */
  rescheduleFromScratch(id: string): Promise<void> {
    return this.#queue.run(async () => {
      for (let attempt = 0; attempt < attemptsMax; attempt++) if (await this.#runRound(id)) return;
      throw applicationError("INTERNAL_ERROR", `${id} could not be assigned: the cluster changed during every attempt`);
    });
  }

  /** Returns the topology's scheduling status from the last round. */
  getStatus(id: string): SchedulingFields {
    return this.#statuses.get(id) ?? {};
  }

  /** Tells the supervisors of a removed topology to stop its workers. */
  onRemoved(before: Assignment | null): void {
    void this.#queue.run(() => this.#pushRemoval(before)).catch(() => undefined);
    this.requestRound();
  }

  #end(term: Term, timer: Timer): void {
    timer.cancel();
    if (this.#timer === timer) this.#timer = null;
    if (this.#term === term) this.#term = null;
  }

  /** Returns false when the cluster changed during the round. */
  async #runRound(scratch: string | null): Promise<boolean> {
    const term = this.#term;
    if (term === null) return true;
    const view = await readView(this.#context);
    for (const id of view.orphans) {
      this.#runtime.log.warn(`Removing the assignment of ${id}, which no longer exists`);
      await term.writes.removeAssignment(id);
    }
    const { settings, heartbeats, scheduler } = this.#context;
    const getRules = ({ shape }: TopologyEntry) => getLivenessRules(shape, settings);
    const decided = scheduler.schedule(buildSnapshot(view, heartbeats, getRules, scratch));
    const schedule = decided instanceof Promise ? await decided : decided;
    this.#logStatus(view, schedule.status);
    return this.#write(term, view, schedule.assignments);
  }

  async #write(
    term: Term,
    view: ClusterView,
    decided: ReadonlyMap<string, readonly AssignedWorker[]>,
  ): Promise<boolean> {
    const current = new Map<string, Assignment>();
    const changes: AssignmentChange[] = [];
    const nodes = new Set<string>();
    for (const topology of view.topologies) {
      const { id, assignment: before } = topology;
      const after = this.#toAssignment(topology, view, decided.get(id) ?? []);
      if (before === null && after.executor_node_port.length === 0) continue;
      const isSame = before !== null && isSameAssignment(before, after);
      current.set(id, isSame ? before : after);
      if (isSame) continue;
      changes.push({ id, assignment: after, isNew: !view.assigned.has(id) });
      for (const node of findChangedNodes(before, after)) nodes.add(node);
    }
    if (changes.length === 0) return true;
    if (!(await term.writes.setAssignments(changes))) return false;
    for (const { id, assignment } of changes) {
      this.#runtime.log.info(`Setting new assignment for topology id ${id}: ${describeAssignment(assignment)}`);
    }
    this.#pushAssignments(view, current, nodes);
    return true;
  }

  #toAssignment(
    { assignment, base }: TopologyEntry,
    view: ClusterView,
    workers: readonly AssignedWorker[],
  ): Assignment {
    return buildAssignment({
      workers,
      before: assignment,
      findHost: (node) => view.supervisors.get(node)?.hostname,
      nowSecs: Math.floor(this.#runtime.clock.nowMs() / 1000),
      codeDirectory: this.#context.settings.localDirectory,
      owner: base.owner,
    });
  }

  #pushAssignments(view: ClusterView, current: ReadonlyMap<string, Assignment>, nodes: ReadonlySet<string>): void {
    for (const [node, assignments] of groupAssignmentsByNode(nodes, current)) {
      const push = pushTo(node, view.supervisors.get(node), assignments);
      if (push !== null) this.#context.push.send(push);
    }
  }

  async #pushRemoval(before: Assignment | null): Promise<void> {
    const view = await readView(this.#context);
    const current = new Map(
      view.topologies.flatMap(({ id, assignment }) => (assignment === null ? [] : [[id, assignment]])),
    );
    this.#pushAssignments(view, current, findChangedNodes(before, null));
  }

  /** Logs a topology's scheduling status when it changes. */
  #logStatus(
    view: ClusterView,
    status: ReadonlyMap<string, { readonly message: SchedulingDetail; readonly unassigned: readonly unknown[] }>,
  ): void {
    for (const { id } of view.topologies) {
      const { message: detail, unassigned = [] } = status.get(id) ?? {};
      const message = describeScheduling(null, detail).en;
      if (this.#statuses.get(id)?.sched_status === message) continue;
      this.#statuses.set(id, { sched_status: message, ...(detail === undefined ? {} : { sched_detail: detail }) });
      this.#runtime.log.write(unassigned.length > 0 ? "warn" : "info", `Topology ${id}: ${message}`);
    }
    const ids = new Set(view.topologies.map(({ id }) => id));
    for (const id of [...this.#statuses.keys()]) if (!ids.has(id)) this.#statuses.delete(id);
  }
}
