/** Tests that merging a bolt's deferred acks loses no edge and no count. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { DeferredAcks } from "../../../../src/storm/executor/deferred-acks.ts";
import { StreamInfo } from "../../../../src/storm/executor/plan.ts";
import { InputStats } from "../../../../src/storm/executor/stats.ts";
import { Root, TaskTuple } from "../../../../src/storm/executor/tuple.ts";

const words = new StreamInfo(0, "split", "default", ["word"], false);
const tags = new StreamInfo(2, "split", "tags", ["tag"], false);

function createTuple(root: Root | null, edge: number, stream = words): TaskTuple {
  return new TaskTuple(["word"], stream, 1, 2, root, edge, -edge);
}

/** Returns the tuples that reach the task, and the counters of both streams. */
function settle(tuples: readonly TaskTuple[], outcome: "ack" | "fail", isWatched = false) {
  const inputs: InputStats[] = [];
  for (const { index } of [words, tags]) inputs[index] = new InputStats();
  const settled: TaskTuple[] = [];
  const record = (counter: "acked" | "failed") => (tuple: TaskTuple) => {
    (inputs[tuple.stream.index] as InputStats)[counter]++;
    settled.push(tuple);
  };
  const group = new DeferredAcks({ ack: record("acked"), fail: record("failed") }, isWatched ? null : inputs);
  for (const tuple of tuples) group.add(tuple);
  assert.deepEqual([group.size, settled], [tuples.length, []]);
  group[outcome]();
  return { settled, counts: inputs.flatMap(({ acked, failed }) => [acked, failed]) };
}

for (const outcome of ["ack", "fail"] as const)
  it(`neighbours in a tree share one ${outcome}, and each is counted for its stream`, () => {
    const first = new Root(0, 1);
    const second = new Root(0, 2);
    const tuples = [1, 2, 4].map((edge) => createTuple(first, edge));
    tuples.push(createTuple(second, 8), createTuple(second, 16, tags), createTuple(second, 32, tags));
    const { settled, counts } = settle(tuples, outcome);
    assert.deepEqual(
      settled.map(({ root, edgeHi, edgeLo }) => [root?.lo, edgeHi, edgeLo]),
      [
        [1, 7, -1 ^ -2 ^ -4],
        [2, 8, -8],
        [2, 48, -16 ^ -32],
      ],
    );
    assert.deepEqual(counts, outcome === "ack" ? [4, 0, 2, 0] : [0, 4, 0, 2]);
  });

it("a collector that watches tuples gets each of them", () => {
  const root = new Root(0, 1);
  const tuples = [1, 2].map((edge) => createTuple(root, edge));
  assert.deepEqual(
    settle(tuples, "ack", true).settled.map((tuple) => tuples.indexOf(tuple)),
    [0, 1],
  );
});

it("a second ack of a tuple does not cancel the first", () => {
  const tuple = createTuple(new Root(0, 1), 5);
  const edges = settle([tuple, tuple], "ack").settled.map(({ edgeHi }) => edgeHi);
  assert.deepEqual(edges, [5, 0]);
});

it("a tuple that is untracked, timed, late, in two trees or without an edge is acked itself", () => {
  const root = new Root(0, 1);
  const tuples = [
    createTuple(null, 0),
    Object.assign(createTuple(root, 1), { sampledUs: 1 }),
    createTuple(new Root(0, 1, true), 2),
    Object.assign(createTuple(root, 4), { more: [{ root: new Root(0, 2), edgeHi: 4, edgeLo: 4 }] }),
    createTuple(root, 0),
  ];
  const { settled } = settle(tuples, "ack");
  assert.deepEqual(
    settled.map((tuple) => tuples.indexOf(tuple)),
    [0, 1, 2, 3, 4],
  );
});
