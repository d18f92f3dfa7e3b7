/** Tests windows over batches. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { Duration } from "../../../../src/extensions/stateful/index.ts";
import { DatabaseMapStateFactory, Sum, type TridentTuple } from "../../../../src/extensions/trident/index.ts";
import { MemoryMapStateFactory } from "../../../../src/extensions/trident/state/memory-map-state.ts";
import type { WindowContents } from "../../../../src/extensions/trident/state/windows.ts";
import { withCode } from "../../../kit/virtual-cluster.ts";
import { collectOutput, createBatchSpout } from "./harness.ts";

/** The numbers 1 … 10 in batches of three. */
const ten = () => createBatchSpout(["n"], [[1], [2], [3]], [[4], [5], [6]], [[7], [8], [9]], [[10]]);
const store = () => new MemoryMapStateFactory<WindowContents>("windows");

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
  });

  it("are refused if the slide exceeds the length, is 0, or has another unit", async () => {
    for (const slide of [5, 0, Duration.of(1)]) {
      const run = collectOutput((topology) =>
        topology.newStream<"n">("n", ten()).slidingWindow({ length: 2, slide }, store(), ["n"], new Sum(), ["sum"]),
      );
      await assert.rejects(run, withCode("SL-WINDOW"));
    }
  });

  it("belong to each partition, also in a shared database", async () => {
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
