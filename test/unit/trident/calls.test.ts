/** Tests counts that one stream writes and DRPC calls read (Storm, "Trident tutorial"). */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { LocalDRPC } from "../../../src/storm/drpc/topology/index.ts";
import {
  ChangelogMapStateFactory,
  Count,
  DatabaseMapStateFactory,
  FilterNull,
  MapGet,
  MemoryMapStateFactory,
  Sum,
  TridentTopology,
  type TridentTuple,
} from "../../../src/trident/index.ts";
import { ListRecord, listSpout } from "../../kit/list-spout.ts";
import { VirtualCluster, withCode } from "../../kit/virtual-cluster.ts";
import { createBatchSpout, quick } from "./harness.ts";

const split = (tuple: TridentTuple, collector: { emit(values: readonly unknown[]): void }) => {
  for (const word of tuple.getString(0).split(" ")) collector.emit([word]);
};

describe("a Trident topology", () => {
  for (const [name, factory] of [
    ["memory", new MemoryMapStateFactory<number>("counts")],
    ["a changelog", new ChangelogMapStateFactory<number>("sqlite:/data/counts.db", "counts")],
  ] as const)
    it(`serves DRPC queries of its state in ${name}, also concurrent ones`, async () => {
      const cluster = new VirtualCluster();
      const drpc = new LocalDRPC({ runtime: cluster.runtime });
      const topology = new TridentTopology();
      const sentences = createBatchSpout(["sentence"], [["the cat sat"], ["the dog"]], [["a cat and the man"]]);
      const counts = topology
        .newStream<"sentence">("sentences", sentences)
        .each(["sentence"], split, ["word"])
        .groupBy(["word"])
        .persistentAggregate(factory, ["word"], new Count(), ["count"])
        .parallelismHint(4);
      topology
        .newDRPCStream("words", drpc)
        .each(["args"], split, ["word"])
        .groupBy(["word"])
        .stateQuery(counts, ["word"], new MapGet(), ["count"])
        .each(["count"], new FilterNull())
        .aggregate(["count"], new Sum(), ["sum"]);
      const running = await cluster.submit(topology.build(), quick);
      const query = (args: string) => cluster.finish(drpc.execute("words", args), "an answer");
      for (let tries = 0; (await query("man")) !== "[[1]]"; tries++) assert.ok(tries < 100);
      assert.equal(await query("cat dog the man"), "[[7]]");
      assert.equal(await query("nobody"), "[[0]]");
      const many = Array.from({ length: 200 }, (_, index) =>
        drpc.execute("words", index % 2 === 0 ? "the" : "cat the"),
      );
      const answers = await cluster.finish(Promise.all(many), "all answers");
      assert.deepEqual(
        answers,
        many.map((_, index) => (index % 2 === 0 ? "[[3]]" : "[[5]]")),
      );
      await cluster.finish(running.kill(), "the end");
    });

  it("fails a DRPC request whose batch fails", async () => {
    const cluster = new VirtualCluster();
    const drpc = new LocalDRPC({ runtime: cluster.runtime });
    const topology = new TridentTopology();
    const failed = Object.assign(new Error("no"), { name: "FailedException" });
    topology.newDRPCStream("fails", drpc).each(["args"], () => {
      throw failed;
    }, ["x"]);
    await cluster.submit(topology.build(), { ...quick, "topology.message.timeout.secs": 5 });
    await assert.rejects(cluster.finish(drpc.execute("fails", ""), "it fails"), { message: "Request failed" });
  });

  it("is rejected if a DRPC stream writes to a state", () => {
    const topology = new TridentTopology();
    const state = new MemoryMapStateFactory<number>("calls");
    topology.newDRPCStream("counted").persistentAggregate(state, ["args"], new Count(), ["count"]);
    assert.throws(() => topology.build(), withCode("SL-TRIDENT-GUARANTEE"));
  });

  it("is rejected if a state is queried by a stream derived from it", () => {
    const topology = new TridentTopology();
    const words = topology.newStream<"word">("words", createBatchSpout(["word"], [["a"]]));
    const state = new MemoryMapStateFactory<number>("counts");
    const written = words.groupBy(["word"]).persistentAggregate(state, ["word"], new Count(), ["count"]);
    const sums = written.newValuesStream().groupBy(["count"]).aggregate(["word"], new Count(), ["words"]);
    assert.doesNotThrow(() => topology.build());
    sums.stateQuery(written, ["words"], new MapGet(), ["again"]);
    assert.throws(() => topology.build(), withCode("SL-TRIDENT-CYCLE"));
  });

  it("is rejected if a transactional state is fed by a spout that may replay other tuples", () => {
    const topology = new TridentTopology();
    const state = new DatabaseMapStateFactory<number>("sqlite:/unused.db", "counts", "transactional");
    const lines = listSpout([["a"]], new ListRecord());
    topology.newStream<string>("lines", lines).persistentAggregate(state, ["value"], new Count(), ["count"]);
    assert.throws(() => topology.build(), withCode("SL-TRIDENT-GUARANTEE"));
  });

  it("is rejected if a DRPC stream has more than one end", () => {
    const topology = new TridentTopology();
    const stream = topology.newDRPCStream("forked");
    stream.each(["args"], split, ["a"]);
    stream.each(["args"], split, ["b"]);
    assert.throws(() => topology.build(), withCode("SL-TRIDENT-ANSWER"));
  });
});
