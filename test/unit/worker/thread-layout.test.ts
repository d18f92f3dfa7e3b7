import assert from "node:assert/strict";
import { test } from "node:test";
import { computes, dealToThreads } from "../../../src/worker/threads/layout.ts";

const times = (count: number, ms: number): number[] => Array.from({ length: count }, () => ms);

test("a bolt counts as CPU-bound if its typical call is long, not if only a few are", () => {
  assert.equal(computes(times(20, 1)), true);
  assert.equal(computes(times(19, 1)), null);
  assert.equal(computes([200]), true);
  assert.equal(computes([150]), null);
  assert.equal(computes([150, 0.01, 90, 0.02]), false);
  assert.equal(computes([0.3, 0.3, 0.3, 90]), null);
  assert.equal(computes(times(3, 0.01)), null);
});

test("when the measuring time is over, a few clearly long calls make a bolt CPU-bound", () => {
  assert.deepEqual(
    [[], [150], [1, 30], [5, 30], times(4, 0.5), times(4, 1)].map((timesMs) => computes(timesMs, true)),
    [false, false, false, true, false, true],
  );
});

test("executors go to the thread that has the fewest, and no thread is empty", () => {
  assert.deepEqual(dealToThreads(["b", "c", "d"], 1, 2), [["b", "d"]]);
  assert.deepEqual(dealToThreads(["b", "c"], 1, 8), [["b"], ["c"]]);
  assert.deepEqual(dealToThreads(["a"], 0, 8), []);
  assert.deepEqual(dealToThreads(["a", "b"], 0, 1), []);
});
