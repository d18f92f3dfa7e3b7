/** Tests when a wait finishes, and what extends its timeout. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { pause } from "../../../src/runtime/index.ts";
import { readTimeoutFactor } from "../../../src/runtime/real/environment.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { type WaitOptions, waitFor } from "../../../src/runtime/wait-for.ts";

async function wait(options: Partial<WaitOptions>, check: (waitedMs: number) => unknown, timeoutFactor = 1) {
  const log: string[] = [];
  const world = new SimulatedWorld({ seed: 1, logLevel: "debug", log: ({ message }) => log.push(message) });
  const { runtime } = world.start({ host: "a" });
  const timers = { ...runtime.timers, timeoutFactor };
  const waiting = waitFor(
    { ...runtime, timers },
    { what: "a file", intervalMs: 1000, timeoutMs: 3000, ...options },
    check,
  );
  const value = await world.finish(waiting, { what: "the wait" });
  return { value, secs: Math.round(world.nowMs / 1000), log };
}

describe("waitFor", () => {
  it("returns the first value, even 0", async () => {
    const answers = [undefined, null, false, 0];
    assert.deepEqual(await wait({}, () => answers.shift()), { value: 0, secs: 3, log: [] });
  });

  it("gives up after the timeout, and logs what it waited for", async () => {
    const { value, log } = await wait({}, () => false);
    assert.equal(value, undefined);
    assert.match(log.join(), /^Gave up waiting for a file after 300\d ms$/);
  });

  it("counts the timeout from the last progress", async () => {
    let checks = 0;
    assert.equal((await wait({ progress: () => Math.min(checks, 11) }, () => ++checks < 0)).secs, 13);
  });

  it("checks again after a check that outlasts the timeout, such as one that creates what it waits for", async () => {
    const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
    const { runtime } = world.start({ host: "a" });
    let checks = 0;
    const check = () => pause(runtime.timers, 5000).then(() => ++checks === 2);
    const waiting = waitFor(runtime, { what: "a container", intervalMs: 10, timeoutMs: 3000 }, check);
    assert.equal(await world.finish(waiting, { what: "the wait" }), true);
  });

  it("multiplies the timeout by the timeout factor, unless it is marked as exact", async () => {
    assert.equal((await wait({}, () => false, 4)).secs, 12);
    assert.equal((await wait({ isExact: true }, () => false, 4)).secs, 3);
  });

  it("stops when its signal aborts, or when the check throws", async () => {
    const stop = new AbortController();
    assert.deepEqual(await wait({ signal: stop.signal }, () => stop.abort()), { value: undefined, secs: 0, log: [] });
    await assert.rejects(
      wait({}, () => assert.fail("broken")),
      /broken/,
    );
  });

  it("takes only a number of at least 1 as the factor", () => {
    const texts = ["2.5", undefined, "", "0.5", "much", "Infinity"];
    assert.deepEqual(
      texts.map((text) => readTimeoutFactor({ STORM_LAB_TIMEOUT_FACTOR: text })),
      [2.5, 1, 1, 1, 1, 1],
    );
  });
});
