/** Tests how aggregations handle null and equal values. The expected values are those of Apache Storm 2.8.3. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type CombinerAggregator, MemoryMapStateFactory } from "../../../src/trident/index.ts";
import { collectOutput, createBatchSpout } from "./harness.ts";

function findExtreme(operation: "minBy" | "maxBy", ...prices: readonly unknown[]) {
  const rows = prices.map((price, index) => [index, price]);
  return collectOutput((topology) =>
    topology.newStream("prices", createBatchSpout(["index", "price"], rows))[operation]("price"),
  );
}

describe("minBy and maxBy", () => {
  it("skip null", async () => {
    assert.deepEqual(await findExtreme("minBy", 5, null, 3), [[2, 3]]);
    assert.deepEqual(await findExtreme("maxBy", null, -5, -3, null), [[2, -3]]);
    assert.deepEqual(await findExtreme("minBy", null), []);
  });

  it("keep the last of equal values", async () => {
    assert.deepEqual(await findExtreme("minBy", 1, 1, 2), [[1, 1]]);
    assert.deepEqual(await findExtreme("maxBy", "b", "b", "a"), [[1, "b"]]);
  });

  it("treat NaN as the largest number, and compare a bigint with a number", async () => {
    assert.deepEqual(await findExtreme("minBy", Number.NaN, 2, Number.NaN), [[1, 2]]);
    assert.deepEqual(await findExtreme("maxBy", 1, 2n ** 60n, 2), [[1, 2n ** 60n]]);
  });

  it("refuse values that have no order", async () => {
    await assert.rejects(findExtreme("minBy", 1, "a"), /cannot compare/);
    await assert.rejects(findExtreme("minBy", [1], [2]), /cannot compare/);
  });
});

describe("a combiner whose zero is null", () => {
  const smallest: CombinerAggregator<number | null> = {
    init: (tuple) => tuple.getNumber(0),
    combine: (first, second) => Math.min(first as number, second as number),
    zero: () => null,
  };

  it("starts with the first value", async () => {
    const found = await collectOutput((topology) =>
      topology.newStream("prices", createBatchSpout(["price"], [[5], [3]])).aggregate(["price"], smallest, ["least"]),
    );
    assert.deepEqual(found, [[3]]);
  });

  it("does not get the null of an empty partition or batch", async () => {
    const totals = await collectOutput((topology) =>
      topology
        .newStream("prices", createBatchSpout(["price"], [[-1]], [[5]], [[-1]], [[3]]))
        .shuffle()
        .filter((tuple) => tuple.getNumber(0) > 0)
        .parallelismHint(3)
        .persistentAggregate(new MemoryMapStateFactory<number | null>("least"), ["price"], smallest, ["least"])
        .newValuesStream()
        .filter((tuple) => tuple.getValue(0) !== null),
    );
    assert.deepEqual([...new Set(totals.flat())], [3, 5]);
  });
});
