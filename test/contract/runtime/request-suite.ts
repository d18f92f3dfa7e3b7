/** The contract of requests and responses over links. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { RequestHandler } from "../../../src/runtime/index.ts";
import { getErrorCode, pause, toBytes } from "./conversation.ts";
import type { RuntimeHarness } from "./harness.ts";

const maxBytes = 64 * 1024;
const timeoutMs = 5_000;
/** A short timeout that is still long enough for a responsive peer. */
const briefMs = 300;

const echo: RequestHandler = async (question) => toBytes(`${toText(question)}!`);

export function defineRequestSuite(side: RuntimeHarness): void {
  describe(`request-reply links, ${side.name}`, () => {
    it("sends each client the responses to its own requests, over many requests", () =>
      side.run(async ({ runtime, peer, host }) => {
        const server = await runtime.links.reply("tcp://0.0.0.0:0", echo, maxBytes);
        const askers = ["a", "b", "c"].map(
          (name) => [name, peer.links.request(toAddress(host, server), maxBytes)] as const,
        );
        await Promise.all(
          askers.map(async ([name, client]) => {
            for (let i = 0; i < 20; i++)
              assert.equal(toText(await client.call(toBytes(`${name}${i}`), timeoutMs)), `${name}${i}!`);
            await client.close();
          }),
        );
        await server.close();
      }));

    it("handles one request at a time", () =>
      side.run(async ({ runtime, peer, host }) => {
        let inside = 0;
        let most = 0;
        const echoSlowly: RequestHandler = async (question) => {
          most = Math.max(most, ++inside);
          await pause(runtime, 5);
          inside--;
          return question;
        };
        const server = await runtime.links.reply("tcp://0.0.0.0:0", echoSlowly, maxBytes);
        const askers = [1, 2, 3, 4].map(() => peer.links.request(toAddress(host, server), maxBytes));
        await Promise.all(askers.map((client) => client.call(toBytes("now"), timeoutMs)));
        assert.equal(most, 1);
        await Promise.all([...askers.map((client) => client.close()), server.close()]);
      }));

    it("returns null on timeout, and gets a response once a server is listening again", () =>
      side.run(async ({ runtime, peer, host }) => {
        const first = await runtime.links.reply("tcp://0.0.0.0:0", echo, maxBytes);
        const address = first.address;
        const client = peer.links.request(toAddress(host, first), maxBytes);
        assert.equal(toText(await client.call(toBytes("one"), timeoutMs)), "one!");
        await first.close();
        assert.equal(await client.call(toBytes("two"), briefMs), null);
        const second = await runtime.links.reply(address, echo, maxBytes);
        let answer: Uint8Array | null = null;
        for (let tries = 0; answer === null && tries < 20; tries++)
          answer = await client.call(toBytes("three"), briefMs);
        assert.equal(toText(answer), "three!");
        await Promise.all([client.close(), second.close()]);
      }));

    it("never returns a late response for the next request", () =>
      side.run(async ({ runtime, peer, host }) => {
        const echoSlowly: RequestHandler = async (question) => {
          if (toText(question) === "slow") await pause(runtime, 2 * briefMs);
          return echo(question, "");
        };
        const server = await runtime.links.reply("tcp://0.0.0.0:0", echoSlowly, maxBytes);
        const client = peer.links.request(toAddress(host, server), maxBytes);
        assert.equal(await client.call(toBytes("slow"), briefMs), null);
        assert.equal(toText(await client.call(toBytes("quick"), timeoutMs)), "quick!");
        await Promise.all([client.close(), server.close()]);
      }));

    it("drops a client whose request is too large, and keeps serving the others", () =>
      side.run(async ({ runtime, peer, host }) => {
        const server = await runtime.links.reply("tcp://0.0.0.0:0", echo, maxBytes);
        const [rude, polite] = [1, 2].map(() => peer.links.request(toAddress(host, server), maxBytes));
        assert.equal(await rude?.call(new Uint8Array(maxBytes + 1), briefMs), null);
        assert.equal(toText((await polite?.call(toBytes("hello"), timeoutMs)) ?? null), "hello!");
        await Promise.all([rude?.close(), polite?.close(), server.close()]);
      }));

    it("resolves a pending request with null on close", () =>
      side.run(async ({ runtime, peer, host }) => {
        const server = await runtime.links.reply("tcp://0.0.0.0:0", echo, maxBytes);
        await server.close();
        const client = peer.links.request(toAddress(host, server), maxBytes);
        const pending = client.call(toBytes("anybody"), 20 * timeoutMs);
        await pause(runtime, 20);
        await client.close();
        assert.equal(await pending, null);
      }));

    it("rejects an address that is in use or invalid", () =>
      side.run(async ({ runtime }) => {
        const server = await runtime.links.reply("tcp://127.0.0.1:0", echo, maxBytes);
        assert.equal(await getErrorCode(runtime.links.reply(server.address, echo, maxBytes)), "EADDRINUSE");
        assert.equal(await getErrorCode(runtime.links.reply("nowhere", echo, maxBytes)), "EINVAL");
        assert.throws(() => runtime.links.request("ipc:///a", maxBytes), { name: "NetError", code: "EINVAL" });
        await server.close();
      }));
  });
}

function toText(answer: Uint8Array | null): string {
  return answer === null ? "no answer" : new TextDecoder().decode(answer);
}

function toAddress(host: string, { address }: { readonly address: string }): string {
  return `tcp://${host}:${address.slice(address.lastIndexOf(":") + 1)}`;
}
