/** The facts about a cluster from which its problems follow. A fact that could not be read is null or "unknown". */
import type { ClusterSummary, TopologyInfo, TopologySummary } from "../../platform/wire/thrift/index.ts";
import type { ServerMode } from "../../zookeeper/index.ts";
import type { Conf, LastingRecords, SqliteFileRecord } from "../topology/states.ts";

/** A daemon that the cluster should have. */
export interface ExpectedDaemon {
  /** Such as `supervisor2`, as `storm-lab ps` prints it. */
  readonly id: string;
  /** Such as `supervisor` or `kafka`. */
  readonly role: string;
  /** The role's name for people, such as `DRPC`. */
  readonly title: string;
  /** Such as `node3`. A daemon that storm-lab does not manage has its host here. */
  readonly node: string;
  /** The name by which nimbus knows the node. */
  readonly host: string;
  /** Where this machine asks the daemon. Null means that it is not asked directly. */
  readonly address: { readonly host: string; readonly port: number } | null;
  /** True means that storm-lab's commands can start it. */
  readonly isManaged: boolean;
  /** The `host:port` of a service that the user runs. A node asks it, with the login from cluster.yaml. */
  readonly externalAddress?: string;
}

/** `lost`: its host cannot be reached. `unknown`: the observer has no access to the processes of that host. */
export type ProcessState = "running" | "paused" | "stopped" | "lost" | "unknown";

export interface ProcessFacts {
  readonly id: string;
  /** The name by which nimbus knows the process's node. */
  readonly host: string;
  readonly state: ProcessState;
  /** Present for a worker. */
  readonly worker?: { readonly topologyId: string; readonly port: number; readonly isJava: boolean };
}

export interface DaemonFacts extends ExpectedDaemon {
  readonly process: ProcessState;
  /** For a supervisor: whether nimbus gets its heartbeats. Null means that it could not be asked. */
  readonly responds: boolean | null;
  /** The answer of a ZooKeeper server or a nimbus. `looking`: it knows no leader. */
  readonly mode?: ServerMode | "standby";
  /** For a DRPC server: the functions whose calls no topology fetches, with the longest wait of each. */
  readonly waitingCalls?: readonly { readonly name: string; readonly seconds: number }[];
}

export interface TopologyFacts {
  readonly summary: TopologySummary;
  /** With the newest error of each component. */
  readonly info: TopologyInfo;
  /** Only the keys that the rules read, since a conf may hold passwords. */
  readonly conf: Conf;
  /** The readable names of components, by id. An id that is missing is its own name. */
  readonly names: ReadonlyMap<string, string>;
  /** The ids of the bolts that hold their tuples on purpose, until a window has passed. */
  readonly windowedBolts: readonly string[];
  /** The keys of `topology.blobstore.map` that nimbus does not have. */
  readonly missingBlobs: readonly string[];
  /** Null means that ZooKeeper has not answered. */
  readonly lasting: LastingRecords | null;
}

export interface HealthFacts {
  /** The observer's time, since 1970. */
  readonly nowSecs: number;
  /** True means that the observer runs on a node. A daemon that does not answer it does not serve the cluster. */
  readonly isInside: boolean;
  readonly daemons: readonly DaemonFacts[];
  /** All processes of the hosts to which the observer has access. */
  readonly processes: readonly ProcessFacts[];
  /** Null means that no nimbus has given one. */
  readonly summary: ClusterSummary | null;
  /** A topology of the summary is missing here if nimbus has not described it. */
  readonly topologies: readonly TopologyFacts[];
  /** The files of states. They are read only if a topology has no worker. */
  readonly stateFiles: readonly SqliteFileRecord[];
  /** The topologies whose code no nimbus has. The disks are searched only if no nimbus leads. */
  readonly lostCode: readonly { readonly id: string; readonly name: string }[];
  /** The `host:port` at which the nimbus of another cluster answers in place of this cluster's. */
  readonly otherNimbus: string | null;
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

/** Only storm-lab's nimbus sends its time. */
export function isFromApacheNimbus(info: TopologyInfo): boolean {
  return info.now_secs === undefined;
}
