/** Tests what aggregations make of null, and of equal values. The expected values are those of Apache Storm 2.8.3. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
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

  it("take NaN for the largest number, and compare a bigint with a number", async () => {
    assert.deepEqual(await findExtreme("minBy", Number.NaN, 2, Number.NaN), [[1, 2]]);
    assert.deepEqual(await findExtreme("maxBy", 1, 2n ** 60n, 2), [[1, 2n ** 60n]]);
  });

  it("refuse values that have no order", async () => {
    await assert.rejects(findExtreme("minBy", 1, "a"), /cannot compare/);
    await assert.rejects(findExtreme("minBy", [1], [2]), /cannot compare/);
  });
});
