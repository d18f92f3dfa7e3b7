import assert from "node:assert/strict";
import { test } from "node:test";
import { assignToThreads, isCpuBound } from "../../../../src/storm/worker/threads/layout.ts";

const repeat = (count: number, ms: number): number[] => Array.from({ length: count }, () => ms);

test("a bolt counts as CPU-bound if its typical call is long, not if only a few are", () => {
  assert.equal(isCpuBound(repeat(20, 1)), true);
  assert.equal(isCpuBound(repeat(19, 1)), null);
  assert.equal(isCpuBound([200]), true);
  assert.equal(isCpuBound([150]), null);
  assert.equal(isCpuBound([150, 0.01, 90, 0.02]), false);
  assert.equal(isCpuBound([0.3, 0.3, 0.3, 90]), null);
  assert.equal(isCpuBound(repeat(3, 0.01)), null);
});

test("when the measuring time is over, a few clearly long calls make a bolt CPU-bound", () => {
  assert.deepEqual(
    [[], [150], [1, 30], [5, 30], repeat(4, 0.5), repeat(4, 1)].map((timesMs) => isCpuBound(timesMs, true)),
    [false, false, false, true, false, true],
  );
});

test("executors go to the thread that has the fewest, and no thread is empty", () => {
  assert.deepEqual(assignToThreads(["b", "c", "d"], 1, 2), [["b", "d"]]);
  assert.deepEqual(assignToThreads(["b", "c"], 1, 8), [["b"], ["c"]]);
  assert.deepEqual(assignToThreads(["a"], 0, 8), []);
  assert.deepEqual(assignToThreads(["a", "b"], 0, 1), []);
});
