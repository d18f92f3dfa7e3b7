/** The input and output of a scheduler, as plain data with Storm's terminology. */

import type { SchedulingDetail } from "../../platform/i18n/storm-texts.ts";
import type { Conf } from "../topology/index.ts";

/** The first and the last task of an executor. */
export type Executor = readonly [first: number, last: number];

/** A place for one worker process. */
export interface Slot {
  /** A supervisor's id. */
  readonly node: string;
  readonly port: number;
}

export interface SupervisorDetails {
  readonly id: string;
  readonly host: string;
  /** `supervisor.slots.ports`. */
  readonly ports: readonly number[];
  /** The capacities, keyed by Storm's resource names, such as `memory.mb` and `cpu.pcore.percent`. */
  readonly resources: Readonly<Record<string, number>>;
}

export interface ComponentDetails {
  /** System components such as `__acker` are included, because they have executors. */
  readonly id: string;
  readonly kind: "spout" | "bolt";
  readonly executors: readonly Executor[];
  /** The upstream components. `shuffle` is true for a shuffle or localOrShuffle grouping. */
  readonly inputs: readonly { readonly componentId: string; readonly shuffle: boolean }[];
  /** The component's own conf, which holds its resource requests. */
  readonly conf: Conf;
  /** Names in `TopologyDetails.sharedMemory`. */
  readonly sharedMemory?: readonly string[];
}

/** Memory in MB that executors share: it counts once in each worker, or once on each node. */
export interface SharedMemory {
  readonly onHeap: number;
  readonly offHeapWorker: number;
  readonly offHeapNode: number;
}

export interface TopologyDetails {
  readonly id: string;
  readonly name: string;
  /** The user who submitted the topology. */
  readonly owner: string;
  readonly numWorkers: number;
  readonly components: readonly ComponentDetails[];
  /** The topology's conf with the cluster's defaults. */
  readonly conf: Conf;
  readonly launchTimeSecs: number;
  /** The nodes that cannot run the topology. */
  readonly closedNodes?: ReadonlySet<string>;
  /**
   * Ports to use only if their node has no other free port, by node. Only the default and even schedulers apply this.
   */
  readonly avoidedPorts?: ReadonlyMap<string, readonly number[]>;
  readonly sharedMemory?: Readonly<Record<string, SharedMemory>>;
}

/** A worker that was assigned in an earlier round. */
export interface ExistingWorker {
  readonly slot: Slot;
  readonly executors: readonly Executor[];
}

export interface ClusterSnapshot {
  readonly supervisors: readonly SupervisorDetails[];
  readonly topologies: readonly TopologyDetails[];
  /** Assigned workers by topology id, omitting a topology that is being rebalanced. */
  readonly assignments: ReadonlyMap<string, readonly ExistingWorker[]>;
  /** Assigned executors whose heartbeats timed out, by topology id. Their slots are not reused in this round. */
  readonly deadExecutors?: ReadonlyMap<string, readonly Executor[]>;
  /** Nothing new is placed on these hosts. */
  readonly blacklistedHosts?: ReadonlySet<string>;
  /** Supervisors that are used last. */
  readonly greylistedSupervisors?: ReadonlySet<string>;
}

/** The resources of a worker's executors, as in Storm's struct of this name. Memory in MB, cpu in percent of a core. */
export interface WorkerResources {
  readonly memOnHeap: number;
  readonly memOffHeap: number;
  readonly cpu: number;
  readonly sharedMemOnHeap: number;
  readonly sharedMemOffHeap: number;
  /** All resources by Storm's names. */
  readonly resources: Readonly<Record<string, number>>;
}

export interface AssignedWorker extends ExistingWorker {
  readonly resources: WorkerResources;
}

export interface TopologyStatus {
  /** A sentence for `list`, the UI and the log. */
  readonly message: SchedulingDetail;
  /** Executors without a slot. */
  readonly unassigned: readonly Executor[];
  readonly workers: number;
}

export interface Schedule {
  /** Workers by topology id, sorted by node and port. Every topology of the snapshot is included. */
  readonly assignments: ReadonlyMap<string, readonly AssignedWorker[]>;
  readonly status: ReadonlyMap<string, TopologyStatus>;
}

/** The same snapshot always gives the same schedule, because there is no randomness and no clock. */
export interface Scheduler<Result = Schedule> {
  /** Storm's class name, or the path of a user's file. */
  readonly name: string;
  schedule(snapshot: ClusterSnapshot): Result;
}
