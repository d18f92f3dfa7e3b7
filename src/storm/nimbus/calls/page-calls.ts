/**
 * Implements the Thrift methods for the pages of Storm's UI: topology, component, supervisor. Source: Nimbus and
 * StatsUtil of Storm 2.8.
 */

import { workerKindKey } from "../../../network/rpc/index.ts";
import { writeJson } from "../../../platform/base/index.ts";
import {
  type ComponentAggregateStats,
  type ComponentPageInfo,
  type ErrorInfo,
  getComponentConf,
  type LossInfo,
  NotAliveException,
  type SupervisorPageInfo,
  type TopologyPageInfo,
  type WorkerSummary,
} from "../../../platform/wire/thrift/index.ts";
import { redactConf } from "../../conf/index.ts";
import { chooseFieldsTask, describeLoss, isSystemId } from "../../topology/index.ts";
import { getConfNumber } from "../conf-values.ts";
import type { NimbusContext } from "../nimbus-context.ts";
import type { NimbusCalls } from "../readiness.ts";
import { getComponentRequests, toResourcesMap } from "../resources.ts";
import { aggregateComponentStats } from "../stats/component-stats.ts";
import { formatSlotName } from "../stats/executor-heartbeats.ts";
import { aggregateTopologyStats } from "../stats/topology-stats.ts";
import { createEmptyTotals, toBoltAggregate, toSpoutAggregate } from "../stats/totals.ts";
import { listWorkerSummaries } from "../stats/worker-summaries.ts";
import { eventLoggerId, getParallelismHint, systemId } from "../system-topology.ts";
import { buildSupervisorSummary } from "./summaries.ts";
import { optionalField, readTopologyView, type TopologyView } from "./topology-view.ts";

export function createPageCalls(context: NimbusContext) {
  return {
    getTopologyPageInfo: async ({ id, window, is_include_sys }) =>
      buildTopologyPage(context, await readTopologyView(context, id), window, is_include_sys),
    getComponentPageInfo: async ({ topology_id, component_id, window, is_include_sys }) =>
      buildComponentPage(
        context,
        await readTopologyView(context, topology_id),
        decodeComponentId(component_id),
        window,
        is_include_sys,
      ),
    getSupervisorPageInfo: ({ id, host, is_include_sys }) => buildSupervisorPage(context, id, host, is_include_sys),
  } satisfies Partial<NimbusCalls>;
}

async function buildTopologyPage(
  context: NimbusContext,
  view: TopologyView,
  window: string,
  includeSys: boolean,
): Promise<TopologyPageInfo> {
  const { id, base, assignment, locations, components, topology } = view;
  const numbers = aggregateTopologyStats(view.heartbeats, window, includeSys);
  const { spouts, bolts } = await completeComponents(context, view, numbers, includeSys);
  return {
    id,
    name: view.name,
    uptime_secs: view.uptimeSecs,
    status: base.status,
    num_tasks: components.size,
    num_workers: new Set(locations.map(({ node, port }) => formatSlotName(node, port))).size,
    num_executors: locations.length,
    topology_conf: writeJson({
      ...redactConf(view.conf),
      [workerKindKey]: view.isJava ? "Java" : "Node",
    }),
    id_to_spout_agg_stats: spouts,
    id_to_bolt_agg_stats: bolts,
    topology_stats: numbers.stats,
    replication_count: view.replication,
    workers: listWorkerSummaries(view, includeSys),
    ...view.schedStatus,
    ...optionalField("owner", base.owner),
    ...optionalField("debug_options", base.component_debug?.get(id)),
    ...optionalField("storm_version", topology.storm_version),
    ...optionalField("topology_version", base.topology_version),
    ...view.resources,
    ...computeMemoryUse(view, assignment),
  };
}

/** Adds zero statistics for components without a heartbeat, and each component's last error and requested resources. */
async function completeComponents(
  { state }: NimbusContext,
  view: TopologyView,
  numbers: {
    readonly spouts: Map<string, ComponentAggregateStats>;
    readonly bolts: Map<string, ComponentAggregateStats>;
  },
  includeSys: boolean,
) {
  const { id, topology, conf } = view;
  const requests = getComponentRequests(conf, topology);
  const losses = await state.listLosses(id);
  const complete = async (componentId: string, found: ComponentAggregateStats): Promise<ComponentAggregateStats> => {
    const request = requests.get(componentId);
    const last = await state.getLastError(id, componentId);
    const [newest] = addLosses(last === null ? [] : [last], losses, componentId);
    return {
      ...found,
      common_stats: {
        ...found.common_stats,
        ...(view.locations.length > 0 && countParallelism(view, componentId)),
        ...optionalField("resources_map", request && toResourcesMap(request)),
      },
      ...optionalField("last_error", newest),
    };
  };
  const spouts = new Map<string, ComponentAggregateStats>();
  for (const [componentId, spout] of topology.spouts) {
    const found = numbers.spouts.get(componentId) ?? toSpoutAggregate(getDeclaredTotals(spout));
    spouts.set(componentId, await complete(componentId, found));
  }
  const bolts = new Map<string, ComponentAggregateStats>();
  for (const [componentId, bolt] of topology.bolts) {
    if (componentId === systemId || (!includeSys && isSystemId(componentId))) continue;
    const found = numbers.bolts.get(componentId) ?? toBoltAggregate(getDeclaredTotals(bolt));
    bolts.set(componentId, await complete(componentId, found));
  }
  return { spouts, bolts };
}

/** Adds a component's data losses to its errors, newest first, because Storm's pages have no field for losses. */
function addLosses(errors: readonly ErrorInfo[], losses: readonly LossInfo[], componentId: string): ErrorInfo[] {
  const own = losses
    .filter(({ component }) => component === componentId)
    .map((loss) => ({ error: describeLoss(loss).en, error_time_secs: loss.time_secs ?? 0 }));
  return [...errors, ...own].sort((a, b) => b.error_time_secs - a.error_time_secs);
}

/** Counts a component's assigned executors and its tasks, including those without a heartbeat. */
function countParallelism({ locations, components }: TopologyView, componentId: string) {
  return {
    num_executors: locations.filter((location) => location.componentId === componentId).length,
    num_tasks: [...components.values()].filter((each) => each === componentId).length,
  };
}

function getDeclaredTotals(component: Parameters<typeof getParallelismHint>[0]) {
  const executors = getParallelismHint(component);
  return {
    ...createEmptyTotals(),
    executors,
    tasks: getConfNumber(getComponentConf(component), "topology.tasks", executors),
  };
}

/** Computes the memory fields of a topology's page. Shared memory is summed from the assignment. */
function computeMemoryUse(
  { resources }: TopologyView,
  assignment: TopologyView["assignment"],
): Partial<TopologyPageInfo> {
  let sharedOnHeap = 0;
  let sharedOffHeap = 0;
  for (const [, each] of assignment?.worker_resources ?? []) {
    sharedOnHeap += each.shared_mem_on_heap ?? 0;
    sharedOffHeap += each.shared_mem_off_heap ?? 0;
  }
  return {
    requested_regular_on_heap_memory: resources.requested_memonheap,
    requested_shared_on_heap_memory: 0,
    requested_regular_off_heap_memory: resources.requested_memoffheap,
    requested_shared_off_heap_memory: 0,
    assigned_regular_on_heap_memory: resources.assigned_memonheap - sharedOnHeap,
    assigned_shared_on_heap_memory: sharedOnHeap,
    assigned_regular_off_heap_memory: resources.assigned_memoffheap - sharedOffHeap,
    assigned_shared_off_heap_memory: sharedOffHeap,
  };
}

async function buildComponentPage(
  { state }: NimbusContext,
  view: TopologyView,
  componentId: string,
  window: string,
  includeSys: boolean,
): Promise<ComponentPageInfo> {
  const { id, topology, base } = view;
  const isSpout = topology.spouts.has(componentId);
  if (!isSpout && !topology.bolts.has(componentId)) {
    const known = [...topology.spouts.keys(), ...topology.bolts.keys()].filter((each) => !isSystemId(each));
    throw NotAliveException.error({
      msg: `${componentId} is not a component of ${id}; available components: ${known.join(", ")}`,
    });
  }
  const kind = isSpout ? "SPOUT" : "BOLT";
  const heartbeats = view.heartbeats.filter((heartbeat) => heartbeat.componentId === componentId);
  const request = getComponentRequests(view.conf, topology).get(componentId);
  return {
    component_id: componentId,
    component_type: kind,
    topology_id: id,
    topology_name: view.name,
    ...aggregateComponentStats(heartbeats, kind, window, includeSys),
    ...countParallelism(view, componentId),
    errors: addLosses(await state.listErrors(id, componentId), await state.listLosses(id), componentId),
    topology_status: base.status,
    ...findEventLog(view, componentId),
    ...optionalField("debug_options", base.component_debug?.get(componentId)),
    ...optionalField("resources_map", request && toResourcesMap(request)),
  };
}

/** The worker whose event logger gets this component's emits, by fields grouping on the component's id. */
function findEventLog(view: TopologyView, componentId: string): { eventlog_host?: string; eventlog_port?: number } {
  const tasks = [...view.components].filter(([, id]) => id === eventLoggerId).map(([task]) => task);
  if (tasks.length === 0) return {};
  const task = tasks[chooseFieldsTask([componentId], [0], tasks.length)] ?? 0;
  const location = view.locations.find(({ executor: [first, last] }) => first <= task && task <= last);
  return location === undefined ? {} : { eventlog_host: location.host, eventlog_port: location.port };
}

async function buildSupervisorPage(
  context: NimbusContext,
  id: string | undefined,
  host: string | undefined,
  includeSys: boolean,
): Promise<SupervisorPageInfo> {
  const { state } = context;
  const matching = [...(await state.getSupervisorInfos())].filter(([each, info]) =>
    id === undefined ? info.hostname === host : each === id,
  );
  const workers: WorkerSummary[] = [];
  for (const topologyId of await state.listAssignmentIds()) {
    const assignment = await state.getAssignment(topologyId);
    if (!matching.some(([node]) => assignment?.executor_node_port.some(([, slot]) => slot.node === node))) continue;
    const view = await readTopologyView(context, topologyId);
    for (const [node] of matching) workers.push(...listWorkerSummaries(view, includeSys, node));
  }
  return {
    supervisor_summaries: matching.map((each) => buildSupervisorSummary(context, ...each)),
    worker_summaries: workers.sort((a, b) => (a.port ?? 0) - (b.port ?? 0)),
  };
}

/** Storm's UI sends the component's id URL-encoded. */
function decodeComponentId(componentId: string): string {
  try {
    return decodeURIComponent(componentId.replaceAll("+", " "));
  } catch {
    return componentId;
  }
}
