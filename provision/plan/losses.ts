/**
 * Finds the topologies, positions and states that a plan would lose or leave behind (docs/design/state.md).
 * This code is pure.
 */

import { getComponentConf, listJavaMemoryStates, type StormTopology } from "../../src/platform/wire/thrift/index.ts";
import type { Service } from "../../src/services/index.ts";
import { nameComponentSpecs } from "../../src/storm/topology/component-names.ts";
import {
  type Conf,
  formatSqliteFile,
  getStateKind,
  isInMemory,
  type SqliteFileRecord,
} from "../../src/storm/topology/states.ts";
import { toInternalLayout } from "../cluster/compute-layout.ts";
import { type ClusterLayout, getFolderOnNode, listNodesWithRole } from "../cluster/layout.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { isWorkerStop, listSteps, type Plan } from "./actions.ts";
import type { FileLoss, Loss } from "./loss.ts";
import { listUsedServices } from "./service-losses.ts";

/** The states stored in a cluster. Hosts are identified by the names that nimbus uses. */
export interface StateFacts {
  /** The topologies, excluding killed ones. */
  readonly topologies: readonly TopologyStates[];
  /** The SQLite files recorded in ZooKeeper, or null if ZooKeeper does not respond. */
  readonly files: readonly SqliteFileRecord[] | null;
}

export interface TopologyStates extends KeptComponents {
  readonly id: string;
  readonly name: string;
  /** True means that the topology's components could not be read, so their lists are empty. Default: false. */
  readonly isUnknown?: boolean;
  /** True if nimbus responds, so that the topology can be drained. Default: false. */
  readonly canDrain?: boolean;
  /** The slots of the topology's workers. */
  readonly slots: readonly { readonly host: string; readonly port: number }[];
}

/** The display names of a topology's components, grouped by the kind of state that they keep. */
interface KeptComponents {
  readonly inMemory: readonly string[];
  readonly withPosition: readonly string[];
  /** Present if the states in memory are Java's. */
  readonly isJava?: true;
  /** The services that the components use. Absent if they could not be read. */
  readonly services?: readonly Service[];
}

export interface ClusterChange {
  readonly plan: Plan;
  readonly before: ClusterLayout;
  /** The layout after the change, or null if the cluster is removed. A stopped cluster keeps its layout. */
  readonly after: ClusterLayout | null;
}

/** Lists the stateful components, using the topology's `conf`. Of Java's, it lists only those that Kafka feeds. */
export function listKeptComponents(topology: StormTopology, conf: Conf): KeptComponents {
  const components = [...topology.spouts, ...topology.bolts].map(([id, { common }]) => ({
    id,
    conf: { ...conf, ...getComponentConf({ common }) },
  }));
  const names = nameComponentSpecs(components);
  const listNames = (test: (conf: Conf) => boolean) =>
    components.filter((each) => test(each.conf)).map(({ id }) => names.getName(id));
  const inJava = listJavaMemoryStates(topology, conf);
  return {
    ...(inJava.length > 0 && { isJava: true }),
    services: listUsedServices(components.map((each) => each.conf)),
    inMemory: [...listNames(isInMemory), ...inJava],
    withPosition: listNames((each) => getStateKind(each) === "position" || getStateKind(each) === "database"),
  };
}

export function findLosses(facts: StateFacts, change: ClusterChange): Loss[] {
  const ofTopologies = facts.topologies.flatMap((topology) => findTopologyLosses(topology, change));
  if (facts.files === null) return [...ofTopologies, ...findUnknownMachines(change)];
  const ofFiles = facts.files.flatMap((file): Loss[] => {
    const outcome = findFileOutcome(file, change);
    if (outcome === null) return [];
    const topology = facts.topologies.find(({ id }) => id === file.topologyId)?.name ?? null;
    return [{ kind: "file", outcome, topology, key: file.key, path: getPath(file, change.before), host: file.host }];
  });
  return [...ofTopologies, ...ofFiles];
}

/**
 * Lists the machines that the change removes or abandons, as possible losses. Without ZooKeeper's records, any of them
 * may hold a state file, even a machine that no longer has a supervisor.
 */
function findUnknownMachines(change: ClusterChange): Loss[] {
  const { before, after } = change;
  return toInternalLayout(before).nodes.flatMap(({ address: name }): Loss[] => {
    const isRemoved = !hasHost(after, name) || listReplacedHosts(change).includes(name);
    if (getTraits(before.spec).createsMachines && isRemoved)
      return [{ kind: "unknown", location: "container", name, topology: null }];
    return isLeft(name, change) ? [{ kind: "unknown", location: "host", name, topology: null }] : [];
  });
}

function findTopologyLosses(states: TopologyStates, change: ClusterChange): Loss[] {
  const { name: topology, withPosition } = states;
  const ends = leavesZooKeeper(change);
  const losses: Loss[] = [];
  if (ends) losses.push({ kind: "topology", topology });
  // `down` does not delete positions from an external ZooKeeper.
  const keepsPositions = change.after === null && change.before.spec.zookeeper.existing.length > 0;
  if (ends && !keepsPositions && withPosition.length > 0)
    losses.push({ kind: "position", topology, components: withPosition });
  if (!ends && !stopsWorker(states, change)) return losses;
  if (states.isUnknown === true) losses.push({ kind: "unknown", location: "workers", name: topology, topology: null });
  return [...losses, ...listMemoryLoss(topology, states, states.canDrain === true && !ends)];
}

/** Returns the loss of the topology's states in memory, if it has any. A drain saves them, except in Java. */
export function listMemoryLoss(topology: string, { inMemory, isJava }: KeptComponents, isDrained: boolean): Loss[] {
  return inMemory.length === 0 || (isDrained && !isJava)
    ? []
    : [{ kind: "memory", topology, components: inMemory, ...(isJava && { isJava }) }];
}

/** Returns true if the cluster is removed, or switches to another ensemble. */
function leavesZooKeeper({ before, after }: ClusterChange): boolean {
  if (after === null) return true;
  const former = before.spec.zookeeper.existing;
  const desired = after.spec.zookeeper.existing;
  return former.length + desired.length > 0 && !former.some((server) => desired.includes(server));
}

/** Returns true if any worker of the topology stops, because nimbus may then reassign and restart the other workers. */
export function stopsWorker({ id, name, slots }: TopologyStates, change: ClusterChange): boolean {
  const isStopped = listSteps(change.plan).some(({ action }) =>
    action.kind === "rebalance"
      ? (action.topologies?.includes(name) ?? true)
      : isWorkerStop(action) && action.process.topologyId === id,
  );
  const replaced = listReplacedHosts(change);
  const supervisors = listSupervisorNodes(change.after);
  const isKept = ({ host, port }: TopologyStates["slots"][number]) =>
    !replaced.includes(host) &&
    supervisors.some(({ address, slotPorts }) => address === host && slotPorts.includes(port));
  // The plan does not touch a supervisor that was started manually on another machine.
  return isStopped || slots.some((slot) => hasHost(change.before, slot.host) && !isKept(slot));
}

/** Returns what happens to the file, or null if the change does not affect it. */
function findFileOutcome(file: SqliteFileRecord, change: ClusterChange): FileLoss["outcome"] | null {
  if (file.isLost) return null;
  const { plan, before, after } = change;
  const { sharesMachine, createsMachines } = getTraits(before.spec);
  const path = getPath(file, before);
  const isRemoved = listSteps(plan).some(
    ({ node, action }) =>
      action.kind === "remove" && (node !== null || sharesMachine) && path.startsWith(`${action.path}/`),
  );
  if (isRemoved) return "deleted";
  if (createsMachines && !isMounted(path, before)) {
    if (!hasHost(before, file.host)) return null;
    if (!hasHost(after, file.host)) return "deleted";
    // Files outside storm-lab's folder are not in the volume, so even `down --keep-data` deletes them.
    const isReplaced = listReplacedHosts(change).includes(file.host) || isTakenDown(file.host, plan);
    if (isReplaced && !path.startsWith(`${getHome(before, file.host)}/`)) return "deleted";
  }
  if (after === null) return "kept";
  return isLeft(file.host, change) ? "left" : null;
}

/** Returns true if the cluster keeps running, but no longer has a supervisor on this host. */
function isLeft(host: string, { before, after }: ClusterChange): boolean {
  const hasSupervisor = (layout: ClusterLayout) => listSupervisorNodes(layout).some(({ address }) => address === host);
  return after !== null && !getTraits(before.spec).sharesMachine && hasSupervisor(before) && !hasSupervisor(after);
}

/** True means that the path is in a folder of this machine that the containers have mounted. */
function isMounted(path: string, { spec }: ClusterLayout): boolean {
  const targets = (spec.containers.mounts ?? []).map((mount) =>
    mount
      .replace(/\/*(:[a-zZ,]+)?$/, "")
      .split(":")
      .at(-1),
  );
  return targets.some((target) => path.startsWith(`${target}/`));
}

function isTakenDown(node: string, { actions }: Plan): boolean {
  return actions.some(
    (each) => each.kind === "hosts" && each.operation === "down" && each.parts.some(({ name }) => name === node),
  );
}

function hasHost(layout: ClusterLayout | null, host: string): boolean {
  return layout !== null && toInternalLayout(layout).nodes.some(({ address }) => address === host);
}

function listSupervisorNodes(layout: ClusterLayout | null): ClusterLayout["nodes"] {
  return layout === null ? [] : listNodesWithRole(toInternalLayout(layout), "supervisor");
}

/** Lists the containers that the plan replaces, by node name, which is also their host name in nimbus. */
function listReplacedHosts({ plan }: ClusterChange): (string | null)[] {
  return listSteps(plan).flatMap(({ node, action }) => (action.kind === "machine" && action.isReplaced ? [node] : []));
}

function getPath(file: SqliteFileRecord, layout: ClusterLayout): string {
  return formatSqliteFile(file, getHome(layout, file.host));
}

/** Returns storm-lab's folder on the node that nimbus knows as `host`. */
function getHome(layout: ClusterLayout, host: string): string {
  const number = toInternalLayout(layout).nodes.findIndex(({ address }) => address === host) + 1;
  const folder = getFolderOnNode(layout, number);
  return folder.slice(0, folder.lastIndexOf("/clusters/"));
}
