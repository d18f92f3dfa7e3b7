/** The groupings: how a stream is divided among a bolt's tasks. Source: Storm, Concepts, "Stream groupings". */
import type { WorkerTopologyContext } from "./context.ts";

export type GroupingSpec =
  | { readonly type: "shuffle" }
  | { readonly type: "fields"; readonly fields: readonly string[] }
  | { readonly type: "partial-key"; readonly fields: readonly string[] }
  | { readonly type: "all" }
  | { readonly type: "global" }
  | { readonly type: "none" }
  | { readonly type: "direct" }
  | { readonly type: "local-or-shuffle" }
  | { readonly type: "custom" /** The name of its class, to show to people. */; readonly className: string };

/** A stream and the component that emits it. */
export interface StreamId {
  /** The id of the component that emits the stream. */
  readonly componentId: string;
  /** The id of the stream, such as `default`. */
  readonly streamId: string;
}

/** The load of tasks, from 0 (idle) to 1 (its queue is full). It is refreshed each second. */
export interface LoadMapping {
  /** Returns the load of a task, from 0 to 1. Storm: `LoadMapping.get`. */
  load(taskId: number): number;
}

/** A user's own grouping. Each emitting task has its own instance. */
export interface CustomStreamGrouping {
  /** Called once, before the first tuple. `targetTasks` are the ids of the bolt's tasks, among which `chooseTasks` chooses. */
  prepare(context: WorkerTopologyContext, stream: StreamId, targetTasks: readonly number[]): void;
  /** Returns the tasks that get these values. The list may be empty. */
  chooseTasks(taskId: number, values: readonly unknown[]): readonly number[];
  /** Receives the current load of the target tasks, as in Storm's `LoadAwareCustomStreamGrouping`. */
  refreshLoad?(load: LoadMapping): void;
}
