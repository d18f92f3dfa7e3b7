/** Tests that the results of a long window, which share their anchors, keep Storm's guarantee. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { Count, type OutputCollector, TopologyBuilder, type Tuple, type TupleWindow } from "../../../../src/index.ts";
import { pause } from "../../../../src/runtime/index.ts";
import { ListRecord, listSpout } from "../../../kit/list-spout.ts";
import { bolt } from "../../../kit/scripted-components.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";
import { Join, numberTuples } from "./components.ts";

const length = 100;
const results = 5;
const firstWindow = [...numberTuples(length).keys()];

/** Emits the numbers from 0 on as the results of each window. */
class Results extends Join {
  override execute(_window: TupleWindow): void | Promise<void> {
    for (let result = 0; result < results; result++) this.collector.emit([result]);
  }
}

type Reader = (tuple: Tuple, collector: OutputCollector) => void;

function build(record: ListRecord, execute: Reader, make: () => Join = () => new Results(), windows = 1) {
  const builder = new TopologyBuilder();
  builder.setSpout("numbers", listSpout(numberTuples(windows * length), record));
  builder.setBolt("window", () => make().withTumblingWindow(Count.of(length))).shuffleGrouping("numbers");
  builder.setBolt("reader", bolt({ execute })).shuffleGrouping("window");
  return builder.createTopology();
}

/** Returns a reader that acks every result, except that it calls `once` for the first result numbered 3. */
function ackAllBut(once: Reader): Reader {
  let isDone = false;
  return (tuple, collector) => {
    if (isDone || tuple.getValue(0) !== 3) return collector.ack(tuple);
    isDone = true;
    once(tuple, collector);
  };
}

for (const workers of [1, 3]) {
  const conf = { "topology.workers": workers, "topology.message.timeout.secs": 10 };

  describe(`the results of a long window, with ${workers} workers`, () => {
    it("each belong to a single tuple tree, and acking them all acks every input of the window", async () => {
      const record = new ListRecord();
      const trees: number[] = [];
      const count: Reader = (tuple, collector) => {
        trees.push(tuple.getMessageId().size);
        collector.ack(tuple);
      };
      const report = await new VirtualCluster().complete(build(record, count, undefined, 3), conf);
      assert.deepEqual(trees, Array(3 * results).fill(1));
      assert.deepEqual([new Set(record.acks).size, record.acks.length, record.fails], [300, 300, []]);
      assert.deepEqual([report.components.window?.executed, report.components.window?.acked], [300, 300]);
    });

    it("fail each tuple of their window at once, and no other, if one of them fails", async () => {
      const cluster = new VirtualCluster();
      const record = new ListRecord();
      const reader = ackAllBut((tuple, collector) => collector.fail(tuple));
      await cluster.complete(build(record, reader, undefined, 2), conf);
      assert.deepEqual(new Set(record.fails), new Set(firstWindow));
      assert.equal(record.acks.length, 2 * length);
      assert.ok(cluster.world.nowMs < 10_000, "no tuple has timed out");
    });

    it("let each tuple of their window time out if one of them is lost", async () => {
      const record = new ListRecord();
      const reader = ackAllBut(() => {});
      await new VirtualCluster().complete(build(record, reader, undefined, 2), conf);
      assert.deepEqual(new Set(record.fails), new Set(firstWindow));
      assert.equal(record.acks.length, 2 * length);
    });

    it("keep the trees open beyond the timeout while their reader asks for more time", async () => {
      const cluster = new VirtualCluster();
      const record = new ListRecord();
      let ackedEarly = -1;
      const holdLong = async (tuple: Tuple, collector: OutputCollector) => {
        for (let round = 0; round < 12; round++) {
          await pause(cluster.runtime.timers, 5000);
          collector.resetTimeout(tuple);
        }
        ackedEarly = record.acks.length;
        collector.ack(tuple);
      };
      const reader = ackAllBut((tuple, collector) => void holdLong(tuple, collector));
      await cluster.complete(build(record, reader), conf);
      assert.deepEqual([ackedEarly, record.acks.length, record.fails], [0, length, []]);
    });

    it("are all tracked, even if the bolt pauses between emits and passes the anchors explicitly", async () => {
      const cluster = new VirtualCluster();
      const record = new ListRecord();
      const trees = new Set<string>();
      class Slow extends Join {
        override async execute(window: TupleWindow): Promise<void> {
          for (let result = 0; result < results; result++) {
            this.collector.emit(window.get(), [result]);
            await pause(cluster.runtime.timers, 100);
          }
        }
      }
      const reader = ackAllBut((tuple, collector) => collector.fail(tuple));
      const watch: Reader = (tuple, collector) => {
        for (const root of tuple.getMessageId().keys()) trees.add(root);
        reader(tuple, collector);
      };
      await cluster.complete(
        build(record, watch, () => new Slow()),
        conf,
      );
      assert.deepEqual([record.fails.length, record.acks.length], [length, length]);
      assert.equal(trees.size, 2, "one tree for the window, and one for its replay");
    });

    it("complete the trees if nobody reads them", async () => {
      const record = new ListRecord();
      const builder = new TopologyBuilder();
      builder.setSpout("numbers", listSpout(numberTuples(length + 50), record));
      builder.setBolt("window", new Results().withTumblingWindow(Count.of(length))).shuffleGrouping("numbers");
      await new VirtualCluster().complete(builder.createTopology(), conf);
      assert.deepEqual([record.acks.length, record.fails], [length + 50, []]);
    });
  });
}
