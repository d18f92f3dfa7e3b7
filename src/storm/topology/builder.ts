/** Storm's `TopologyBuilder`. It collects components, their parallelism and their groupings. */

import { requireSync } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { copyComponent } from "./component-copy.ts";
import type { AnyComponent, BoltComponent, HostedBolt, SpoutComponent } from "./components.ts";
import { type Conf, type ConfLike, toConf } from "./config.ts";
import type { CustomStreamGrouping } from "./custom-grouping.ts";
import { addDeclaration, locateDeclaration, withOrigin } from "./declarations.ts";
import { type FieldList, toFieldNames } from "./fields.ts";
import { withFrames } from "./frames.ts";
import type { GroupingSpec } from "./groupings.ts";
import { Constants, defaultStreamId, type StreamFields, type StreamsOf } from "./streams.ts";
import type { StormTopology } from "./topology.ts";
import { classNotInstanceError, type DraftComponent, describeTopology, fieldsNotListError } from "./validate.ts";
import { describeStream } from "./validation-errors.ts";

/** Identifies a component as the source of a grouping. `setSpout` and `setBolt` return it, typed with its fields. */
export interface ComponentHandle<S extends StreamFields> {
  /** The component's id, as it was given to `setSpout` or `setBolt`. */
  readonly id: string;
  /** Carries the field names of each stream for the type checker. It is never set at run time. */
  readonly streamFields?: S;
}

/** A component to subscribe to: a handle, which the compiler checks, or an id, which `createTopology` checks. */
export type Source<S extends StreamFields> = ComponentHandle<S> | string;

type StreamOf<S extends StreamFields> = keyof S & string;
type FieldOf<S extends StreamFields, Id extends string> = Id extends keyof S ? S[Id] : string;

interface Draft extends DraftComponent {
  conf: Conf;
  readonly inputs: Array<{ componentId: string; streamId: string; grouping: GroupingSpec }>;
  readonly replaced: Map<string, Text>;
  namesTicks: boolean;
  readonly origin: { readonly call: Error; readonly groupings: Error[] };
  readonly groupings: Map<number, CustomStreamGrouping | (() => CustomStreamGrouping)>;
  readonly make: (() => AnyComponent) | undefined;
}

/**
 * Builds a topology from spouts and bolts, as in Storm.
 *
 * @example
 * const builder = new TopologyBuilder();
 * const lines = builder.setSpout("lines", new FileSpout("texts"));
 * builder.setBolt("store", new SqliteInsertBolt("sqlite:/data/lines.db"), 2).shuffleGrouping(lines);
 * export default () => ({ name: "keep-lines", topology: builder.createTopology() });
 */
export class TopologyBuilder {
  private readonly drafts: Draft[] = [];

  /**
   * Adds a spout, like Storm's `setSpout`. Pass the result to a grouping to subscribe to the spout.
   * Throws SL-COMPONENT-KIND if `spout` is a class instead of an object; `createTopology` checks the rest.
   *
   * @param id The spout's name. It must be unique in the topology.
   * @param spout The spout, or a function that makes one for each task.
   * @param parallelismHint The number of executors. Default: 1.
   * @example
   * const lines = new TopologyBuilder().setSpout("lines", new FileSpout("texts"), 2).setMaxSpoutPending(500);
   */
  setSpout<C extends SpoutComponent>(
    id: string,
    spout: C | (() => C),
    parallelismHint = 1,
  ): SpoutDeclarer<StreamsOf<C>> {
    return new SpoutDeclarer(this.add("setSpout", id, spout, parallelismHint));
  }

  /**
   * Adds a bolt, like Storm's `setBolt`. Call a grouping on the result to give the bolt its input.
   * Throws SL-COMPONENT-KIND if `bolt` is a class instead of an object; `createTopology` checks the rest.
   *
   * @param id The bolt's name. It must be unique in the topology.
   * @param bolt The bolt, or a function that makes one for each task.
   * @param parallelismHint The number of executors. Default: 1.
   * @example
   * const builder = new TopologyBuilder();
   * const lines = builder.setSpout("lines", new FileSpout("texts"));
   * builder.setBolt("store", new SqliteInsertBolt("sqlite:/data/lines.db"), 2).shuffleGrouping(lines);
   */
  setBolt<C extends BoltComponent | HostedBolt>(
    id: string,
    bolt: C | (() => C),
    parallelismHint = 1,
  ): BoltDeclarer<StreamsOf<C>> {
    return new BoltDeclarer(this.add("setBolt", id, bolt, parallelismHint));
  }

  /**
   * Checks the whole topology and freezes it. Throws SL-NO-SPOUT, SL-COMPONENT-ID, SL-COMPONENT-DUPLICATE,
   * SL-COMPONENT-KIND, SL-COMPONENT-UNKNOWN, SL-STREAM-UNKNOWN, SL-STREAM-DECLARED, SL-FIELD-UNKNOWN,
   * SL-GROUPING-DIRECT, SL-NO-INPUT, SL-PARALLELISM and SL-CONF-VALUE.
   */
  createTopology(): StormTopology {
    const description = describeTopology(this.drafts);
    const framed = withFrames(this.drafts, description.components, ({ spoutId, makeSpout }) =>
      createDraft("setSpout", spoutId, makeSpout, 1),
    );
    const drafts = new Map(framed.map((draft) => [draft.id, draft]));
    const given = new Set<string>();
    return {
      description: framed.length === this.drafts.length ? description : describeTopology(framed),
      makeComponent: (id) => {
        const draft = drafts.get(id) as Draft;
        return withOrigin(draft.make?.() ?? copyOnSecondUse(draft.component, id, given, id), draft.origin);
      },
      makeGrouping: (id, inputIndex) => {
        const grouping = drafts.get(id)?.groupings.get(inputIndex) as
          | CustomStreamGrouping
          | (() => CustomStreamGrouping);
        if (typeof grouping === "function") return grouping();
        return copyOnSecondUse(grouping, `${id} (its custom grouping)`, given, `${id} ${inputIndex}`);
      },
    };
  }

  private add(
    call: DraftComponent["call"],
    id: string,
    component: ComponentArg | (() => ComponentArg),
    hint: number,
  ): Draft {
    const given = typeof component === "function" ? component : undefined;
    if (given !== undefined && isClass(given)) throw classNotInstanceError(call, id, given.name);
    const make = given === undefined ? undefined : () => toTaskComponent(requireSync(given(), `${call}("${id}", …)`));
    const draft = createDraft(call, id, make ?? toTaskComponent(component as ComponentArg), hint);
    this.drafts.push(draft);
    addDeclaration(id, { site: locateDeclaration() });
    return draft;
  }
}

function createDraft(
  call: DraftComponent["call"],
  id: string,
  component: AnyComponent | (() => AnyComponent),
  parallelismHint: number,
): Draft {
  const make = typeof component === "function" ? component : undefined;
  return {
    ...{ call, id, make, parallelismHint },
    component: typeof component === "function" ? component() : component,
    conf: {},
    inputs: [],
    groupings: new Map(),
    replaced: new Map(),
    namesTicks: false,
    origin: { call: new Error(), groupings: [] },
  };
}

type ComponentArg = AnyComponent | HostedBolt;

/**
 * Returns the component that runs as a task. The argument can be anything, because user code may not be type-checked.
 */
function toTaskComponent(component: ComponentArg): AnyComponent {
  const isHosted = (component as ComponentArg | null | undefined)?.componentKind === "hosted-bolt";
  if (!isHosted) return component as AnyComponent;
  // The executor merges this conf into its own, where the topology's validation could no longer see a promise.
  requireSync((component as HostedBolt).getComponentConfiguration?.(), "getComponentConfiguration");
  return (component as HostedBolt).executor();
}

/** Returns the original object first, and copies afterwards, so a component with one task need not be copyable. */
function copyOnSecondUse<T extends AnyComponent | CustomStreamGrouping>(
  object: T,
  owner: string,
  given: Set<string>,
  key: string,
): T {
  if (given.has(key)) return copyComponent(object, owner);
  given.add(key);
  return object;
}

/** Detects a class that was passed instead of a factory function, as in `setSpout("a", MySpout)` without `new`. */
function isClass(made: () => unknown): boolean {
  return Function.prototype.toString.call(made).startsWith("class");
}

class ComponentDeclarer<S extends StreamFields> implements ComponentHandle<S> {
  declare readonly streamFields?: S;
  /** @internal */
  protected readonly draft: Draft;

  /** @internal */
  constructor(draft: Draft) {
    this.draft = draft;
  }

  get id(): string {
    return this.draft.id;
  }

  /** Sets the number of tasks, which never changes while the topology runs. The default is the parallelism hint. */
  setNumTasks(tasks: number): this {
    return this.addConfiguration("topology.tasks", tasks);
  }

  /**
   * Limits the number of this component's tasks (`topology.max.task.parallelism`).
   * Default: the topology's limit, if it has one.
   */
  setMaxTaskParallelism(tasks: number): this {
    return this.addConfiguration("topology.max.task.parallelism", tasks);
  }

  /**
   * Limits how many tracked tuples each task of this spout may have pending (`topology.max.spout.pending`).
   * At the limit, `nextTuple` is not called. Default: the topology's limit, if it has one.
   */
  setMaxSpoutPending(tuples: number): this {
    return this.addConfiguration("topology.max.spout.pending", tuples);
  }

  /** Sets `topology.debug` for this component; see `Config.setDebug`. Default: the topology's value. */
  setDebug(on: boolean): this {
    return this.addConfiguration("topology.debug", on);
  }

  /**
   * Sets the memory in MB that an executor needs, for the resource-aware scheduler.
   * Default: 128 on the heap, and 0 outside it.
   */
  setMemoryLoad(onHeapMb: number, offHeapMb = 0): this {
    this.addConfiguration("topology.component.resources.offheap.memory.mb", offHeapMb);
    return this.addConfiguration("topology.component.resources.onheap.memory.mb", onHeapMb);
  }

  /** Sets the share of a core that an executor needs, in percent, for the resource-aware scheduler. Default: 10. */
  setCPULoad(percent: number): this {
    return this.addConfiguration("topology.component.cpu.pcore.percent", percent);
  }

  /**
   * Sets how much of a named resource, such as a GPU, an executor needs (`topology.component.resources.map`).
   * The resource-aware scheduler reads it. Default: none.
   */
  addResource(name: string, amount: number): this {
    const key = "topology.component.resources.map";
    return this.addConfiguration(key, { ...(this.draft.conf[key] as object | undefined), [name]: amount });
  }

  /**
   * Sets a conf key for this component alone. Some keys apply only to the whole topology, such as `topology.workers`.
   * `createTopology` throws SL-CONF-VALUE if the value is not permitted.
   *
   * @example
   * const builder = new TopologyBuilder();
   * builder
   *   .setBolt("count", new ShellBolt("python3", "count.py"))
   *   .addConfiguration(Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS, 5);
   */
  addConfiguration(key: string, value: unknown): this {
    return this.addConfigurations({ [key]: value });
  }

  /**
   * Sets several conf keys for this component alone, like `addConfiguration`. A later value replaces an earlier one.
   */
  addConfigurations(conf: ConfLike): this {
    this.draft.conf = { ...this.draft.conf, ...toConf(conf) };
    return this;
  }
}

/** Sets the tasks and the conf of a spout. `setSpout` returns it. */
export class SpoutDeclarer<S extends StreamFields> extends ComponentDeclarer<S> {}

/**
 * Declares a bolt's groupings. Each method takes the source, then the stream if it is not `default`,
 * and returns the declarer.
 */
export class BoltDeclarer<S extends StreamFields> extends ComponentDeclarer<S> {
  /**
   * Spreads the tuples over the bolt's tasks, like Storm's `shuffleGrouping`. Use it if any task can process any tuple.
   * It prefers tasks in the same worker until they are busy, unless `topology.disable.loadaware.messaging` is true.
   *
   * @param source The result of `setSpout` or `setBolt`, or the component's id.
   * @param streamId The source's stream. Default: `default`.
   */
  shuffleGrouping<T extends StreamFields>(source: Source<T>, streamId?: StreamOf<T>): this {
    return this.subscribe(source, streamId, { type: "shuffle" });
  }

  /**
   * Shuffles the tuples among the bolt's tasks in the sender's worker, or among all its tasks if that worker has none.
   * It is Storm's `localOrShuffleGrouping`.
   *
   * @param source The result of `setSpout` or `setBolt`, or the component's id.
   * @param streamId The source's stream. Default: `default`.
   */
  localOrShuffleGrouping<T extends StreamFields>(source: Source<T>, streamId?: StreamOf<T>): this {
    return this.subscribe(source, streamId, { type: "local-or-shuffle" });
  }

  /**
   * Sends tuples with equal values in `fields` to the same task, like Storm's `fieldsGrouping`.
   * Use it to count or join by key. `createTopology` throws SL-FIELD-UNKNOWN if the source does not declare a field.
   *
   * @param source The result of `setSpout` or `setBolt`, or the component's id. The bolt gets its `default` stream.
   * @param fields The fields of the key, as a list: `["word"]`.
   * @example
   * const builder = new TopologyBuilder();
   * const lines = builder.setSpout("lines", new FileSpout("texts"));
   * builder.setBolt("count", new ShellBolt("python3", "count.py"), 4).fieldsGrouping(lines, ["file"]);
   */
  fieldsGrouping<T extends StreamFields>(source: Source<T>, fields: FieldList<FieldOf<T, "default">>): this;
  /**
   * Sends the tuples of the stream `streamId` with equal values in `fields` to the same task.
   * `createTopology` throws SL-STREAM-UNKNOWN or SL-FIELD-UNKNOWN if the source does not declare them.
   */
  fieldsGrouping<T extends StreamFields, Id extends StreamOf<T>>(
    source: Source<T>,
    streamId: Id,
    fields: FieldList<FieldOf<T, Id>>,
  ): this;
  fieldsGrouping(source: Source<StreamFields>, first: string | FieldList, second?: FieldList): this {
    return this.subscribeByFields("fields", source, first, second);
  }

  /**
   * Divides the tuples with equal values in `fields` between two tasks, like Storm's `partialKeyGrouping`.
   * Use it if a few keys are very frequent; a later bolt must combine the two partial results.
   * `createTopology` throws SL-FIELD-UNKNOWN if the source does not declare a field.
   */
  partialKeyGrouping<T extends StreamFields>(source: Source<T>, fields: FieldList<FieldOf<T, "default">>): this;
  /** Divides the tuples of the stream `streamId` with equal values in `fields` between two tasks. */
  partialKeyGrouping<T extends StreamFields, Id extends StreamOf<T>>(
    source: Source<T>,
    streamId: Id,
    fields: FieldList<FieldOf<T, Id>>,
  ): this;
  partialKeyGrouping(source: Source<StreamFields>, first: string | FieldList, second?: FieldList): this {
    return this.subscribeByFields("partial-key", source, first, second);
  }

  /**
   * Sends every tuple to every task of the bolt, like Storm's `allGrouping`. Use it for signals that all tasks need.
   *
   * @param source The result of `setSpout` or `setBolt`, or the component's id.
   * @param streamId The source's stream. Default: `default`.
   */
  allGrouping<T extends StreamFields>(source: Source<T>, streamId?: StreamOf<T>): this {
    return this.subscribe(source, streamId, { type: "all" });
  }

  /**
   * Sends all tuples to the bolt's task with the lowest id, like Storm's `globalGrouping`.
   * Use it for a total or a ranking.
   *
   * @param source The result of `setSpout` or `setBolt`, or the component's id.
   * @param streamId The source's stream. Default: `default`.
   */
  globalGrouping<T extends StreamFields>(source: Source<T>, streamId?: StreamOf<T>): this {
    return this.subscribe(source, streamId, { type: "global" });
  }

  /**
   * Sends each tuple to a random task of the bolt, like Storm's `noneGrouping`. Use it if the choice does not matter.
   *
   * @param source The result of `setSpout` or `setBolt`, or the component's id.
   * @param streamId The source's stream. Default: `default`.
   */
  noneGrouping<T extends StreamFields>(source: Source<T>, streamId?: StreamOf<T>): this {
    return this.subscribe(source, streamId, { type: "none" });
  }

  /**
   * Lets the sender choose the task with `emitDirect`, like Storm's `directGrouping`.
   * `createTopology` throws SL-GROUPING-DIRECT unless the stream is declared direct.
   *
   * @param source The result of `setSpout` or `setBolt`, or the component's id.
   * @param streamId The source's stream. Default: `default`.
   */
  directGrouping<T extends StreamFields>(source: Source<T>, streamId?: StreamOf<T>): this {
    return this.subscribe(source, streamId, { type: "direct" });
  }

  /**
   * Lets your own `CustomStreamGrouping` choose the tasks, like Storm's `customGrouping`. `grouping` is the object,
   * or a function that makes one for each emitting task. `streamId` is `default` unless it is given.
   */
  customGrouping<T extends StreamFields>(
    source: Source<T>,
    grouping: CustomStreamGrouping | (() => CustomStreamGrouping),
    streamId?: StreamOf<T>,
  ): this {
    const example = typeof grouping === "function" ? requireSync(grouping(), "customGrouping(…)") : grouping;
    return this.subscribe(source, streamId, { type: "custom", className: example.constructor.name }, grouping);
  }

  private subscribeByFields(
    type: "fields" | "partial-key",
    source: Source<StreamFields>,
    first: string | FieldList,
    second?: FieldList,
  ): this {
    const streamId = typeof first === "string" ? first : undefined;
    const fields = typeof first === "string" ? second : first;
    // A lone string would be a stream id. The user probably meant `["word"]`, like Java's `new Fields("word")`.
    if (fields === undefined || typeof fields === "string") throw fieldsNotListError(this.id, type, fields ?? streamId);
    return this.subscribe(source, streamId, { type, fields: toFieldNames(fields) });
  }

  /** As in Storm, a later grouping for the same stream replaces the earlier one. */
  private subscribe<T extends StreamFields>(
    source: Source<T>,
    streamId: string = defaultStreamId,
    grouping: GroupingSpec,
    custom?: CustomStreamGrouping | (() => CustomStreamGrouping),
  ): this {
    const { inputs, groupings, replaced } = this.draft;
    const componentId = typeof source === "string" ? source : source.id;
    if (componentId === Constants.SYSTEM_COMPONENT_ID && streamId === Constants.SYSTEM_TICK_STREAM_ID) {
      // Ticks arrive without a subscription. Drop it, because on a subprocess it would crash Apache Storm's worker.
      this.draft.namesTicks = true;
      return this;
    }
    const known = inputs.findIndex((input) => input.componentId === componentId && input.streamId === streamId);
    const index = known === -1 ? inputs.length : known;
    if (known !== -1) replaced.set(`${componentId} ${streamId}`, describeStream({ componentId, streamId }));
    inputs[index] = { componentId, streamId, grouping };
    this.draft.origin.groupings[index] = new Error();
    addDeclaration(this.id, { groupingSites: { [componentId]: locateDeclaration() } });
    if (custom === undefined) groupings.delete(index);
    else groupings.set(index, custom);
    return this;
  }
}
