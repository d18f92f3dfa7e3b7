/**
 * Builds the responses of `supervisor/summary`, `supervisor` and `topology-workers`. Source of every field: UIHelpers
 * of Storm 2.8.
 */

import type {
  SupervisorPageInfo,
  SupervisorSummary,
  TopologyInfo,
  WorkerSummary,
} from "../../../../platform/wire/thrift/index.ts";
import type {
  ShapeType,
  supervisorPageShape,
  supervisorShape,
  supervisorSummaryShape,
  topologyWorkersShape,
  workerShape,
} from "../../../../storm/client/ui-api/index.ts";
import type { ApiContext } from "../api-context.ts";
import { formatGenericResources, formatUptime } from "../format.ts";

export function buildSupervisorSummary(
  supervisors: readonly SupervisorSummary[],
  world: ApiContext,
): ShapeType<typeof supervisorSummaryShape> {
  return {
    ...getLogviewer(world),
    supervisors: supervisors.map((each) => toSupervisor(each, world)),
    schedulerDisplayResource: world.displaysResources,
  };
}

export function buildSupervisorPage(
  page: SupervisorPageInfo,
  world: ApiContext,
): ShapeType<typeof supervisorPageShape> {
  return {
    ...buildSupervisorSummary(page.supervisor_summaries ?? [], world),
    workers: (page.worker_summaries ?? []).map((each) => toWorker(each, world)),
  };
}

export function buildTopologyWorkers(
  { executors }: TopologyInfo,
  world: ApiContext,
): ShapeType<typeof topologyWorkersShape> {
  const addresses = new Map(executors.map(({ host, port }) => [`${host}:${port}`, { host, port }]));
  return { hostPortList: [...addresses.values()], ...getLogviewer(world) };
}

export function toWorker(each: WorkerSummary, { links }: ApiContext): ShapeType<typeof workerShape> {
  const { host = "", port = 0, topology_id: topologyId = "", uptime_secs: uptimeSeconds = 0 } = each;
  return {
    supervisorId: each.supervisor_id ?? "",
    host,
    port,
    topologyId,
    topologyName: each.topology_name ?? "",
    executorsTotal: each.num_executors ?? 0,
    assignedMemOnHeap: each.assigned_memonheap ?? 0,
    assignedMemOffHeap: each.assigned_memoffheap ?? 0,
    assignedCpu: each.assigned_cpu ?? 0,
    componentNumTasks: Object.fromEntries(each.component_to_num_tasks ?? []),
    uptime: formatUptime(uptimeSeconds),
    uptimeSeconds,
    workerLogLink: links.getWorkerLink(host, port, topologyId),
    owner: each.owner ?? null,
  };
}

/** Returns a supervisor's resources, which it reports under the Resource Aware Scheduler's names or storm.yaml's. */
export function getCapacity({ total_resources: total }: SupervisorSummary): { mem: number; cpu: number } {
  return {
    mem: total?.get("memory.mb") ?? total?.get("supervisor.memory.capacity.mb") ?? 0,
    cpu: total?.get("cpu.pcore.percent") ?? total?.get("supervisor.cpu.capacity") ?? 0,
  };
}

function toSupervisor(each: SupervisorSummary, { links }: ApiContext): ShapeType<typeof supervisorShape> {
  const { mem: totalMem, cpu: totalCpu } = getCapacity(each);
  const { used_mem: usedMem = 0, used_cpu: usedCpu = 0 } = each;
  return {
    id: each.supervisor_id,
    host: each.host,
    uptime: formatUptime(each.uptime_secs),
    uptimeSeconds: each.uptime_secs,
    slotsTotal: each.num_workers,
    slotsUsed: each.num_used_workers,
    slotsFree: Math.max(each.num_workers - each.num_used_workers, 0),
    totalMem,
    totalCpu,
    usedMem,
    usedCpu,
    availMem: totalMem - usedMem,
    availCpu: totalCpu - usedCpu,
    totalGenericResources: formatGenericResources(each.total_resources),
    usedGenericResources: formatGenericResources(each.used_generic_resources),
    availGenericResources: formatGenericResources(each.total_resources, each.used_generic_resources),
    version: each.version,
    blacklisted: each.blacklisted ?? false,
    logLink: links.getSupervisorLink(each.host),
  };
}

function getLogviewer({ links }: ApiContext) {
  return { logviewerPort: links.port, logviewerScheme: "http" } as const;
}
