/** Runs the first example of Trident's tutorial, which counts words over batches, on real time. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { completeTopology } from "../../../src/storm/local/index.ts";
import { Count, FixedBatchSpout, MemoryMapStateFactory, TridentTopology } from "../../../src/trident/index.ts";

const sentences = [
  ["the cow jumped over the moon"],
  ["four score and seven years ago"],
  ["how many apples can you eat"],
  ["the end"],
];

describe("a word count in batches", () => {
  it("counts each word once", async () => {
    const topology = new TridentTopology();
    topology
      .newStream<"sentence">("sentences", new FixedBatchSpout(["sentence"], 3, ...sentences))
      .each(
        ["sentence"],
        (tuple, collector) => {
          for (const word of tuple.getString(0).split(" ")) collector.emit([word]);
        },
        ["word"],
      )
      .groupBy(["word"])
      .persistentAggregate(new MemoryMapStateFactory<number>("counts"), ["word"], new Count(), ["count"])
      .parallelismHint(3);
    const conf = { "topology.trident.batch.emit.interval.millis": 1 };
    const { report } = await completeTopology(topology.build(), { mockSources: {}, conf });
    const counts = report.results.counts as Readonly<Record<string, number>>;
    assert.equal(counts.the, 3);
    assert.equal(Object.keys(counts).length, 18);
  });
});
