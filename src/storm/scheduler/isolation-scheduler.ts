/**
 * Storm's IsolationScheduler. The topologies in `isolation.scheduler.machines` get whole machines; the others share the
 * rest. While an isolated topology lacks a machine, the others get nothing. Source: its code and the page
 * Storm-Scheduler, 2.8. Storm picks machines at random; here they are picked by name.
 */

import type { Text } from "../../platform/i18n/index.ts";
import { type Cluster, compareBySlot, type Node, type Worker } from "./cluster.ts";
import { scheduleByDefault } from "./even-scheduler.ts";
import type { PlannedExecutor, PlannedTopology } from "./planned-topology.ts";

/** The number of machines for each topology name. */
export type Machines = ReadonlyMap<string, number>;

/** Places all topologies. Returns a message for each topology that waits. */
export function scheduleIsolated(cluster: Cluster, machines: Machines): ReadonlyMap<string, Text> {
  const specs = new Map<string, IsolationSpec>();
  for (const topology of cluster.topologies) {
    const count = machines.get(topology.details.name) ?? 0;
    if (count > 0 && topology.executors.length > 0) specs.set(topology.id, createIsolationSpec(topology, count));
  }
  keepValidAssignments(cluster, specs);
  takeMachines(cluster, [...specs.values()]);
  const unmet = [...specs.values()].filter(({ sizes }) => sizes.length > 0);
  const others = cluster.topologies.filter(({ id }) => !specs.has(id));
  if (unmet.length === 0) {
    scheduleByDefault(cluster, others);
    return new Map();
  }
  for (const nodes of groupNodesByHost(cluster).values())
    for (const { slot } of nodes.filter(({ open }) => open).flatMap(listWorkers)) cluster.free(slot);
  const names = unmet.map(({ topology }) => topology.details.name).join(", ");
  const waiting = {
    en: `Waiting for isolated topologies to be assigned machines: ${names}`,
    zh: `正在等待为以下隔离的 topology 分配机器：${names}`,
  };
  return new Map([
    ...others.map(({ id }) => [id, waiting] as const),
    ...unmet.map(({ topology, sizes, machines: all }) => [topology.id, describeUnmet(sizes, all)] as const),
  ]);
}

/** The remaining requirements of an isolated topology. */
type IsolationSpec = Readonly<ReturnType<typeof createIsolationSpec>>;

function createIsolationSpec(topology: PlannedTopology, machines: number) {
  const shares = splitRoundRobin(topology.executors, topology.usefulWorkers);
  const sizes = splitRoundRobin(shares, Math.min(machines, shares.length)).map(({ length }) => length);
  return {
    topology,
    machines,
    /** The number of workers on each machine, largest first. */
    sizes,
    /** The executors of each worker, by `toSignature`. */
    workers: new Map(shares.map((share) => [toSignature(share), share])),
  };
}

function splitRoundRobin<T>(items: readonly T[], shares: number): T[][] {
  return Array.from({ length: shares }, (_, share) => items.filter((_item, index) => index % shares === share));
}

/** Reserves machines on which an isolated topology has the right workers. Frees its other workers. */
function keepValidAssignments(cluster: Cluster, specs: ReadonlyMap<string, IsolationSpec>): void {
  for (const [host, nodes] of groupNodesByHost(cluster)) {
    const workers = nodes.flatMap(listWorkers);
    const spec = specs.get(workers[0]?.topology.id ?? "");
    const size = spec?.sizes.indexOf(workers.length) ?? -1;
    if (
      spec !== undefined &&
      size >= 0 &&
      workers.every((one) => one.topology === spec.topology && spec.workers.has(toSignature(one.executors)))
    ) {
      spec.sizes.splice(size, 1);
      for (const { executors } of workers) spec.workers.delete(toSignature(executors));
      cluster.closeHost(host);
    } else {
      for (const { slot, topology } of workers) if (specs.has(topology.id)) cluster.free(slot);
    }
  }
}

function takeMachines(cluster: Cluster, specs: readonly IsolationSpec[]): void {
  const hosts = [...groupNodesByHost(cluster)]
    .map(([host, nodes]) => ({
      host,
      nodes,
      slots: nodes.flatMap(({ id, ports }) => ports.map((port) => ({ node: id, port }))),
    }))
    .sort((a, b) => b.slots.length - a.slots.length);
  for (const { topology, sizes, workers } of specs) {
    for (const size of [...sizes]) {
      const [machine] = hosts;
      if (machine === undefined || machine.slots.length < size) break;
      hosts.shift();
      for (const { slot } of machine.nodes.flatMap(listWorkers)) cluster.free(slot);
      for (const slot of machine.slots.slice(0, size)) {
        const [next] = workers;
        if (next === undefined) break;
        workers.delete(next[0]);
        cluster.assign(slot, topology, next[1]);
      }
      sizes.splice(sizes.indexOf(size), 1);
      cluster.closeHost(machine.host);
    }
  }
}

/** The result is sorted by host name. */
function groupNodesByHost(cluster: Cluster): Map<string, Node[]> {
  const hosts = new Map<string, Node[]>();
  for (const node of cluster.nodes) hosts.set(node.host, [...(hosts.get(node.host) ?? []), node]);
  return new Map([...hosts].sort(([a], [b]) => (a < b ? -1 : 1)));
}

function listWorkers({ workers }: Node): Worker[] {
  return [...workers.values()].sort(compareBySlot);
}

function toSignature(executors: readonly PlannedExecutor[]): string {
  return executors
    .map(({ tasks: [first] }) => first)
    .sort((a, b) => a - b)
    .join();
}

function describeUnmet(sizes: readonly number[], machines: number): Text {
  const have = Math.max(0, machines - sizes.length);
  return {
    en: `Not enough machines: this isolated topology has ${have} of ${machines}; the next machine must have ${sizes[0]} slots`,
    zh: `机器不足：该隔离的 topology 需要 ${machines} 台，现有 ${have} 台；下一台必须有 ${sizes[0]} 个 slot`,
  };
}
