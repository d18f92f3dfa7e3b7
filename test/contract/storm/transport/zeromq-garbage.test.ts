import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { createRealRuntime, type Runtime } from "../../../../src/runtime/index.ts";
import { createZeromqLinks } from "../../../../src/storm/transport/index.ts";
import { timeouts, withDeadline } from "../../../kit/index.ts";

const runtime = createRealRuntime({ name: "garbage", self: { command: [] }, links: createZeromqLinks() });
const shouts = 20;

/** Connects to the port and sends bytes that are not ZeroMQ's protocol. */
async function sendGarbage({ net, random }: Runtime, address: string): Promise<void> {
  const socket = await net.connect({
    host: "127.0.0.1",
    port: Number(address.split(":").at(-1)),
    timeoutMs: timeouts.response,
  });
  const closed = new Promise<void>((resolve) => socket.handle({ data: () => {}, close: () => resolve() }));
  socket.write(random.bytes(1 + random.below(100_000)));
  socket.end();
  await withDeadline(closed, timeouts.response, "the rude connection to be closed");
}

describe("links over ZeroMQ that are sent garbage", () => {
  it("keep receiving frames", async () => {
    const { promise: came, resolve } = Promise.withResolvers<void>();
    // Some garbage looks like a frame of ZeroMQ's first protocol, and arrives as one.
    const pull = await runtime.links.pull("tcp://127.0.0.1:0", (frame) => {
      if (frame.length === 1 && frame[0] === 7) resolve();
    });
    for (let shout = 0; shout < shouts; shout++) await sendGarbage(runtime, pull.address);
    const push = runtime.links.push(pull.address);
    await push.send(new Uint8Array([7]));
    await withDeadline(came, timeouts.response, "the frame");
    await Promise.all([push.close(), pull.close()]);
  });

  it("keep responding to requests", async () => {
    const reply = await runtime.links.reply("tcp://127.0.0.1:0", async (question) => question, 1000);
    for (let shout = 0; shout < shouts; shout++) await sendGarbage(runtime, reply.address);
    const request = runtime.links.request(reply.address, 1000);
    const answer = await request.call(new Uint8Array([7]), timeouts.response);
    assert.deepEqual([...(answer ?? [])], [7]);
    await Promise.all([request.close(), reply.close()]);
  });
});
