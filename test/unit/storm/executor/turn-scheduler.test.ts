import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { AckBatcher } from "../../../../src/storm/executor/ack-batcher.ts";
import type { BoltExecutor } from "../../../../src/storm/executor/executor.ts";
import { TurnScheduler } from "../../../../src/storm/executor/turn-scheduler.ts";

/**
 * Runs a turn of one bolt. Each step takes 0.1 ms, and nothing else moves the clock.
 * Returns the numbers of steps and flushes.
 */
function runTurn(options: { readonly sends: boolean; readonly steps: number; readonly endAfter?: number }) {
  let nowMs = 1000;
  let steps = 0;
  let flushes = 0;
  const remote = {
    sending: false,
    flush: () => {
      remote.sending = false;
      flushes++;
    },
  };
  const step = (): boolean => {
    steps++;
    nowMs += 0.1;
    if (options.sends) remote.sending = true;
    if (steps === options.endAfter) turns.end();
    return steps < options.steps;
  };
  const turns: TurnScheduler = new TurnScheduler({
    clock: { monotonicMs: () => nowMs, nowMs: () => 0 },
    acks: { flush: () => {} } as AckBatcher,
    spouts: [],
    bolts: [{ enter: step, enterFor: step, queue: { size: 1 } } as unknown as BoltExecutor],
    systemBolts: [],
    remote,
  });
  const more = turns.take();
  return { more, steps, flushes, busyMs: Math.round(turns.takeBusyMs() * 10) / 10, busyAgain: turns.takeBusyMs() };
}

describe("a turn of the executor loop", () => {
  it("runs until no work is left, then flushes once", () => {
    assert.deepEqual(runTurn({ sends: false, steps: 3 }), {
      more: false,
      steps: 3,
      flushes: 1,
      busyMs: 0.3,
      busyAgain: 0,
    });
  });

  it("yields to I/O after about 2 ms", () => {
    const { more, steps, flushes } = runTurn({ sends: false, steps: 1000 });
    assert.equal(more, true);
    assert.ok(steps >= 20 && steps <= 21, `${steps} steps of 0.1 ms`);
    assert.equal(flushes, 1);
  });

  it("yields sooner when it has tuples to send to other workers", () => {
    const { more, steps, flushes } = runTurn({ sends: true, steps: 1000 });
    assert.equal(more, true);
    assert.ok(steps >= 5 && steps <= 6, `${steps} steps of 0.1 ms`);
    assert.equal(flushes, 1);
  });

  it("counts the wait for an asynchronous call as busy only as far as it used the processor", () => {
    let nowMs = 0;
    const turns = new TurnScheduler({
      clock: { monotonicMs: () => nowMs, nowMs: () => 0 },
      acks: { flush: () => {} } as AckBatcher,
      spouts: [],
      bolts: [],
      systemBolts: [],
      remote: { sending: false, flush: () => {} },
    });
    const measure = (cpuMs: number) => {
      nowMs += 180;
      turns.resume({ step: () => false });
      turns.take();
      return turns.takeBusyMs(cpuMs);
    };
    assert.deepEqual([measure(3), measure(200)], [3, 180]);
    turns.resume({
      step: () => {
        nowMs += 300;
        return true;
      },
    });
    turns.take();
    assert.equal(turns.takeBusyMs(3), 300, "a resumed call that blocks is no wait");
  });

  it("takes no step after a failure", () => {
    const { more, steps } = runTurn({ sends: false, steps: 1000, endAfter: 2 });
    assert.deepEqual([more, steps], [false, 2]);
  });
});

describe("an executor that an asynchronous bolt resumes", () => {
  /**
   * Returns how many steps are possible after a turn, before the executor must wait for the next turn.
   * Each step takes 0.1 ms.
   */
  function countStepsBetween(turns: TurnScheduler, advance: () => void): number {
    let steps = 0;
    const step = (): boolean => {
      steps++;
      advance();
      return true;
    };
    for (let answers = 0; answers < 10_000; answers++) turns.resume({ step });
    return steps;
  }

  function createIdleTurns() {
    const world = { nowMs: 1000 };
    const clock = { monotonicMs: () => world.nowMs, nowMs: () => 0 };
    const remote = { sending: false, flush: () => {} };
    const acks = { flush: () => {} } as AckBatcher;
    const turns = new TurnScheduler({ clock, acks, spouts: [], bolts: [], systemBolts: [], remote });
    turns.take();
    return { turns, world };
  }

  it("runs between two turns for no longer than one turn", () => {
    const { turns, world } = createIdleTurns();
    const advance = () => {
      world.nowMs += 0.1;
    };
    assert.ok([20, 21].includes(countStepsBetween(turns, advance)));
    assert.equal(countStepsBetween(turns, advance), 0);
    turns.take();
    assert.equal(Math.round(turns.takeBusyMs()), 2);
    assert.ok(countStepsBetween(turns, advance) >= 20);
  });

  it("stops after 4096 steps when the clock stands still, and takes no step after a failure", () => {
    const { turns } = createIdleTurns();
    assert.equal(
      countStepsBetween(turns, () => {}),
      4096,
    );
    turns.take();
    turns.end();
    assert.equal(
      countStepsBetween(turns, () => {}),
      0,
    );
  });
});
