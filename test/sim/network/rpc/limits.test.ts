/**
 * Tests the per-client limits on frames, unread responses, idle time and connections. A client that exceeds one is
 * disconnected without affecting the others.
 */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { IncomingCall } from "../../../../src/network/rpc/incoming-call.ts";
import type { ServerLimits, ThriftClient } from "../../../../src/network/rpc/index.ts";
import { DistributedRPC } from "../../../../src/platform/wire/thrift/index.ts";
import { assertEvery } from "../../../kit/index.ts";
import { Harness, type RawLine, toFrame } from "../../../unit/network/rpc/harness.ts";

type Methods = typeof DistributedRPC.methods;

const echoes = { execute: ({ funcArgs = "" }: { readonly funcArgs?: string | undefined }) => funcArgs };

async function startLimitedServer(
  limits: Partial<ServerLimits>,
): Promise<{ harness: Harness<Methods>; other: ThriftClient<Methods> }> {
  const harness = new Harness({ service: DistributedRPC, handlers: echoes, limits });
  await harness.serve();
  return { harness, other: await harness.connect() };
}

async function assertStillServes(harness: Harness<Methods>, other: ThriftClient<Methods>): Promise<void> {
  assert.equal(await harness.finish(other.calls.execute({ functionName: "f", funcArgs: "on" }), "others go on"), "on");
}

/** Makes a call of `execute` whose argument has this many bytes. */
function encodeCall(sequenceId: number, bytes: number): Buffer {
  const body = Buffer.alloc(42 + bytes, "a");
  body.write("800100010000000765786563757465", 0, "hex");
  body.writeInt32BE(sequenceId, 15);
  body.write("0b000100000001660b0002", 19, "hex");
  body.writeInt32BE(bytes, 30);
  body[34 + bytes] = 0;
  return toFrame(body.subarray(0, 35 + bytes));
}

describe("a Thrift server", () => {
  it("accepts frames up to its size limit, and closes the connection on a longer one", async () => {
    const { harness, other } = await startLimitedServer({ maxFrameBytes: 1000 });
    const fits = await harness.connectRaw();
    const fullCall = encodeCall(1, 965);
    assert.equal(fullCall.length, 1004);
    fits.socket.write(fullCall);
    await harness.waitUntil(() => fits.received.length > 965, "the answer");
    for (const bytes of [
      encodeCall(1, 966),
      toFrame(Buffer.alloc(0)).fill(0xff),
      Buffer.from("GET / HTTP/1.1\r\n\r\n"),
    ]) {
      const line = await harness.connectRaw();
      line.socket.write(bytes.subarray(0, 8));
      await harness.waitUntil(() => line.isClosed, "the end");
    }
    assert.match(harness.warnings[0] ?? "", /announces a frame of 1001 bytes, and at most 1000 are allowed/);
    assert.match(harness.warnings[1] ?? "", /4294967295 bytes/);
    await assertStillServes(harness, other);
  });

  it("closes a connection whose frame stays incomplete past the stall timeout", async () => {
    const { harness, other } = await startLimitedServer({ stallMs: 6000 });
    const lines: RawLine[] = [];
    for (const count of [1, 4, 20]) {
      const line = await harness.connectRaw();
      line.socket.write(encodeCall(1, 100).subarray(0, count));
      lines.push(line);
    }
    const silent = await harness.connectRaw();
    await harness.world.run({ forMs: 5900 });
    assertEvery(lines, ({ isClosed }) => !isClosed);
    await harness.world.run({ forMs: 2200 });
    assertEvery(lines, ({ isClosed }) => isClosed);
    assert.equal(silent.isClosed, false, "who has begun nothing may stay");
    assert.match(harness.warnings.join("\n"), /began a frame and did not finish it/);
    await assertStillServes(harness, other);
  });

  it("detects a client's disconnect during a pending call, even behind unread requests", async () => {
    const gone = Promise.withResolvers<void>();
    const harness = new Harness({
      service: DistributedRPC,
      handlers: {
        execute: (_args: unknown, call: IncomingCall) => {
          call.onClientGone(gone.resolve);
          return new Promise<string>(() => {});
        },
      },
    });
    await harness.serve();
    const line = await harness.connectRaw();
    for (let copies = 0; copies < 3; copies++) line.socket.write(encodeCall(1, 100_000));
    line.socket.end();
    await harness.finish(gone.promise, "the end of the call");
  });

  it("tolerates a client that reads slowly, and disconnects one that reads nothing", async () => {
    const { harness, other } = await startLimitedServer({ stallMs: 6000 });
    const line = await harness.connectRaw();
    line.socket.pause();
    for (let id = 1; id <= 4; id++) line.socket.write(encodeCall(id, 500_000));
    await harness.world.run({ forMs: 5000 });
    line.socket.resume();
    await harness.world.run({ forMs: 1 });
    line.socket.pause();
    await harness.world.run({ forMs: 5000 });
    assert.deepEqual(harness.warnings, []);
    await harness.world.run({ forMs: 20_000 });
    assert.match(harness.warnings.join("\n"), /it does not read its responses/);
    await assertStillServes(harness, other);
  });

  it("disconnects a client whose unread responses exceed the limit", async () => {
    const answers: (() => void)[] = [];
    const harness = new Harness({
      service: DistributedRPC,
      limits: { unsentBytesMax: 2_000_000 },
      handlers: {
        execute: ({ functionName }) =>
          functionName === "on"
            ? "on"
            : new Promise<string>((resolve) => answers.push(() => resolve("a".repeat(500_000)))),
      },
    });
    await harness.serve();
    const line = await harness.connectRaw();
    line.socket.pause();
    for (let id = 1; id <= 10; id++) line.socket.write(encodeCall(id, 10));
    await harness.waitUntil(() => answers.length === 10, "all calls");
    for (const answer of answers) answer();
    await harness.waitUntil(() => harness.warnings.length > 0, "the end");
    assert.match(harness.warnings[0] ?? "", /has not read \d+ bytes of its responses/);
    const other = await harness.connect();
    assert.equal(await harness.finish(other.calls.execute({ functionName: "on" }), "others go on"), "on");
  });

  it("stops reading from a client at its limit of pending calls, and resumes after a response", async () => {
    const answers: (() => void)[] = [];
    const harness = new Harness({
      service: DistributedRPC,
      limits: { callsPerConnectionMax: 3 },
      handlers: {
        execute: ({ funcArgs = "" }) => new Promise<string>((resolve) => answers.push(() => resolve(funcArgs))),
      },
    });
    await harness.serve();
    const client = await harness.connect();
    const calls = Array.from({ length: 10 }, (_, index) =>
      client.calls.execute({ functionName: "f", funcArgs: String(index) }),
    );
    for (let done = 0; done < 10; done++) {
      await harness.waitUntil(() => answers.length > done, "a call");
      await harness.world.run({ forMs: 10 });
      assert.equal(answers.length, Math.min(10, done + 3));
      answers[done]?.();
    }
    assert.deepEqual(
      await harness.finish(Promise.all(calls), "all"),
      calls.map((_, index) => String(index)),
    );
  });

  it("stops reading while pending calls exceed the memory limit, and resumes after responses", async () => {
    const answers: (() => void)[] = [];
    const harness = new Harness({
      service: DistributedRPC,
      limits: { heldBytesMax: 1_000_000 },
      handlers: { execute: () => new Promise<string>((resolve) => answers.push(() => resolve("x"))) },
    });
    await harness.serve();
    const funcArgs = "a".repeat(300_000);
    const calls: Promise<string>[] = [];
    for (let count = 0; count < 8; count++) {
      const client = await harness.connect();
      calls.push(client.calls.execute({ functionName: "f", funcArgs }));
      await harness.world.run({ forMs: 100 });
    }
    assert.equal(answers.length, 4);
    for (let done = 0; done < 8; done++) {
      await harness.waitUntil(() => answers.length > done, "another call");
      answers[done]?.();
    }
    assert.equal((await harness.finish(Promise.all(calls), "all are answered")).length, 8);
  });

  it("serves all large calls when their partial frames together exceed the memory limit", async () => {
    const { harness, other } = await startLimitedServer({ heldBytesMax: 1_000_000, stallMs: 6000 });
    const lines: RawLine[] = [];
    for (let count = 0; count < 8; count++) {
      const line = await harness.connectRaw();
      line.socket.write(encodeCall(1, 300_000).subarray(0, 290_000));
      lines.push(line);
    }
    await harness.world.run({ forMs: 1000 });
    await assertStillServes(harness, other);
    for (const line of lines) line.socket.write(encodeCall(1, 300_000).subarray(290_000));
    await harness.waitUntil(() => lines.every(({ received }) => received.length > 300_000), "all are answered", 5000);
  });

  it("is not blocked by clients that start large calls and never finish them", async () => {
    const { harness } = await startLimitedServer({ heldBytesMax: 1_000_000, stallMs: 6000 });
    for (let count = 0; count < 8; count++)
      (await harness.connectRaw()).socket.write(encodeCall(1, 300_000).subarray(0, 290_000));
    const line = await harness.connectRaw();
    line.socket.write(encodeCall(1, 300_000));
    await harness.waitUntil(() => line.received.length > 300_000, "its answer", 60_000);
  });

  it("evicts the most idle connection for a new one, but never one with a pending call", async () => {
    const harness = new Harness({
      service: DistributedRPC,
      limits: { connectionsMax: 2, stallMs: 60 },
      handlers: { execute: ({ functionName }) => (functionName === "f" ? "x" : new Promise<string>(() => {})) },
    });
    const server = await harness.serve();
    const idle = await harness.connectRaw();
    await harness.world.run({ forMs: 1000 });
    const recent = await harness.connect();
    await harness.finish(recent.calls.execute({ functionName: "f" }), "heard of");
    const third = await harness.connect();
    await harness.waitUntil(() => idle.isClosed, "the most idle goes");
    assert.match(harness.warnings[0] ?? "", /longest idle of 2/);
    const { length } = [recent, third].map(({ calls }) => calls.execute({ functionName: "g" }).catch(() => {}));
    assert.equal(length, 2);
    await harness.world.run({ forMs: 100 });
    const refused = await harness.connectRaw();
    await harness.waitUntil(() => refused.isClosed, "all wait for answers");
    assert.match(harness.warnings.at(-1) ?? "", /all connections are waiting for responses/);
    assert.ok(recent.isOpen && third.isOpen && server.connectionCount === 2);
  });

  it("rate-limits its warnings about hundreds of bad connections", async () => {
    const { harness, other } = await startLimitedServer({ stallMs: 6000 });
    for (let count = 0; count < 300; count++) (await harness.connectRaw()).socket.write(toFrame("00"));
    await harness.world.run({ forMs: 3000 });
    assert.ok(harness.warnings.length < 100, `${harness.warnings.length} lines`);
    assert.match(harness.warnings.at(-1) ?? "", /closed \d+ more connections for such reasons/);
    await assertStillServes(harness, other);
  });
});
