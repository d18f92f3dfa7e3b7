/** Tests windows at the end of a local run, in one process and in several. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { createTemporaryDirectory } from "../kit/index.ts";
import { runLocalJson } from "./local-runs.ts";

/**
 * A topology that groups 5 numbers into windows of 2, and feeds those into a one-minute window. Its message timeout is
 * longer than the test's.
 */
const topology = `import { BaseRichSpout, BaseWindowedBolt, Count, Duration, TopologyBuilder } from "storm-lab";
class Numbers extends BaseRichSpout {
  left = [1, 2, 3, 4, 5];
  open(_conf, _context, out) { this.out = out; }
  nextTuple() {
    const next = this.left.shift();
    if (next === undefined) this.out.exhausted();
    else this.out.emit([next], next);
  }
  declareOutputFields(declarer) { return declarer.declare(["v"]); }
}
class Sum extends BaseWindowedBolt {
  windows = [];
  prepare(_conf, context, out) {
    this.out = out;
    context.publish(context.thisComponentId, this.windows);
  }
  execute(window) {
    const sum = window.get().reduce((total, tuple) => total + tuple.getNumber(0), 0);
    this.windows.push(sum);
    this.out.emit([sum]);
  }
  declareOutputFields(declarer) { return declarer.declare(["v"]); }
}
export default () => {
  const builder = new TopologyBuilder();
  const numbers = builder.setSpout("numbers", new Numbers());
  const pairs = builder.setBolt("pairs", new Sum().withTumblingWindow(Count.of(2))).shuffleGrouping(numbers);
  builder.setBolt("all", new Sum().withTumblingWindow(Duration.minutes(1))).shuffleGrouping(pairs);
  return { name: "windows", conf: { "topology.message.timeout.secs": 600 }, topology: builder.createTopology() };
};
`;

/** A topology that emits the timestamp 60,000, and then two late timestamps once the first window has closed. */
const lateTopology = `import { BaseRichSpout, BaseWindowedBolt, Duration, TopologyBuilder } from "storm-lab";
let isClosed = false;
class Times extends BaseRichSpout {
  left = [[1, 60000], [2, 3]];
  open(_conf, _context, out) { this.out = out; }
  nextTuple() {
    if (this.left.length === 0) this.out.exhausted();
    else if (this.left.length === 2 || isClosed) for (const time of this.left.shift()) this.out.emit([time]);
  }
  declareOutputFields(declarer) { return declarer.declare(["time"]); }
}
class Close extends BaseWindowedBolt {
  execute() { isClosed = true; }
}
export default () => {
  const builder = new TopologyBuilder();
  const close = new Close().withTumblingWindow(Duration.seconds(1)).withTimestampField("time").withWatermarkInterval(Duration.of(10));
  builder.setBolt("close", close).shuffleGrouping(builder.setSpout("times", new Times()));
  return { name: "late", topology: builder.createTopology() };
};
`;

describe("a local run with windows", () => {
  it("ends with a warning that counts the late tuples, even with JSON output", async () => {
    await using directory = await createTemporaryDirectory();
    const path = directory.join("topology.ts");
    await writeFile(path, lateTopology);
    const { stderr } = await runLocalJson([path]);
    assert.match(stderr, /\Wclose\W.* 2 .* explain SL-WINDOW-LATE$/m);
  });

  for (const workers of ["1", "2"]) {
    it(`ends after the windows have flushed their last tuples, with ${workers} worker(s)`, async () => {
      await using directory = await createTemporaryDirectory();
      const path = directory.join("topology.ts");
      await writeFile(path, topology);
      const { result } = await runLocalJson([path, "--workers", workers]);
      const { pairs, all, components } = result as unknown as Record<string, unknown>;
      assert.deepEqual([pairs, all], [[3, 7, 5], [15]]);
      assert.equal((components as Record<string, { acked: number }>).numbers?.acked, 5);
    });
  }
});
