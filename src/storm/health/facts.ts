/** The cluster facts that the diagnosis is based on. A fact that could not be read is null or "unknown". */

import type { Hint } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { ClusterSummary, DRPCStatus, TopologyInfo, TopologySummary } from "../../platform/wire/thrift/index.ts";
import type { NetworkFault } from "../../runtime/index.ts";
import type { ServerMode } from "../../zookeeper/index.ts";
import { formatSlot } from "../client/slot-names.ts";
import type { Conf, LastingRecords, SqliteFileRecord } from "../topology/states.ts";
import type { HostSurvey } from "./host-survey.ts";
import type { Problem } from "./problem.ts";

/** A daemon that the cluster should have. */
export interface ExpectedDaemon {
  /** The id that `storm-lab ps` prints, such as `supervisor2`. */
  readonly id: string;
  /** Such as `supervisor` or `kafka`. */
  readonly role: string;
  /** The role's display name, such as `DRPC`. */
  readonly title: string;
  /** The node's name, such as `node3`, or the host name if storm-lab does not manage the daemon. */
  readonly node: string;
  /** The host name under which the node is registered with nimbus. */
  readonly host: string;
  /** For a supervisor that storm-lab has started: the ports of its slots. */
  readonly slotPorts?: readonly number[];
  /** The address at which to probe the daemon, or null if it is not probed directly. */
  readonly address: { readonly host: string; readonly port: number } | null;
  /** True if storm-lab's commands can start it. */
  readonly isManaged: boolean;
  /** The `host:port` of a user-managed service. It is probed from a node, with the credentials in cluster.yaml. */
  readonly externalAddress?: string;
  /**
   * How a connection to `address` has just failed. `unreachable`: it didn't get there, so the daemon isn't probed
   * again. `refused`: the host answered, so the fault isn't in the observer's network.
   */
  readonly connectFailure?: "unreachable" | "refused" | undefined;
}

/** `lost`: its host cannot be reached. `unknown`: the observer has no access to the processes of that host. */
export type ProcessState = "running" | "paused" | "stopped" | "lost" | "unknown";

export interface ProcessFacts {
  readonly id: string;
  /** The host name under which the process's node is registered with nimbus. */
  readonly host: string;
  readonly state: ProcessState;
  /** Why the state is `lost`. */
  readonly error?: { readonly what: Text; readonly why: Text; readonly hint: Hint } | undefined;
  /** Set if the process is running although its files were deleted. */
  readonly isOrphan?: true;
  /** Set for a worker if its node's storm.yaml has changed these keys since it read them. */
  readonly outdatedKeys?: readonly string[];
  /** Set only if the process is a worker. */
  readonly worker?: { readonly topologyId: string; readonly port: number; readonly isJava: boolean };
}

export interface DaemonFacts extends ExpectedDaemon {
  readonly process: ProcessState;
  /** Whether the daemon responds or, for a supervisor, whether nimbus receives its heartbeats. Null if unknown. */
  readonly responds: boolean | null;
  /** The mode that a ZooKeeper server or nimbus reports. `looking` means that it knows of no leader. */
  readonly mode?: ServerMode | "standby";
  /** The status of a DRPC server that has responded. Null for Apache Storm's server, which has none. */
  readonly drpc?: DRPCStatus | null;
}

export interface TopologyFacts {
  readonly summary: TopologySummary;
  /** Includes the newest error of each component, followed by its earlier ones if a subprocess has ended. */
  readonly info: TopologyInfo;
  /** Only the keys that the rules read, because a conf may hold passwords. */
  readonly conf: Conf;
  /** The readable names of components, by id. A component without an entry is shown by its id. */
  readonly names: ReadonlyMap<string, string>;
  /** The ids of the bolts that hold their tuples on purpose, until a window has passed. */
  readonly windowedBolts: readonly string[];
  /** The ids of the bolts that receive ticks, and so may hold their tuples until the next one. */
  readonly tickedBolts: readonly string[];
  /** The ids of the built-in spouts, whose tuples wait for slow bolts on storm-lab's engine. Default: none. */
  readonly builtInSpouts?: readonly string[];
  /** The blobs that the topology needs and nimbus does not have: code, library jars and `topology.blobstore.map`. */
  readonly missingBlobs: readonly string[];
  /** The DRPC functions that its spouts serve. They are looked up only if the cluster has a DRPC server. */
  readonly drpcFunctions?: readonly string[];
  /** Null if ZooKeeper did not respond. */
  readonly lasting: LastingRecords | null;
}

/** Says that a cluster was stopped because nobody had used it. */
export interface IdleStop {
  /** How long it had been idle, such as `2h`. */
  readonly limit: string;
  /** The time of the stop, in milliseconds since the epoch. */
  readonly atMs: number;
}

export interface HealthFacts {
  /** The observer's time, in seconds since the epoch. */
  readonly nowSecs: number;
  /** True if the observer runs on a cluster node, so that an unresponsive daemon can be considered down. */
  readonly isInside: boolean;
  readonly daemons: readonly DaemonFacts[];
  /** All processes of the hosts to which the observer has access. */
  readonly processes: readonly ProcessFacts[];
  /** Null if no nimbus returned a summary. */
  readonly summary: ClusterSummary | null;
  /** Omits any topology in the summary whose details nimbus did not return. */
  readonly topologies: readonly TopologyFacts[];
  /** The SQLite files of states. They are looked up only if a topology has no worker. */
  readonly stateFiles: readonly SqliteFileRecord[];
  /** The topologies whose code no nimbus has. The disks are searched only if there is no leader. */
  readonly lostCode: readonly { readonly id: string; readonly name: string }[];
  /** The `host:port` at which another cluster's nimbus responds instead of this cluster's. */
  readonly otherNimbus: string | null;
  /** Null if the cluster has no SSH hosts, or they were not surveyed. */
  readonly survey: HostSurvey | null;
  /** Full disks, out-of-memory kills and firewalls. Absent at the depth `quick`. */
  readonly machineProblems?: readonly Problem[];
  /** The partitions and delays that `storm-lab fault` has injected. Default: none. */
  readonly networkFaults?: readonly NetworkFault[];
  /** Set if the cluster was stopped for being idle, and has not been started since. */
  readonly idleStop?: IdleStop | null;
}

/** Returns true for a ZooKeeper server that serves clients. */
export function isServingClients({ role, mode }: DaemonFacts): boolean {
  return role === "zookeeper" && mode !== undefined && mode !== "looking";
}

/** Returns true if the daemon's process is known not to work. */
export function isHalted({ process }: Pick<DaemonFacts, "process">): boolean {
  return process === "stopped" || process === "paused";
}

export function hasLeader(summary: ClusterSummary | null): boolean {
  return summary?.nimbuses.some(({ isLeader }) => isLeader) === true;
}

/** Detects Apache's nimbus by the absence of a timestamp, which only storm-lab's nimbus sends. */
export function isFromApacheNimbus(info: TopologyInfo): boolean {
  return info.now_secs === undefined;
}

/** Returns the name that users see for a slot that nimbus knows as `host:port`. */
export function nameSlot({ daemons }: Pick<HealthFacts, "daemons">, slot: string): string {
  const nodes = daemons.flatMap(({ node: name, host: address, slotPorts }) =>
    slotPorts === undefined ? [] : [{ name, address, slotPorts }],
  );
  const colon = slot.lastIndexOf(":");
  return formatSlot(nodes, { host: slot.slice(0, colon), port: Number(slot.slice(colon + 1)) });
}
