/** A local run and its worker processes exchange these messages over the channel between parent and child. */
import type { ErrorData } from "../../platform/base/index.ts";
import type { Conf } from "../topology/index.ts";
import type { LocalProgress, MemoryProblem, WorkerReport } from "../worker/index.ts";
import type { ConnectableWorker } from "./worker-group.ts";

/** A local run reports a component call as hanging after this long. */
export const hangSecs = 5;

export interface WorkerSpec {
  readonly file: string;
  readonly args: readonly string[];
  readonly topologyId: string;
  /** Overrides the topology's own conf. */
  readonly conf: Conf;
  /** The limit that the user has set for each worker. */
  readonly memoryLimitMb: number | null;
  readonly workers: number;
  readonly worker: number;
}

export interface LocalWorker extends ConnectableWorker {
  /** Returns the address on which the worker listens. */
  load(spec: WorkerSpec): Promise<string>;
  /** Resolves with false if a component has failed, or if the worker was stopped meanwhile. */
  open(): Promise<boolean>;
  start(): void;
  getProgress(): LocalProgress;
  report(results: boolean, entriesMax: number): Promise<WorkerReport>;
  releaseHeld(depth: number): void;
  sendLastTicks(depth: number): void;
  /** Closes the components, and exits the process. */
  stop(): Promise<void>;
}

export interface LocalWorkerListener {
  onMemoryLow(problem: MemoryProblem): void;
  /** Reports a non-fatal error. */
  onError(error: ErrorData): void;
  onFailure(error: ErrorData): void;
}
