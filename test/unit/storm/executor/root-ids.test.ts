import assert from "node:assert/strict";
import { describe, it } from "node:test";
import * as fc from "fast-check";
import { AckBatcher } from "../../../../src/storm/executor/ack-batcher.ts";
import { ExecutorQueue } from "../../../../src/storm/executor/executor-queue.ts";
import { Target } from "../../../../src/storm/executor/groupings.ts";
import { Loop } from "../../../../src/storm/executor/loop.ts";

const half = fc.oneof(fc.integer({ min: -(2 ** 31), max: 2 ** 31 - 1 }), fc.constantFrom(0, 1, -1, 2 ** 31 - 1));
const timers = { after: () => ({ cancel: () => {} }), every: () => ({ cancel: () => {} }), soon: () => {} };

/** Makes ackers. Those whose entry in `here` is true have a queue in this worker. */
function createAcks(here: readonly boolean[]): AckBatcher {
  const loop = new Loop(timers, () => false);
  const acks = new AckBatcher({ send: () => {} }, loop, () => {});
  const createQueue = () => new ExecutorQueue(16, { onFull: () => {}, onDrained: () => {} }, loop);
  acks.setAckers(here.map((near, index) => new Target(index + 1, near ? createQueue() : null)));
  return acks;
}

/** Returns the acker that every worker computes from a root's id, by fields grouping. */
function computeAcker(hi: number, lo: number, ackers: number): number {
  return ((hi ^ lo) >>> 0) % ackers;
}

describe("the id of a new root", () => {
  it("hashes to an acker of this worker, if there is one, and is never 0", async () => {
    await fc.assert(
      fc.property(half, half, fc.array(fc.boolean(), { minLength: 1, maxLength: 9 }), (hi, lo, here) => {
        fc.pre(hi !== 0 || lo !== 0);
        const low = createAcks(here).chooseLowHalf(hi, lo);
        assert.equal(low, low | 0);
        assert.ok(hi !== 0 || low !== 0);
        if (here.includes(true)) assert.equal(here[computeAcker(hi, low, here.length)], true);
      }),
      { numRuns: 2000 },
    );
  });

  it("is unchanged when its acker is already local, or when no acker is local", async () => {
    await fc.assert(
      fc.property(half, half, fc.array(fc.boolean(), { maxLength: 9 }), (hi, lo, here) => {
        const needless = !here.includes(true) || here[computeAcker(hi, lo, here.length)] === true;
        if (needless) assert.equal(createAcks(here).chooseLowHalf(hi, lo), lo);
      }),
      { numRuns: 2000 },
    );
  });

  it("loses no more randomness than the choice of an acker requires", () => {
    const acks = createAcks([false, true]);
    const seen = new Set<number>();
    for (let lo = 0; lo < 1000; lo++) seen.add(acks.chooseLowHalf(12345, lo));
    assert.equal(seen.size, 500);
  });

  it("reaches every acker of this worker", () => {
    const acks = createAcks([true, false, true, false, false]);
    const reached = new Set<number>();
    for (let lo = 0; lo < 1000; lo++) reached.add(computeAcker(-7, acks.chooseLowHalf(-7, lo), 5));
    assert.deepEqual([...reached].sort(), [0, 2]);
  });
});
