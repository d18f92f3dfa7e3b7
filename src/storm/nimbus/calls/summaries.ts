/** Builds the summaries of topologies, supervisors, nimbuses and owners, for lists and the UI's home page. */

import type {
  ClusterSummary,
  NimbusSummary,
  OwnerResourceSummary,
  StormBase,
  SupervisorInfo,
  SupervisorSummary,
  TopologySummary,
} from "../../../platform/wire/thrift/index.ts";
import { readPause, readProblem } from "../../cluster-state/index.ts";
import { type NimbusContext, nowSecs } from "../nimbus-context.ts";
import { computeTopologyResources } from "../resources.ts";
import { formatSlotName, getPort } from "../stats/executor-heartbeats.ts";
import { readTopologyBases } from "../topology-names.ts";
import { countReplicas, optionalField } from "./topology-view.ts";

export async function buildClusterSummary(context: NimbusContext): Promise<ClusterSummary> {
  const [supervisors, topologies, nimbuses] = await Promise.all([
    context.state.getSupervisorInfos(),
    listTopologySummaries(context),
    listNimbusSummaries(context),
  ]);
  return {
    supervisors: [...supervisors].map((each) => buildSupervisorSummary(context, ...each)),
    topologies,
    nimbuses,
  };
}

export async function listTopologySummaries(context: NimbusContext): Promise<TopologySummary[]> {
  const bases = await readTopologyBases(context.state);
  return Promise.all([...bases].map(([id, base]) => buildTopologySummary(context, id, base)));
}

export async function buildTopologySummary(
  context: NimbusContext,
  id: string,
  base: StormBase,
): Promise<TopologySummary> {
  const { state, store, conf, scheduling } = context;
  const [assignment, stored, replication_count] = await Promise.all([
    state.getAssignment(id),
    store.read(id),
    countReplicas(context, id),
  ]);
  const executors = assignment?.executor_node_port ?? [];
  const merged = { ...conf.values, ...stored?.conf };
  return {
    id,
    name: base.name,
    num_tasks: executors.reduce((sum, [[first = 0, last = 0]]) => sum + last - first + 1, 0),
    num_executors: executors.length,
    num_workers: new Set(executors.map(([, slot]) => formatSlotName(slot.node, getPort(slot)))).size,
    uptime_secs: nowSecs(context) - (base.launch_time_secs ?? nowSecs(context)),
    status: base.status,
    replication_count,
    ...optionalField("storm_version", stored?.topology.storm_version),
    ...optionalField("topology_version", base.topology_version),
    ...scheduling.getStatus(id),
    ...optionalField("owner", base.owner),
    ...(stored === null ? {} : computeTopologyResources(merged, stored.topology, base, assignment)),
  };
}

export function buildSupervisorSummary(
  { scheduler }: NimbusContext,
  id: string,
  info: SupervisorInfo,
): SupervisorSummary {
  return {
    host: info.hostname,
    uptime_secs: info.uptime_secs ?? 0,
    num_workers: info.meta?.length ?? 0,
    num_used_workers: info.used_ports?.length ?? 0,
    supervisor_id: id,
    version: info.version ?? "VERSION_NOT_PROVIDED",
    blacklisted: scheduler.isBlacklisted(id),
    ...optionalField("problem", readProblem(info)?.en),
    ...optionalField("problem_zh", readProblem(info)?.zh),
    ...optionalField("pause", readPause(info)),
    ...optionalField("total_resources", info.resources_map),
  };
}

/** Returns all nimbuses with their uptimes, and marks the leader. */
export async function listNimbusSummaries(context: NimbusContext): Promise<NimbusSummary[]> {
  const [nimbuses, leader] = await Promise.all([context.state.listNimbuses(), context.leader.findLeader()]);
  return nimbuses.map((each) => ({
    ...each,
    uptime_secs: Math.max(0, nowSecs(context) - each.uptime_secs),
    isLeader: each.host === leader?.host && each.port === leader.port,
  }));
}

/** If `owner` is given, returns only that owner's summary. */
export async function listOwnerSummaries(
  context: NimbusContext,
  owner: string | undefined,
): Promise<OwnerResourceSummary[]> {
  const owned = new Map<string, TopologySummary[]>(owner === undefined ? [] : [[owner, []]]);
  for (const summary of await listTopologySummaries(context)) {
    const of = summary.owner ?? "";
    if (owner === undefined || of === owner) owned.set(of, [...(owned.get(of) ?? []), summary]);
  }
  return [...owned].map(([name, topologies]) => buildOwnerSummary(name, topologies));
}

function buildOwnerSummary(owner: string, topologies: readonly TopologySummary[]): OwnerResourceSummary {
  const sum = (of: (summary: TopologySummary) => number | undefined) =>
    topologies.reduce((total, summary) => total + (of(summary) ?? 0), 0);
  const requested_on_heap_memory = sum((each) => each.requested_memonheap);
  const requested_off_heap_memory = sum((each) => each.requested_memoffheap);
  const assigned_on_heap_memory = sum((each) => each.assigned_memonheap);
  const assigned_off_heap_memory = sum((each) => each.assigned_memoffheap);
  return {
    owner,
    total_topologies: topologies.length,
    total_executors: sum((each) => each.num_executors),
    total_workers: sum((each) => each.num_workers),
    total_tasks: sum((each) => each.num_tasks),
    memory_usage: assigned_on_heap_memory + assigned_off_heap_memory,
    cpu_usage: sum((each) => each.assigned_cpu),
    requested_on_heap_memory,
    requested_off_heap_memory,
    requested_total_memory: requested_on_heap_memory + requested_off_heap_memory,
    requested_cpu: sum((each) => each.requested_cpu),
    assigned_on_heap_memory,
    assigned_off_heap_memory,
  };
}
