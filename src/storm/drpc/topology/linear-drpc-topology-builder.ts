/**
 * Builds a DRPC function as a chain of bolts. The first receives `(request id, arguments)`, and the last emits
 * `(request id, result)`. The request id is the first value of every tuple. Source: LinearDRPCTopologyBuilder of Storm
 * 2.8, with the same component ids.
 */
import {
  BasicBoltExecutor,
  BatchBoltExecutor,
  CoordinatedBolt,
  type CoordinationSpec,
  coordinatedStreamId,
  hasFinishedCallback,
  type IBatchBolt,
} from "../../coordination/index.ts";
import {
  addDeclaration,
  type BoltComponent,
  type BoltDeclarer,
  type Conf,
  type ConfLike,
  type CustomStreamGrouping,
  componentLabelKey,
  drpcJoinLabel,
  type FieldList,
  type IBasicBolt,
  type IRichBolt,
  type IRichSpout,
  locateDeclaration,
  nameComponentSpecs,
  type StormTopology,
  type StreamFields,
  TopologyBuilder,
  toConf,
  withWarnings,
} from "../../topology/index.ts";
import { DRPCSpout } from "./drpc-spout.ts";
import { describeMissingGrouping, listLastBoltWarnings } from "./grouping-warnings.ts";
import { JoinResult } from "./join-result.ts";
import type { LocalDRPC } from "./local-drpc.ts";
import { PrepareRequest, prepareStreams } from "./prepare-request.ts";
import { getResultStream, notABoltError } from "./result-stream.ts";
import { ReturnResults } from "./return-results.ts";

/** The kinds of bolt that `addBolt` accepts. */
export type LinearBolt = BoltComponent | IBatchBolt;

type Declarer = BoltDeclarer<StreamFields>;
type Grouping = (declarer: Declarer, source: string) => void;

interface Draft {
  /** The bolt, or a factory that is called once per task. */
  readonly bolt: IRichBolt | (() => IRichBolt);
  readonly example: IRichBolt;
  readonly parallelism: number;
  conf: Conf;
  readonly groupings: Grouping[];
  /** The class name of the user's bolt, and the source locations that add it and set its grouping. */
  readonly label: string;
  readonly site: string | undefined;
  groupingSite?: string | undefined;
}

const spoutId = "spout";
const prepareId = "prepare-request";

/**
 * Builds a DRPC function as a chain of bolts. The first gets `(request id, arguments)`, and the last emits `(request
 * id, result)`.
 *
 * @example
 * class Exclaim extends BaseBasicBolt {
 *   override declareOutputFields(declarer: OutputFieldsDeclarer) {
 *     return declarer.declare(["id", "result"]);
 *   }
 *   execute(tuple: Tuple, collector: BasicOutputCollector) {
 *     collector.emit([tuple.getValue(0), `${tuple.getString(1)}!`]);
 *   }
 * }
 * const builder = new LinearDRPCTopologyBuilder("exclamation");
 * builder.addBolt(new Exclaim(), 3);
 * export default () => ({ name: "exclamation", topology: builder.createRemoteTopology() });
 */
export class LinearDRPCTopologyBuilder {
  private readonly functionName: string;
  private readonly drafts: Draft[] = [];

  /** `functionName` is the name by which DRPC clients call the topology. */
  constructor(functionName: string) {
    this.functionName = functionName;
  }

  /**
   * Appends a bolt to the chain. `bolt` is an instance, or a factory that is called for each task (for a batch bolt,
   * for each request). Throws SL-DRPC-TOPOLOGY-BOLT.
   */
  addBolt(bolt: LinearBolt | (() => LinearBolt), parallelism = 1): LinearDRPCInputDeclarer {
    const draft: Draft = {
      ...toRichBoltDraft(this.functionName, bolt),
      parallelism,
      conf: {},
      groupings: [],
      site: locateDeclaration(),
    };
    this.drafts.push(draft);
    return new LinearDRPCInputDeclarer(draft);
  }

  /**
   * Builds a topology that serves calls from `drpc` in this process. Throws the same errors as `createRemoteTopology`.
   */
  createLocalTopology(drpc: LocalDRPC): StormTopology {
    return this.createTopology(new DRPCSpout(this.functionName, drpc));
  }

  /**
   * Builds a topology that serves calls from `drpc.servers`. Throws SL-DRPC-TOPOLOGY-RESULT, SL-DRPC-TOPOLOGY-EMPTY and
   * the errors of TopologyBuilder.createTopology.
   */
  createRemoteTopology(): StormTopology {
    return this.createTopology(new DRPCSpout(this.functionName));
  }

  private createTopology(spout: IRichSpout): StormTopology {
    const result = getResultStream(this.functionName, this.drafts.at(-1)?.example);
    const builder = new TopologyBuilder();
    builder.setSpout(spoutId, spout);
    builder.setBolt(prepareId, new PrepareRequest()).noneGrouping(spoutId);
    for (const [index, draft] of this.drafts.entries()) this.setBolt(builder, index, draft);
    const count = this.drafts.length;
    builder
      .setBolt(formatBoltId(count), new JoinResult(prepareId))
      .addConfiguration(componentLabelKey, drpcJoinLabel)
      .fieldsGrouping(formatBoltId(count - 1), result.streamId, [result.requestField])
      .fieldsGrouping(prepareId, prepareStreams.return, ["request"]);
    builder
      .setBolt(formatBoltId(count + 1), new ReturnResults())
      .addConfiguration(componentLabelKey, "ReturnResults")
      .noneGrouping(formatBoltId(count));
    const topology = builder.createTopology();
    const names = nameComponentSpecs(topology.description.components);
    const ungrouped = this.drafts.flatMap(({ groupings }, index) =>
      index > 0 && groupings.length === 0 ? [formatBoltId(index)] : [],
    );
    return withWarnings(topology, [
      ...ungrouped.map((id) => describeMissingGrouping(this.functionName, names.getName(id))),
      ...listLastBoltWarnings(this.functionName, topology.description, formatBoltId(count - 1), prepareId),
    ]);
  }

  private setBolt(
    builder: TopologyBuilder,
    index: number,
    { bolt, example, parallelism, conf, groupings, label, site, groupingSite = site }: Draft,
  ): void {
    const before = index === 0 ? prepareId : formatBoltId(index - 1);
    const isDetecting = index === this.drafts.length - 1 && hasFinishedCallback(example);
    const spec: CoordinationSpec = {
      // Only one task of the first bolt sees a request. In later bolts, every task reports, even if it got no tuples.
      sources: index === 0 ? {} : { [before]: index === 1 ? "single" : "all" },
      idStream: isDetecting ? { componentId: prepareId, streamId: prepareStreams.id } : null,
    };
    const coordinated =
      typeof bolt === "function" ? () => new CoordinatedBolt(bolt(), spec) : new CoordinatedBolt(bolt, spec);
    const declarer: Declarer = builder
      .setBolt(formatBoltId(index), coordinated, parallelism)
      .addConfigurations({ [componentLabelKey]: label, ...conf });
    if (isDetecting) declarer.fieldsGrouping(prepareId, prepareStreams.id, ["request"]);
    if (groupings.length === 0) declarer.noneGrouping(before);
    for (const group of groupings) group(declarer, before);
    if (index > 0) declarer.directGrouping(before, coordinatedStreamId);
    addDeclaration(formatBoltId(index), { site, groupingSites: { [before]: groupingSite } });
  }
}

/**
 * Sets how a bolt gets the tuples of the previous bolt. Default: `noneGrouping`; Storm has this default only for the
 * first bolt.
 */
export class LinearDRPCInputDeclarer {
  private readonly draft: Draft;

  /** @internal */
  constructor(draft: Draft) {
    this.draft = draft;
  }

  /**
   * Sends tuples with equal values in `fields` to the same task.
   * Group by the request's id to get a whole request in one task.
   */
  fieldsGrouping(fields: FieldList): this;
  /** Sends the tuples of a named stream with equal values in `fields` to the same task. */
  fieldsGrouping(streamId: string, fields: FieldList): this;
  fieldsGrouping(first: string | FieldList, second?: FieldList): this {
    return this.group((declarer, source) =>
      typeof first === "string"
        ? declarer.fieldsGrouping(source, first, second ?? [])
        : declarer.fieldsGrouping(source, first),
    );
  }

  /** Divides the tuples with equal values in `fields` between two tasks. */
  partialKeyGrouping(fields: FieldList): this;
  /** Divides the tuples of a named stream with equal values in `fields` between two tasks. */
  partialKeyGrouping(streamId: string, fields: FieldList): this;
  partialKeyGrouping(first: string | FieldList, second?: FieldList): this {
    return this.group((declarer, source) =>
      typeof first === "string"
        ? declarer.partialKeyGrouping(source, first, second ?? [])
        : declarer.partialKeyGrouping(source, first),
    );
  }

  /** Spreads the tuples over the bolt's tasks. Default stream: `default`. */
  shuffleGrouping(streamId?: string): this {
    return this.group((declarer, source) => declarer.shuffleGrouping(source, streamId));
  }

  /**
   * Shuffles the tuples among the tasks in the sender's worker, or among all if it has none. Default stream: `default`.
   */
  localOrShuffleGrouping(streamId?: string): this {
    return this.group((declarer, source) => declarer.localOrShuffleGrouping(source, streamId));
  }

  /** Sends each tuple to a random task. Default stream: `default`. */
  noneGrouping(streamId?: string): this {
    return this.group((declarer, source) => declarer.noneGrouping(source, streamId));
  }

  /** Sends all tuples to the task with the lowest id. Default stream: `default`. */
  globalGrouping(streamId?: string): this {
    return this.group((declarer, source) => declarer.globalGrouping(source, streamId));
  }

  /** Sends every tuple to every task. Default stream: `default`. */
  allGrouping(streamId?: string): this {
    return this.group((declarer, source) => declarer.allGrouping(source, streamId));
  }

  /**
   * Lets the sender choose the task with `emitDirect`. The stream must be declared direct. Default stream: `default`.
   */
  directGrouping(streamId?: string): this {
    return this.group((declarer, source) => declarer.directGrouping(source, streamId));
  }

  /** Lets your own `CustomStreamGrouping` choose the tasks. Default stream: `default`. */
  customGrouping(grouping: CustomStreamGrouping | (() => CustomStreamGrouping), streamId?: string): this {
    return this.group((declarer, source) => declarer.customGrouping(source, grouping, streamId));
  }

  /** Sets a conf key for this bolt alone. */
  addConfiguration(key: string, value: unknown): this {
    return this.addConfigurations({ [key]: value });
  }

  /** Sets several conf keys for this bolt alone. */
  addConfigurations(conf: ConfLike): this {
    this.draft.conf = { ...this.draft.conf, ...toConf(conf) };
    return this;
  }

  private group(grouping: Grouping): this {
    this.draft.groupings.push(grouping);
    this.draft.groupingSite = locateDeclaration();
    return this;
  }
}

function formatBoltId(index: number): string {
  return `bolt${index}`;
}

function toRichBoltDraft(
  functionName: string,
  bolt: LinearBolt | (() => LinearBolt),
): Pick<Draft, "bolt" | "example" | "label"> {
  if (typeof bolt !== "function") {
    const rich = toRichBolt(functionName, bolt);
    return { bolt: rich, example: rich, label: bolt.constructor.name };
  }
  // Users may mistakenly pass a class instead of an instance.
  if (Function.prototype.toString.call(bolt).startsWith("class"))
    throw notABoltError(functionName, `the class ${bolt.name}`);
  const example = bolt();
  if (example.componentKind === "batch-bolt") {
    const make = bolt as () => IBatchBolt;
    return {
      bolt: () => new BatchBoltExecutor(make),
      example: new BatchBoltExecutor(make),
      label: example.constructor.name,
    };
  }
  return {
    bolt: () => toRichBolt(functionName, bolt()),
    example: toRichBolt(functionName, example),
    label: example.constructor.name,
  };
}

function toRichBolt(functionName: string, bolt: LinearBolt): IRichBolt {
  const kind = (bolt as Partial<LinearBolt> | null)?.componentKind;
  switch (kind) {
    case "rich-bolt":
      return bolt as IRichBolt;
    case "basic-bolt":
      return new BasicBoltExecutor(bolt as IBasicBolt);
    case "batch-bolt":
      return new BatchBoltExecutor(bolt as IBatchBolt);
    default:
      throw notABoltError(functionName, kind === undefined ? "something that is not a bolt" : `a ${String(kind)}`);
  }
}
