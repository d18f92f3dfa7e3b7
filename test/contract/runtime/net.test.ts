import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Socket } from "../../../src/runtime/index.ts";
import { linuxOnly } from "../../kit/index.ts";
import { Conversation, getErrorCode, pause, toBytes } from "./conversation.ts";
import {
  bothSides,
  createRealHarness,
  createSimulatedHarness,
  type RuntimeContext,
  withFaultGates,
} from "./harness.ts";

const timeoutMs = 5000;

/** Returns both ends of one connection. */
async function connectPair(context: RuntimeContext, options = { answersEnd: true }) {
  const { promise, resolve } = Promise.withResolvers<Conversation>();
  const listener = await context.runtime.net.listen({ port: 0 }, (socket) =>
    resolve(new Conversation(socket, options)),
  );
  const client = new Conversation(
    await context.peer.net.connect({ host: context.host, port: listener.port, timeoutMs }),
    options,
  );
  return { listener, client, server: await promise };
}

for (const side of [...bothSides, withFaultGates(createSimulatedHarness(1)), withFaultGates(createRealHarness())]) {
  describe(`net, ${side.name}`, () => {
    it("delivers bytes in both directions and in order, however they are chunked", () =>
      side.run(async (context) => {
        const { listener, client, server } = await connectPair(context);
        for (let i = 0; i < 200; i++) client.socket.write(toBytes(`${i},`));
        server.socket.write(toBytes("welcome"));
        const expected = Array.from({ length: 200 }, (_, i) => `${i},`).join("");
        await server.waitUntil(() => server.receivedBytes >= expected.length);
        await client.waitUntil(() => client.receivedBytes >= 7);
        assert.equal(server.text, expected);
        assert.equal(client.text, "welcome");
        assert.equal(client.socket.remotePort, listener.port);
        assert.equal(server.socket.localPort, listener.port);
        assert.equal(server.socket.remotePort, client.socket.localPort);
        client.socket.destroy();
        server.socket.destroy();
        await Promise.all([client.closed, server.closed, listener.close()]);
      }));

    it("delivers all written data after end(), then emits close once and last", () =>
      side.run(async (context) => {
        const { listener, client, server } = await connectPair(context);
        client.socket.write(toBytes("last words"));
        client.socket.end();
        assert.equal(await server.closed, undefined);
        assert.equal(await client.closed, undefined);
        assert.equal(server.text, "last words");
        assert.deepEqual(server.events, ["data", "close"]);
        assert.deepEqual(client.events, ["close"]);
        await listener.close();
      }));

    it("stays half open with an end handler", () =>
      side.run(async (context) => {
        const { listener, client, server } = await connectPair(context, { answersEnd: false });
        client.socket.write(toBytes("question"));
        client.socket.end();
        await server.waitUntil(() => server.events.includes("end"));
        server.socket.write(toBytes("answer"));
        server.socket.end();
        await Promise.all([client.closed, server.closed]);
        assert.equal(client.text, "answer");
        assert.deepEqual(server.events, ["data", "end", "close"]);
        assert.deepEqual(client.events, ["data", "end", "close"]);
        await listener.close();
      }));

    it("returns false from write above the high-water mark, buffers, drains, and loses nothing", () =>
      side.run(async (context) => {
        const { listener, client, server } = await connectPair(context);
        server.socket.pause();
        const block = new Uint8Array(64 * 1024).fill(7);
        let written = 0;
        let accepted = true;
        for (let i = 0; i < 2000 && accepted; i++) {
          accepted = client.socket.write(block.slice());
          written += block.length;
          if (i % 10 === 9) await pause(context.peer, 1);
        }
        assert.equal(accepted, false, "a peer that does not read has to be felt");
        assert.ok(client.socket.bufferedBytes > 0);
        assert.ok(!client.events.includes("drain"));
        server.socket.resume();
        await client.waitUntil(() => client.events.includes("drain"));
        await server.waitUntil(() => server.receivedBytes >= written);
        assert.equal(server.receivedBytes, written);
        assert.equal(client.socket.bufferedBytes, 0);
        client.socket.end();
        await Promise.all([client.closed, server.closed]);
        await listener.close();
      }));

    it("delivers nothing while paused", () =>
      side.run(async (context) => {
        const { listener, client, server } = await connectPair(context);
        server.socket.pause();
        client.socket.write(toBytes("wait"));
        await pause(context.runtime, 30);
        assert.equal(server.receivedBytes, 0);
        server.socket.resume();
        await server.waitUntil(() => server.text === "wait");
        server.socket.destroy();
        await Promise.all([client.closed, server.closed]);
        await listener.close();
      }));

    it(
      "reports the peer's disconnect while paused, and delivers the earlier data on resume",
      { skip: linuxOnly("/proc/net/tcp") },
      () =>
        side.run(async ({ runtime, peer, host }) => {
          const left = Promise.withResolvers<void>();
          const ended = Promise.withResolvers<void>();
          const accepted = Promise.withResolvers<Socket>();
          let receivedBytes = 0;
          const listener = await runtime.net.listen({ port: 0 }, (socket) => {
            socket.handle({
              data: (bytes) => {
                receivedBytes += bytes.length;
              },
              peerClosed: left.resolve,
              close: () => ended.resolve(),
            });
            socket.pause();
            accepted.resolve(socket);
          });
          const client = new Conversation(await peer.net.connect({ host, port: listener.port, timeoutMs }));
          client.socket.write(toBytes("unread"));
          client.socket.end();
          await left.promise;
          assert.equal(receivedBytes, 0);
          (await accepted.promise).resume();
          await Promise.all([ended.promise, client.closed]);
          assert.equal(receivedBytes, 6);
          await listener.close();
        }),
    );

    it("closes both ends at once on destroy, and ignores later writes", () =>
      side.run(async (context) => {
        const { listener, client, server } = await connectPair(context);
        client.socket.destroy();
        assert.equal(client.socket.write(toBytes("ignored")), true);
        client.socket.end();
        client.socket.destroy();
        await Promise.all([client.closed, server.closed]);
        assert.deepEqual(client.events, ["close"]);
        assert.equal(server.events.length, 1);
        assert.equal(server.receivedBytes, 0);
        await listener.close();
      }));

    it("resets a peer that writes to a destroyed socket", () =>
      side.run(async (context) => {
        const { listener, client, server } = await connectPair(context, { answersEnd: false });
        client.socket.destroy();
        await server.waitUntil(() => server.events.length > 0);
        for (let i = 0; i < 50 && !server.events.some((event) => event.startsWith("close")); i++) {
          server.socket.write(toBytes("anyone?"));
          await pause(context.runtime, 2);
        }
        const error = await server.closed;
        assert.ok(error?.code === "ECONNRESET" || error?.code === "EPIPE", String(error));
        await listener.close();
      }));

    it("fails with ECONNREFUSED on the port of a closed listener, and can listen there again", () =>
      side.run(async (context) => {
        const listener = await context.runtime.net.listen({ port: 0 }, () => {});
        await listener.close();
        const options = { host: context.host, port: listener.port, timeoutMs };
        assert.equal(await getErrorCode(context.peer.net.connect(options)), "ECONNREFUSED");
        const again = await context.runtime.net.listen({ port: listener.port }, () => {});
        assert.equal(again.port, listener.port);
        await again.close();
        await again.close();
      }));

    it("fails with EADDRINUSE on a port in use", () =>
      side.run(async (context) => {
        const listener = await context.runtime.net.listen({ port: 0 }, () => {});
        assert.equal(await getErrorCode(context.runtime.net.listen({ port: listener.port }, () => {})), "EADDRINUSE");
        await listener.close();
      }));

    it("keeps established sockets when the listener closes", () =>
      side.run(async (context) => {
        const { listener, client, server } = await connectPair(context);
        await listener.close();
        client.socket.write(toBytes("still here"));
        await server.waitUntil(() => server.text === "still here");
        client.socket.end();
        await Promise.all([client.closed, server.closed]);
      }));

    it("listens only on loopback when that host is given, and on every address by default", () =>
      side.run(async ({ runtime }) => {
        const sockets: Socket[] = [];
        const local = await runtime.net.listen({ host: "127.0.0.1", port: 0 }, (socket) => sockets.push(socket));
        assert.equal(local.host, "127.0.0.1");
        const everywhere = await runtime.net.listen({ port: 0 }, (socket) => new Conversation(socket).socket.end());
        for (const host of ["127.0.0.1", "localhost"]) {
          const client = new Conversation(await runtime.net.connect({ host, port: everywhere.port, timeoutMs }));
          assert.equal(await client.closed, undefined);
        }
        const overIpv6 = runtime.net.connect({ host: "::1", port: everywhere.port, timeoutMs });
        const outcome = await getErrorCode(overIpv6.then((socket) => new Conversation(socket).closed));
        // The connection succeeds if the machine has IPv6. Otherwise the address is unavailable.
        assert.ok(["no error", "EADDRNOTAVAIL", "EAFNOSUPPORT"].includes(outcome), outcome);
        await Promise.all([local.close(), everywhere.close()]);
        assert.equal(sockets.length, 0);
      }));

    it("fails with ENOTFOUND for a host name that cannot exist", () =>
      side.run(async ({ runtime }) => {
        const options = { host: "x".repeat(64), port: 1, timeoutMs };
        assert.equal(await getErrorCode(runtime.net.connect(options)), "ENOTFOUND");
      }));

    it("delivers data that arrived before a socket's handlers were set in the same turn", () =>
      side.run(async (context) => {
        const listener = await context.runtime.net.listen({ port: 0 }, (socket) => {
          const server = new Conversation(socket);
          server.socket.write(toBytes("at once"));
          server.socket.end();
        });
        const options = { host: context.host, port: listener.port, timeoutMs };
        const client = new Conversation(await context.peer.net.connect(options));
        assert.equal(await client.closed, undefined);
        assert.equal(client.text, "at once");
        assert.throws(() => client.socket.handle({ data: () => {}, close: () => {} }));
        await listener.close();
      }));
  });
}
