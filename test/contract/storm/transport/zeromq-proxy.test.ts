/**
 * Tests ZeroMQ's ports that other machines can reach. A client that sends too much is disconnected and reported,
 * without affecting other clients.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { createZeromqLinks } from "../../../../src/storm/transport/index.ts";
import { Dealer } from "../../../../src/storm/transport/zeromq/library.ts";
import { timeouts, withDeadline } from "../../../kit/index.ts";

const maxBytes = 1000;

describe("a ZeroMQ port that is open to the network", () => {
  it("drops and logs a sender of an oversized multipart message, and gives handlers the client's address", async () => {
    const reported = Promise.withResolvers<string>();
    const runtime = createRealRuntime({
      ...{ name: "proxy", self: { command: [] }, links: createZeromqLinks(), level: "warn" },
      sink: ({ message }) => reported.resolve(message),
    });
    const reply = await runtime.links.reply("tcp://0.0.0.0:0", async (_, from) => Buffer.from(from), maxBytes);
    const address = reply.address.replace("0.0.0.0", "127.0.0.1");
    const stranger = new Dealer({ linger: 0 });
    stranger.connect(address);
    await stranger.send(["", ...Array.from({ length: 5 }, () => Buffer.alloc(500))]);
    assert.match(
      await withDeadline(reported.promise, timeouts.response, "the log line"),
      /closing the connection of 127\.0\.0\.1:\d+: it sends a message of more than 2024 bytes/,
    );
    const student = runtime.links.request(address, maxBytes);
    const answer = await student.call(Buffer.from("who am I?"), timeouts.response);
    assert.equal(Buffer.from(answer ?? []).toString(), "127.0.0.1");
    stranger.close();
    await Promise.all([student.close(), reply.close()]);
  });
});
