/**
 * Tests ZeroMQ's ports that other machines can reach. A client that sends too much is disconnected and reported,
 * without affecting other clients.
 */
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { describe, it } from "node:test";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { createZeromqLinks } from "../../../../src/storm/transport/index.ts";
import { serverKeys } from "../../../../src/storm/transport/zeromq/curve-keys.ts";
import { curveKeyPair, Dealer } from "../../../../src/storm/transport/zeromq/library.ts";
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
    const { publicKey: curvePublicKey, secretKey: curveSecretKey } = curveKeyPair();
    const stranger = new Dealer({ linger: 0, curveServerKey: serverKeys.publicKey, curvePublicKey, curveSecretKey });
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

  it("hides requests and responses from someone who records the traffic", async () => {
    const runtime = createRealRuntime({
      name: "proxy",
      self: { command: [] },
      links: createZeromqLinks(),
      level: "error",
    });
    const reply = await runtime.links.reply("tcp://0.0.0.0:0", async (request) => request, maxBytes);
    const recorded: Buffer[] = [];
    await using tap = createServer((client) => {
      const server = connect(Number(reply.address.split(":").at(-1)), "127.0.0.1");
      for (const socket of [client, server])
        socket.on("data", (bytes: Buffer) => recorded.push(bytes)).on("error", () => {});
      client.pipe(server).pipe(client);
    }).listen(0, "127.0.0.1");
    await once(tap, "listening");
    const student = runtime.links.request(`tcp://127.0.0.1:${(tap.address() as AddressInfo).port}`, maxBytes);
    const secret = Buffer.from("my PIN ".repeat(100));
    // Together, the requests are longer than one may be.
    for (const _ of [1, 2, 3, 4]) assert.deepEqual(await student.call(secret, timeouts.response), secret);
    await Promise.all([student.close(), reply.close()]);
    assert.ok(Buffer.concat(recorded).length > 8 * secret.length);
    assert.ok(!Buffer.concat(recorded).includes("my PIN"));
  });
});
