/** Collects the data needed for responses about one topology. Source: Nimbus.getCommonTopoInfo of Storm 2.8. */
import {
  type Assignment,
  isJavaTopology,
  type StormBase,
  type StormTopology,
} from "../../../platform/wire/thrift/index.ts";
import type { ConfObject } from "../conf-values.ts";
import { type NimbusContext, nowSecs } from "../nimbus-context.ts";
import { computeTopologyResources, type TopologyResources } from "../resources.ts";
import type { SchedulingFields } from "../scheduling/scheduling.ts";
import {
  type ExecutorHeartbeat,
  type ExecutorLocation,
  listExecutorLocations,
  readExecutorHeartbeats,
} from "../stats/executor-heartbeats.ts";
import { buildSystemTopology, mapTasksToComponents } from "../system-topology.ts";
import { notAliveError } from "../topology-names.ts";
import { requireStored } from "./topology-calls.ts";

export interface TopologyView {
  readonly id: string;
  readonly name: string;
  readonly base: StormBase;
  /** The cluster's conf, overridden by the topology's. */
  readonly conf: ConfObject;
  /** The topology with the system's components. */
  readonly topology: StormTopology;
  readonly isJava: boolean;
  /** The component of each task. */
  readonly components: ReadonlyMap<number, string>;
  readonly assignment: Assignment | null;
  readonly locations: readonly ExecutorLocation[];
  readonly heartbeats: readonly ExecutorHeartbeat[];
  readonly uptimeSecs: number;
  readonly schedStatus: SchedulingFields;
  readonly replication: number;
  readonly resources: TopologyResources;
}

/** Throws NotAliveException. */
export async function readTopologyView(context: NimbusContext, id: string): Promise<TopologyView> {
  const { state, conf: cluster } = context;
  const [{ conf: own, topology }, base, assignment] = await Promise.all([
    requireStored(context, id),
    state.getStormBase(id),
    state.getAssignment(id),
  ]);
  if (base === null) throw notAliveError(id);
  const conf: ConfObject = { ...cluster.values, ...own };
  const components = mapTasksToComponents(conf, topology);
  const locations = listExecutorLocations(assignment, components);
  return {
    id,
    name: base.name,
    base,
    conf,
    topology: buildSystemTopology(conf, topology),
    isJava: isJavaTopology(topology),
    components,
    assignment,
    locations,
    heartbeats: await dropAbandoned(context, id, await readExecutorHeartbeats(state, id, locations)),
    uptimeSecs: nowSecs(context) - (base.launch_time_secs ?? nowSecs(context)),
    schedStatus: context.scheduling.getStatus(id),
    replication: await countReplicas(context, id),
    resources: computeTopologyResources(conf, topology, base, assignment),
  };
}

/**
 * A supervisor removes a dead worker's statistics. Those on a node that has died before this nimbus became the leader
 * stay in ZooKeeper, and must not pass for current while nimbus gives the node time to start.
 */
async function dropAbandoned(
  { state, heartbeats }: NimbusContext,
  id: string,
  stored: readonly ExecutorHeartbeat[],
): Promise<readonly ExecutorHeartbeat[]> {
  const isHeard = ({ executor }: ExecutorHeartbeat) => heartbeats.hasHeardFrom(id, executor);
  if (stored.every(isHeard)) return stored;
  const nodes = await state.listSupervisorIds();
  return stored.filter((each) => isHeard(each) || nodes.includes(each.node));
}

/** The number of nimbuses that have the topology's code. */
export async function countReplicas({ state }: Pick<NimbusContext, "state">, id: string): Promise<number> {
  return (await state.listBlobHolders(`${id}-stormcode.ser`)).length;
}

/** Omits an optional field without a value. */
export function optionalField<K extends string, V>(key: K, value: V | undefined): { readonly [P in K]?: V } {
  return value === undefined ? {} : ({ [key]: value } as { readonly [P in K]?: V });
}
