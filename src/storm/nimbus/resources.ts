/**
 * Computes the requested and assigned resources of topologies: memory in MB, and CPU in percent of a core. Source:
 * TopologyResources of Storm 2.8.
 */

import {
  type Assignment,
  getComponentConf,
  type StormBase,
  type StormTopology,
} from "../../platform/wire/thrift/index.ts";
import { type Request, readRequest } from "../scheduler/index.ts";
import type { ConfObject } from "./conf-values.ts";
import { buildSystemTopology, getAllComponents } from "./system-topology.ts";

export type TopologyResources = Readonly<ReturnType<typeof computeTopologyResources>>;

/** `conf` is the cluster's conf, overridden by the topology's. */
export function computeTopologyResources(
  conf: ConfObject,
  topology: StormTopology,
  base: StormBase,
  assignment: Assignment | null,
) {
  const requested = { onHeap: 0, offHeap: 0, cpu: 0 };
  const generic = new Map<string, number>();
  const requests = getComponentRequests(conf, topology);
  for (const [id, count] of base.component_executors ?? []) {
    const each = requests.get(id);
    requested.onHeap += (each?.onHeap ?? 0) * count;
    requested.offHeap += (each?.offHeap ?? 0) * count;
    requested.cpu += (each?.cpu ?? 0) * count;
    for (const [name, amount] of each?.generic ?? []) generic.set(name, (generic.get(name) ?? 0) + amount * count);
  }
  const workers = (assignment?.worker_resources ?? []).map(([, resources]) => resources);
  const sum = (of: (resources: (typeof workers)[number]) => number | undefined) =>
    workers.reduce((total, resources) => total + (of(resources) ?? 0), 0);
  return {
    requested_memonheap: requested.onHeap,
    requested_memoffheap: requested.offHeap,
    requested_cpu: requested.cpu,
    assigned_memonheap: sum(({ mem_on_heap }) => mem_on_heap),
    assigned_memoffheap: sum(({ mem_off_heap }) => mem_off_heap),
    assigned_cpu: sum(({ cpu }) => cpu),
    requested_generic_resources: generic,
    assigned_generic_resources: new Map(
      [...generic.keys()].map((name) => [name, sum((each) => each.resources?.get(name))]),
    ),
  };
}

/** Returns the resources requested per executor for each component. */
export function getComponentRequests(conf: ConfObject, topology: StormTopology): Map<string, Request> {
  const components = getAllComponents(buildSystemTopology(conf, topology));
  return new Map([...components].map(([id, each]) => [id, readRequest({ id, conf: getComponentConf(each) }, conf)]));
}

/** Uses Storm's names as keys. */
export function toResourcesMap({ onHeap, offHeap, cpu, generic }: Request): Map<string, number> {
  const own = { "onheap.memory.mb": onHeap, "offheap.memory.mb": offHeap, "cpu.pcore.percent": cpu };
  return new Map([...Object.entries(own), ...generic]);
}
