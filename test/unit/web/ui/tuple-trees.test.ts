/** Puts trees of traced tuples together from the records of several workers. */
import assert from "node:assert/strict";
import { it } from "node:test";
import type { TupleStep } from "../../../../src/storm/cluster-state/index.ts";
import { buildTrees } from "../../../../src/web/ui/tuple-trees.ts";

const root = "aa";
const createEmit = (id: string, anchors: string[], toComponent: string, timeMs: number): TupleStep => ({
  step: "emitted",
  root,
  id,
  anchors,
  component: anchors.length === 0 ? "spout" : "split",
  task: 1,
  stream: "default",
  toComponent,
  toTask: 7,
  values: `[${id}]`,
  timeMs,
});
const end = (step: "executed" | "acked" | "failed", id: string, timeMs: number): TupleStep => ({
  ...(step === "executed" ? { step, task: 2, source: "spout", stream: "default" } : { step }),
  root,
  id,
  timeMs,
});
const createRootStep = (step: "tree-started" | "completed" | "tree-failed", timeMs: number, of = root): TupleStep => ({
  step,
  root: of,
  component: "spout",
  task: 1,
  messageId: "m1",
  timeMs,
});

const spoutSide = [createRootStep("tree-started", 100), createEmit("s", [], "split", 100.1)];
const boltSide = [
  end("executed", "s", 100.5),
  createEmit("b", ["s"], "count", 100.7),
  createEmit("a", ["s"], "count", 100.6),
  end("acked", "s", 100.8),
];
const createWorkerSteps = (...more: TupleStep[]) => [
  { worker: "n1:6700", steps: [...spoutSide, ...more] },
  { worker: "n2:6701", steps: boltSide },
];

it("a tuple tree is assembled from the traces of all workers, in emit order", () => {
  const [tree] = buildTrees(createWorkerSteps());
  assert.deepEqual(
    [tree?.root, tree?.messageId, tree?.worker, tree?.startMs, tree?.end, tree?.endMs],
    [root, "m1", "n1:6700", 100, null, null],
  );
  assert.deepEqual(
    tree?.tuples.map(({ id, worker, settled, executedMs, settledMs }) => [id, worker, settled, executedMs, settledMs]),
    [
      ["s", "n2:6701", "acked", 100.5, 100.8],
      ["a", null, null, null, null],
      ["b", null, null, null, null],
    ],
  );
});

it("a tuple tree records its outcome, and which tuple failed", () => {
  const [tree] = buildTrees(createWorkerSteps(end("failed", "a", 101), createRootStep("tree-failed", 102)));
  assert.deepEqual([tree?.end, tree?.endMs], ["tree-failed", 102]);
  assert.equal(tree?.tuples.find(({ id }) => id === "a")?.settled, "failed");
  assert.equal(buildTrees(createWorkerSteps(createRootStep("completed", 103)))[0]?.end, "completed");
});

it("tuple trees are listed newest first, and one without its root is omitted", () => {
  const later = { worker: "n1:6700", steps: [createRootStep("tree-started", 200, "bb"), end("acked", "x", 201)] };
  assert.deepEqual(
    buildTrees([...createWorkerSteps(), later]).map((tree) => tree.root),
    ["bb", root],
  );
  assert.deepEqual(buildTrees([{ worker: "n2:6701", steps: boltSide }]), []);
});

it("a chosen tree is listed even after newer ones have displaced it", () => {
  const newer = Array.from({ length: 60 }, (_, at) => ({
    ...createRootStep("tree-started", 200 + at),
    root: `n${at}`,
  }));
  const all = [{ worker: "node1:6700", steps: [...spoutSide, ...newer] }];
  const findLast = (chosen?: string) => buildTrees(all, chosen).at(-1)?.root;
  assert.deepEqual([findLast(), findLast(root)], ["n10", root]);
});
