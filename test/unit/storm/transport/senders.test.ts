/** Checks that frames from earlier runs and connections are not confused with missing ones. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { FrameHeader, FrameKind } from "../../../../src/platform/wire/tuple/index.ts";
import { Senders } from "../../../../src/storm/transport/frames/senders.ts";

function watch() {
  const events: string[] = [];
  const appeared: number[] = [];
  const senders = new Senders({
    onPeerUp: (peer) => appeared.push(peer),
    onRestart: (peer) => events.push(`restarted ${peer}`),
    onFramesLost: (peer, frames) => events.push(`lost ${peer} ${frames}`),
  });
  const arrive = (session: number, connection: number, sequence: number, kind: FrameKind = "tuples") =>
    senders.recordFrame({
      kind,
      topology: 1,
      session,
      sender: 3,
      connection,
      sequence,
      count: 0,
    } satisfies FrameHeader);
  return { events, appeared, arrive };
}

test("frames in order are accepted, and a gap in the sequence is reported as lost frames", () => {
  const { events, arrive } = watch();
  assert.deepEqual(
    [arrive(9, 0, 0), arrive(9, 0, 1), arrive(9, 0, 5), arrive(9, 0, 6)],
    ["next", "next", "next", "next"],
  );
  assert.deepEqual(events, ["lost 3 3"]);
});

test("a frame that was overtaken within its connection is late", () => {
  const { events, arrive } = watch();
  arrive(9, 0, 0);
  arrive(9, 0, 1);
  assert.equal(arrive(9, 0, 0), "late");
  assert.deepEqual(events, []);
});

test("a receiver that joins in mid-stream reports no lost frames", () => {
  const { events, arrive } = watch();
  assert.deepEqual([arrive(9, 4, 1000), arrive(9, 4, 1001)], ["next", "next"]);
  assert.deepEqual(events, []);
});

test("status frames use no sequence number, but reveal frames lost before them", () => {
  const { events, arrive } = watch();
  assert.deepEqual(
    [arrive(9, 0, 0, "hello"), arrive(9, 0, 0), arrive(9, 0, 1, "pressure"), arrive(9, 0, 1)],
    Array(4).fill("next"),
  );
  assert.deepEqual(events, []);
  arrive(9, 0, 4, "pressure");
  assert.deepEqual(events, ["lost 3 2"]);
  assert.equal(arrive(9, 0, 4), "next");
});

test("a restarted sender starts a new sequence, and frames of its old process keep their own", () => {
  const { events, appeared, arrive } = watch();
  arrive(9, 7, 500);
  assert.deepEqual(appeared, [3]);
  assert.equal(arrive(4, 0, 0), "next");
  assert.deepEqual(appeared, [3, 3], "each life appears once");
  assert.deepEqual(events, ["restarted 3"]);
  assert.deepEqual([arrive(9, 7, 501), arrive(9, 7, 501), arrive(4, 0, 1)], ["next", "late", "next"]);
  assert.deepEqual(events, ["restarted 3"]);
});

test("frames of a sender's old process that arrive after the new one's do not block the new one", () => {
  const { events, arrive } = watch();
  assert.deepEqual([arrive(4, 0, 0), arrive(9, 2, 0), arrive(4, 0, 1), arrive(4, 0, 2)], Array(4).fill("next"));
  assert.deepEqual(events, ["restarted 3"]);
});

test("missing first frames of a restarted sender are reported as lost", () => {
  const { events, arrive } = watch();
  arrive(9, 0, 0);
  arrive(4, 0, 2);
  assert.deepEqual(events, ["restarted 3", "lost 3 2"]);
});

test("a new connection starts a new sequence, and frames of the old connection are late", () => {
  const { events, arrive } = watch();
  arrive(9, 1, 500);
  assert.deepEqual([arrive(9, 2, 0), arrive(9, 1, 501), arrive(9, 2, 1)], ["next", "late", "next"]);
  assert.deepEqual(events, []);
});

test("sequence and connection numbers wrap around at 32 bits", () => {
  const { events, arrive } = watch();
  const last = 2 ** 32 - 1;
  assert.deepEqual([arrive(9, last, last - 1), arrive(9, last, last), arrive(9, last, 0)], ["next", "next", "next"]);
  assert.deepEqual([arrive(9, 0, 0), arrive(9, last, 1)], ["next", "late"]);
  assert.deepEqual(events, []);
});
