/**
 * Builds the responses of `topology/summary`, `owner-resources` and `history/summary`. Source of every field: UIHelpers
 * of Storm 2.8.
 */

import type {
  OwnerResourceSummary,
  TopologyHistoryInfo,
  TopologyPageInfo,
  TopologySummary,
} from "../../../../platform/wire/thrift/index.ts";
import { urlEncode } from "../../../../runtime/index.ts";
import type {
  historyShape,
  ownerShape,
  ownersShape,
  ShapeType,
  topologiesShape,
  topologyShape,
} from "../../../../storm/client/ui-api/index.ts";
import type { ApiContext } from "../api-context.ts";
import { formatGenericResources, formatUptime } from "../format.ts";

export function buildTopologyList(
  all: readonly TopologySummary[],
  { displaysResources }: ApiContext,
): ShapeType<typeof topologiesShape> {
  return { topologies: all.map((each) => toTopology(each)), schedulerDisplayResource: displaysResources };
}

export function buildOwnerList(
  all: readonly OwnerResourceSummary[],
  { displaysResources }: ApiContext,
): ShapeType<typeof ownersShape> {
  return { owners: all.map(toOwner), schedulerDisplayResource: displaysResources };
}

/** Builds an owner's resource summary. All numbers are 0 if the owner has no topologies. */
export function buildOwnerPage(
  name: string,
  [found]: readonly OwnerResourceSummary[],
  all: readonly TopologySummary[],
  { displaysResources }: ApiContext,
): ShapeType<typeof ownerShape> {
  if (found === undefined) return toOwner({ owner: name });
  const owned = all.filter((each) => each.owner === name).map(toTopology);
  return { ...toOwner(found), topologies: owned, schedulerDisplayResource: displaysResources };
}

export function buildHistory({ topo_ids: ids = [] }: TopologyHistoryInfo): ShapeType<typeof historyShape> {
  return { "topo-history": ids };
}

/** Returns the fields shared by the topology summary and the topology page. */
export function toTopology(each: TopologySummary | TopologyPageInfo): ShapeType<typeof topologyShape> {
  const { uptime_secs: uptimeSeconds = 0 } = each;
  return {
    id: each.id,
    encodedId: urlEncode(each.id),
    owner: each.owner ?? null,
    name: each.name ?? "",
    status: each.status ?? "",
    uptime: formatUptime(uptimeSeconds),
    uptimeSeconds,
    tasksTotal: each.num_tasks ?? 0,
    workersTotal: each.num_workers ?? 0,
    executorsTotal: each.num_executors ?? 0,
    replicationCount: each.replication_count ?? 0,
    schedulerInfo: each.sched_status ?? null,
    ...(each.sched_detail === undefined ? {} : { schedulerDetail: each.sched_detail }),
    ...toResources(each),
    topologyVersion: each.topology_version ?? null,
    stormVersion: each.storm_version ?? null,
  };
}

/**
 * Returns the resource fields. `requestedTotalMem` is the requested on-heap plus off-heap memory, as Storm documents
 * it. Storm's own code adds the assigned heap instead.
 */
function toResources(each: TopologySummary | TopologyPageInfo) {
  const { requested_memonheap: requestedMemOnHeap = 0, requested_memoffheap: requestedMemOffHeap = 0 } = each;
  const { assigned_memonheap: assignedMemOnHeap = 0, assigned_memoffheap: assignedMemOffHeap = 0 } = each;
  return {
    requestedMemOnHeap,
    requestedMemOffHeap,
    requestedTotalMem: requestedMemOnHeap + requestedMemOffHeap,
    requestedCpu: each.requested_cpu ?? 0,
    requestedGenericResources: formatGenericResources(each.requested_generic_resources),
    assignedMemOnHeap,
    assignedMemOffHeap,
    assignedTotalMem: assignedMemOnHeap + assignedMemOffHeap,
    assignedCpu: each.assigned_cpu ?? 0,
    assignedGenericResources: formatGenericResources(each.assigned_generic_resources),
  };
}

function toOwner(each: OwnerResourceSummary) {
  return {
    owner: each.owner,
    totalTopologies: each.total_topologies ?? 0,
    totalExecutors: each.total_executors ?? 0,
    totalWorkers: each.total_workers ?? 0,
    totalTasks: each.total_tasks ?? 0,
    totalMemoryUsage: each.memory_usage ?? 0,
    totalCpuUsage: each.cpu_usage ?? 0,
    memoryGuarantee: each.memory_guarantee ?? notAvailable,
    cpuGuarantee: each.cpu_guarantee ?? notAvailable,
    isolatedNodes: each.isolated_node_guarantee ?? -1,
    memoryGuaranteeRemaining: each.memory_guarantee_remaining ?? notAvailable,
    cpuGuaranteeRemaining: each.cpu_guarantee_remaining ?? notAvailable,
    totalReqOnHeapMem: each.requested_on_heap_memory ?? 0,
    totalReqOffHeapMem: each.requested_off_heap_memory ?? 0,
    totalReqMem: each.requested_total_memory ?? 0,
    totalReqCpu: each.requested_cpu ?? 0,
    totalAssignedOnHeapMem: each.assigned_on_heap_memory ?? 0,
    totalAssignedOffHeapMem: each.assigned_off_heap_memory ?? 0,
  };
}

const notAvailable = "N/A" as const;
