import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type Overrun, type Runtime, startWorkLimit } from "../../../src/runtime/index.ts";

/** Returns how a 100 s limit expires, and after how many samples. Samples are `stepMs` apart. */
function runOut(getCpuMs: (nowMs: number) => number | null, { isPaused = false, stepMs = 1000 } = {}) {
  let nowMs = 0;
  let sample = () => {};
  let ending: Overrun | undefined;
  const every = (_periodMs: number, callback: () => void) => {
    sample = callback;
    return { cancel: () => {} };
  };
  const processes = { getCpuMs: () => getCpuMs(nowMs), isPaused: () => isPaused };
  const runtime = {
    clock: { monotonicMs: () => nowMs, nowMs: () => nowMs },
    timers: { every },
    processes,
  } as unknown as Runtime;
  startWorkLimit(
    runtime,
    100_000,
    () => [1],
    (overrun) => {
      ending = overrun;
    },
  );
  while (ending === undefined) {
    nowMs += stepMs;
    sample();
  }
  return [ending, nowMs / stepMs];
}

describe("a limit on the work of a process", () => {
  it("reports the process as busy only once it has used the whole limit in CPU time", () => {
    assert.deepEqual(
      runOut((ms) => ms),
      ["busy", 101],
    );
    assert.deepEqual(
      runOut((ms) => ms / 4),
      ["busy", 401],
    );
    assert.deepEqual(
      runOut((ms) => ms * 4),
      ["busy", 100],
    );
  });

  it("reports the process as idle once it has done no work for the length of the limit", () => {
    assert.deepEqual(
      runOut((ms) => Math.min(ms, 30_000) + ms / 1000),
      ["idle", 130],
    );
  });

  it("does not blame a process that gets little CPU time, is paused, or cannot be measured", () => {
    assert.deepEqual(
      runOut((ms) => ms / 50),
      ["starved", 500],
    );
    assert.deepEqual(
      runOut(() => 0, { isPaused: true }),
      ["starved", 500],
    );
    assert.deepEqual(
      runOut(() => null),
      ["starved", 500],
    );
  });

  it("does not count the time in which the machine sleeps", () => {
    assert.deepEqual(
      runOut(() => 0, { stepMs: 3_600_000 }),
      ["idle", 101],
    );
  });
});
