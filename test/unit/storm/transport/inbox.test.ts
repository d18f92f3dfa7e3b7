/** Checks that a flood of frames does not keep the rest of the process waiting. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { isStormLabError } from "../../../../src/platform/base/index.ts";
import { FrameWriter, stampFrame } from "../../../../src/platform/wire/tuple/index.ts";
import type { PullLink, Timers } from "../../../../src/runtime/index.ts";
import { Counters } from "../../../../src/storm/transport/counters.ts";
import { Inbox } from "../../../../src/storm/transport/frames/inbox.ts";
import { Senders } from "../../../../src/storm/transport/frames/senders.ts";
import { createAddressedTuple } from "../../../kit/addressed-tuple.ts";

function make(onTuple: (value: unknown) => void = () => undefined) {
  const soon: (() => void)[] = [];
  const calls: string[] = [];
  const problems: string[] = [];
  const failOnTimer = () => {
    throw new Error("no timer is needed");
  };
  const timers: Timers = { after: failOnTimer, every: failOnTimer, soon: (callback) => soon.push(callback) };
  const counters = new Counters();
  const inbox = new Inbox({
    topology: 1,
    timers,
    counters,
    senders: new Senders({ onPeerUp: () => undefined, onRestart: () => undefined, onFramesLost: () => undefined }),
    sink: { onTuple: (tuple) => onTuple(tuple.values[0]) },
    onPressure: () => undefined,
    onHello: () => undefined,
    onProblem: (error) => problems.push(error.code),
  });
  const link: PullLink = {
    address: "tcp://here:1",
    pause: () => calls.push("pause"),
    resume: () => calls.push("resume"),
    close: () => Promise.resolve(),
  };
  inbox.attach(link);
  const runTurn = () => {
    for (const callback of soon.splice(0)) callback();
  };
  return { inbox, calls, problems, counters, turn: runTurn };
}

function encodeFrame(sequence: number, value: unknown, topology = 1): Uint8Array {
  const writer = new FrameWriter({ topology, session: 2, sender: 3 });
  writer.append(createAddressedTuple(1, 1, 0, 0, 0, 0, 0, null, [value]));
  const bytes = writer.finish();
  stampFrame(bytes, 0, sequence);
  return bytes;
}

test("after 256 KiB the inbox pauses the link until the next turn of the event loop", () => {
  const { inbox, calls, turn } = make();
  const value = "x".repeat(60 * 1024);
  for (let i = 0; i < 4; i++) inbox.receive(encodeFrame(i, value));
  assert.deepEqual(calls, []);
  inbox.receive(encodeFrame(4, value));
  inbox.receive(encodeFrame(5, value));
  assert.deepEqual(calls, ["pause"]);
  turn();
  assert.deepEqual(calls, ["pause", "resume"]);
  for (let i = 6; i < 10; i++) {
    inbox.receive(encodeFrame(i, value));
    turn();
  }
  assert.deepEqual(calls, ["pause", "resume"], "a moderate flow is never paused");
});

test("every rejected frame is counted, and reported when the count is a power of two", () => {
  const values: unknown[] = [];
  const { inbox, problems, counters } = make((value) => values.push(value));
  for (let i = 0; i < 6; i++) inbox.receive(Buffer.from("not a frame at all, but long enough"));
  for (let i = 0; i < 4; i++) inbox.receive(encodeFrame(i, "foreign", 77));
  inbox.receive(encodeFrame(0, "good"));
  assert.equal(counters.framesRefused, 10);
  assert.deepEqual(problems, ["SL-TUPLE-FRAME", "SL-TUPLE-FRAME", "SL-TUPLE-FRAME", "SL-TRANSPORT-FOREIGN"]);
  assert.deepEqual(values, ["good"]);
});

test("an error thrown by the worker's own code propagates, and is not reported as a bad frame", () => {
  const { inbox, problems } = make(() => {
    throw new TypeError("a bug");
  });
  assert.throws(
    () => inbox.receive(encodeFrame(0, "good")),
    (thrown) => thrown instanceof TypeError && !isStormLabError(thrown),
  );
  assert.deepEqual(problems, []);
});

test("after close nothing is delivered", async () => {
  const values: unknown[] = [];
  const { inbox } = make((value) => values.push(value));
  await inbox.close();
  inbox.receive(encodeFrame(0, "late"));
  assert.deepEqual(values, []);
});
