/**
 * The hand-written descriptions for the bridge. Each uses a tuple after its ack, which Storm's protocol cannot express.
 */
import type { AcksDescription, Action, BoltDescription, Row } from "../acks/description.ts";

const ack: Action = { type: "ack", subject: "input" };
const fail: Action = { type: "fail", subject: "input" };
const emit: Action = { type: "emit", anchors: ["input"], stream: "default" };
const row: Row = { key: "a", messageId: "given", stream: "default" };
const base = { spouts: [{ rows: [row, row, row] }], ackers: 1, workers: 2 } as const;

/** The second bolt is slow, so the acker receives both of the first bolt's messages before the child's. */
export const secondAnswers: AcksDescription = {
  ...base,
  bolts: [
    createBolt("s0", [emit, ack, ack], [emit, ack, fail], [emit, ack]),
    { ...createBolt("b0", [ack]), delayMs: 100 },
  ],
};

/** The second bolt keeps the tree open, so the fail of the first one would still count. */
export const lateFail: AcksDescription = { ...base, bolts: [createBolt("s0", [ack, fail]), createBolt("s0", [])] };

/** A child has two anchors in one tree, and one of them is acked already. In Java that tree never completes. */
export const lateAnchor: AcksDescription = {
  ...base,
  spouts: [{ rows: [row] }],
  bolts: [
    createBolt("s0", [emit, emit, ack]),
    createBolt("b0", [{ ...emit, anchors: ["previous", "input"] }, ack]),
    createBolt("b1", [ack]),
  ],
};

function createBolt(from: string, ...scripts: Action[][]): BoltDescription {
  return { tasks: 1, inputs: [{ from, stream: "default", grouping: { type: "shuffle" } }], scripts };
}
