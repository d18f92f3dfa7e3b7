/** Defines the context through which a component queries its topology. */
import type { Conf } from "./config.ts";
import type { Fields } from "./fields.ts";
import type { GroupingSpec } from "./groupings.ts";
import type { BoltAckInfo, BoltExecuteInfo, BoltFailInfo, EmitInfo, SpoutAckInfo, SpoutFailInfo } from "./hooks.ts";

/** Callbacks that observe a task's events. Register the hook with `context.addTaskHook` in `open` or `prepare`. */
export interface TaskHook {
  /** Called once, when the task starts. Storm: `ITaskHook.prepare`. */
  prepare?(conf: Conf, context: TopologyContext): void;
  /** Called when the task stops. A killed worker never calls it. */
  cleanup?(): void;
  /** Called after the task has emitted a tuple. */
  emit?(info: EmitInfo): void;
  /** Called after the spout's `ack`. */
  spoutAck?(info: SpoutAckInfo): void;
  /** Called after the spout's `fail`. */
  spoutFail?(info: SpoutFailInfo): void;
  /** Called after the bolt's `execute`. */
  boltExecute?(info: BoltExecuteInfo): void;
  /** Called after the bolt has acked a tuple. */
  boltAck?(info: BoltAckInfo): void;
  /** Called after the bolt has failed a tuple. */
  boltFail?(info: BoltFailInfo): void;
}

/** The data that all tasks of a worker share. */
export interface WorkerTopologyContext {
  /** The id of this run of the topology. Storm: `getStormId`. */
  readonly topologyId: string;
  /** The name under which the topology was submitted. Storm: the conf key `topology.name`. */
  readonly topologyName: string;
  /** The port of the worker's slot, or 0 in local mode. */
  readonly thisWorkerPort: number;
  /** The ids of the tasks in this worker. Storm: `getThisWorkerTasks`. */
  readonly thisWorkerTasks: readonly number[];
  /** The directory of the topology's code. In local mode it is the module's own directory. */
  readonly codeDirectory: string;
  /** Returns the ids of the topology's components. */
  getComponentIds(): readonly string[];
  /** Returns sorted task ids. Throws SL-COMPONENT-UNKNOWN. */
  getComponentTasks(componentId: string): readonly number[];
  /** Returns the id of the component that a task belongs to. The task must exist. */
  getComponentId(taskId: number): string;
  /** Returns the ids of the streams that a component declares, without system streams. Throws SL-COMPONENT-UNKNOWN. */
  getComponentStreams(componentId: string): readonly string[];
  /** Returns the fields of a stream, which the component must declare. Throws SL-COMPONENT-UNKNOWN. */
  getComponentOutputFields(componentId: string, streamId: string): Fields;
  /** Returns the groupings by source component and stream. */
  getSources(componentId: string): ReadonlyMap<string, ReadonlyMap<string, GroupingSpec>>;
  /** Returns the groupings by stream and target component. */
  getTargets(componentId: string): ReadonlyMap<string, ReadonlyMap<string, GroupingSpec>>;
}

/** A value that `publish` takes. In the result, a `Map` becomes an object, a `Set` a list, and a `Date` ISO text. */
export type Published =
  | null
  | boolean
  | number
  | string
  | Date
  | readonly Published[]
  | ReadonlySet<Published>
  | ReadonlyMap<string, Published>
  | { readonly [key: string]: Published };

/** A `KeyValueState`, which `publish` takes like a `Map`. A non-string key is shown as JSON. */
export interface PublishedState extends Iterable<readonly [unknown, Published]> {
  /** Distinguishes a state from other iterables. `publish` never calls it. */
  put(key: never, value: never): void;
}

/** Gives a task information about its topology, and access to results and metrics. Passed to `open` and `prepare`. */
export interface TopologyContext extends WorkerTopologyContext {
  /** The id of this task, which is unique in the topology. Storm: `getThisTaskId`. */
  readonly thisTaskId: number;
  /** The id that this component got in `setSpout` or `setBolt`. Storm: `getThisComponentId`. */
  readonly thisComponentId: string;
  /** The zero-based index of this task among its component's tasks. */
  readonly thisTaskIndex: number;
  /** The topology's conf, overridden by this component's own. */
  readonly conf: Conf;
  /**
   * Publishes a result of this task under a name. The value is read when a result is needed: while a live table is
   * drawn, and at the end. So publish it once, in `prepare`: as a function, `() => this.top`, or directly if you never
   * reassign the field. Values that several tasks publish under the same name are merged: numbers are added, lists are
   * joined, maps and objects are merged key by key. `storm-lab local --output json` prints the merged values by name.
   * On a cluster, `storm-lab results NAME` shows them. Publish a large `Map` or `KeyValueState` itself, not a function
   * that copies it: tables then read only its largest entries.
   */
  publish(name: string, value: Published | PublishedState | (() => Published | PublishedState)): void;
  /**
   * Adds a hook that sees what this task emits, executes, acks and fails, like Storm's `addTaskHook`.
   * Call it in `open` or `prepare`.
   */
  addTaskHook(hook: TaskHook): void;
  /** Creates a counter for this task that appears in the topology's metrics. */
  registerCounter(name: string): Counter;
  /**
   * Adds a gauge of this task to the topology's metrics, like Storm's `registerGauge`.
   * `read` returns the current value. A second gauge with the same name replaces the first.
   *
   * @example
   * const watchSize = (context: TopologyContext, cache: Map<string, number>) =>
   *   context.registerGauge("cached", () => cache.size);
   */
  registerGauge(name: string, read: () => number): void;
}

/** A counter created by `registerCounter`, which appears in the topology's metrics. */
export interface Counter {
  /** Adds `by` to the counter. Default: 1. Storm: `Counter.inc`. */
  increment(by?: number): void;
}
