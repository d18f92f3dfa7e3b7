/** Tests when a batch reads and writes a state. The expected values are those of Apache Storm 2.8.3. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { FailedException } from "../../../src/storm/topology/index.ts";
import {
  type CombinerAggregator,
  Count,
  type ITridentSpout,
  MapGet,
  MemoryMapStateFactory,
  type ReducerAggregator,
} from "../../../src/trident/index.ts";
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

describe("a task that receives no tuples in a batch", () => {
  it("calls neither its state nor its updater", async () => {
    const calls: string[] = [];
    const state = {
      beginCommit: (txid: number) => void calls.push(`begin ${txid}`),
      commit: (txid: number) => void calls.push(`commit ${txid}`),
    };
    await collectOutput((topology) =>
      topology
        .newStream("words", createBatchSpout(["word"], [["a"]], [[""]], [["b"]]))
        .filter((tuple) => tuple.getString(0) !== "")
        .global()
        .partitionPersist({ guarantee: "none", makeState: () => state }, ["word"], {
          updateState: (_state, tuples) => void calls.push(`update ${tuples.length}`),
        })
        .parallelismHint(2)
        .newValuesStream(),
    );
    assert.deepEqual(calls, ["begin 1", "update 1", "commit 1", "begin 3", "update 1", "commit 3"]);
  });

  it("undoes what an earlier attempt has written into an opaque state", async () => {
    // The word is in the first attempt at batch 1, not in its replay, and then in batch 2.
    const twoBatches = createBatchSpout(["word"], [["a"]], [["a"]]);
    const spout: ITridentSpout<null> = {
      componentKind: "trident-spout",
      guarantee: "opaque",
      getOutputFields: () => ["word"],
      getCoordinator: () => twoBatches.getCoordinator(),
      getEmitter: () => ({
        emitBatch: ({ attempt }, _metadata, collector) => {
          if (attempt === 0) collector.emit(["a"]);
        },
      }),
    };
    let passed = 0;
    const counts = await collectOutput((topology) =>
      topology
        .newStream("words", spout)
        .groupBy(["word"])
        .persistentAggregate(new MemoryMapStateFactory<number>("counts"), [], new Count(), ["count"])
        .newValuesStream()
        .peek(() => {
          if (passed++ === 0) throw new FailedException("after the commit");
        }),
    );
    assert.deepEqual(counts, [["a", 1]]);
  });
});

describe("a total over all batches", () => {
  it("is emitted once for each batch, also for an empty one", async () => {
    const totals = await collectOutput((topology) =>
      topology
        .newStream("words", createBatchSpout(["word"], [[""]], [["a"]], [[""]]))
        .filter((tuple) => tuple.getString(0) !== "")
        .persistentAggregate(new MemoryMapStateFactory<number>("total"), [], new Count(), ["count"])
        .parallelismHint(3)
        .newValuesStream(),
    );
    assert.deepEqual(totals, [[0], [1], [1]]);
  });
});
