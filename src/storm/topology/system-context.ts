/** The further methods that storm-lab's own components may use in their context. */

import { must, type ReportableError } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { TopologyContext } from "./context.ts";
import type { LossStore } from "./loss-counter.ts";
import type { TaskSavepoints } from "./savepoint-parts.ts";
import type { PublishedEntries, RegisteredState } from "./state-reports.ts";
import type { ComponentSpec } from "./topology.ts";
import type { TransactionalState } from "./transactional-state.ts";
import type { Tuple } from "./tuple.ts";
import type { TaskProgress } from "./watermark-status.ts";

export interface SystemContext extends TopologyContext {
  readonly runtime: Runtime;
  /** Says that there is something to emit. The spout's `nextTuple` is then called now, not after its wait. */
  wakeUp(): void;
  /** Ends the worker, as if a component had thrown. */
  fail(thrown: unknown): void;
  /** Shows an error in the UI and the log, like a collector's `reportError`. The task goes on. */
  readonly reportError: (error: ReportableError) => void;
  /** The name of the worker's host in its cluster. Null means a local run. */
  readonly host: string | null;
  /**
   * Returns true if the queues that this task emits to are full.
   * The task is not called meanwhile, and should not emit by itself.
   */
  isBlocked(): boolean;
  /** Calls `end` once when the worker has failed, and logs its error. `cleanup` and `close` are not called then. */
  addFailureCleanup(end: () => Promise<unknown>): void;
  /**
   * True means that the component runs in a process of its own, where `emit` returns the task ids only
   * with `subprocessKeys.needsTaskIds`. Hooks are told them after `emit` has returned.
   */
  readonly defersTaskIds: boolean;
  /**
   * The number of tuples that the component still works on after `execute` has returned.
   * A local run does not end before it is 0.
   */
  unfinished: number;
  /** Like `publish` with a `Map`, for a state that has no `Map` to show. */
  publishEntries<Handle>(name: string, entries: PublishedEntries<Handle>): void;
  /** Adds a state to those that a warning about memory may name. */
  registerState(state: RegisteredState): void;
  /** All components of the topology. The conf of each has at least the keys that the component has set itself. */
  readonly components: readonly Pick<ComponentSpec, "id" | "conf" | "inputs">[];
  readonly transactional: TransactionalState;
  readonly losses: LossStore;
  readonly savepoints: TaskSavepoints;
  /** Set by a component that holds tuples while it waits for more. */
  holder: TupleHolder | null;
  /** Set by a component that has a watermark or partial results. It is called when the metrics are read. */
  readProgress: (() => TaskProgress) | null;
  /**
   * For a windowed bolt: until the next call, all emits whose anchors are this very list share one node in the
   * tuple trees. The guarantee stays the same. Null ends the sharing, and no tree of the list is complete before that.
   */
  shareAnchors(anchors: readonly Tuple[] | null): void;
  /** The topology's `resources` directory. A component that is a process works there. */
  readonly resourcesDirectory: string;
  /**
   * The directory where such a process leaves a file with its id, so that it can be ended with the worker.
   * Null means that nobody looks.
   */
  readonly pidDirectory: string | null;
}

/** Holds tuples until others come, or until their time is over. */
export interface TupleHolder {
  /** The number of tuples that it holds now. */
  readonly size: number;
  /**
   * Called at the end of a local run, when nothing else is under way: no further tuples will come.
   * Then `size` becomes 0 by itself.
   */
  releaseHeld(): void;
}

/** Returns the context as the runtime made it. The context of a unit test has no such methods. */
export function toSystemContext(context: TopologyContext): SystemContext {
  must((context as Partial<SystemContext>).runtime, "a runtime in the context of a component of storm-lab's own");
  return context as SystemContext;
}

/**
 * Returns true if the task runs on no cluster.
 * Its streams begin anew in each run then, since no ZooKeeper keeps their positions.
 */
export function isLocalRun({ host, defersTaskIds }: Pick<SystemContext, "host" | "defersTaskIds">): boolean {
  return host === null && !defersTaskIds;
}

/** Returns true if the task's worker belongs to a cluster of storm-lab, whose nimbus shows the counts of losses. */
export function hasDurableLosses({ host, defersTaskIds }: Pick<SystemContext, "host" | "defersTaskIds">): boolean {
  return host !== null && !defersTaskIds;
}
