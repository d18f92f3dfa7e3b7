/**
 * Reads every transaction that the ensemble commits, in order, and tracks the resulting topologies, assignments,
 * supervisors and leader candidates. It thus sees every state that a daemon could have read, and who wrote it.
 */

import { Assignment, gzipThrift, StormBase, SupervisorInfo } from "../../platform/wire/thrift/index.ts";
import type { Proposal, SessionId, Txn, Zxid } from "../../platform/wire/zookeeper/index.ts";
import type { RunningServer } from "../../zookeeper/index.ts";
import type { Check } from "./events.ts";

export interface StateListener {
  onSupervisorJoined(host: string): void;
  onSupervisorLost(host: string): void;
  /** `before` is null for a new topology, `after` for a removed one. */
  onTopology(id: string, before: StormBase | null, after: StormBase | null): void;
  onAssignment(id: string, before: Assignment | null, after: Assignment | null): void;
  /** Reports a violation. `check` is the check to mark as failed. */
  onViolation(what: string, check: Check["check"]): void;
}

/** The default of storm.zookeeper.root. */
const root = "/storm";
/** The subtrees that only the leader nimbus may write. */
const fenced = ["storms", "assignments"] as const;
const zxidsPerEpoch = 2 ** 32;

export class StateTracker {
  readonly topologies = new Map<string, StormBase>();
  readonly assignments = new Map<string, Assignment>();
  /** The host of each supervisor that is registered, by supervisor id. */
  readonly supervisors = new Map<string, string>();
  /** All topologies that were removed. */
  readonly removed = new Set<string>();
  transactions = 0;
  writes = 0;
  assignmentWrites = 0;
  /** The sessions that wrote as leaders. */
  readonly leaders = new Set<SessionId>();
  readonly #listener: StateListener;
  /** The host of every supervisor seen so far, because the transaction that deletes its znode carries no data. */
  readonly #hosts = new Map<string, string>();
  /** The leader-election znodes of the nimbuses, each with its session. */
  readonly #line = new Map<string, SessionId>();
  #lastZxid: Zxid = 0;

  constructor(listener: StateListener) {
    this.#listener = listener;
  }

  getHost(supervisorId: string): string {
    return this.#hosts.get(supervisorId) ?? supervisorId;
  }

  /** Reads what this server has committed since the last call. */
  read({ database: { committed } }: RunningServer["server"]): void {
    let first = committed.length;
    while (first > 0 && committed.at(first - 1).header.zxid > this.#lastZxid) first--;
    for (let index = first; index < committed.length; index++) this.#take(committed.at(index));
  }

  #take(proposal: Proposal): void {
    const { zxid, clientId } = proposal.header;
    const isNext = zxid === this.#lastZxid + 1 || zxid % zxidsPerEpoch === 1;
    if (!isNext && this.#lastZxid > 0)
      this.#listener.onViolation(`transactions before ${zxid.toString(16)} were not seen`, "one-writer");
    this.#lastZxid = zxid;
    this.transactions++;
    const before = new Map<string, Assignment | null>();
    this.#apply(proposal.txn, clientId, before);
    if (before.size === 0) return;
    this.#checkSlots();
    for (const [id, was] of before) this.#listener.onAssignment(id, was, this.assignments.get(id) ?? null);
  }

  #apply(txn: Txn, session: SessionId, changed: Map<string, Assignment | null>): void {
    switch (txn.kind) {
      case "multi":
        // A failed multi contains only error results.
        for (const part of txn.txns) this.#apply(part, session, changed);
        return;
      case "create":
      case "setData":
        this.#handleWrite(txn.path, txn.data, session, changed);
        return;
      case "delete":
        this.#handleWrite(txn.path, null, session, changed);
        return;
      case "closeSession": {
        const owned = [...this.#line].filter(([, owner]) => owner === session).map(([path]) => path);
        for (const path of txn.paths ?? owned) this.#handleWrite(path, null, session, changed);
        return;
      }
      case "setAcl":
      case "check":
      case "createSession":
      case "error":
    }
  }

  /** `data` is null when the node was deleted. */
  #handleWrite(path: string, data: Buffer | null, session: SessionId, changed: Map<string, Assignment | null>): void {
    const [, parent = "", name] = /^\/storm\/([^/]+)\/([^/]+)$/.exec(path) ?? [];
    if (name === undefined) return;
    if (fenced.some((each) => each === parent)) this.#checkWriter(path, session);
    switch (parent) {
      case "leader-lock":
        if (data === null) this.#line.delete(path);
        else this.#line.set(path, session);
        return;
      case "supervisors":
        this.#updateSupervisor(name, data);
        return;
      case "storms":
        this.#updateTopology(name, data);
        return;
      case "assignments":
        if (!changed.has(name)) changed.set(name, this.assignments.get(name) ?? null);
        if (data === null) this.assignments.delete(name);
        else this.assignments.set(name, gzipThrift(Assignment).decode(data));
        this.assignmentWrites++;
        if (data !== null && !this.topologies.has(name))
          this.#listener.onViolation(`${name} has an assignment but no longer exists`, "killed-stays-killed");
    }
  }

  /**
   * Checks that the writer is the leader, which is the candidate with the lowest sequence number. Source: Curator's
   * LeaderLatch, as Storm uses it.
   */
  #checkWriter(path: string, session: SessionId): void {
    this.writes++;
    const getSequence = (node: string) => Number(/(\d{10})$/.exec(node)?.[1] ?? Number.POSITIVE_INFINITY);
    const [first] = [...this.#line].sort(([a], [b]) => getSequence(a) - getSequence(b));
    if (first !== undefined && first[1] === session) this.leaders.add(session);
    else this.#listener.onViolation(`${path} was written by a nimbus that is not the leader`, "one-writer");
  }

  #updateSupervisor(id: string, data: Buffer | null): void {
    if (data === null) {
      const host = this.supervisors.get(id);
      if (this.supervisors.delete(id) && host !== undefined) this.#listener.onSupervisorLost(host);
      return;
    }
    const { hostname } = gzipThrift(SupervisorInfo).decode(data);
    this.#hosts.set(id, hostname);
    if (this.supervisors.has(id)) return;
    this.supervisors.set(id, hostname);
    this.#listener.onSupervisorJoined(hostname);
  }

  #updateTopology(id: string, data: Buffer | null): void {
    const before = this.topologies.get(id) ?? null;
    const after = data === null ? null : gzipThrift(StormBase).decode(data);
    if (after === null) {
      this.topologies.delete(id);
      this.removed.add(id);
    } else this.topologies.set(id, after);
    this.#listener.onTopology(id, before, after);
  }

  #checkSlots(): void {
    const owners = new Map<string, string>();
    for (const [id, assignment] of this.assignments) {
      for (const slot of listSlots(assignment)) {
        const other = owners.get(slot);
        if (other !== undefined)
          this.#listener.onViolation(`${slot} is assigned to both ${other} and ${id}`, "one-owner-per-slot");
        owners.set(slot, id);
      }
    }
  }
}

/** Returns each slot as `supervisor-id:port`. */
export function listSlots({ executor_node_port }: Assignment): Set<string> {
  return new Set(executor_node_port.map(([, { node, port }]) => `${node}:${[...port][0]}`));
}

/** Returns the paths below Storm's root that still name one of these topologies. */
export function listLeftovers(server: RunningServer["server"], ids: ReadonlySet<string>): string[] {
  const found: string[] = [];
  for (const path of server.database.tree.nodes.keys()) {
    if (!path.startsWith(`${root}/`)) continue;
    for (const id of ids) if (path.includes(id)) found.push(path);
  }
  return found;
}
