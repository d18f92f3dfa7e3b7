/**
 * Reads the input of a scheduling round: topologies, their code and assignments, supervisors, and executor liveness.
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import type { Assignment, StormBase, SupervisorInfo } from "../../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import { type ClusterState, cacheOnly, canRunJava, readProblem } from "../../cluster-state/index.ts";
import { javaStartSecs, type StormConf } from "../../conf/index.ts";
import type { ClusterSnapshot, ExistingWorker, SupervisorDetails, TopologyDetails } from "../../scheduler/index.ts";
import { topologyHostKey } from "../../topology/index.ts";
import { getConfNumber } from "../conf-values.ts";
import type { HeartbeatCache, LivenessRules } from "../heartbeats.ts";
import type { NimbusSettings } from "../settings.ts";
import { formatSlotName, getPort } from "../stats/executor-heartbeats.ts";
import { computeExecutors, type Executor } from "../system-topology.ts";
import type { StoredTopology, TopologyStore } from "../topology-store.ts";
import { getTopologyShape, type TopologyShape } from "./topology-shape.ts";

export interface TopologyEntry {
  readonly id: string;
  readonly base: StormBase;
  readonly shape: TopologyShape;
  readonly executors: readonly Executor[];
  readonly assignment: Assignment | null;
}

export type ClusterView = Awaited<ReturnType<typeof readView>>;

export interface ViewSources {
  readonly runtime: Runtime;
  readonly conf: StormConf;
  readonly state: ClusterState;
  readonly store: TopologyStore;
}

export async function readView({ runtime, conf, state, store }: ViewSources) {
  // Read assignments before StormBases, so that an assignment without a base proves that the topology was removed.
  const assignments = await state.getAssignments(cacheOnly);
  const [bases, supervisors] = await Promise.all([state.getStormBases(cacheOnly), state.getSupervisorInfos(cacheOnly)]);
  const topologies: TopologyEntry[] = [];
  const untouchable = new Set<string>();
  for (const [id, base] of bases) {
    const assignment = assignments.get(id) ?? null;
    const stored = base === null ? null : await readStored(runtime, store, id);
    if (base === null || stored === null) {
      for (const [, slot] of assignment?.executor_node_port ?? [])
        untouchable.add(formatSlotName(slot.node, getPort(slot)));
      continue;
    }
    const shape = getTopologyShape(stored, conf.values);
    const executors = computeExecutors(base.component_executors ?? new Map(), shape.tasks);
    topologies.push({ id, base, shape, executors, assignment });
  }
  // An unreadable znode is not treated as an orphaned assignment, because another client must have written it.
  const orphans = [...assignments].flatMap(([id, assignment]) => (assignment === null || bases.has(id) ? [] : [id]));
  return {
    topologies,
    supervisors,
    /** The ids of topologies that have an assignment znode, readable or not. */
    assigned: new Set(assignments.keys()),
    /** Assignments whose topologies are gone. */
    orphans,
    /** Slots (`node:port`) of running topologies whose code or base cannot be read. */
    untouchable,
  };
}

async function readStored(runtime: Runtime, store: TopologyStore, id: string): Promise<StoredTopology | null> {
  try {
    const stored = await store.read(id);
    if (stored === null)
      runtime.log.warn(`The code of ${id} is missing on this nimbus; keeping its current assignment`);
    return stored;
  } catch (error) {
    runtime.log.error(`The code of ${id} cannot be read; keeping its current assignment: ${getErrorMessage(error)}`);
    return null;
  }
}

/** Returns the heartbeat timeouts for a topology's executors. The topology can only lengthen the cluster's timeout. */
export function getLivenessRules(
  { conf, isJava }: Pick<TopologyShape, "conf" | "isJava">,
  { taskTimeoutSecs, taskLaunchSecs }: Pick<NimbusSettings, "taskTimeoutSecs" | "taskLaunchSecs">,
): LivenessRules {
  const timeoutSecs = Math.max(getConfNumber(conf, "topology.worker.timeout.secs", 0), taskTimeoutSecs);
  return { timeoutSecs, launchSecs: Math.max(taskLaunchSecs, timeoutSecs, isJava ? javaStartSecs : 0) };
}

/** `scratch` is the id of a topology that releases its slots and is rescheduled from scratch. */
export function buildSnapshot(
  view: ClusterView,
  heartbeats: HeartbeatCache,
  rules: (topology: TopologyEntry) => LivenessRules,
  scratch: string | null,
): ClusterSnapshot {
  const assignments = new Map<string, readonly ExistingWorker[]>();
  const deadExecutors = new Map<string, readonly Executor[]>();
  const launching = new Map([...view.supervisors].filter(([, info]) => readProblem(info) === undefined));
  for (const topology of view.topologies) {
    const { id, assignment, executors } = topology;
    if (assignment === null || id === scratch) continue;
    const workers = listWorkers(assignment);
    assignments.set(id, workers);
    const alive = new Set(heartbeats.findAlive(id, executors, assignment, rules(topology), launching).map(String));
    for (const { slot, executors: placed } of workers)
      if (isGivenUp(launching.get(slot.node), slot.port)) for (const executor of placed) alive.delete(String(executor));
    const dead = executors.filter((executor) => !alive.has(String(executor)));
    if (dead.length > 0) deadExecutors.set(id, dead);
  }
  const withoutJava = new Set([...view.supervisors].flatMap(([id, info]) => (canRunJava(info) ? [] : [id])));
  const usedPorts = new Map([...view.supervisors].map(([id, info]) => [id, info.used_ports ?? []]));
  return {
    supervisors: [...view.supervisors].map(([id, info]) => toSupervisorDetails(id, info, view.untouchable)),
    topologies: view.topologies.map((topology) => ({
      ...toTopologyDetails(topology),
      ...findClosedNodes(topology.shape, view.supervisors, withoutJava),
      // A new Java topology avoids ports that still have a worker, because a Java worker takes four seconds to exit.
      ...(topology.shape.isJava && topology.assignment === null ? { avoidedPorts: usedPorts } : {}),
    })),
    assignments,
    deadExecutors,
  };
}

/** Returns true if the supervisor no longer offers the port and has no worker on it, so that none will start there. */
function isGivenUp(info: SupervisorInfo | undefined, port: number): boolean {
  return info?.meta !== undefined && !info.meta.includes(port) && info.used_ports?.includes(port) !== true;
}

/** Returns the nodes that a topology cannot use, for lack of Java or because of `storm-lab.topology.host`. */
function findClosedNodes(
  { conf, isJava }: TopologyShape,
  supervisors: ReadonlyMap<string, SupervisorInfo>,
  withoutJava: ReadonlySet<string>,
): Pick<TopologyDetails, "closedNodes"> {
  const host = conf[topologyHostKey];
  if (typeof host !== "string") return isJava ? { closedNodes: withoutJava } : {};
  const closed = [...supervisors].filter(([id, info]) => info.hostname !== host || (isJava && withoutJava.has(id)));
  return { closedNodes: new Set(closed.map(([id]) => id)) };
}

/** Returns the workers of an assignment, each with its executors. */
export function listWorkers(assignment: Assignment): ExistingWorker[] {
  const bySlot = new Map<string, { readonly slot: ExistingWorker["slot"]; readonly executors: Executor[] }>();
  for (const [[first = 0, last = 0], info] of assignment.executor_node_port) {
    const slot = { node: info.node, port: getPort(info) };
    const name = formatSlotName(slot.node, slot.port);
    const worker = bySlot.get(name) ?? { slot, executors: [] };
    worker.executors.push([first, last]);
    bySlot.set(name, worker);
  }
  return [...bySlot.values()];
}

function toSupervisorDetails(id: string, info: SupervisorInfo, untouchable: ReadonlySet<string>): SupervisorDetails {
  return {
    id,
    host: info.hostname,
    ports: (info.meta ?? []).filter((port) => !untouchable.has(formatSlotName(id, port))),
    resources: Object.fromEntries(info.resources_map ?? []),
  };
}

function toTopologyDetails({ id, base, shape, executors }: TopologyEntry): TopologyDetails {
  const { conf, tasks, components, sharedMemory } = shape;
  const byComponent = Map.groupBy(executors, ([first]) => tasks.get(first) ?? "");
  return {
    id,
    name: base.name,
    owner: base.owner ?? "",
    numWorkers: base.num_workers,
    conf,
    launchTimeSecs: base.launch_time_secs ?? 0,
    components: components.map((component) => ({ ...component, executors: byComponent.get(component.id) ?? [] })),
    ...(sharedMemory === undefined ? {} : { sharedMemory }),
  };
}
