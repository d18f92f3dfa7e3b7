/** The options and callbacks that a worker is created with. */
import type { StormLabError } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { DebugSink, RunnerListener, TopologyPlan } from "../executor/index.ts";
import type { LossStore, StormTopology, TaskHook, TransactionalState } from "../topology/index.ts";
import type { Transport } from "../transport/index.ts";
import type { Hang } from "./hangs.ts";
import type { TasksByWorker } from "./tasks-by-worker.ts";
import type { ThreadCode } from "./threads/messages.ts";

export interface WorkerOptions {
  readonly runtime: Runtime;
  readonly topologyId: string;
  readonly topologyName: string;
  readonly topology: StormTopology;
  readonly plan: TopologyPlan;
  readonly assignment: TasksByWorker;
  /** This worker's number. */
  readonly worker: number;
  /** The worker's host name in the cluster. Absent outside a cluster. */
  readonly host?: string | null;
  /** The worker's slot port, or 0 if it has none. */
  readonly port: number;
  readonly codeDirectory: string;
  /** The working folder of subprocess components. Default: `resources` in the folder of the code. */
  readonly resourcesDirectory?: string;
  /** The folder for subprocess pid files, which are used to kill them with the worker. Default: none. */
  readonly pidDirectory?: string | null;
  /** Trident's state. Default: in memory. */
  readonly transactional?: TransactionalState;
  /** The counts of lost data. Default: in memory. */
  readonly losses?: LossStore;
  readonly transport: Transport;
  readonly listener: WorkerListener;
  /** Hooks that every task gets. Default: none. */
  readonly hooks?: readonly TaskHook[];
  /** Receives debug events and trace steps. By default they are discarded. */
  readonly debugSink?: DebugSink;
  /** Enables additional threads. By default all executors run in the current thread. */
  readonly threads?: ThreadOptions;
  /** The tasks of the whole worker. Set only in an additional thread, which treats the other threads as workers. */
  readonly workerTasks?: readonly number[];
}

export interface ThreadOptions {
  /** Tells an additional thread how to load the topology. */
  readonly code: ThreadCode;
  /** The cores that the node has for this worker. */
  readonly cores: number;
  /** A call in a thread is reported as hanging after this long. */
  readonly hangSecs: number;
  onHang(hang: Hang): void;
}

export interface WorkerListener extends Omit<RunnerListener, "onPressure"> {
  /** Reports a link that cannot send, frames that cannot be read, and lost frames. */
  onProblem(error: StormLabError): void;
  /** Called when another worker is up, and again after each of its restarts. */
  onPeerUp?(worker: number): void;
}
