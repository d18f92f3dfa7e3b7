/**
 * Storm's EvenScheduler and DefaultScheduler. They spread a topology's workers over the nodes, and assign its executors
 * round-robin. Each topology is scheduled independently. Source: their code and the page Storm-Scheduler, 2.8.
 */
import { must } from "../../platform/base/index.ts";
import { type Cluster, compareBySlot, type Node } from "./cluster.ts";
import type { PlannedExecutor, PlannedTopology } from "./planned-topology.ts";
import type { Slot } from "./snapshot.ts";

/** Assigns the unassigned executors without moving running ones. */
export function scheduleEvenly(cluster: Cluster, topologies: readonly PlannedTopology[]): void {
  for (const topology of listNeedingScheduling(cluster, topologies)) assignEvenly(cluster, topology);
}

/**
 * Like `scheduleEvenly`, but first frees workers with an uneven share of executors, if some executors are unassigned or
 * more workers are available.
 */
export function scheduleByDefault(cluster: Cluster, topologies: readonly PlannedTopology[]): void {
  for (const topology of listNeedingScheduling(cluster, topologies)) {
    const workers = cluster.getWorkers(topology);
    const reassignable = workers.filter(({ slot }) => cluster.mayReassign(slot)).length;
    const slots = Math.min(
      topology.details.numWorkers,
      reassignable + cluster.countFreeSlots(cluster.listUsableNodes(topology)),
    );
    if (slots > workers.length || cluster.listUnassigned(topology).length > 0) {
      for (const { slot } of findBadSlots(workers, topology.executors.length, slots)) cluster.free(slot);
    }
    assignEvenly(cluster, topology);
  }
}

/** Topologies with unassigned executors come before those that only want more workers, so that none is starved. */
function listNeedingScheduling(cluster: Cluster, topologies: readonly PlannedTopology[]): PlannedTopology[] {
  const all = topologies.filter((topology) => cluster.needsScheduling(topology));
  const hasUnassigned = (topology: PlannedTopology) => cluster.listUnassigned(topology).length > 0;
  return [...all.filter(hasUnassigned), ...all.filter((topology) => !hasUnassigned(topology))];
}

/**
 * Returns free slots in the order of their use: the first port of each node, then the second of each.
 * Nodes with more free slots come first, then those with lower ids.
 */
function sortSlots(nodes: readonly Node[], slotsMax: number): Slot[] {
  const byFree = Map.groupBy(nodes, ({ free }) => free.length);
  const most = Math.max(0, ...byFree.keys());
  const slots: Slot[] = [];
  for (let turn = 0; turn < most; turn++) {
    for (let free = most; free > turn; free--) {
      for (const node of byFree.get(free) ?? []) {
        if (slots.length >= slotsMax) return slots;
        slots.push({ node: node.id, port: must(node.free[turn], "free port") });
      }
    }
  }
  return slots;
}

function putLast(node: Node, ports: readonly number[] = []): Node {
  if (ports.length === 0) return node;
  return { ...node, free: node.free.toSorted((a, b) => Number(ports.includes(a)) - Number(ports.includes(b))) };
}

function assignEvenly(cluster: Cluster, topology: PlannedTopology): void {
  const slots = sortSlots(
    cluster.listUsableNodes(topology).map((node) => putLast(node, topology.details.avoidedPorts?.get(node.id))),
    topology.details.numWorkers - cluster.getWorkers(topology).length,
  );
  assignRoundRobin(cluster, topology, slots);
}

/** Assigns the unassigned executors to the given free slots, round-robin. */
export function assignRoundRobin(cluster: Cluster, topology: PlannedTopology, slots: readonly Slot[]): void {
  if (slots.length === 0) return;
  const shares: PlannedExecutor[][] = slots.map(() => []);
  for (const [turn, executor] of cluster.listUnassigned(topology).entries())
    shares[turn % slots.length]?.push(executor);
  for (const [index, slot] of slots.entries()) {
    const executors = shares[index] ?? [];
    if (executors.length > 0) cluster.assign(slot, topology, executors);
  }
}

/** Returns the workers whose number of executors differs from an even share over `slots`. */
export function findBadSlots<W extends { readonly slot: Slot; readonly executors: readonly unknown[] }>(
  workers: readonly W[],
  executors: number,
  slots: number,
): W[] {
  if (slots === 0) return [];
  const shares = divideEvenly(executors, slots);
  return [...workers].sort(compareBySlot).filter(({ executors: { length } }) => {
    const left = shares.get(length) ?? 0;
    shares.set(length, left - 1);
    return left <= 0;
  });
}

/** Divides `items` into `shares` near-equal parts, and returns the number of parts of each size. */
function divideEvenly(items: number, shares: number): Map<number, number> {
  const smaller = Math.floor(items / shares);
  const larger = items % shares;
  return new Map([
    [smaller, shares - larger],
    [smaller + 1, larger],
  ]);
}
