/** Tests when frames are closed, what a busy link does to them, and how the water marks are reported. */
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  encodeHelloFrame,
  encodePressureFrame,
  FrameReader,
  readHeader,
} from "../../../../src/platform/wire/tuple/index.ts";
import type { PushLink } from "../../../../src/runtime/index.ts";
import { Counters } from "../../../../src/storm/transport/counters.ts";
import { Outbox } from "../../../../src/storm/transport/frames/outbox.ts";
import { createAddressedTuple } from "../../../kit/addressed-tuple.ts";

const identity = { topology: 1, session: 2, sender: 3 };

/** A link that takes a frame, but resolves its promise only when the test says so. */
class ManualLink implements PushLink {
  readonly address = "tcp://hand:1";
  readonly frames: Uint8Array[] = [];
  #waiting: PromiseWithResolvers<void> | null = null;

  send(frame: Uint8Array): Promise<void> {
    assert.equal(this.#waiting, null, "one frame at a time");
    this.frames.push(frame);
    this.#waiting = Promise.withResolvers();
    return this.#waiting.promise;
  }

  /** Unblocks the link, and resolves after the outbox has noticed. */
  async release(error?: Error): Promise<void> {
    const waiting = this.#waiting;
    this.#waiting = null;
    if (error === undefined) waiting?.resolve();
    else waiting?.reject(error);
    await new Promise((resolve) => setImmediate(resolve));
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  get counts(): number[] {
    return this.frames.map((frame) => readHeader(frame).count);
  }
}

function make(options: { highMarkBytes?: number; lowMarkBytes?: number; frameTuples?: number } = {}) {
  const congestionEvents: boolean[] = [];
  const broken: unknown[] = [];
  const outbox = new Outbox({
    identity,
    frameBytes: 4096,
    frameTuples: options.frameTuples ?? 100,
    highMarkBytes: options.highMarkBytes ?? 1e6,
    lowMarkBytes: options.lowMarkBytes ?? 1e5,
    counters: new Counters(),
    onCongestion: (congested) => congestionEvents.push(congested),
    onBroken: (cause) => broken.push(cause),
  });
  const add = (value: unknown) => outbox.append(createAddressedTuple(1, 1, 0, 0, 0, 0, 0, null, [value]));
  return { outbox, congestionEvents, broken, add };
}

test("a partial frame is sent on flush, and a full frame without a flush", () => {
  const { outbox, add } = make({ frameTuples: 3 });
  const link = new ManualLink();
  outbox.attach(link, 0);
  add(1);
  assert.equal(link.frames.length, 0);
  outbox.flush();
  assert.deepEqual(link.counts, [1]);

  const other = make({ frameTuples: 3 });
  const second = new ManualLink();
  other.outbox.attach(second, 0);
  for (let i = 0; i < 3; i++) other.add(i);
  assert.deepEqual(second.counts, [3]);
});

test("tuples flushed while the link is busy are sent in one frame, in order", async () => {
  const { outbox, add } = make();
  const link = new ManualLink();
  outbox.attach(link, 0);
  add(0);
  outbox.flush();
  for (let i = 1; i <= 10; i++) {
    add(i);
    outbox.flush();
  }
  assert.deepEqual(link.counts, [1]);
  await link.release();
  assert.deepEqual(link.counts, [1, 10]);
  add("not flushed");
  await link.release();
  assert.deepEqual(link.counts, [1, 10], "a frame that nobody flushed stays open");
  const values: unknown[] = [];
  const reader = new FrameReader();
  for (const frame of link.frames) reader.read(frame, { onTuple: (tuple) => values.push(tuple.values[0]) });
  assert.deepEqual(values, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
});

test("tuple frames are numbered by connection; hello and status frames go first and use no number", async () => {
  const { outbox, add } = make({ frameTuples: 1 });
  const link = new ManualLink();
  outbox.attach(link, 5);
  add(0);
  add(1);
  outbox.sendStatus(encodePressureFrame(identity, [1]));
  outbox.sendStatus(encodePressureFrame(identity, [1, 2]));
  outbox.sendHello(encodeHelloFrame(identity));
  for (let i = 0; i < 4; i++) await link.release();
  const seen = link.frames
    .map((frame) => readHeader(frame))
    .map((it) => [it.kind, it.connection, it.sequence, it.count]);
  assert.deepEqual(seen, [
    ["tuples", 5, 0, 1],
    ["hello", 5, 1, 0],
    ["pressure", 5, 1, 2],
    ["tuples", 5, 1, 1],
  ]);
});

test("a new link takes over the queued frames, renumbered; the old link's frame in flight is dropped", async () => {
  const { outbox, add } = make({ frameTuples: 1 });
  const first = new ManualLink();
  outbox.attach(first, 0);
  for (let i = 0; i < 3; i++) add(i);
  assert.equal(outbox.detach(), first);
  const second = new ManualLink();
  outbox.attach(second, 1);
  await first.release(new Error("closed"));
  for (let i = 0; i < 3; i++) await second.release();
  assert.deepEqual(
    second.frames.map((frame) => readHeader(frame).sequence),
    [0, 1],
  );
  assert.deepEqual(first.counts, [1]);
  assert.equal(outbox.waitingBytes, 0);
});

test("the high and low water marks are each reported once, counting the bytes in flight", async () => {
  const { outbox, congestionEvents, add } = make({ highMarkBytes: 2_000, lowMarkBytes: 500, frameTuples: 10 });
  const link = new ManualLink();
  outbox.attach(link, 0);
  while (!outbox.congested) add("x".repeat(50));
  assert.ok(outbox.waitingBytes > 2_000 && outbox.waitingBytes <= 2_100, `${outbox.waitingBytes}`);
  for (let i = 0; i < 5; i++) add("x".repeat(50));
  assert.deepEqual(congestionEvents, [true]);
  outbox.flush();
  let last = outbox.waitingBytes;
  while (outbox.waitingBytes > 0) {
    assert.equal(outbox.congested, congestionEvents.length === 1);
    assert.equal(outbox.congested, last > 500, `${last} bytes wait`);
    await link.release();
    assert.ok(outbox.waitingBytes < last);
    last = outbox.waitingBytes;
  }
  assert.deepEqual(congestionEvents, [true, false]);
});

test("a failed link is reported once, and is not used again", async () => {
  const { outbox, broken, add } = make({ frameTuples: 1 });
  const link = new ManualLink();
  outbox.attach(link, 0);
  add(1);
  add(2);
  const cause = new Error("no such protocol");
  await link.release(cause);
  outbox.flush();
  assert.deepEqual(broken, [cause]);
  assert.equal(link.frames.length, 1);
});

test("waiting for an empty outbox resolves only after the last frame is sent", async () => {
  const { outbox, add } = make();
  const link = new ManualLink();
  outbox.attach(link, 0);
  add(1);
  let empty = false;
  const emptied = outbox.waitUntilEmpty().then(() => {
    empty = true;
  });
  await new Promise((resolve) => setImmediate(resolve));
  assert.equal(empty, false);
  await link.release();
  await emptied;
});
