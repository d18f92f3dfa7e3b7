/** Implements `TopologyContext` on top of the topology plan. */
import {
  componentUnknownError,
  exitCodes,
  must,
  type ReportableError,
  requireSync,
} from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { TaskAgent } from "../savepoint/index.ts";
import {
  type Conf,
  type Counter,
  type Fields,
  type GroupingSpec,
  type LossStore,
  type Published,
  type PublishedEntries,
  type PublishedState,
  type RegisteredState,
  type SystemContext,
  savepointKeys,
  storesProgress,
  type TaskHook,
  type TaskProgress,
  type TransactionalState,
  type TupleHolder,
} from "../topology/index.ts";
import type { OwnTrees } from "./own-trees.ts";
import { getComponent, isSystemKind, type PlannedComponent, type TopologyPlan } from "./plan.ts";
import { type PublishedPart, type PublishedSource, readPublished } from "./published-values.ts";

/** The data that is the same for all tasks of a worker. */
export interface WorkerIdentity {
  readonly topologyId: string;
  readonly topologyName: string;
  /** Null if the worker is not part of a cluster. */
  readonly host: string | null;
  readonly port: number;
  /** The worker's task ids, in ascending order. */
  readonly tasks: readonly number[];
  readonly codeDirectory: string;
  /** The working directory of subprocess components, and the directory for their pid files (null if there is none). */
  readonly resourcesDirectory: string;
  readonly pidDirectory: string | null;
  readonly transactional: TransactionalState;
  readonly losses: LossStore;
  /** Set for a subprocess component, whose plan contains only its neighbours. Default: the plan's components. */
  readonly components?: SystemContext["components"];
}

/** The members of SystemContext that describe a task's environment. */
export type TaskSystem = Pick<
  SystemContext,
  "runtime" | "wakeUp" | "fail" | "reportError" | "isBlocked" | "addFailureCleanup"
>;

/** The current values of the user's counters and gauges, by name. */
export interface UserMetrics extends TaskProgress {
  readonly counters: Readonly<Record<string, number>>;
  readonly gauges: Readonly<Record<string, number>>;
}

/** The size of one task's state. */
export interface StateSize {
  readonly componentId: string;
  readonly name: string | null;
  readonly keys: number;
}

export class TaskContext implements SystemContext {
  readonly topologyId: string;
  readonly topologyName: string;
  readonly thisWorkerPort: number;
  readonly thisWorkerTasks: readonly number[];
  readonly codeDirectory: string;
  readonly thisTaskId: number;
  readonly thisComponentId: string;
  readonly thisTaskIndex: number;
  readonly conf: Conf;
  readonly hooks: TaskHook[] = [];
  readonly runtime: Runtime;
  readonly wakeUp: () => void;
  readonly fail: (thrown: unknown) => void;
  readonly reportError: (error: ReportableError) => void;
  readonly host: string | null;
  readonly isBlocked: () => boolean;
  readonly addFailureCleanup: (end: () => Promise<unknown>) => void;
  readonly defersTaskIds: boolean = false;
  unfinished = 0;
  waitsForSlowBolts = false;
  isHeldUp = (): boolean => false;
  holder: TupleHolder | null = null;
  trees: OwnTrees | null = null;
  sourceFlow: SystemContext["sourceFlow"] = null;
  windowFlow: SystemContext["windowFlow"] = null;
  readProgress: SystemContext["readProgress"] = null;
  /** A no-op in a subprocess, where the parent worker manages the tuple trees. */
  shareAnchors: SystemContext["shareAnchors"] = () => {};
  createAckGroup: SystemContext["createAckGroup"] = () => must<never>(undefined, "only a bolt acks tuples");
  readonly resourcesDirectory: string;
  readonly pidDirectory: string | null;
  readonly transactional: TransactionalState;
  readonly losses: LossStore;
  readonly components: SystemContext["components"];
  readonly savepoints: TaskAgent;
  readonly #plan: TopologyPlan;
  readonly #published = new Map<string, PublishedSource | (() => PublishedSource)>();
  readonly #states: RegisteredState[] = [];
  readonly #counters = new Map<string, number>();
  readonly #gauges = new Map<string, () => number>();

  constructor(plan: TopologyPlan, worker: WorkerIdentity, taskId: number, system: TaskSystem) {
    const component = getComponent(plan, taskId);
    this.#plan = plan;
    this.runtime = system.runtime;
    this.wakeUp = system.wakeUp;
    this.fail = system.fail;
    this.reportError = system.reportError;
    this.host = worker.host;
    this.isBlocked = system.isBlocked;
    this.addFailureCleanup = system.addFailureCleanup;
    this.resourcesDirectory = worker.resourcesDirectory;
    this.pidDirectory = worker.pidDirectory;
    this.transactional = worker.transactional;
    this.losses = worker.losses;
    this.components = worker.components ?? [...plan.components.values()];
    this.topologyId = worker.topologyId;
    this.topologyName = worker.topologyName;
    this.thisWorkerPort = worker.port;
    this.thisWorkerTasks = worker.tasks;
    this.codeDirectory = worker.codeDirectory;
    this.thisTaskId = taskId;
    this.thisComponentId = component.id;
    this.thisTaskIndex = component.tasks.indexOf(taskId);
    this.conf = component.conf;
    this.savepoints = new TaskAgent(this, component.kind === "spout", worker.host !== null && keepsState(plan));
  }

  getComponentIds(): readonly string[] {
    return [...this.#plan.components.values()].filter(({ kind }) => !isSystemKind(kind)).map(({ id }) => id);
  }

  getComponentTasks(componentId: string): readonly number[] {
    return this.#getComponent(componentId).tasks;
  }

  getComponentId(taskId: number): string {
    return getComponent(this.#plan, taskId).id;
  }

  getComponentStreams(componentId: string): readonly string[] {
    return this.#getComponent(componentId)
      .streams.filter((stream) => !stream.system)
      .map((stream) => stream.streamId);
  }

  getComponentOutputFields(componentId: string, streamId: string): Fields {
    const component = this.#getComponent(componentId);
    return must(
      component.streams.find((stream) => stream.streamId === streamId),
      `stream ${streamId} of ${componentId}`,
    ).fields;
  }

  getSources(componentId: string): ReadonlyMap<string, ReadonlyMap<string, GroupingSpec>> {
    const sources = new Map<string, Map<string, GroupingSpec>>();
    for (const input of this.#getComponent(componentId).inputs)
      put(sources, input.componentId, input.streamId, input.grouping);
    return sources;
  }

  getTargets(componentId: string): ReadonlyMap<string, ReadonlyMap<string, GroupingSpec>> {
    const targets = new Map<string, Map<string, GroupingSpec>>();
    for (const component of this.#plan.components.values()) {
      if (isSystemKind(component.kind)) continue;
      for (const input of component.inputs) {
        if (input.componentId === componentId) put(targets, input.streamId, component.id, input.grouping);
      }
    }
    return targets;
  }

  publish(name: string, value: Published | PublishedState | (() => Published | PublishedState)): void {
    this.#published.set(name, value);
    if (!this.savepoints.isEnabled) this.savepoints.noteForgetful();
  }

  publishEntries<Handle>(name: string, entries: PublishedEntries<Handle>): void {
    this.#published.set(name, entries);
  }

  registerState(state: RegisteredState): void {
    this.#states.push(state);
  }

  addTaskHook(hook: TaskHook): void {
    this.hooks.push(hook);
  }

  registerCounter(name: string): Counter {
    this.#counters.set(name, this.#counters.get(name) ?? 0);
    return { increment: (by = 1) => void this.#counters.set(name, (this.#counters.get(name) ?? 0) + Number(by)) };
  }

  registerGauge(name: string, read: () => number): void {
    this.#gauges.set(name, read);
  }

  /** Returns the current published values, untruncated. */
  results(): Map<string, Published> {
    return new Map([...this.readResults(Number.POSITIVE_INFINITY)].map(([name, { value }]) => [name, value]));
  }

  /** Like `results`, with at most `entriesMax` entries of a large value. */
  readResults(entriesMax: number): Map<string, PublishedPart> {
    const read = (name: string, source: PublishedSource | (() => PublishedSource)): PublishedPart =>
      readPublished(requireSync(typeof source === "function" ? source() : source, `publish("${name}", …)`), entriesMax);
    return new Map([...this.#published].map(([name, source]) => [name, read(name, source)]));
  }

  /** Returns the sizes of the registered states, and of the published maps and lists. It calls no user code. */
  measureStates(): StateSize[] {
    const published = [...this.#published].flatMap(([name, value]): RegisteredState[] => {
      if (value instanceof Map) return [{ name, countKeys: () => value.size }];
      return Array.isArray(value) ? [{ name, countKeys: () => value.length }] : [];
    });
    const componentId = this.thisComponentId;
    return [...this.#states, ...published].map((state) => ({ componentId, name: state.name, keys: state.countKeys() }));
  }

  userMetrics(): UserMetrics {
    const gauges = [...this.#gauges].map(([name, read]): [string, number] => [
      name,
      Number(requireSync(read(), `registerGauge("${name}", …)`)),
    ]);
    return {
      counters: Object.fromEntries(this.#counters),
      gauges: Object.fromEntries(gauges),
      ...this.readProgress?.(),
    };
  }

  #getComponent(componentId: string): PlannedComponent {
    const component = this.#plan.components.get(componentId);
    if (component !== undefined) return component;
    throw componentUnknownError({
      what: {
        en: `component "${this.thisComponentId}" looked up component "${componentId}", which does not exist`,
        zh: `组件“${this.thisComponentId}”查询的组件“${componentId}”不存在`,
      },
      why: {
        en: `available components: ${this.getComponentIds().join(", ")}`,
        zh: `现有组件：${this.getComponentIds().join(", ")}`,
      },
      exitCode: exitCodes.refused,
    });
  }
}

/**
 * Returns true if the topology is stateful. The topology's conf is checked too, because a task in a subprocess does not
 * know the confs of other components.
 */
function keepsState({ conf, components }: TopologyPlan): boolean {
  return conf[savepointKeys.isEnabled] === true || storesProgress([...components.values()]);
}

function put(map: Map<string, Map<string, GroupingSpec>>, first: string, second: string, grouping: GroupingSpec): void {
  const inner = map.get(first) ?? new Map<string, GroupingSpec>();
  inner.set(second, grouping);
  map.set(first, inner);
}
