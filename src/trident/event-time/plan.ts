/** Adds windows, sessions and joins in event time to a topology. docs/design/trident.md has the reasons. */
import { type FieldList, toFieldNames } from "../../storm/topology/index.ts";
import { type AggregateSpec, toPartialCombiner } from "../aggregating.ts";
import { addOperation, copyForTask, type Flow, select, withRepartition } from "../flow.ts";
import { isCombiner } from "../operations.ts";
import type { Node, PersistedState } from "../plan/node.ts";
import { FileBatchSpout } from "../spout/file-batch-spout.ts";
import { KafkaTridentSpoutOpaque } from "../spout/kafka-trident-spout.ts";
import { PartitionedSpoutExecutor } from "../spout/partitioned-spout.ts";
import { ChangelogMapStateFactory } from "../state/changelog-map-state.ts";
import { DatabaseMapStateFactory } from "../state/database-map-state.ts";
import type { MapState, StateFactory } from "../state/state.ts";
import type { Step } from "../steps/step.ts";
import type { Selection } from "../trident-tuple.ts";
import type { Operator } from "./cells.ts";
import { CommitStep, LateOutput, LateStep } from "./commit-step.ts";
import { noCombinerError, noSuchInputError, notOpaqueError, unknownPartitionsError } from "./errors.ts";
import type { InputSources } from "./input-partitions.ts";
import { JoinOperator } from "./join-operator.ts";
import {
  type EventTime,
  type IntervalJoin,
  readJoinRule,
  readWatermarkRule,
  readWindowRule,
  type SessionWindows,
  type TimeRule,
  type TimeWindows,
  type WindowJoin,
} from "./options.ts";
import { AggregateSendStep, createKeyGroupGrouping, JoinSendStep, type SendOptions, sentFields } from "./send-steps.ts";
import { SessionOperator } from "./session-operator.ts";
import { WindowOperator } from "./window-operator.ts";

export interface EventTimeFlows {
  readonly results: Flow;
  /** Adds the stream of the late tuples of an input. */
  readonly addLateFlow: (input: 0 | 1) => Flow;
}

interface Input {
  readonly flow: Flow;
  readonly key: Selection;
  readonly makeStep: (options: SendOptions) => Step;
}

interface Operation {
  readonly inputs: readonly Input[];
  readonly time: EventTime | null;
  readonly rule: TimeRule;
  readonly factory: StateFactory<MapState<unknown>>;
  /** The settings other than the time rule that the stored cells depend on. */
  readonly layout: Readonly<Record<string, unknown>>;
  readonly createOperator: () => Operator;
  readonly draft: Pick<Node, "fields" | "name" | "isOpenUntilEnd">;
}

const kafkaPartitionFields = ["topic", "partition"];

/** Adds a window aggregation. Throws SL-TRIDENT-WINDOW, SL-TRIDENT-JOURNAL, SL-TRIDENT-FIELD and SL-FIELD-UNKNOWN. */
export function aggregateWindows(
  flow: Flow,
  groupedBy: readonly string[],
  windows: TimeWindows | SessionWindows,
  factory: StateFactory<MapState<unknown>>,
  { input, aggregator, output }: AggregateSpec,
): EventTimeFlows {
  const rule = readWindowRule(windows);
  const [name] = output;
  if (!isCombiner(aggregator) || name === undefined || output.length > 1) throw noCombinerError();
  const selected = select(flow, input);
  const makeStep = (options: SendOptions) =>
    new AggregateSendStep(options, rule, { aggregator: copyForTask(aggregator), input: selected, output });
  const createOperator = () => {
    const combiner = toPartialCombiner(copyForTask(aggregator));
    return rule.kind === "sessions" ? new SessionOperator(rule, combiner) : new WindowOperator(rule, combiner);
  };
  return addEventTime({
    inputs: [{ flow, key: select(flow, groupedBy), makeStep }],
    time: windows,
    rule,
    factory,
    // Record the fields to detect a changed aggregator, which would otherwise reuse the old aggregator's partial
    // results.
    layout: { keyFields: groupedBy.length, aggregated: [input, name] },
    createOperator,
    draft: { fields: [...groupedBy, "start", "end", name], name, isOpenUntilEnd: true },
  });
}

/** Adds a join that keeps tuples across batches. Throws the same errors as `aggregateWindows`. */
export function joinAcrossBatches(
  sides: readonly { readonly flow: Flow; readonly key: Selection; readonly rest: Selection }[],
  limit: WindowJoin | IntervalJoin | null,
  factory: StateFactory<MapState<unknown>>,
  fields: readonly string[],
): EventTimeFlows {
  const rule = readJoinRule(limit);
  const layouts = sides.map(({ rest: { fields: own } }) => ({
    width: own.names.length,
    timeIndex: limit === null ? -1 : own.indexOf(limit.timeField),
  }));
  return addEventTime({
    inputs: sides.map(({ flow, key, rest }) => ({ flow, key, makeStep: (options) => new JoinSendStep(options, rest) })),
    time: limit,
    rule,
    factory,
    layout: { keyFields: sides[0]?.key.indexes.length, sides: layouts },
    createOperator: () => new JoinOperator(rule, layouts),
    draft: { fields, name: "join" },
  });
}

function addEventTime({ inputs, time, rule, factory, layout, createOperator, draft }: Operation): EventTimeFlows {
  if (factory?.guarantee !== "opaque") throw notOpaqueError(factory?.guarantee);
  const watermarkRule = readWatermarkRule(time, inputs.length > 1);
  const sources = inputs.map(({ flow }) => findSources(flow.node, time === null ? [] : time.partitionFields));
  const late = inputs.map(() => new LateOutput());
  const senders = inputs.map(({ flow, key, makeStep }, input) => {
    const options = {
      input,
      key,
      time: time === null ? null : select(flow, [time.timeField]),
      partition: select(flow, (sources[input] as InputSources).partitionFields),
      jumpMs: watermarkRule.jumpMs,
      outlierMs: watermarkRule.outlierMs,
    };
    const make = () => makeStep({ ...options, sendsTuples: (late[input] as LateOutput).isRead });
    const sender = addOperation([flow], { fields: sentFields, make, isPartial: true });
    return withRepartition(sender, { type: "custom", grouping: createKeyGroupGrouping });
  });
  const shape = JSON.stringify({ ...rule, ...layout });
  const state: PersistedState = { factory: toJournalFactory(factory), use: "journal", shape };
  const make = () => new CommitStep({ state, rule, watermarkRule, shape, createOperator, sources, late });
  // Only an empty batch shows the watermark that all partitions have paused, and are to be waited for again.
  const idleTimeoutsMs = time === null ? [] : [watermarkRule.firstTupleMs, watermarkRule.idleMs];
  const results = addOperation(senders as [Flow, ...Flow[]], {
    ...draft,
    make,
    state,
    idleTimeoutsMs,
    isPersisting: true,
  });
  const addLateFlow = (input: 0 | 1) => {
    const own = late[input];
    const fields = inputs[input]?.flow.node.fields;
    if (own === undefined || fields === undefined) throw noSuchInputError(input);
    own.isRead = true;
    return addOperation([results], { fields, make: () => new LateStep(own), state });
  };
  return { results, addLateFlow };
}

/** Replaces a changelog state with a database state, because a changelog would keep the journal in memory. */
function toJournalFactory(factory: StateFactory<unknown>): StateFactory<unknown> {
  if (!(factory instanceof ChangelogMapStateFactory)) return factory;
  return new DatabaseMapStateFactory(factory.database, factory.name);
}

/** Finds the source streams of a node. Throws the same errors as `listDefaultFields`. */
function findSources(node: Node, given: FieldList | undefined): InputSources {
  // The results of an upstream event-time operation follow its watermark, so they count as one partition.
  const isEventTime = ({ state }: Node) => state?.use === "journal";
  const upstream = listUpstream(node, isEventTime);
  const listStreams = (nodes: readonly Node[]) => nodes.flatMap(({ source }) => source?.streamId ?? []);
  const partitionFields = given === undefined ? listDefaultFields(node, upstream) : toFieldNames(given);
  return {
    direct: listStreams(upstream),
    indirect: upstream.filter(isEventTime).map((each) => listStreams(listUpstream(each, () => false))),
    partitionFields,
    hasOneTime: given !== undefined && partitionFields.length === 0,
  };
}

function listUpstream(node: Node, isLast: (node: Node) => boolean): Node[] {
  const upstream = new Set([node]);
  for (const each of upstream) if (!isLast(each)) for (const { from } of each.inputs) upstream.add(from);
  return [...upstream];
}

/** Returns the default partition fields. Throws SL-TRIDENT-WINDOW if no fields identify a source's partitions. */
function listDefaultFields(node: Node, upstream: readonly Node[]): readonly string[] {
  const sources = upstream.flatMap(({ source }) => source ?? []);
  const hasFiles = sources.some(({ spout }) => spout instanceof FileBatchSpout) && node.fields.includes("file");
  const partitioned = sources.filter(
    ({ spout }) => spout instanceof KafkaTridentSpoutOpaque || spout instanceof PartitionedSpoutExecutor,
  );
  const [first] = partitioned;
  if (first === undefined) return hasFiles ? ["file"] : [];
  if (kafkaPartitionFields.every((field) => node.fields.includes(field))) return kafkaPartitionFields;
  throw unknownPartitionsError(first.streamId);
}
