/** The contract of questions and answers over links. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Answer } from "../../../src/base/index.ts";
import { codeOf, pause, text } from "./conversation.ts";
import type { Side } from "./sides.ts";

const maxBytes = 64 * 1024;
const patienceMs = 5_000;
/** This is long enough for a peer that answers, and a short wait for one that does not. */
const briefMs = 300;

const echo: Answer = async (question) => text(`${words(question)}!`);

export function questionSuite(side: Side): void {
  describe(`request-reply links, ${side.name}`, () => {
    it("sends each client the responses to its own requests, over many requests", () =>
      side.run(async ({ runtime, peer, host }) => {
        const server = await runtime.links.reply("tcp://0.0.0.0:0", echo, maxBytes);
        const askers = ["a", "b", "c"].map((name) => [name, peer.links.request(at(host, server), maxBytes)] as const);
        await Promise.all(
          askers.map(async ([name, asker]) => {
            for (let i = 0; i < 20; i++)
              assert.equal(words(await asker.ask(text(`${name}${i}`), patienceMs)), `${name}${i}!`);
            await asker.close();
          }),
        );
        await server.close();
      }));

    it("handles one request at a time", () =>
      side.run(async ({ runtime, peer, host }) => {
        let inside = 0;
        let most = 0;
        const slow: Answer = async (question) => {
          most = Math.max(most, ++inside);
          await pause(runtime, 5);
          inside--;
          return question;
        };
        const server = await runtime.links.reply("tcp://0.0.0.0:0", slow, maxBytes);
        const askers = [1, 2, 3, 4].map(() => peer.links.request(at(host, server), maxBytes));
        await Promise.all(askers.map((asker) => asker.ask(text("now"), patienceMs)));
        assert.equal(most, 1);
        await Promise.all([...askers.map((asker) => asker.close()), server.close()]);
      }));

    it("returns null on timeout, and gets a response once a server is listening again", () =>
      side.run(async ({ runtime, peer, host }) => {
        const first = await runtime.links.reply("tcp://0.0.0.0:0", echo, maxBytes);
        const address = first.address;
        const asker = peer.links.request(at(host, first), maxBytes);
        assert.equal(words(await asker.ask(text("one"), patienceMs)), "one!");
        await first.close();
        assert.equal(await asker.ask(text("two"), briefMs), null);
        const second = await runtime.links.reply(address, echo, maxBytes);
        let answer: Uint8Array | null = null;
        for (let tries = 0; answer === null && tries < 20; tries++) answer = await asker.ask(text("three"), briefMs);
        assert.equal(words(answer), "three!");
        await Promise.all([asker.close(), second.close()]);
      }));

    it("never returns a late response for the next request", () =>
      side.run(async ({ runtime, peer, host }) => {
        const slowly: Answer = async (question) => {
          if (words(question) === "slow") await pause(runtime, 2 * briefMs);
          return echo(question, "");
        };
        const server = await runtime.links.reply("tcp://0.0.0.0:0", slowly, maxBytes);
        const asker = peer.links.request(at(host, server), maxBytes);
        assert.equal(await asker.ask(text("slow"), briefMs), null);
        assert.equal(words(await asker.ask(text("quick"), patienceMs)), "quick!");
        await Promise.all([asker.close(), server.close()]);
      }));

    it("drops a client whose request is too large, and keeps serving the others", () =>
      side.run(async ({ runtime, peer, host }) => {
        const server = await runtime.links.reply("tcp://0.0.0.0:0", echo, maxBytes);
        const [rude, polite] = [1, 2].map(() => peer.links.request(at(host, server), maxBytes));
        assert.equal(await rude?.ask(new Uint8Array(maxBytes + 1), briefMs), null);
        assert.equal(words((await polite?.ask(text("hello"), patienceMs)) ?? null), "hello!");
        await Promise.all([rude?.close(), polite?.close(), server.close()]);
      }));

    it("resolves a pending request with null on close", () =>
      side.run(async ({ runtime, peer, host }) => {
        const server = await runtime.links.reply("tcp://0.0.0.0:0", echo, maxBytes);
        await server.close();
        const asker = peer.links.request(at(host, server), maxBytes);
        const asked = asker.ask(text("anybody"), 20 * patienceMs);
        await pause(runtime, 20);
        await asker.close();
        assert.equal(await asked, null);
      }));

    it("rejects an address that is in use or invalid", () =>
      side.run(async ({ runtime }) => {
        const server = await runtime.links.reply("tcp://127.0.0.1:0", echo, maxBytes);
        assert.equal(await codeOf(runtime.links.reply(server.address, echo, maxBytes)), "EADDRINUSE");
        assert.equal(await codeOf(runtime.links.reply("nowhere", echo, maxBytes)), "EINVAL");
        assert.throws(() => runtime.links.request("ipc:///a", maxBytes), { name: "NetError", code: "EINVAL" });
        await server.close();
      }));
  });
}

function words(answer: Uint8Array | null): string {
  return answer === null ? "no answer" : new TextDecoder().decode(answer);
}

function at(host: string, { address }: { readonly address: string }): string {
  return `tcp://${host}:${address.slice(address.lastIndexOf(":") + 1)}`;
}
