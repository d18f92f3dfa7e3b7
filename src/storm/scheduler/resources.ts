/**
 * Models the resource requests of executors and the capacity of nodes. Source: Storm's normalization package and
 * Resource_Aware_Scheduler_overview, 2.8.
 */
import type { Conf } from "../topology/index.ts";
import type { ComponentDetails, WorkerResources } from "./snapshot.ts";

/** Memory in MB, cpu in percent of a core, and other resources by name. */
export interface Request {
  readonly onHeap: number;
  readonly offHeap: number;
  readonly cpu: number;
  readonly generic: ReadonlyMap<string, number>;
}

export interface Offer {
  readonly memory: number;
  readonly cpu: number;
  readonly generic: ReadonlyMap<string, number>;
}

export const emptyOffer: Offer = { memory: 0, cpu: 0, generic: new Map() };

const cpuName = "cpu.pcore.percent";
const onHeapName = "onheap.memory.mb";
const offHeapName = "offheap.memory.mb";
const memoryName = "memory.mb";

/** Maps each conf key to its normalized resource name. */
const normalName: Readonly<Record<string, string>> = {
  "topology.component.cpu.pcore.percent": cpuName,
  "topology.component.resources.onheap.memory.mb": onHeapName,
  "topology.component.resources.offheap.memory.mb": offHeapName,
  "supervisor.memory.capacity.mb": memoryName,
  "supervisor.cpu.capacity": cpuName,
};

/** Returns the resource request per executor: the component's own values, or else the topology's. */
export function readRequest(component: Pick<ComponentDetails, "id" | "conf">, topologyConf: Conf): Request {
  const requested = normalizeResources(topologyConf["topology.component.resources.map"]);
  for (const [key, name] of getSystemKeys(component.id)) put(requested, name, topologyConf[key]);
  for (const [key, name] of componentKeys) if (!requested.has(name)) put(requested, name, topologyConf[key]);
  for (const [key, name] of componentKeys) put(requested, name, component.conf[key]);
  for (const [name, amount] of normalizeResources(component.conf["topology.component.resources.map"]))
    requested.set(name, amount);
  const { onHeap, offHeap, cpu, generic } = split(requested);
  return { onHeap, offHeap, cpu, generic };
}

/** Parses a supervisor's resource capacities. */
export function parseOffer(resources: Readonly<Record<string, number>>): Offer {
  const { memory, cpu, generic } = split(normalizeResources(resources));
  return { memory, cpu, generic };
}

export function sumMemory({ onHeap, offHeap }: Pick<Request, "onHeap" | "offHeap">): number {
  return onHeap + offHeap;
}

/** Turns a request into an offer: on a node, on-heap and off-heap memory are the same. */
export function toOffer(request: Request): Offer {
  return { memory: sumMemory(request), cpu: request.cpu, generic: request.generic };
}

export function addOffers(a: Offer, b: Offer): Offer {
  const generic = b.generic.size === 0 ? a.generic : combine(a.generic, b.generic, (x, y) => x + y);
  return { memory: a.memory + b.memory, cpu: a.cpu + b.cpu, generic };
}

/** Subtracts `b` from `a`, clamping each resource at 0. */
export function subtractOffers(a: Offer, b: Offer): Offer {
  const generic = b.generic.size === 0 ? a.generic : combine(a.generic, b.generic, (x, y) => Math.max(0, x - y));
  return { memory: Math.max(0, a.memory - b.memory), cpu: Math.max(0, a.cpu - b.cpu), generic };
}

export function canHold(a: Offer, b: Offer): boolean {
  if (a.cpu < b.cpu || a.memory < b.memory) return false;
  for (const [name, amount] of b.generic) if ((a.generic.get(name) ?? 0) < amount) return false;
  return true;
}

export function isOverZero({ memory, cpu, generic }: Offer): boolean {
  return memory > 0 || cpu > 0 || [...generic.values()].some((amount) => amount > 0);
}

export function toWorkerResources(total: Request, shared: Pick<Request, "onHeap" | "offHeap">): WorkerResources {
  return {
    memOnHeap: total.onHeap,
    memOffHeap: total.offHeap,
    cpu: total.cpu,
    sharedMemOnHeap: shared.onHeap,
    sharedMemOffHeap: shared.offHeap,
    resources: {
      [cpuName]: total.cpu,
      [onHeapName]: total.onHeap,
      [offHeapName]: total.offHeap,
      ...Object.fromEntries(total.generic),
    },
  };
}

const componentKeys = [
  ["topology.component.cpu.pcore.percent", cpuName],
  ["topology.component.resources.offheap.memory.mb", offHeapName],
  ["topology.component.resources.onheap.memory.mb", onHeapName],
] as const;

/** Returns the separate resource keys of ackers and metrics consumers. */
function getSystemKeys(componentId: string): typeof ackerKeys {
  if (componentId === "__acker") return ackerKeys;
  return componentId.startsWith("__metrics") ? consumerKeys : [];
}

const ackerKeys: readonly (readonly [key: string, name: string])[] = [
  ["topology.acker.cpu.pcore.percent", cpuName],
  ["topology.acker.resources.offheap.memory.mb", offHeapName],
  ["topology.acker.resources.onheap.memory.mb", onHeapName],
];
const consumerKeys: typeof ackerKeys = [
  ["topology.metrics.consumer.cpu.pcore.percent", cpuName],
  ["topology.metrics.consumer.resources.offheap.memory.mb", offHeapName],
  ["topology.metrics.consumer.resources.onheap.memory.mb", onHeapName],
];

function normalizeResources(resources: unknown): Map<string, number> {
  const found = new Map<string, number>();
  if (typeof resources !== "object" || resources === null) return found;
  for (const [name, amount] of Object.entries(resources)) put(found, normalName[name] ?? name, amount);
  return found;
}

function put(into: Map<string, number>, name: string, amount: unknown): void {
  if (typeof amount === "number" && Number.isFinite(amount)) into.set(name, amount);
}

function split(amounts: ReadonlyMap<string, number>): Request & Offer {
  const generic = new Map([...amounts].filter(([name]) => !builtIn.has(name)).sort(([a], [b]) => (a < b ? -1 : 1)));
  const getAmount = (name: string) => amounts.get(name) ?? 0;
  return {
    onHeap: getAmount(onHeapName),
    offHeap: getAmount(offHeapName),
    memory: getAmount(memoryName),
    cpu: getAmount(cpuName),
    generic,
  };
}

const builtIn = new Set([cpuName, onHeapName, offHeapName, memoryName]);

function combine(
  a: ReadonlyMap<string, number>,
  b: ReadonlyMap<string, number>,
  how: (x: number, y: number) => number,
): ReadonlyMap<string, number> {
  const result = new Map(a);
  for (const [name, amount] of b) result.set(name, how(result.get(name) ?? 0, amount));
  return result;
}
