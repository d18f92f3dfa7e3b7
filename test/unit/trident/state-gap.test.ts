import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { Count, DatabaseMapStateFactory, TridentTopology } from "../../../src/trident/index.ts";
import { type CommitRecord, KeyedMapState } from "../../../src/trident/state/map-state.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";
import { createBatchSpout, quick } from "./harness.ts";

/** Returns the errors reported when a state whose last transaction is `lastTxid` receives transaction `txid`. */
async function listGaps(lastTxid: number | null, txid: number): Promise<string[]> {
  const notes: CommitRecord<number>[] =
    lastTxid === null ? [] : [{ txid: lastTxid, partition: 0, partitions: 1, checksum: 0, before: [] }];
  const backing = { get: async () => [], write: async () => {}, readCommits: async () => notes, close: async () => {} };
  const gaps: string[] = [];
  const onGap = ({ message }: Error) => gaps.push(message);
  const state = await KeyedMapState.open({
    name: "counts",
    guarantee: "opaque",
    backing,
    partition: 0,
    partitions: 1,
    onGap,
  });
  await state.beginCommit(txid);
  return gaps;
}

describe("a Trident state in a database", () => {
  it("reports missing transactions if it is empty or behind its stream", async () => {
    assert.deepEqual(await listGaps(null, 3), ['state "counts" is missing transactions 1 to 2 of its stream']);
    assert.deepEqual(await listGaps(2, 4), ['state "counts" is missing transactions 3 to 3 of its stream']);
    assert.deepEqual([await listGaps(null, 1), await listGaps(2, 2), await listGaps(2, 3)], [[], [], []]);
  });

  it("reports no gap for tasks that get no tuples in some batches", async () => {
    const cluster = new VirtualCluster();
    const topology = new TridentTopology();
    topology
      .newStream<"word">("words", createBatchSpout(["word"], [["a"]], [["b"]], [], [["c"]], [["d"]]))
      .groupBy(["word"])
      .persistentAggregate(new DatabaseMapStateFactory<number>("sqlite:/counts.db", "counts"), ["word"], new Count(), [
        "count",
      ])
      .parallelismHint(4);
    await cluster.complete(topology.build(), quick);
    assert.deepEqual(cluster.errors, []);
  });
});
