/** The builder of Trident topologies. Source: TridentTopology of Storm 2.8. */

import {
  defineError,
  exitCodes,
  pluralize,
  requireKnownOptions,
  requireSync,
  type StormLabError,
} from "../platform/base/index.ts";
import type { Text } from "../platform/i18n/index.ts";
import type { LocalDRPC } from "../storm/drpc/topology/index.ts";
import { type FieldList, type IRichSpout, type StormTopology, toFieldNames } from "../storm/topology/index.ts";
import { tridentFieldError } from "./errors.ts";
import { notInnerJoinError, otherKeysError } from "./event-time/errors.ts";
import type { IntervalJoin, WindowJoin } from "./event-time/options.ts";
import { joinAcrossBatches } from "./event-time/plan.ts";
import { addOperation, begin, copyForTask, type Flow, select, withRepartition } from "./flow.ts";
import { assemble } from "./plan/assemble.ts";
import type { Node } from "./plan/node.ts";
import { type AnyPartitionedSpout, PartitionedSpoutExecutor } from "./spout/partitioned-spout.ts";
import { RichSpoutBatchExecutor } from "./spout/rich-spout-batches.ts";
import type { ITridentSpout } from "./spout/spout.ts";
import type { MapState, StateFactory } from "./state/state.ts";
import { type JoinSide, JoinStep, type JoinType, ProjectStep } from "./steps/join-step.ts";
import { ReturnStep } from "./steps/return-step.ts";
import { SourceStep } from "./steps/source-step.ts";
import { EventTimeStream, StaticState, Stream } from "./stream.ts";

/**
 * A source of batches. With an ordinary spout, or a function that makes one for each task,
 * each tuple counts at least once.
 */
export type AnySource<M> = ITridentSpout<M> | AnyPartitionedSpout<M> | IRichSpout | (() => IRichSpout);

/** One side of a join. */
export interface Joined<F extends string = string> {
  /** The stream on this side of the join. */
  readonly stream: Stream<F>;
  /** The key's fields, in the same order as on the other side. */
  readonly keyFields: FieldList<F>;
  /** The join type of this side. Default `inner`. */
  readonly type?: JoinType;
}

/**
 * Builds a topology that processes streams in batches, so that each tuple counts once.
 *
 * @example
 * const topology = new TridentTopology();
 * topology
 *   .newStream("lines", new FileBatchSpout("texts"))
 *   .each(["line"], (tuple, collector) => {
 *     for (const word of tuple.getString(0).split(" ")) collector.emit([word]);
 *   }, ["word"])
 *   .groupBy(["word"])
 *   .persistentAggregate(new MemoryMapStateFactory("counts"), ["word"], new Count(), ["count"]);
 * export default () => ({ name: "word-count", topology: topology.build() });
 */
export class TridentTopology {
  private readonly nodes: Node[] = [];

  /**
   * Creates a stream. ZooKeeper stores its position under `streamId`, even across topologies, so the id must be unique
   * in the cluster. Throws SL-TRIDENT-STREAM.
   */
  newStream<const F extends string = string, M = unknown>(streamId: string, spout: AnySource<M>): Stream<F> {
    if (!/^[^/+]+$/.test(streamId) || this.nodes.some(({ source }) => source?.streamId === streamId))
      throw badStreamIdError(streamId);
    const own = toBatchSpout(spout) as ITridentSpout<unknown>;
    const make = () => new SourceStep(streamId, own);
    requireSync(own.getComponentConfiguration?.(), "getComponentConfiguration");
    const fields = toFieldNames(requireSync(own.getOutputFields(), "getOutputFields"));
    return new Stream(begin(this.nodes, { fields, make, source: { streamId, spout: own }, name: streamId }));
  }

  /**
   * Creates a stream that serves a DRPC function. Each call is a batch of one tuple with the field `args`, and the
   * stream's final tuples are returned as a JSON list. If `drpc` is given, calls come from it instead of from DRPC
   * servers.
   */
  newDRPCStream(functionName: string, drpc?: LocalDRPC): Stream<"args"> {
    const make = () => new ProjectStep([]);
    const calls = { functionName, drpc };
    const flow = begin(this.nodes, { fields: ["args", "return-info"], make, calls, name: functionName });
    return new Stream<"args">(flow).project(["args"]);
  }

  /** A state that the topology reads and never writes. */
  newStaticState<S>(factory: StateFactory<S>): StaticState<S> {
    return new StaticState<S>({ factory: factory as StateFactory<unknown>, use: "static" });
  }

  /**
   * Puts the tuples of all streams into one.
   * All must have the same number of fields; the names are those of the first stream.
   */
  merge<F extends string>(first: Stream<F>, ...others: readonly Stream[]): Stream<F> {
    const flows: [Flow, ...Flow[]] = [first.flow, ...others.map(({ flow }) => flow)];
    const fields = first.getOutputFields();
    const other = flows.find(({ node }) => node.fields.length !== fields.length)?.node.fields;
    if (other !== undefined)
      throw fieldMismatchError({
        en: `merge was given streams with the fields (${fields.join(", ")}) and (${other.join(", ")})`,
        zh: `merge 收到的 stream 的字段分别是（${fields.join(", ")}）和（${other.join(", ")}）`,
      });
    const inputs = flows.map((flow) => select(flow, flow.node.fields));
    return new Stream(addOperation(flows, { fields, make: () => new ProjectStep(inputs) }));
  }

  /**
   * Joins streams within each batch. The result has the key, then the other fields of each side,
   * named by `outputFields`.
   */
  join<const O extends string>(sides: readonly [Joined, Joined, ...Joined[]], outputFields: FieldList<O>): Stream<O> {
    const fields = toFieldNames(outputFields);
    const parts = readSides(sides, fields);
    const flows = parts.map(({ flow, key }) => withRepartition(flow, { type: "fields", fields: key.fields.names }));
    return new Stream(addOperation(flows as [Flow, ...Flow[]], { fields, make: () => new JoinStep(parts) }));
  }

  /**
   * Joins two streams across batches, in event time. Apache Storm has no such operation. It is an inner join with the
   * fields of `join`, and each pair belongs to the batch that contains the second of its tuples.
   *
   * `limit` determines which tuples with the same key are joined: those in the same window, or those within a time to
   * live. Both streams need the fields that it names. A tuple is late if an earlier batch has closed its window; with a
   * time to live, if it is older than the watermark. The slower stream holds the watermark back. With null, all tuples
   * are joined and need no time, but the state only grows.
   *
   * `factory` must make an opaque state, which keeps the waiting tuples. At most 24 tasks share the work. Throws
   * SL-TRIDENT-WINDOW, SL-TRIDENT-JOURNAL, SL-TRIDENT-FIELD and SL-FIELD-UNKNOWN. A task throws SL-TRIDENT-TIME for a
   * tuple without a valid time.
   *
   * @example
   * const topology = new TridentTopology();
   * const orders = topology.newStream("orders", new FixedBatchSpout(["id", "time"], 1, [7, 1000]));
   * const payments = topology.newStream("payments", new FixedBatchSpout(["order", "time"], 1, [6, 500], [7, 9000]));
   * topology.persistentJoin(
   *   [{ stream: orders, keyFields: ["id"] }, { stream: payments, keyFields: ["order"] }],
   *   { timeField: "time", timeToLive: Duration.minutes(15) },
   *   new MemoryMapStateFactory("waiting"),
   *   ["id", "ordered", "paid"],
   * );
   */
  persistentJoin<const O extends string>(
    sides: readonly [Omit<Joined, "type">, Omit<Joined, "type">],
    limit: WindowJoin | IntervalJoin | null,
    factory: StateFactory<MapState<unknown>>,
    outputFields: FieldList<O>,
  ): EventTimeStream<O> {
    const fields = toFieldNames(outputFields);
    const parts = readSides(sides, fields);
    if (parts.length !== 2 || parts.some(({ type }) => type !== "inner")) throw notInnerJoinError();
    const [left, right] = parts.map(({ key }) => key.fields.names) as [readonly string[], readonly string[]];
    if (left.length !== right.length) throw otherKeysError(left, right);
    return new EventTimeStream(joinAcrossBatches(parts, limit, factory, fields));
  }

  /**
   * Builds the Storm topology. Throws SL-TRIDENT-CYCLE, SL-TRIDENT-GUARANTEE, SL-TRIDENT-ANSWER and the errors of
   * `TopologyBuilder.createTopology`.
   */
  build(): StormTopology {
    const nodes = [...this.nodes];
    for (const node of this.nodes) if (node.calls !== undefined) this.addReturnNode(node, nodes);
    return assemble(nodes);
  }

  /** Sends the last tuples of a function's stream back to the caller. */
  private addReturnNode(calls: Node, nodes: Node[]): void {
    const reached = new Set([calls]);
    for (const node of this.nodes) if (node.inputs.some(({ from }) => reached.has(from))) reached.add(node);
    const ends = [...reached].filter(
      (node) => !this.nodes.some(({ inputs }) => inputs.some(({ from }) => from === node)),
    );
    const [last] = ends;
    if (last === undefined || last === calls || ends.length > 1)
      throw noResultStreamError(calls.name ?? "", ends.length);
    const toOne = (node: Node): Flow => ({ nodes, node, repartition: { type: "batch" } });
    addOperation([toOne(last), toOne(calls)], { fields: [], make: () => new ReturnStep() });
  }
}

/** `fields`: the output fields of the join. Throws SL-TRIDENT-FIELD and SL-FIELD-UNKNOWN. */
function readSides(sides: readonly Joined[], fields: readonly string[]): (JoinSide & { readonly flow: Flow })[] {
  for (const side of sides) requireKnownOptions("join", side, { stream: true, keyFields: true, type: true });
  const parts = sides.map(({ stream: { flow }, keyFields, type = "inner" }) => {
    const keys = toFieldNames(keyFields);
    const rest = flow.node.fields.filter((field) => !keys.includes(field));
    return { flow, key: select(flow, keys), rest: select(flow, rest), type };
  });
  const keyLength = parts[0]?.key.indexes.length ?? 0;
  const given = parts.reduce((sum, { rest }) => sum + rest.indexes.length, keyLength);
  if (fields.length === given) return parts;
  throw fieldMismatchError({
    en: `join produces ${pluralize(given, "field")}, but its output fields are (${fields.join(", ")})`,
    zh: `join 产生 ${given} 个字段，但它的输出字段是（${fields.join(", ")}）`,
  });
}

function toBatchSpout<M>(spout: AnySource<M>): ITridentSpout<M> | ITridentSpout<null> | PartitionedSpoutExecutor<M> {
  if (typeof spout === "function") return new RichSpoutBatchExecutor(spout);
  if (spout.componentKind === "trident-spout") return spout;
  if (spout.componentKind === "spout") return new RichSpoutBatchExecutor(() => copyForTask(spout));
  return new PartitionedSpoutExecutor(spout);
}

const badStreamIdError = defineError({
  code: "SL-TRIDENT-STREAM",
  meaning: {
    en: "A Trident stream does not have a valid, unique name. The stream's position is saved in ZooKeeper under that name.",
    zh: "Trident stream 的名称无效或不唯一。stream 的读取位置以该名称保存在 ZooKeeper 中。",
  },
  hint: {
    en: "give each newStream a unique name that does not contain / or +",
    zh: "请为每个 newStream 指定唯一的名称，且不能包含 / 或 +",
  },
  exitCode: exitCodes.usage,
  describe: (streamId: string) => ({
    what: {
      en: `stream id ${JSON.stringify(streamId)} is empty, contains / or +, or is used twice`,
      zh: `stream id ${JSON.stringify(streamId)} 为空、含有 / 或 +，或被重复使用`,
    },
    why: {
      en: "the stream's position is saved in ZooKeeper under this id",
      zh: "ZooKeeper 用这个 id 保存 stream 的位置",
    },
  }),
});

function fieldMismatchError(what: Text): StormLabError {
  return tridentFieldError({
    what,
    why: {
      en: "merged streams must have the same number of fields; a join lists its key once, followed by all other fields",
      zh: "合并的 stream 必须具有相同的字段数；join 的输出字段先列出 key（仅一次），再列出其余所有字段",
    },
    hint: {
      en: "drop fields with project first, or give the join one output name for each field",
      zh: "先用 project 去掉多余的字段，或给 join 的每个字段一个输出名",
    },
  });
}

const noResultStreamError = defineError({
  code: "SL-TRIDENT-ANSWER",
  meaning: {
    en: "The stream of a DRPC function has several end points or none, so its result is ambiguous.",
    zh: "DRPC 函数的 stream 有多个末端，或没有末端，无法确定哪个是结果。",
  },
  hint: { en: "merge the end points, or remove the unused ones", zh: "合并这些终点，或删掉用不到的" },
  exitCode: exitCodes.usage,
  describe: (functionName: string, ends: number) => ({
    what: {
      en: `the stream of DRPC function "${functionName}" has ${ends} end points`,
      zh: `DRPC 函数“${functionName}”的 stream 有 ${ends} 个终点`,
    },
    why: {
      en: "it must have exactly one end point, which provides the result of the call",
      zh: "该 stream 必须有且只有一个终点，用于给出调用结果",
    },
  }),
});
