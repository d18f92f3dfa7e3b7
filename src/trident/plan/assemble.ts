/**
 * Builds a Storm topology from a user's operations: a coordinator for each group of batches, and a bolt for each
 * segment. Source: TridentTopology.build of Storm 2.8.
 */
import { assertNever, defineError, exitCodes, must, type StormLabError } from "../../platform/base/index.ts";
import {
  addDeclaration,
  type BoltDeclarer,
  componentLabelKey,
  type Declaration,
  type StormTopology,
  type StreamFields,
  savepointKeys,
  stateKeys,
  subprocessKeys,
  TopologyBuilder,
  tridentOutlineKey,
  withWarnings,
} from "../../storm/topology/index.ts";
import { BatchBolt } from "../batch-bolt.ts";
import { CallSpout } from "../call-spout.ts";
import { MasterBatchCoordinator } from "../coordinator.ts";
import { groupStreams, toChunkStream } from "../group-streams.ts";
import { createBatchGrouping, createIdentityGrouping } from "../groupings.ts";
import { chunkInput } from "../steps/step.ts";
import type { Edge, Node, Repartition } from "./node.ts";
import { createOutline, labelSegment } from "./outline.ts";
import { computeParallelism } from "./parallelism.ts";
import { listQueryWarnings } from "./query-warnings.ts";
import type { GroupPlan, Reporter, SegmentPlan, StepPlan } from "./segment-plan.ts";
import { assignBatchGroups, buildSegments, type Segment } from "./segments.ts";
import { listSourceWarnings } from "./source-warnings.ts";
import {
  createSourceConf,
  createStatesConf,
  describeSinks,
  describeStates,
  readsFiles,
  writesDatabase,
} from "./state-conf.ts";

/** A stream from one component to another. */
interface Link {
  readonly streamId: string;
  readonly from: Segment;
  readonly edge: Edge;
  readonly to: Segment;
  readonly node: Node;
  readonly input: number;
  /** The node that takes the stream's tuples in chunks, if any. */
  readonly chunkReader: Node | null;
}

/** Makes `emit` return the target task ids, so that each task can count the tuples it sends to each of them. */
const countsTuples = { [subprocessKeys.needsTaskIds]: true };

/** Throws SL-TRIDENT-CYCLE, SL-TRIDENT-GUARANTEE and the errors of `TopologyBuilder.createTopology`. */
export function assemble(nodes: readonly Node[]): StormTopology {
  const blueprint = new Blueprint(nodes);
  const builder = new TopologyBuilder();
  // A state in the user's database relies on the stream's transaction ids, so a fresh submit must not reset them.
  const hasDatabase = nodes.some(writesDatabase);
  const generation = hasDatabase ? { [stateKeys.generation]: 0 } : {};
  for (const group of blueprint.groups) {
    const own = nodes.filter((node) => blueprint.getGroup(node) === group);
    const sources = blueprint.listSources(group);
    const windows = {
      lengthsMs: own.flatMap(({ windowLengthMs }) => windowLengthMs ?? []),
      isOpenUntilEnd: own.some(({ isOpenUntilEnd }) => isOpenUntilEnd === true),
      idleTimeoutsMs: own.flatMap(({ idleTimeoutsMs }) => idleTimeoutsMs ?? []),
    };
    if (sources.length > 0)
      builder
        .setSpout(
          formatCoordinatorId(group),
          () => new MasterBatchCoordinator(group, sources, windows, describeSinks(own)),
        )
        .addConfigurations({
          ...generation,
          [stateKeys.kind]: hasDatabase ? "database" : "position",
          [savepointKeys.streams]: sources.map(({ streamId }) => streamId),
          [savepointKeys.fileStreams]: sources.filter(({ spout }) => readsFiles(spout)).map(({ streamId }) => streamId),
        });
  }
  const states = describeStates(nodes, (node) => blueprint.getGroup(node));
  const parallelismByNode = computeParallelism(nodes);
  for (const segment of blueprint.segments) {
    const parallelism = parallelismByNode.get(segment.nodes[0] as Node);
    const calls = segment.nodes[0]?.calls;
    const plan = blueprint.plan(segment);
    const written = segment.nodes.filter(({ isPersisting }) => isPersisting === true);
    const label = { [componentLabelKey]: labelSegment(sortByNumber(segment.nodes)) };
    const conf = {
      ...generation,
      ...label,
      [tridentOutlineKey]: createOutline(sortByNumber(segment.nodes)),
      ...createSourceConf(segment, hasDatabase),
      ...(written.length === 0 ? {} : createStatesConf(written, states)),
      ...(written.every(writesDatabase) ? {} : { [stateKeys.inMemory]: true }),
    };
    if (calls === undefined)
      subscribe(
        builder
          .setBolt(plan.id, () => new BatchBolt(plan), parallelism)
          .addConfigurations({ ...conf, ...countsTuples }),
        plan,
        blueprint,
      );
    else
      builder
        .setSpout(plan.id, () => new CallSpout(calls, plan), parallelism)
        .addConfigurations({ ...label, ...countsTuples });
    addDeclaration(plan.id, describeSegment(segment, blueprint));
  }
  return withWarnings(builder.createTopology(), [
    ...listQueryWarnings(nodes, parallelismByNode),
    ...listSourceWarnings(nodes),
  ]);
}

class Blueprint {
  readonly segments: readonly Segment[];
  readonly links: readonly Link[];
  private readonly nodes: readonly Node[];
  private readonly groupsByNode: ReadonlyMap<Node, string>;

  constructor(nodes: readonly Node[]) {
    this.nodes = nodes;
    this.segments = buildSegments(nodes);
    this.groupsByNode = assignBatchGroups(nodes);
    this.links = nodes.flatMap((node) => this.listLinksTo(node));
    for (const node of nodes)
      refuseWeakSources(
        node,
        nodes.filter((each) => this.getGroup(each) === this.getGroup(node)),
      );
  }

  get groups(): readonly string[] {
    return [...new Set(this.groupsByNode.values())];
  }

  getGroup(node: Node): string {
    return must(this.groupsByNode.get(node), "a group for each operation");
  }

  listSources(group: string): GroupPlan["sources"] {
    return this.nodes.filter((node) => this.getGroup(node) === group).flatMap(({ source }) => source ?? []);
  }

  plan(segment: Segment): SegmentPlan {
    const groups = [...new Set(segment.nodes.map((node) => this.getGroup(node)))];
    return {
      id: formatSegmentId(segment),
      steps: [...segment.nodes.map((node) => this.step(segment, node)), ...this.listSenders(segment).map(planSender)],
      groups: groups.map((group) => this.group(segment, group)),
    };
  }

  private step(segment: Segment, node: Node): StepPlan {
    const children = sortByNumber(segment.nodes).flatMap((child) => {
      const step = segment.nodes.indexOf(child);
      return child.inputs.flatMap((edge, input) =>
        edge.from === node && edge.repartition === null ? [{ step, input }] : [],
      );
    });
    for (const [index, { edge }] of this.listSenders(segment).entries())
      if (edge.from === node) children.push({ step: segment.nodes.length + index, input: 0 });
    const outputs = this.links.filter((link) => link.edge.from === node && !hasSender(link)).map(planOutput);
    const { make, fields, isPassThrough = false, isPartial = false } = node;
    return { make, fields, isPassThrough, isPartial, children, outputs };
  }

  /** Returns the segment's links that have a step of their own. These steps follow those of the nodes. */
  private listSenders(segment: Segment): Link[] {
    return this.links.filter((link) => link.from === segment && hasSender(link));
  }

  private group(segment: Segment, name: string): GroupPlan {
    const own = segment.nodes.filter((node) => this.getGroup(node) === name);
    const links = this.links.filter(({ node }) => this.getGroup(node) === name);
    const incoming = links.filter(({ to }) => to === segment);
    const targets = links.filter(({ from }) => from === segment).map(({ to }) => formatSegmentId(to));
    const senders = this.listSenders(segment).flatMap((link, index) =>
      links.includes(link) ? [segment.nodes.length + index] : [],
    );
    return {
      name,
      coordinator: links.some(({ from }) => isCalls(from)) ? null : formatCoordinatorId(name),
      sources: this.listSources(name),
      isSource: own.some(({ source }) => source !== undefined),
      isCommitting: own.some(isCommitting),
      reporters: [...new Set(incoming.map(({ from }) => from))].map((from) => this.createReporter(from, name)),
      targets: [...new Set(targets)],
      steps: [...own.map((node) => segment.nodes.indexOf(node)), ...senders],
      inputs: incoming.flatMap(listInputs),
    };
  }

  private createReporter(segment: Segment, group: string): Reporter {
    return { id: formatSegmentId(segment), isAlone: isCalls(segment), isLate: this.isLate(segment, group) };
  }

  /** True when the segment finishes a batch with the commit, or after another segment that does. */
  private isLate(segment: Segment, group: string): boolean {
    if (segment.nodes.some((node) => this.getGroup(node) === group && isCommitting(node))) return true;
    return this.links.some(
      ({ from, to, node }) => to === segment && this.getGroup(node) === group && this.isLate(from, group),
    );
  }

  private listLinksTo(node: Node): Link[] {
    const getSegment = (one: Node) =>
      must(
        this.segments.find(({ nodes }) => nodes.includes(one)),
        "a segment for each operation",
      );
    return node.inputs.flatMap((edge, input) => {
      const from = getSegment(edge.from);
      const to = getSegment(node);
      if (from === to && edge.repartition === null) return [];
      const nextReader = to.nodes.find(({ takesChunks, inputs }) => takesChunks === true && inputs[0]?.from === node);
      const chunkReader = node.makeSender === undefined ? (nextReader ?? null) : node;
      return [{ streamId: `s${edge.from.number}-${node.number}-${input}`, from, edge, to, node, input, chunkReader }];
    });
  }
}

function hasSender({ node }: Link): boolean {
  return node.makeSender !== undefined;
}

function planSender(link: Link): StepPlan {
  const make = must(link.node.makeSender, "a step that sends");
  const { fields } = link.edge.from;
  return { make, fields, isPassThrough: false, isPartial: true, children: [], outputs: [planOutput(link)] };
}

function planOutput({ streamId, to, chunkReader }: Link): StepPlan["outputs"][number] {
  return { streamId, chunksTo: chunkReader === null ? null : formatSegmentId(to) };
}

function listInputs({ streamId, to, node, input, chunkReader }: Link): GroupPlan["inputs"] {
  const tuples = { streamId, step: to.nodes.indexOf(node), input };
  if (chunkReader === null) return [tuples];
  return [tuples, { streamId: toChunkStream(streamId), step: to.nodes.indexOf(chunkReader), input: chunkInput }];
}

function subscribe(declarer: BoltDeclarer<StreamFields>, plan: SegmentPlan, blueprint: Blueprint): void {
  for (const { streamId, from, edge, to, chunkReader } of blueprint.links) {
    if (formatSegmentId(to) !== plan.id) continue;
    declareGrouping(declarer, formatSegmentId(from), streamId, edge.repartition);
    if (chunkReader !== null) declarer.directGrouping(formatSegmentId(from), toChunkStream(streamId));
  }
  for (const { name, coordinator, reporters, isSource, isCommitting: commits } of plan.groups) {
    const streams = groupStreams(name);
    for (const { id } of reporters) declarer.directGrouping(id, streams.report);
    if (coordinator === null) continue;
    if (isSource) declarer.allGrouping(coordinator, streams.batch).allGrouping(coordinator, streams.success);
    if (commits) declarer.allGrouping(coordinator, streams.commit);
  }
}

function declareGrouping(
  declarer: BoltDeclarer<StreamFields>,
  source: string,
  streamId: string,
  repartition: Repartition | null,
): void {
  if (repartition === null) {
    declarer.customGrouping(source, createIdentityGrouping, streamId);
    return;
  }
  switch (repartition.type) {
    case "shuffle":
      declarer.shuffleGrouping(source, streamId);
      return;
    case "all":
      declarer.allGrouping(source, streamId);
      return;
    case "global":
      declarer.globalGrouping(source, streamId);
      return;
    case "batch":
      declarer.customGrouping(source, createBatchGrouping, streamId);
      return;
    case "fields":
      declarer.fieldsGrouping(source, streamId, repartition.fields);
      return;
    case "custom":
      declarer.customGrouping(source, repartition.grouping, streamId);
      return;
    case "local-or-shuffle":
      declarer.localOrShuffleGrouping(source, streamId);
      return;
    default:
      assertNever(repartition);
  }
}

function formatCoordinatorId(group: string): string {
  return `$mastercoord-${group}`;
}

/** Returns the component's id: `b-0-name` as in Storm, or `spout-…` for a DRPC spout. */
function formatSegmentId(segment: Segment): string {
  const names = sortByNumber(segment.nodes).flatMap(({ name }) => name ?? []);
  return [isCalls(segment) ? "spout" : "b", segment.index, ...new Set(names)].join("-");
}

/** Returns the lines of the user's code that define a segment. */
function describeSegment(segment: Segment, { links }: Blueprint): Declaration {
  const nodes = sortByNumber(segment.nodes);
  const operations = nodes.filter(({ operation }) => operation !== undefined);
  const groupings = links
    .filter(({ to }) => to === segment)
    .map(({ from, node }) => [formatSegmentId(from), node.site]);
  return {
    site: (nodes.find(({ isPersisting }) => isPersisting === true) ?? nodes[0])?.site,
    operationSite: (operations.findLast(({ operation }) => operation?.isFilter) ?? operations.at(-1))?.site,
    groupingSites: Object.fromEntries(groupings),
  };
}

function sortByNumber(nodes: readonly Node[]): readonly Node[] {
  return nodes.toSorted((a, b) => a.number - b.number);
}

function isCalls({ nodes }: Segment): boolean {
  return nodes[0]?.calls !== undefined;
}

function isCommitting({ isPersisting, source }: Node): boolean {
  return isPersisting === true || source?.spout.guarantee === "opaque";
}

/** Rejects a transactional state that is fed by a source whose replayed batches may contain different tuples. */
function refuseWeakSources({ state, isPersisting, name }: Node, group: readonly Node[]): void {
  if (isPersisting !== true) return;
  const calls = group.find((each) => each.calls !== undefined);
  if (calls !== undefined) throw drpcWritesStateError(calls.name ?? "");
  if (state?.factory.guarantee !== "transactional") return;
  for (const { source } of group) {
    if (source === undefined || source.spout.guarantee === "transactional") continue;
    throw tridentGuaranteeError({
      what: {
        en: `stream "${source.streamId}" writes to a transactional state${name === undefined ? "" : ` (${name})`}`,
        zh: `stream“${source.streamId}”写入了事务型状态${name === undefined ? "" : `（${name}）`}`,
      },
      why: {
        en: "its spout is opaque and may replay a batch with different tuples, which a transactional state would not count",
        zh: "该 stream 的 spout 是 opaque 的，重发的批次可能包含不同的 tuple，而事务型状态不会统计这些 tuple",
      },
      hint: { en: "use an opaque state, or a transactional spout", zh: "改用 opaque 状态，或改用事务型 spout" },
    });
  }
}

function drpcWritesStateError(functionName: string): StormLabError {
  return tridentGuaranteeError({
    what: {
      en: `the stream of DRPC function "${functionName}" writes to a state`,
      zh: `DRPC 函数“${functionName}”的 stream 写入了状态`,
    },
    why: {
      en: "DRPC calls have no commit order, and a failed call is not replayed",
      zh: "调用之间没有提交顺序，失败的调用也不会重做",
    },
    hint: {
      en: "write the state from a stream created with newStream, and read it with stateQuery",
      zh: "请通过 newStream 创建的 stream 写入状态，再用 stateQuery 读取",
    },
  });
}

const tridentGuaranteeError = defineError({
  code: "SL-TRIDENT-GUARANTEE",
  meaning: {
    en: "A state requires a stronger guarantee than its spout provides, so tuples would be counted incorrectly.",
    zh: "状态所需的保证强于 spout 提供的保证，会导致 tuple 统计错误。",
  },
  hint: {
    en: "Use an opaque state, which allows a replayed batch to contain different tuples.",
    zh: "请使用 opaque 状态，它允许重发的批次包含不同的 tuple。",
  },
  exitCode: exitCodes.usage,
});
