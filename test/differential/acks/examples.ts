/** Hand-written test topologies for acks and groupings: typical beginners' mistakes, and one example per grouping. */
import { awkwardValues } from "../arbitrary-values.ts";
import type { AcksDescription, Action, BoltDescription, Grouping, Row, Subject, Target } from "./description.ts";

const ack: Action = { type: "ack", subject: "input" };
const fail: Action = { type: "fail", subject: "input" };
const ackPrevious: Action = { type: "ack", subject: "previous" };
const emit = createEmit("input");
const emitOnBoth = createEmit("previous", "input");
const threeRows = ["a", "b", "c"].map((key) => createRow({ key }));
const awkwardRows = awkwardValues.map((key) => createRow({ key }));
const toFirstBolt: Target = { stream: "direct", direct: { bolt: "b0", index: 0 } };

export const acksExamples: Readonly<Record<string, AcksDescription>> = {
  "a chain of anchored tuples": createChain([emit, ack], [emit, emit, ack], [ack]),
  "a tuple that nobody acks": createChain([emit, ack], []),
  "a fail at the end of a chain": createChain([emit, ack], [fail]),
  "a fail behind an emit without an anchor": createChain([createEmit(), ack], [fail]),
  "two acks": createChain([ack, ack]),
  "two acks, with two workers": { ...createChain([emit, ack], [ack, ack]), workers: 2 },
  "an ack, then a fail": createChain([ack, fail]),
  "a fail, then an ack": createChain([fail, ack]),
  "an ack, then an anchored emit": createChain([ack, emit], [ack]),
  "an ack, then an anchored emit whose tuple fails": createChain([ack, emit], [fail]),
  "an ack, then an anchored emit, in the middle of a chain": createChain([emit, ack], [ack, emit, emit], [ack]),
  "an ack, then an anchored emit, with two workers": { ...createChain([ack, emit], [ack]), workers: 2 },
  "an emit that is anchored to the tuple before, which is acked": createChain([createEmit("previous"), ack], [ack]),
  "an emit that is anchored to its input and to the acked tuple before": createChain([emitOnBoth, ack], [ack]),
  "an emit that is anchored to its input and to the acked tuple before, with two workers": {
    ...createChain([emitOnBoth, ack], [ack]),
    workers: 2,
  },
  "an emit before the ack, and one after it": createChain([emit, ack, emit], [ack]),
  "an emit before the ack, and one after it, with two workers": {
    ...createChain([emit, ack, emit], [ack]),
    workers: 2,
  },
  "an emit with anchors in two trees": createChain([createEmit("input", "previous"), ackPrevious], [ack]),
  "an emit with the same anchor twice": createChain([createEmit("input", "input"), ack], [ack]),
  "no ackers": { ...createChain([emit, ack], [fail]), ackers: 0 },
  "a message id of null": {
    ...createChain([ack]),
    spouts: [{ rows: [createRow({ messageId: "null" }), createRow({ messageId: "none" }), createRow({})] }],
  },
  "a fields grouping of awkward keys": createGrouped({ type: "fields", fields: ["key"] }, awkwardRows),
  "a fields grouping by two fields": createGrouped({ type: "fields", fields: ["turn", "key"] }, awkwardRows),
  "a fields grouping without fields": createGrouped({ type: "fields", fields: [] }, threeRows),
  "a partial-key grouping": createGrouped({ type: "partial-key", fields: ["key"] }, [...awkwardRows, ...awkwardRows]),
  "an all grouping": createGrouped({ type: "all" }, threeRows),
  "a global grouping": createGrouped({ type: "global" }, threeRows),
  "a custom grouping that chooses no task, or one twice": createGrouped({ type: "custom" }, threeRows),
  "a direct grouping": createGrouped({ type: "direct" }, [createRow(toFirstBolt)], "direct"),
  "a plain emit on a direct stream": createGrouped({ type: "direct" }, [createRow({ stream: "direct" })], "direct"),
  "a bolt's plain emit on a direct stream": {
    ...createChain(),
    bolts: [createBolt("s0", [{ type: "emit", anchors: ["input"], stream: "direct" }, ack]), createDirectBolt("b0")],
  },
  "a plain emit on a direct stream that nobody reads": createGrouped({ type: "all" }, [
    createRow({ stream: "direct" }),
  ]),
  "emitDirect on a stream with another grouping": createGrouped({ type: "all" }, [
    createRow({ ...toFirstBolt, stream: "default" }),
  ]),
  "emitDirect on a stream that nobody reads": createGrouped({ type: "all" }, [createRow(toFirstBolt)]),
  "emitDirect to a task that does not read the stream": {
    ...createChain(),
    spouts: [{ rows: [createRow(toFirstBolt)] }],
    bolts: [createBolt("s0", [ack]), createDirectBolt("s0")],
  },
  "a direct grouping of an ordinary stream": createGrouped({ type: "direct" }, [
    createRow({ ...toFirstBolt, stream: "default" }),
  ]),
  "a global grouping of a direct stream": createGrouped(
    { type: "global" },
    [createRow({ stream: "direct" })],
    "direct",
  ),
  "a fields grouping by a field that the stream lacks": createGrouped({ type: "fields", fields: ["word"] }, threeRows),
};

/** Returns a spout with three rows, and one bolt for each script. Each bolt reads the component before it. */
function createChain(...scripts: ReadonlyArray<readonly Action[]>): AcksDescription {
  const bolts = scripts.map((script, number) => createBolt(number === 0 ? "s0" : `b${number - 1}`, script));
  return { spouts: [{ rows: threeRows }], bolts, ackers: 1, workers: 1 };
}

/** Returns a spout, and a bolt with five tasks that acks. */
function createGrouped(grouping: Grouping, rows: Row[], stream: Target["stream"] = "default"): AcksDescription {
  const bolt = { tasks: 5, inputs: [{ from: "s0", stream, grouping }], scripts: [[ack]] };
  return { spouts: [{ rows }], bolts: [bolt], ackers: 1, workers: 1 };
}

function createBolt(from: string, script: readonly Action[]): BoltDescription {
  return { tasks: 1, inputs: [{ from, stream: "default", grouping: { type: "shuffle" } }], scripts: [script] };
}

function createDirectBolt(from: string): BoltDescription {
  return { tasks: 1, inputs: [{ from, stream: "direct", grouping: { type: "direct" } }], scripts: [[ack]] };
}

function createEmit(...anchors: Subject[]): Action {
  return { type: "emit", anchors, stream: "default" };
}

function createRow(changes: Partial<Row>): Row {
  return { key: "a", messageId: "given", stream: "default", ...changes };
}
