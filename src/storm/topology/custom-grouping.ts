/** The interface for groupings that users write themselves. Source: Storm's CustomStreamGrouping. */
import type { WorkerTopologyContext } from "./context.ts";
import type { StreamId } from "./groupings.ts";

/** The load of tasks, from 0 (idle) to 1 (its queue is full). It is refreshed each second. */
export interface LoadMapping {
  /** Returns the load of a task, from 0 to 1. Storm: `LoadMapping.get`. */
  load(taskId: number): number;
}

/** A user's own grouping. Each emitting task has its own instance. */
export interface CustomStreamGrouping {
  /**
   * Called once, before the first tuple.
   * `targetTasks` are the ids of the bolt's tasks, among which `chooseTasks` chooses.
   */
  prepare(context: WorkerTopologyContext, stream: StreamId, targetTasks: readonly number[]): void;
  /** Returns the tasks that get these values. The list may be empty. */
  chooseTasks(taskId: number, values: readonly unknown[]): readonly number[];
  /** Receives the current load of the target tasks, as in Storm's `LoadAwareCustomStreamGrouping`. */
  refreshLoad?(load: LoadMapping): void;
}
