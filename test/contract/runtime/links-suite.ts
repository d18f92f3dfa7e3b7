/** The contract of message links. This folder runs it on simulated links, and the transport tests run it on ZeroMQ. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { PullLink, PushLink, Runtime } from "../../../src/runtime/index.ts";
import { assertEvery } from "../../kit/index.ts";
import { getErrorCode, pause, toBytes } from "./conversation.ts";
import type { RuntimeContext, RuntimeHarness } from "./harness.ts";

export interface LinksSuiteOptions {
  /** The transport of the addresses. With `ipc`, both runtimes must be on one host. */
  readonly scheme: "tcp" | "ipc";
  /** The address on which a puller listens over tcp. The default is 127.0.0.1. */
  readonly host?: string;
}

/** A puller that records the frames it receives. */
class Inbox {
  readonly frames: string[] = [];
  readonly lengths: number[] = [];
  #waiting: (() => void)[] = [];

  readonly onFrame = (frame: Uint8Array): void => {
    this.lengths.push(frame.length);
    this.frames.push(frame.length > 100 ? `${frame.length} bytes` : new TextDecoder().decode(frame));
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const wake of waiting) wake();
  };

  async count(atLeast: number): Promise<void> {
    while (this.frames.length < atLeast) await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }
}

export function defineLinksSuite(side: RuntimeHarness, options: LinksSuiteOptions): void {
  const bind = (context: RuntimeContext, name: string): string =>
    options.scheme === "ipc" ? `ipc://${context.directory}/${name}` : `tcp://${options.host ?? "127.0.0.1"}:0`;
  const getPusher = (context: RuntimeContext): Runtime => context.runtime;

  const open = async (context: RuntimeContext, name = "a"): Promise<{ inbox: Inbox; pull: PullLink }> => {
    const inbox = new Inbox();
    return { inbox, pull: await context.runtime.links.pull(bind(context, name), inbox.onFrame) };
  };

  describe(`links over ${options.scheme}${options.host ?? ""}, ${side.name}`, () => {
    it("delivers frames intact, in order and once, including empty and large ones", () =>
      side.run(async (context) => {
        const { inbox, pull } = await open(context);
        const push = getPusher(context).links.push(pull.address);
        for (let i = 0; i < 500; i++) await push.send(toBytes(`frame ${i}`));
        await push.send(new Uint8Array(0));
        await push.send(new Uint8Array(3_000_000));
        await push.send(toBytes("last"));
        await inbox.count(503);
        assert.deepEqual(
          inbox.frames.slice(0, 500),
          Array.from({ length: 500 }, (_, i) => `frame ${i}`),
        );
        assert.deepEqual(inbox.lengths.slice(500), [0, 3_000_000, 4]);
        await Promise.all([push.close(), pull.close()]);
      }));

    it("queues frames until the puller is listening", () =>
      side.run(async (context) => {
        const first = await open(context);
        await first.pull.close();
        const push = getPusher(context).links.push(first.pull.address);
        await push.send(toBytes("early"));
        await pause(context.runtime, 50);
        const inbox = new Inbox();
        const pull = await context.runtime.links.pull(first.pull.address, inbox.onFrame);
        await push.send(toBytes("later"));
        await inbox.count(2);
        assert.deepEqual(inbox.frames, ["early", "later"]);
        await Promise.all([push.close(), pull.close()]);
      }));

    it("delivers frames from many pushers to one puller, in each pusher's order", () =>
      side.run(async (context) => {
        const { inbox, pull } = await open(context);
        const pushes: PushLink[] = ["a", "b", "c"].map(() => getPusher(context).links.push(pull.address));
        await Promise.all(
          pushes.map(async (push, who) => {
            for (let i = 0; i < 50; i++) await push.send(toBytes(`${who} ${i}`));
          }),
        );
        await inbox.count(150);
        for (const who of [0, 1, 2]) {
          const own = inbox.frames.filter((frame) => frame.startsWith(`${who} `));
          assert.deepEqual(
            own,
            Array.from({ length: 50 }, (_, i) => `${who} ${i}`),
          );
        }
        await Promise.all([...pushes.map((push) => push.close()), pull.close()]);
      }));

    it("makes the sender wait for a puller that does not read, and loses nothing", () =>
      side.run(async (context) => {
        const { inbox, pull } = await open(context);
        pull.pause();
        const push = getPusher(context).links.push(pull.address);
        const frame = new Uint8Array(200_000);
        const total = 2500;
        let sent = 0;
        const sending = (async () => {
          for (; sent < total; sent++) await push.send(frame);
        })();
        await pause(context.runtime, 500);
        assert.ok(sent < total, "a link may not take a gigabyte that nobody reads");
        // Frames that were already in delivery when the puller paused may still arrive. No further frames may.
        const before = inbox.frames.length;
        await pause(context.runtime, 100);
        assert.equal(inbox.frames.length, before);
        const drained = sent;
        pull.resume();
        await inbox.count(drained);
        await sending;
        await inbox.count(total);
        assertEvery(inbox.lengths, (length) => length === frame.length);
        await Promise.all([push.close(), pull.close()]);
      }));

    it("reconnects to a puller that was closed and opened again", () =>
      side.run(async (context) => {
        const first = await open(context);
        const push = getPusher(context).links.push(first.pull.address);
        await push.send(toBytes("to the first"));
        await first.inbox.count(1);
        await first.pull.close();
        const inbox = new Inbox();
        const pull = await context.runtime.links.pull(first.pull.address, inbox.onFrame);
        let next = 0;
        for (; next < 1000 && inbox.frames.length === 0; next++) {
          await push.send(toBytes(String(next).padStart(6, "0")));
          await pause(context.runtime, 5);
        }
        assert.ok(inbox.frames.length > 0, "frames have to arrive again");
        const numbers = inbox.frames.map(Number);
        assert.deepEqual(
          numbers,
          [...new Set(numbers)].sort((a, b) => a - b),
          "none twice, none out of order",
        );
        await Promise.all([push.close(), pull.close()]);
      }));

    it("sends queued frames during the linger time of close", () =>
      side.run(async (context) => {
        const { inbox, pull } = await open(context);
        const push = getPusher(context).links.push(pull.address);
        for (let i = 0; i < 100; i++) await push.send(toBytes(String(i)));
        await push.close(5000);
        await inbox.count(100);
        assert.equal(inbox.frames.length, 100);
        await pull.close();
      }));

    it("closes at once without a linger time, even when no puller is listening", () =>
      side.run(async (context) => {
        const { pull } = await open(context);
        await pull.close();
        const push = getPusher(context).links.push(pull.address);
        await push.send(toBytes("lost"));
        await push.close();
      }));

    it("rejects an address in use with EADDRINUSE", () =>
      side.run(async (context) => {
        const { pull } = await open(context);
        assert.equal(await getErrorCode(context.runtime.links.pull(pull.address, () => {})), "EADDRINUSE");
        await pull.close();
      }));

    it("rejects an invalid address with EINVAL", () =>
      side.run(async ({ runtime }) => {
        await assert.rejects(
          runtime.links.pull("nowhere", () => {}),
          { name: "NetError", code: "EINVAL" },
        );
      }));
  });
}
