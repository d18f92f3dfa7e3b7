/** Tests how the watermarks of Java's tasks are put together. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { mergeProgress } from "../../../../src/storm/results/progress.ts";

function createWorker(componentId: string, atMs: number | null, hasTuples = true) {
  const watermarks = [{ atMs, heldBy: "orders", hasTuples }];
  return { values: {}, omitted: {}, progress: [{ componentId, late: 0, watermarks }] };
}

it("shows no watermark while a task with tuples has none, and ignores a task without tuples", () => {
  const merge = (hasTuples: boolean) =>
    mergeProgress([createWorker("join", 5), createWorker("join", null, hasTuples), createWorker("join", 7)], true);
  assert.equal(merge(true).watermarks?.[0]?.atMs, null);
  assert.equal(merge(false).watermarks?.[0]?.atMs, 5);
});

it("attributes Java's late tuples to a bolt only if no other bolt can have dropped them", () => {
  const listLate = (ids: readonly string[], isComplete: boolean) => {
    const workers = ids.map((id) => createWorker(id, 5));
    return mergeProgress(workers, isComplete, [{ kind: "late-tuples", count: 3 }]).watermarks?.map(({ late }) => late);
  };
  assert.deepEqual(listLate(["sum", "sum"], true), [3]);
  assert.deepEqual(listLate(["sum"], false), [null]);
  assert.deepEqual(listLate(["sum", "max"], true), [null, null]);
});
