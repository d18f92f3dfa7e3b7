/** The main thread of a worker and its additional threads exchange these messages. Tuples go through rings instead. */
import type { ErrorData } from "../../../platform/base/index.ts";
import type { StormTopology as ThriftTopology } from "../../../platform/wire/thrift/index.ts";
import type { LogLevel, Thrown } from "../../../runtime/index.ts";
import type { ExecutorRange, TaskCounters, WorkerIdentity } from "../../executor/index.ts";
import type { Conf, LossStore, TransactionalState, TupleStep } from "../../topology/index.ts";
import type { RingMemory } from "../../transport/index.ts";
import type { Hang } from "../hangs.ts";
import type { ThreadMemory } from "../memory-watch.ts";
import type { LocalProgress } from "../progress.ts";
import type { WorkerReport } from "../results.ts";
import type { TasksByWorker } from "../tasks-by-worker.ts";

/** A file with its arguments, or a folder in `stormdist`. `conf` overrides the topology's own. */
export type ThreadCode = { readonly conf: Conf } & (
  | { readonly file: string; readonly args: readonly string[] }
  | { readonly directory: string; readonly topology: ThriftTopology }
);

export interface ThreadSpec {
  readonly code: ThreadCode;
  readonly identity: Omit<WorkerIdentity, "transactional" | "losses">;
  readonly executors: readonly ExecutorRange[];
  /** The tasks of each thread. The tasks of other workers are reached through thread 0. */
  readonly assignment: TasksByWorker;
  readonly thread: number;
  readonly memory: RingMemory;
  readonly hangSecs: number;
  /** True if the debug output has a consumer. */
  readonly isWatched: boolean;
}

export interface ThreadState {
  readonly started: boolean;
  readonly active: boolean;
  /** The sampled share of each component's emits, in percent. */
  readonly debug: ReadonlyMap<string, number>;
}

export interface ThreadInfo {
  /** The share of the last second that the thread has worked, from 0 to 1. */
  readonly busy: number;
  /** The tasks of the user's components. */
  readonly tasks: readonly number[];
}

export interface ThreadResponse {
  readonly progress: LocalProgress;
  readonly counters: readonly TaskCounters[];
  readonly report: WorkerReport;
  /** How long the thread took to read the values in the report. */
  readonly readMs: number;
  readonly facts: ThreadInfo;
}

export interface AdditionalThread {
  /**
   * Loads the code. Returns the first module-level `variable` and main-thread-only `call` found, with their locations.
   */
  load(order: ThreadSpec): Promise<{ readonly variable: string | null; readonly call: string | null }>;
  /** Resolves with false if a component has failed, or if the thread was stopped meanwhile. */
  open(): Promise<boolean>;
  setState(state: ThreadState): void;
  getProgress(): LocalProgress;
  /** `entriesMax` is null when the published values are not wanted. */
  report(entriesMax: number | null): ThreadResponse;
  gatherMemory(collectsGarbage: boolean): Promise<readonly ThreadMemory[]>;
  releaseHeld(depth: number): void;
  sendLastTicks(depth: number): void;
  abandon(): void;
  stop(): Promise<void>;
}

export interface FirstThread extends TransactionalState, LossStore {
  onStuck(isStuck: boolean): void;
  /** `taskId` is null if the error cannot be attributed to a task. */
  onFailure(taskId: number | null, thrown: Thrown): void;
  onReportedError(taskId: number, thrown: Thrown): void;
  onProblem(error: ErrorData): void;
  onHang(hang: Hang): void;
  /** `executorName`: Storm's name for the executor whose code ran. */
  onOutput(executorName: string | null, to: LogLevel | "stdout" | "stderr", line: string): void;
  onDebugEvent(line: string): void;
  onDebugStep(step: TupleStep): void;
}
