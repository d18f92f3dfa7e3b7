/** Tests when a batch reads and writes a state. The expected values are those of Apache Storm 2.8.3. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  type CombinerAggregator,
  Count,
  MapGet,
  MemoryMapStateFactory,
  type ReducerAggregator,
} from "../../../../src/extensions/trident/index.ts";
import { collectOutput, createBatchSpout } from "./harness.ts";

describe("a query of a state that the same batch writes", () => {
  const countAndQuery = (aggregator: CombinerAggregator<number> | ReducerAggregator<number>) =>
    collectOutput((topology) => {
      const words = topology.newStream("words", createBatchSpout(["word"], [["a"]], [["a"]])).groupBy(["word"]);
      const counts = words.persistentAggregate(new MemoryMapStateFactory<number>("counts"), [], aggregator, ["count"]);
      return words.stateQuery(counts, ["word"], new MapGet(), ["count"]).project(["count"]);
    });

  it("comes before the update of a combiner", async () => {
    assert.deepEqual(await countAndQuery(new Count()), [[1], [null]]);
  });

  it("comes after the update of a reducer", async () => {
    assert.deepEqual(await countAndQuery({ init: () => 0, reduce: (count) => count + 1 }), [[1], [2]]);
  });
});
