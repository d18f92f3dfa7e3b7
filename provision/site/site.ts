/**
 * The site of a cluster: the machines that its nodes are on, and what can be done there.
 * One kind has all nodes as processes of this machine, the other has them on hosts.
 * `createSite` chooses, so nothing else needs to know where a cluster lives.
 */

import type { NetworkFault, Signal } from "../../src/runtime/index.ts";
import type { ServiceClient } from "../../src/services/servers.ts";
import type { ProbeRequest, ProbeResponse } from "../../src/storm/topology/index.ts";
import type { ApacheSoftware } from "../../src/tools/index.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import type { ClusterLayout, Node, Role } from "../cluster/layout.ts";
import type { Plan, PlanStep } from "../plan/actions.ts";
import type { RunOptions, RunResult, UserTerminal } from "./host.ts";

export interface Site {
  /** Apache's programs that this machine must have so that the cluster can run. */
  readonly software: readonly ApacheSoftware[];
  /**
   * The Java that the nodes run. `local`: this machine's. `image`: a copy of that.
   * `host`: each host's own, which it may lack.
   */
  readonly javaSource: "local" | "image" | "host";
  /** True means that the nodes read Apache's programs where this machine has downloaded them. */
  readonly sharesDownloads: boolean;
  /** True means that `up` copies storm-lab to the nodes, so they may have another version than this process. */
  readonly installsProgram: boolean;
  /** True means that firewalls can partition the nodes, whatever programs run there. */
  readonly hasFirewalls: boolean;
  /**
   * The cluster's layout if this process can read its nodes' files, pid files and ports itself.
   * Null means that only the nodes can.
   */
  readonly localLayout: ClusterLayout | null;
  /** Plans what brings the cluster to the state in its file, and changes nothing. `clusterFile`: the file's text. */
  planUp(clusterFile: string, options?: PlanUpOptions): Promise<PreparedUp>;
  /** Plans only the files on this machine. */
  planFiles(clusterFile: string): Promise<Plan>;
  /** Carries the plan out, and waits until the cluster works. */
  applyUp(prepared: PreparedUp, options: ApplyUpOptions): Promise<void>;
  /** Waits until a cluster that needs no change works, with all its ZooKeeper servers. Rejects with SL-UP-DEADLINE. */
  verify(interrupted: AbortSignal): Promise<void>;
  /** Plans to remove the cluster, or only to stop it. */
  planDown(keepData: boolean): Promise<Plan>;
  applyDown(plan: Plan, options: ApplyDownOptions): Promise<void>;
  /** Returns the daemons in the order of their start, and after each supervisor its workers. */
  list(): Promise<ProcessRow[]>;
  /** Returns the processes that can hold ports of this machine. It contacts no other machine. */
  listPortHolders(): Promise<ProcessRow[]>;
  /**
   * Rejects with SL-PORT-BUSY if `desired` needs a further port that is taken.
   * Nodes on other machines check when their daemons start.
   */
  requireNewPorts(desired: ClusterLayout): Promise<void>;
  /**
   * Runs the doctor on each node's own machine. An unreachable one has its error as the answer.
   * `withFiles`: for a report.
   */
  examineNodes(withFiles: boolean): Promise<{ readonly host: string; readonly answer: unknown }[]>;
  /** Looks at databases and files on the node with this address. Rejects when that cannot be reached. */
  probeData(address: string, request: ProbeRequest): Promise<ProbeResponse>;
  /**
   * Returns what each living worker of a topology has published. It needs neither nimbus nor a supervisor.
   * Rejects when a node with slots cannot be reached.
   */
  readResults(topologyId: string): Promise<WorkerReport[]>;
  /** Gives access to Kafka, Redis and MySQL on node1. It connects only when they are used. */
  openServices(): Promise<ServiceClient>;
  /** Starts the stopped daemons among `rows`, and returns their ids. Supervisors start their workers themselves. */
  start(rows: readonly ProcessRow[]): Promise<string[]>;
  /** Ends processes in good order, and returns their ids. Data is kept. */
  stop(rows: readonly ProcessRow[]): Promise<string[]>;
  /** SIGSTOP freezes a process: it keeps its connections and answers nobody, like a machine that hangs. */
  signal(rows: readonly ProcessRow[], signal: Signal): Promise<string[]>;
  /** Makes these the only faults on the network between the nodes. Returns the nodes whose firewalls cut, too. */
  setFaults(faults: readonly NetworkFault[]): Promise<ReadonlySet<string>>;
  /** Removes from the nodes what only the old engine can read. Logs stay. Nothing of the cluster may run. */
  changeEngine(engine: ClusterSpec["engine"]): Promise<void>;
  /** Gives access to the files on a node's machine. Rejects when that cannot be reached. */
  openFiles(node: Node): Promise<NodeFiles>;
  /**
   * Lets a person work on a node. `line`: a command; null: a shell. Returns the exit code.
   * Null means that it was ended by a signal, or lost.
   */
  runOnNode(node: Node, line: string | null, options: WorkOptions): Promise<number | null>;
  /**
   * Runs a storm-lab command on every host, which acts on the host's own node.
   * Null means that all nodes are here, so the command is for this process. Rejects when no host can be reached.
   */
  runOnHosts(argv: readonly string[], options: Pick<RunOptions, "onLine" | "signal">): Promise<HostsRunResult | null>;
}

/** The paths are absolute. */
export interface NodeFiles {
  has(path: string): Promise<boolean>;
  read(path: string): Promise<Uint8Array>;
  /** Makes the folder, and writes the file whole or not at all. */
  write(path: string, bytes: Uint8Array): Promise<void>;
}

export interface PlanUpOptions {
  /**
   * True means that the daemons and workers of this machine restart with this program.
   * On hosts that happens anyway when it is needed.
   */
  readonly upgrade?: boolean;
  /** The nodes that cannot be reached, and get no part of the plan. Default: none. */
  readonly lostNodes?: readonly string[];
}

export interface PreparedUp {
  readonly layout: ClusterLayout;
  readonly plan: Plan;
  /** Makes the missing machines of the plan, and plans again: only then the steps on them are known. */
  readonly withMachines?: (onMade: (node: string) => void) => Promise<PreparedUp>;
}

export interface ApplyUpOptions {
  readonly onStep: (step: PlanStep) => void;
  readonly interrupted: AbortSignal;
  /** True means that after a failure everything stays as it is. On hosts it always does. */
  readonly retain: boolean;
}

export interface ApplyDownOptions {
  readonly onStep: (step: PlanStep) => void;
  /** True means that unreachable hosts are no error; what they have stays there. */
  readonly forget?: boolean;
}

export interface ProcessRow {
  /** An id such as `nimbus1` or `worker node2:6700`. */
  readonly id: string;
  readonly role: Role | "worker";
  readonly node: string;
  /** `lost`: the host cannot be reached. */
  readonly state: "running" | "paused" | "stopped" | "lost";
  /** It is stopped, and nobody has asked it to end in order. */
  readonly hasDied?: true;
  /** Null means that the process is stopped. */
  readonly pid: number | null;
  readonly ports: readonly number[];
  /** Only for workers. */
  readonly topology: string | null;
  /** The worker is a Java process. */
  readonly isJava?: true;
}

/** What the tasks of one worker have published. */
export interface WorkerReport {
  /** The values by the name under which they were published, one for each task. */
  readonly results: Readonly<Record<string, readonly unknown[]>>;
  /** The exact counters of its tasks; nothing is sampled. */
  readonly tasks: readonly {
    readonly componentId: string;
    readonly kind: "spout" | "bolt";
    readonly taskId: number;
    readonly emitted: number;
    readonly emittedByStream: Readonly<Record<string, number>>;
    readonly executed: number;
    readonly acked: number;
    readonly failed: number;
    /** For a bolt: the acked tuples that belonged to a tuple tree. */
    readonly trackedAcks?: number;
    /** How many tuples a bolt has anchored to a tuple that it had acked or failed before. Their loss fails no tree. */
    readonly emitsAfterAck?: number;
    /** For a spout: tuples that are neither acked nor failed. */
    readonly pending: number;
  }[];
}

export interface WorkOptions {
  /** Used for a shell. */
  readonly terminal: UserTerminal;
  /** Used for a command, like the next two. On this machine it gets this process's own input and output instead. */
  readonly input?: RunOptions["input"];
  readonly onLine: (line: string) => void;
  readonly onError: (text: string) => void;
  readonly signal: AbortSignal;
}

export interface HostsRunResult {
  /** `host`: what people call the machine. */
  readonly ended: readonly (RunResult & { readonly host: string })[];
  /** Hosts that could not be asked, with the errors. */
  readonly lost: readonly { readonly host: string; readonly error: unknown }[];
}
