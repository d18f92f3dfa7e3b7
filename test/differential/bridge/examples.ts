/**
 * The hand-written descriptions for the bridge. Each uses a tuple after its ack, which Storm's protocol cannot express.
 */
import type { AcksDescription, Action, BoltDescription, Row } from "../acks/description.ts";

const ack: Action = { type: "ack", subject: "input" };
const fail: Action = { type: "fail", subject: "input" };
const emit: Action = { type: "emit", anchors: ["input"], stream: "default" };
const row: Row = { key: "a", messageId: "given", stream: "default" };
const base = { spouts: [{ rows: [row, row, row] }], ackers: 1, workers: 2 } as const;

/**
 * The first bolt acks a tuple, and then acks or fails it again. The second bolt is slow, so both messages reach the
 * acker before the child tuple's ack.
 */
export const secondAnswers: AcksDescription = {
  ...base,
  bolts: [
    createBolt("s0", [emit, ack, ack], [emit, ack, fail], [emit, ack]),
    { ...createBolt("b0", [ack]), delayMs: 100 },
  ],
};

/** The first bolt fails a tuple after acking it. The second bolt keeps the tree open, so the late fail can matter. */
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
