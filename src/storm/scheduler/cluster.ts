/**
 * Tracks slot ownership during a scheduling round. Nodes and workers are immutable, so an attempt is undone by
 * restoring the old objects. Source of the rules: Storm's Cluster and Nimbus.computeNewSchedulerAssignments, 2.8.
 */
import { assert, must } from "../../platform/base/index.ts";
import { type PlannedExecutor, type PlannedTopology, sortByAge } from "./planned-topology.ts";
import {
  addOffers,
  emptyOffer,
  type Offer,
  parseOffer,
  type Request,
  subtractOffers,
  sumMemory,
  toWorkerResources,
} from "./resources.ts";
import type { ClusterSnapshot, Slot, SupervisorDetails, WorkerResources } from "./snapshot.ts";

export interface Worker {
  readonly topology: PlannedTopology;
  readonly slot: Slot;
  readonly executors: readonly PlannedExecutor[];
  /** The worker's resource request, excluding memory shared across its node. */
  readonly total: Request;
  readonly resources: WorkerResources;
}

export interface Node {
  readonly id: string;
  /** Undefined if the supervisor is absent. The node's workers may be alive, but nothing new is placed there. */
  readonly supervisor: SupervisorDetails | undefined;
  /** A node without a supervisor counts as a host of its own. */
  readonly host: string;
  /** False if the host is blacklisted or reserved for one topology. */
  readonly open: boolean;
  /** The ports that may be used, taken or not, in ascending order. Empty when the node is not open. */
  readonly ports: readonly number[];
  /** The ports without a worker. */
  readonly free: readonly number[];
  readonly workers: ReadonlyMap<number, Worker>;
  readonly offer: Offer;
  /** The resources that are left. */
  readonly available: Offer;
}

interface ClusterContents {
  readonly topologies: readonly PlannedTopology[];
  readonly minWorkerCpu: number;
  readonly nodes: Map<string, Node>;
  /** Workers by topology id, then by `toSlotKey(slot)`. */
  readonly workers: Map<string, ReadonlyMap<string, Worker>>;
  readonly greylisted: ReadonlySet<string>;
  readonly deadPorts: ReadonlyMap<string, ReadonlySet<number>>;
}

export class Cluster {
  readonly topologies: readonly PlannedTopology[];
  readonly minWorkerCpu: number;
  readonly greylisted: ReadonlySet<string>;
  readonly deadPorts: ReadonlyMap<string, ReadonlySet<number>>;
  readonly #nodes: Map<string, Node>;
  readonly #workers: Map<string, ReadonlyMap<string, Worker>>;
  /** Functions that undo each change, the oldest first. */
  readonly #undo: Array<() => void> = [];

  constructor(contents: ClusterContents) {
    this.topologies = contents.topologies;
    this.minWorkerCpu = contents.minWorkerCpu;
    this.greylisted = contents.greylisted;
    this.deadPorts = contents.deadPorts;
    this.#nodes = contents.nodes;
    this.#workers = contents.workers;
  }

  /** A marker for the current state, to pass to `rollBackTo`. */
  get moment(): number {
    return this.#undo.length;
  }

  /** Undoes all changes made since `moment`. */
  rollBackTo(moment: number): void {
    while (this.#undo.length > moment) this.#undo.pop()?.();
  }

  /** All nodes, sorted by id. */
  get nodes(): Iterable<Node> {
    return this.#nodes.values();
  }

  /** Returns the nodes that can run the topology, sorted by id. */
  listUsableNodes({ details: { closedNodes } }: PlannedTopology): Node[] {
    return [...this.#nodes.values()].filter(({ id }) => closedNodes?.has(id) !== true);
  }

  get nodeCount(): number {
    return this.#nodes.size;
  }

  getNode(id: string): Node {
    return must(this.#nodes.get(id), `node ${id}`);
  }

  /** Returns the topology's workers, sorted by node and port. */
  getWorkers(topology: PlannedTopology): Worker[] {
    return [...(this.#workers.get(topology.id)?.values() ?? [])].sort(compareBySlot);
  }

  findWorker({ node, port }: Slot): Worker | undefined {
    return this.#nodes.get(node)?.workers.get(port);
  }

  /** Returns the unassigned executors, sorted by task id. */
  listUnassigned(topology: PlannedTopology): PlannedExecutor[] {
    const workers = this.#workers.get(topology.id);
    if (workers === undefined) return [...topology.executors];
    const assigned = new Set([...workers.values()].flatMap(({ executors }) => executors));
    return topology.executors.filter((executor) => !assigned.has(executor));
  }

  needsScheduling(topology: PlannedTopology): boolean {
    const workers = this.#workers.get(topology.id)?.size ?? 0;
    return topology.details.numWorkers > workers || this.listUnassigned(topology).length > 0;
  }

  mayReassign({ node, port }: Slot): boolean {
    return this.getNode(node).ports.includes(port);
  }

  countFreeSlots(nodes: Iterable<Node> = this.#nodes.values()): number {
    let free = 0;
    for (const node of nodes) free += node.free.length;
    return free;
  }

  assign(slot: Slot, topology: PlannedTopology, executors: readonly PlannedExecutor[]): void {
    const node = this.getNode(slot.node);
    assert(!node.workers.has(slot.port), `slot ${toSlotKey(slot)} is free`);
    const worker = createWorker(topology, slot, executors, this.minWorkerCpu);
    this.#replace(this.#nodes, node.id, withWorkers(node, new Map(node.workers).set(slot.port, worker)));
    this.#replace(this.#workers, topology.id, new Map(this.#workers.get(topology.id)).set(toSlotKey(slot), worker));
  }

  free(slot: Slot): void {
    const node = this.getNode(slot.node);
    const { topology } = must(node.workers.get(slot.port), `worker at ${toSlotKey(slot)}`);
    const rest = new Map(node.workers);
    rest.delete(slot.port);
    this.#replace(this.#nodes, node.id, withWorkers(node, rest));
    const others = new Map(this.#workers.get(topology.id));
    others.delete(toSlotKey(slot));
    this.#replace(this.#workers, topology.id, others);
  }

  /** Places nothing on this host from now on. */
  closeHost(host: string): void {
    for (const node of this.#nodes.values())
      if (node.host === host) this.#replace(this.#nodes, node.id, { ...node, open: false, ports: [], free: [] });
  }

  #replace<T>(map: Map<string, T>, key: string, value: T): void {
    const before = map.get(key);
    this.#undo.push(() => (before === undefined ? map.delete(key) : map.set(key, before)));
    map.set(key, value);
  }
}

/** Returns a worker with these executors, and its resource request. */
export function createWorker(
  topology: PlannedTopology,
  slot: Slot,
  executors: readonly PlannedExecutor[],
  minWorkerCpu: number,
): Worker {
  let onHeap = 0;
  let offHeap = 0;
  let cpu = 0;
  const generic = new Map<string, number>();
  for (const executor of executors) {
    const request = topology.getRequest(executor);
    onHeap += request.onHeap;
    offHeap += request.offHeap;
    cpu += request.cpu;
    for (const [name, amount] of request.generic) generic.set(name, (generic.get(name) ?? 0) + amount);
  }
  const shared = { onHeap: 0, offHeap: 0 };
  for (const piece of topology.listSharedMemory(executors)) {
    shared.onHeap += piece.onHeap;
    shared.offHeap += piece.offHeapWorker;
  }
  const total = {
    onHeap: onHeap + shared.onHeap,
    offHeap: offHeap + shared.offHeap,
    cpu: Math.max(cpu, minWorkerCpu),
    generic,
  };
  return { topology, slot, executors, total, resources: toWorkerResources(total, shared) };
}

/** Returns the memory that the workers of each topology share on a node. */
export function computeSharedMemory(workers: Iterable<Worker>): number {
  const executors = new Map<PlannedTopology, PlannedExecutor[]>();
  for (const worker of workers) {
    if (worker.topology.details.sharedMemory === undefined) continue;
    executors.set(worker.topology, [...(executors.get(worker.topology) ?? []), ...worker.executors]);
  }
  let memory = 0;
  for (const [topology, theirs] of executors)
    for (const { offHeapNode } of topology.listSharedMemory(theirs)) memory += offHeapNode;
  return memory;
}

/** Dead executors become unassigned, but their slots are not free until the next round. */
export function buildCluster(snapshot: ClusterSnapshot, minWorkerCpu: number): Cluster {
  const topologies = sortByAge(snapshot.topologies);
  const deadPorts = findDeadPorts(snapshot);
  const closed = snapshot.blacklistedHosts ?? new Set<string>();
  const nodes = new Map<string, Node>();
  const supervisors = new Map(snapshot.supervisors.map((supervisor) => [supervisor.id, supervisor]));
  const away = [...snapshot.assignments.values()].flat().map(({ slot }) => slot.node);
  for (const id of [...new Set([...supervisors.keys(), ...away])].sort()) {
    const supervisor = supervisors.get(id);
    const dead = deadPorts.get(id);
    const host = supervisor?.host ?? id;
    const open = !closed.has(host);
    const all = open ? new Set(supervisor?.ports) : [];
    const ports = [...all].filter((port) => dead?.has(port) !== true).sort((a, b) => a - b);
    const offer = supervisor === undefined ? emptyOffer : parseOffer(supervisor.resources);
    nodes.set(id, { id, supervisor, host, open, ports, free: ports, workers: new Map(), offer, available: offer });
  }
  const greylisted = snapshot.greylistedSupervisors ?? new Set<string>();
  const cluster = new Cluster({ topologies, minWorkerCpu, nodes, workers: new Map(), greylisted, deadPorts });
  for (const topology of topologies) takeOver(cluster, topology, snapshot);
  return cluster;
}

export function toSlotKey({ node, port }: Slot): string {
  return `${node}:${port}`;
}

export function compareBySlot(a: { readonly slot: Slot }, b: { readonly slot: Slot }): number {
  if (a.slot.node !== b.slot.node) return a.slot.node < b.slot.node ? -1 : 1;
  return a.slot.port - b.slot.port;
}

/** Carries over the live part of a topology's assignment, except for slots that an older topology holds. */
function takeOver(cluster: Cluster, topology: PlannedTopology, snapshot: ClusterSnapshot): void {
  const gone = new Set((snapshot.deadExecutors?.get(topology.id) ?? []).map((tasks) => topology.findExecutor(tasks)));
  for (const { slot, executors } of [...(snapshot.assignments.get(topology.id) ?? [])].sort(compareBySlot)) {
    const alive: PlannedExecutor[] = [];
    for (const tasks of executors) {
      const executor = topology.findExecutor(tasks);
      if (executor === undefined || gone.has(executor)) continue;
      gone.add(executor);
      alive.push(executor);
    }
    if (alive.length > 0 && cluster.findWorker(slot) === undefined) cluster.assign(slot, topology, alive);
  }
}

function findDeadPorts({ assignments, deadExecutors }: ClusterSnapshot): ReadonlyMap<string, ReadonlySet<number>> {
  const ports = new Map<string, Set<number>>();
  for (const [id, executors] of deadExecutors ?? []) {
    const dead = new Set(executors.map(String));
    for (const { slot, executors: placed } of assignments.get(id) ?? []) {
      if (placed.some((tasks) => dead.has(String(tasks))))
        ports.set(slot.node, (ports.get(slot.node) ?? new Set()).add(slot.port));
    }
  }
  return ports;
}

function withWorkers(node: Node, workers: ReadonlyMap<number, Worker>): Node {
  let used = emptyOffer;
  for (const { total } of workers.values())
    used = addOffers(used, { memory: sumMemory(total), cpu: total.cpu, generic: total.generic });
  used = { ...used, memory: used.memory + computeSharedMemory(workers.values()) };
  const free = node.ports.filter((port) => !workers.has(port));
  return { ...node, free, workers, available: subtractOffers(node.offer, used) };
}
