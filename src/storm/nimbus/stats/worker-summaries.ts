/** Lists the workers of a topology for the UI: their components and uptimes. */

import type { WorkerSummary } from "../../../platform/wire/thrift/index.ts";
import { isSystemId } from "../../topology/index.ts";
import { optionalField, type TopologyView } from "../calls/topology-view.ts";
import { type ExecutorLocation, formatSlotName, getPort } from "./executor-heartbeats.ts";

/** If `node` is given, lists only the workers of that supervisor. */
export function listWorkerSummaries(topology: TopologyView, includeSys: boolean, node?: string): WorkerSummary[] {
  const uptimes = new Map(
    topology.heartbeats.map((heartbeat) => [formatSlotName(heartbeat.node, heartbeat.port), heartbeat.uptimeSecs]),
  );
  const bySlot = Map.groupBy(
    topology.locations.filter((location) => node === undefined || location.node === node),
    (location) => formatSlotName(location.node, location.port),
  );
  return [...bySlot].flatMap(([slot, locations]) => {
    const [first] = locations;
    return first === undefined
      ? []
      : [buildWorkerSummary(topology, first, locations, uptimes.get(slot) ?? 0, includeSys)];
  });
}

function buildWorkerSummary(
  topology: TopologyView,
  { node, host, port }: ExecutorLocation,
  locations: readonly ExecutorLocation[],
  uptimeSecs: number,
  includeSys: boolean,
): WorkerSummary {
  const tasks = new Map<string, number>();
  for (const { executor } of locations) {
    for (let task = executor[0]; task <= executor[1]; task++) {
      const component = topology.components.get(task) ?? "";
      if (includeSys || !isSystemId(component)) tasks.set(component, (tasks.get(component) ?? 0) + 1);
    }
  }
  const resources = topology.assignment?.worker_resources.find(
    ([slot]) => slot.node === node && getPort(slot) === port,
  )?.[1];
  return {
    supervisor_id: node,
    host,
    port,
    topology_id: topology.id,
    topology_name: topology.name,
    num_executors: locations.length,
    component_to_num_tasks: tasks,
    uptime_secs: uptimeSecs,
    assigned_memonheap: resources?.mem_on_heap ?? 0,
    assigned_memoffheap: resources?.mem_off_heap ?? 0,
    assigned_cpu: resources?.cpu ?? 0,
    ...optionalField("owner", topology.base.owner),
  };
}
