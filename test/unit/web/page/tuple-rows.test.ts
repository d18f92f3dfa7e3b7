/** Tests the rows in which the page shows a traced tuple. */
import assert from "node:assert/strict";
import { it } from "node:test";
import type { UiTupleTree } from "../../../../src/storm/client/index.ts";
import { buildRows, formatSinceStart } from "../../../../src/web/page/tuple-rows.ts";

const tuple = (id: string, anchors: string[]) => ({
  id,
  anchors,
  component: "split",
  task: 3,
  stream: "default",
  toComponent: "count",
  toTask: 7,
  values: `[${id}]`,
  worker: null,
  emittedMs: 100,
  executedMs: null,
  settled: null,
  settledMs: null,
});

const tree: UiTupleTree = {
  root: "aa",
  component: "spout",
  task: 1,
  messageId: "m1",
  worker: "n1:6700",
  startMs: 100,
  end: null,
  endMs: null,
  tuples: [tuple("s", []), tuple("a", ["s"]), tuple("b", ["s"]), tuple("c", ["a", "b"]), tuple("lost", ["gone"])],
};

it("each tuple is shown once, indented below its anchor", () => {
  assert.deepEqual(
    buildRows(tree).map((row) => [row.tuple.id, row.depth, row.isJoined]),
    [
      ["s", 0, false],
      ["a", 1, false],
      ["c", 2, true],
      ["b", 1, false],
      ["lost", 0, false],
    ],
  );
});

it("times are shown relative to the spout's emit", () => {
  assert.deepEqual(
    [formatSinceStart(tree, 100.5), formatSinceStart(tree, 99.999), formatSinceStart(tree, null)],
    ["+0.50 ms", "+0.00 ms", "–"],
  );
});
