/** Defines the additional context methods that are available to storm-lab's built-in components. */

import { must, type ReportableError } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { OutputCollector } from "./collectors.ts";
import type { TopologyContext } from "./context.ts";
import type { ComponentSpec } from "./description.ts";
import type { SourceFlow, WindowFlow } from "./event-time-flow.ts";
import type { StreamId } from "./groupings.ts";
import type { LossStore } from "./loss-store.ts";
import type { TaskSavepoints } from "./savepoint-parts.ts";
import type { PublishedEntries, RegisteredState } from "./state-reports.ts";
import type { TransactionalState } from "./transactional-state.ts";
import type { Tuple } from "./tuple.ts";
import type { TaskProgress } from "./watermark-status.ts";

export interface SystemContext extends TopologyContext {
  readonly runtime: Runtime;
  /** Signals that there is something to emit, so that the spout's `nextTuple` is called without waiting. */
  wakeUp(): void;
  /** Fails the worker, as if a component had thrown. */
  fail(thrown: unknown): void;
  /** Shows an error in the UI and the log, like a collector's `reportError`. The task continues. */
  readonly reportError: (error: ReportableError) => void;
  /** The name of the worker's host in its cluster. Null means a local run. */
  readonly host: string | null;
  /**
   * Returns true if the queues that this task emits to are full.
   * The task is not called meanwhile, and should not emit by itself.
   */
  isBlocked(): boolean;
  /** Registers `end` to run once if the worker fails, when `cleanup` and `close` are skipped. Its errors are logged. */
  addFailureCleanup(end: () => Promise<unknown>): void;
  /**
   * True if the component runs in a process of its own, where `emit` returns the task ids only with
   * `subprocessKeys.needsTaskIds`. Hooks receive the ids after `emit` has returned.
   */
  readonly defersTaskIds: boolean;
  /**
   * The number of tuples that the component still works on after `execute` has returned.
   * A local run does not end before it is 0.
   */
  unfinished: number;
  /**
   * Set by a spout in `open`. Its tuples then do not time out while they wait in a queue or in a call of a bolt. It has
   * no effect in a subprocess.
   */
  waitsForSlowBolts: boolean;
  /** For a spout that waits for slow bolts: returns true if a downstream bolt is known to be behind or paused. */
  isHeldUp(): boolean;
  /** Like `publish`, for a state whose entries are not stored in a `Map`. */
  publishEntries<Handle>(name: string, entries: PublishedEntries<Handle>): void;
  /** Registers a state, so that memory warnings can identify it. */
  registerState(state: RegisteredState): void;
  /** All components of the topology. The conf of each has at least the keys that the component has set itself. */
  readonly components: readonly Pick<ComponentSpec, "id" | "conf" | "inputs">[];
  readonly transactional: TransactionalState;
  readonly losses: LossStore;
  readonly savepoints: TaskSavepoints;
  /** Set by a component that buffers tuples while it waits for more. */
  holder: TupleHolder | null;
  /** Null unless this is a windowed bolt of a topology with state and ackers, in a worker of storm-lab's cluster. */
  readonly trees: TaskTrees | null;
  /** Null unless this is a spout that feeds event-time windows, outside a subprocess. */
  readonly sourceFlow: SourceFlow | null;
  /** Null unless this is a bolt with event-time windows, outside a subprocess. */
  readonly windowFlow: WindowFlow | null;
  /** Set by a component that has a watermark or partial results. It is called when the metrics are read. */
  readProgress: (() => TaskProgress) | null;
  /**
   * Makes a windowed bolt's emits cheaper without weakening the guarantee. Until the next call, all emits anchored to
   * this exact list object share one node in the tuple trees. Pass null to end the sharing; the anchors' trees cannot
   * complete until then.
   */
  shareAnchors(anchors: readonly Tuple[] | null): void;
  /** Creates an empty group for a bolt whose acks must wait. It acks and fails through `collector`. */
  createAckGroup(collector: OutputCollector): AckGroup;
  /** The topology's `resources` directory, which is the working directory of subprocess components. */
  readonly resourcesDirectory: string;
  /** The directory for subprocess pid files, which are used to kill them with the worker. Null if there is none. */
  readonly pidDirectory: string | null;
}

/** A component that buffers tuples until more arrive or a timer expires. */
export interface TupleHolder {
  /** The number of buffered tuples. */
  readonly size: number;
  /** Called at the end of a local run to signal that no more tuples will arrive. `size` must then drop to 0. */
  releaseHeld(): void;
  /** Lists the buffered tuples, if they must not time out however long they are held. */
  listTuples?(): readonly Tuple[];
}

export interface ReplayedTuple extends StreamId {
  readonly sourceTask: number;
  readonly targetTask: number;
  readonly values: readonly unknown[];
}

/** Lets a bolt track tuples in a spout's place. `onEnd` gets false if their tree fails or times out. */
export interface TaskTrees {
  /** Acks the tuples to their spouts, and moves them to a new tree. The bolt still has to ack each of them. */
  adopt(tuples: readonly Tuple[], onEnd: (isComplete: boolean) => void): void;
  /** Sends tuples to the bolt's own tasks in a new tree, and returns them. */
  replay(tuples: readonly ReplayedTuple[], onEnd: (isComplete: boolean) => void): readonly Tuple[];
}

/** Returns the context as a SystemContext. A mock context in a unit test lacks these methods. */
export function toSystemContext(context: TopologyContext): SystemContext {
  must((context as Partial<SystemContext>).runtime, "a runtime in the context of a component of storm-lab's own");
  return context as SystemContext;
}

/** Returns true outside a cluster, where streams restart on every run because no ZooKeeper stores their positions. */
export function isLocalRun({ host, defersTaskIds }: Pick<SystemContext, "host" | "defersTaskIds">): boolean {
  return host === null && !defersTaskIds;
}

/** Returns true if the task's worker belongs to a cluster of storm-lab, whose nimbus shows the counts of losses. */
export function hasDurableLosses({ host, defersTaskIds }: Pick<SystemContext, "host" | "defersTaskIds">): boolean {
  return host !== null && !defersTaskIds;
}

/** Input tuples that are acked or failed together. It needs much less memory than a list. Use each group once. */
export interface AckGroup {
  readonly size: number;
  add(tuple: Tuple): void;
  ack(): void;
  fail(): void;
}
