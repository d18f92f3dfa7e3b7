/** Tests windows over batches. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { Duration } from "../../../src/storm/stateful/index.ts";
import {
  Count,
  DatabaseMapStateFactory,
  FileBatchSpout,
  type Stream,
  Sum,
  TridentTopology,
  type TridentTuple,
} from "../../../src/trident/index.ts";
import { MemoryMapStateFactory } from "../../../src/trident/state/memory-map-state.ts";
import type { WindowContents } from "../../../src/trident/state/window-store.ts";
import { VirtualCluster, withCode } from "../../kit/virtual-cluster.ts";
import { collectOutput, createBatchSpout, quick } from "./harness.ts";

/** The numbers 1 … 10 in batches of three. */
const ten = () => createBatchSpout(["n"], [[1], [2], [3]], [[4], [5], [6]], [[7], [8], [9]], [[10]]);
const store = () => new MemoryMapStateFactory<WindowContents>("windows");

describe("windows of a Trident stream", () => {
  it("span batch boundaries if they are count-based", async () => {
    const computeSums = async (length: number, slide: number) => {
      const made = await collectOutput((topology) =>
        topology.newStream<"n">("n", ten()).slidingWindow({ length, slide }, store(), ["n"], new Sum(), ["sum"]),
      );
      return made.flat().sort((a, b) => Number(a) - Number(b));
    };
    assert.deepEqual(await computeSums(4, 4), [10, 26]);
    assert.deepEqual(await computeSums(4, 2), [3, 10, 18, 26, 34]);
  });

  it("are refused if the slide exceeds the length, is 0, or has another unit", async () => {
    for (const slide of [5, 0, Duration.of(1)]) {
      const run = collectOutput((topology) =>
        topology.newStream<"n">("n", ten()).slidingWindow({ length: 2, slide }, store(), ["n"], new Sum(), ["sum"]),
      );
      await assert.rejects(run, withCode("SL-WINDOW"));
    }
  });

  it("are separate for each partition, even in a shared database", async () => {
    const join = { init: () => "", reduce: (text: string, tuple: TridentTuple) => text + tuple.getString(0) };
    for (const factory of [store(), new DatabaseMapStateFactory<WindowContents>("sqlite:/windows.db", "windows")]) {
      const made = await collectOutput((topology) =>
        topology
          .newStream("words", createBatchSpout(["word"], [["a"]], [["b"]], [["a"]], [["b"]]))
          .partitionBy(["word"])
          .tumblingWindow(2, factory, ["word"], join, ["text"])
          .parallelismHint(2),
      );
      assert.deepEqual(made, [["aa"], ["bb"]]);
    }
  });
});

describe("time-based windows of a Trident stream", () => {
  /** Submits a topology that sums its windows. It does not wait for the end, so it runs as on a cluster. */
  async function submitSums(make: (topology: TridentTopology) => Stream) {
    const cluster = new VirtualCluster();
    const topology = new TridentTopology();
    const sums: { sum: number; atMs: number }[] = [];
    make(topology).peek((tuple) => sums.push({ sum: tuple.getNumber(0), atMs: cluster.runtime.clock.nowMs() }));
    const running = await cluster.submit(topology.build(), quick);
    return { cluster, running, sums };
  }
  const sumEach = (stream: Stream, length: Duration) =>
    stream.tumblingWindow(length, store(), ["n"], new Sum(), ["m"]).map(({ values }) => values, ["n"]);

  it("close when their time is over, without a later batch", async () => {
    const { cluster, sums } = await submitSums((topology) =>
      sumEach(topology.newStream("n", ten()), Duration.seconds(10)),
    );
    await cluster.runUntil(() => sums.length > 0, "a window closes");
    assert.equal(sums[0]?.sum, 55);
    assert.ok((sums[0]?.atMs ?? 0) % 10_000 < 500, "it closes soon after its end");
  });

  it("close one after the other, and then no more batches begin", async () => {
    let batches = 0;
    const { cluster, sums } = await submitSums((topology) => {
      const numbers = topology.newStream("n", ten());
      numbers.aggregate([], new Count(), ["count"]).peek(() => batches++);
      return sumEach(sumEach(numbers, Duration.seconds(10)).global(), Duration.seconds(10));
    });
    await cluster.world.run({ forMs: 25_000 });
    assert.deepEqual(
      sums.map(({ sum }) => sum),
      [55],
    );
    const before = batches;
    await cluster.world.run({ forMs: 25_000 });
    assert.equal(batches, before);
  });

  it("close at once at the end of a local run, and are not among its results", async () => {
    const { cluster, running, sums } = await submitSums((topology) =>
      sumEach(sumEach(topology.newStream("n", ten()), Duration.hours(1)).global(), Duration.hours(1)),
    );
    const { results } = await cluster.finish(running.waitForCompletion(5000), "the run ends");
    assert.deepEqual(
      sums.map(({ sum }) => sum),
      [55],
    );
    assert.deepEqual(Object.keys(results), []);
  });

  it("count each tuple in every window that contains it", async () => {
    const conf = { "topology.trident.batch.emit.interval.millis": 1000 };
    const window = { length: Duration.seconds(3), slide: Duration.seconds(1) };
    const sums = await collectOutput(
      (topology) => topology.newStream("n", ten()).slidingWindow(window, store(), ["n"], new Sum(), ["sum"]),
      conf,
    );
    // The batches have the sums 6, 15, 24 and 10.
    assert.deepEqual(sums.flat(), [10, 21, 34, 45, 49, 6]);
  });

  it("continue reading a file after empty batches, and count each line once", async () => {
    const cluster = new VirtualCluster();
    const write = (text: string) =>
      cluster.finish(cluster.runtime.fs.writeFile("/lines.txt", Buffer.from(text)), "a write");
    const topology = new TridentTopology();
    const counts: number[] = [];
    topology
      .newStream("lines", new FileBatchSpout("/lines.txt"))
      .tumblingWindow(Duration.seconds(10), store(), [], new Count(), ["count"])
      .peek((tuple) => counts.push(tuple.getNumber(0)));
    await write("a\nb\n");
    await cluster.submit(topology.build(), quick);
    await cluster.runUntil(() => counts.length === 1, "the first window closes");
    await write("a\nb\nc\n");
    await cluster.world.run({ forMs: 30_000 });
    assert.deepEqual(counts, [2, 1]);
  });
});
