/** Tests windows over batches, and the streams of plain values that use them. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { Duration } from "../../../../src/extensions/stateful/index.ts";
import { type PairStream, StreamBuilder, Sum, type ValueStream } from "../../../../src/extensions/trident/index.ts";
import { MemoryMapStateFactory } from "../../../../src/extensions/trident/state/memory-map-state.ts";
import type { WindowContents } from "../../../../src/extensions/trident/state/windows.ts";
import type { Values } from "../../../../src/storm/topology/index.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";
import { collectOutput, createBatchSpout, quick } from "./harness.ts";

/** The numbers 1 … 10 in batches of three. */
const ten = () => createBatchSpout(["n"], [[1], [2], [3]], [[4], [5], [6]], [[7], [8], [9]], [[10]]);
const store = () => new MemoryMapStateFactory<WindowContents>("windows");

async function collectValues<T>(
  make: (builder: StreamBuilder) => ValueStream<T> | PairStream<unknown, unknown>,
): Promise<T[]> {
  const builder = new StreamBuilder();
  const seen: T[] = [];
  const made = make(builder);
  const stream = "pairs" in made ? (made.pairs() as unknown as ValueStream<T>) : made;
  stream.peek((value) => seen.push(value));
  await new VirtualCluster().complete(builder.build(), quick);
  return seen;
}

describe("windows of a Trident stream", () => {
  it("by count span batch boundaries", async () => {
    const computeSums = async (length: number, slide: number) => {
      const made = await collectOutput((topology) =>
        topology.newStream<"n">("n", ten()).slidingWindow({ length, slide }, store(), ["n"], new Sum(), ["sum"]),
      );
      return made.flat().sort((a, b) => Number(a) - Number(b));
    };
    assert.deepEqual(await computeSums(4, 4), [10, 26]);
    assert.deepEqual(await computeSums(4, 2), [3, 10, 18, 26, 34]);
    assert.deepEqual(await computeSums(2, 5), [9, 19]);
  });

  it("by time aggregate the batches that arrive within their duration", async () => {
    // There is one batch in each second, and a window has two seconds. So each window has two batches.
    const conf = { "topology.trident.batch.emit.interval.millis": 1000 };
    const made = await collectOutput(
      (topology) =>
        topology.newStream<"n">("n", ten()).tumblingWindow(Duration.seconds(2), store(), ["n"], new Sum(), ["sum"]),
      conf,
    );
    const total = made.flat().reduce<number>((sum, value) => sum + Number(value), 0);
    // The last window may still be open.
    assert.ok(total >= 45 - 24 && total <= 55 && made.length <= 2, JSON.stringify(made));
  });
});

describe("streams of plain values", () => {
  const lines = () => createBatchSpout(["line"], [["a b a"], ["c"]], [["b b"]]);
  const words = (builder: StreamBuilder) =>
    builder.newStream<string>("lines", lines()).flatMap((line) => line.split(" "));

  it("support map, filter, reduce and countByKey", async () => {
    assert.deepEqual(
      await collectValues((b) =>
        words(b)
          .filter((word) => word !== "b")
          .map((word) => word.toUpperCase()),
      ),
      ["A", "A", "C"],
    );
    assert.deepEqual(await collectValues((b) => words(b).reduce((one, two) => one + two)), ["abac", "bb"]);
    const counted = await collectValues<Values>((b) =>
      words(b)
        .keyBy((word) => word)
        .countByKey(),
    );
    assert.deepEqual(counted.map(String).sort(), ["a,2", "b,1", "b,2", "c,1"]);
  });

  it("keep state by key across batches, and support windows", async () => {
    const totals = await collectValues<Values>((b) =>
      words(b)
        .keyBy((word) => word)
        .updateStateByKey("totals", 0, (total) => total + 1),
    );
    assert.deepEqual(totals.map(String).sort(), ["a,2", "b,1", "b,3", "c,1"]);
    const windows = await collectValues<Values>((b) =>
      words(b)
        .keyBy((word) => word)
        .window(6)
        .countByKey(),
    );
    assert.deepEqual(windows.map(String).sort(), ["a,2", "b,3", "c,1"]);
    assert.deepEqual(await collectValues((b) => words(b).window(2).toList()), [
      ["a", "b"],
      ["a", "c"],
      ["b", "b"],
    ]);
  });

  it("support a left outer join by key", async () => {
    const joined = await collectValues<Values>((b) => {
      const numbers = b
        .newStream<readonly [string, number]>(
          "n",
          createBatchSpout(
            ["k", "n"],
            [
              ["a", 1],
              ["z", 2],
            ],
          ),
        )
        .mapToPair((pair) => pair);
      return words(b)
        .keyBy((word) => word)
        .countByKey()
        .leftOuterJoin(numbers);
    });
    assert.deepEqual(joined.map((pair) => JSON.stringify(pair)).sort(), [
      '["a",[2,1]]',
      '["b",[1,null]]',
      '["b",[2,null]]',
      '["c",[1,null]]',
    ]);
  });
});
