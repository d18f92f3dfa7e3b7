/** Checks that the built-in bolts are unaffected when a topology's conf sends ticks to all bolts. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  BaseBasicBolt,
  BaseBatchBolt,
  BaseStatefulBolt,
  type BasicOutputCollector,
  type BatchOutputCollector,
  type Conf,
  Duration,
  type KeyValueState,
  LinearDRPCTopologyBuilder,
  LocalDRPC,
  type OutputCollector,
  type OutputFieldsDeclarer,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
  Count as WindowCount,
} from "../../../src/index.ts";
import { isTick } from "../../../src/storm/topology/index.ts";
import { Count, FixedBatchSpout } from "../../../src/trident/index.ts";
import { ListRecord, listSpout } from "../../kit/list-spout.ts";
import { basicBolt } from "../../kit/scripted-components.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";
import { createSlowSpout, Join } from "../storm/stateful/components.ts";
import { collectOutput } from "../trident/harness.ts";

const ticks = { "topology.tick.tuple.freq.secs": 1 };

describe("ticks for the whole topology", () => {
  it("do not reach Trident's operations", async () => {
    const seen = await collectOutput(
      (topology) =>
        topology
          .newStream("words", new FixedBatchSpout(["word"], 1, ["a"], ["b"], ["c"]))
          .groupBy(["word"])
          .aggregate(["word"], new Count(), ["count"]),
      { ...ticks, "topology.trident.batch.emit.interval.millis": 2000 },
    );
    assert.deepEqual(seen.flat(), ["a", 1, "b", 1, "c", 1]);
  });

  const windows = {
    count: () => new Join().withTumblingWindow(WindowCount.of(2)),
    "event time": () => new Join().withTumblingWindow(Duration.seconds(10)).withTimestampField("value"),
  };
  for (const [kind, createBolt] of Object.entries(windows)) {
    it(`are not added to windows by ${kind}`, async () => {
      const cluster = new VirtualCluster();
      const seen: unknown[] = [];
      const builder = new TopologyBuilder();
      builder.setSpout("times", createSlowSpout(cluster, [[1000], [2000], [25_000]]));
      builder.setBolt("window", createBolt).shuffleGrouping("times");
      const record = basicBolt({ execute: (tuple) => void (isTick(tuple) || seen.push(tuple.getValue(0))) });
      builder.setBolt("seen", record).shuffleGrouping("window");
      await cluster.submit(builder.createTopology(), ticks);
      await cluster.world.run({ forMs: 10_000 });
      assert.deepEqual([seen, cluster.errors], [["1000 2000"], []]);
    });
  }

  it("reach a DRPC function's basic bolt, but begin no request and no batch", async () => {
    const seen = { ticks: 0, batches: 0 };
    class Split extends BaseBasicBolt {
      override execute(tuple: Tuple, collector: BasicOutputCollector): void {
        if (isTick(tuple)) seen.ticks++;
        else for (const word of tuple.getString(1).split(" ")) collector.emit([tuple.getValue(0), word]);
      }
      override declareOutputFields(declarer: OutputFieldsDeclarer) {
        return declarer.declare(["id", "word"]);
      }
    }
    class Length extends BaseBatchBolt {
      length = 0;
      id: unknown;
      collector!: BatchOutputCollector;
      override prepare(_conf: Conf, _context: TopologyContext, collector: BatchOutputCollector, id: unknown): void {
        seen.batches++;
        this.collector = collector;
        this.id = id;
      }
      override execute(tuple: Tuple): void {
        this.length += tuple.getString(1).length;
      }
      override finishBatch(): void {
        this.collector.emit([this.id, this.length]);
      }
      override declareOutputFields(declarer: OutputFieldsDeclarer) {
        return declarer.declare(["id", "length"]);
      }
    }
    const cluster = new VirtualCluster();
    const drpc = new LocalDRPC({ runtime: cluster.runtime });
    const builder = new LinearDRPCTopologyBuilder("letters");
    builder.addBolt(new Split());
    builder.addBolt(new Length()).fieldsGrouping(["id"]);
    await cluster.submit(builder.createLocalTopology(drpc), ticks);
    await cluster.world.run({ forMs: 3500 });
    assert.equal(await cluster.finish(drpc.execute("letters", "the cow"), "an answer"), "6");
    assert.deepEqual([seen, cluster.errors], [{ ticks: 3, batches: 1 }, []]);
  });

  it("reach a stateful bolt, which does not hold them until a checkpoint", async () => {
    class Acking extends BaseStatefulBolt<KeyValueState<string, number>> {
      collector!: OutputCollector;
      override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
        this.collector = collector;
      }
      override initState(): void {}
      override execute(tuple: Tuple): void {
        this.collector.ack(tuple);
      }
    }
    const cluster = new VirtualCluster();
    const builder = new TopologyBuilder();
    builder.setSpout("words", listSpout([], new ListRecord()));
    builder.setBolt("state", () => new Acking()).shuffleGrouping("words");
    const running = await cluster.submit(builder.createTopology(), {
      ...ticks,
      "topology.state.checkpoint.interval.ms": 20_000,
    });
    await cluster.world.run({ forMs: 500 });
    const before = running.report().components.state?.acked ?? 0;
    await cluster.world.run({ forMs: 3000 });
    assert.equal(running.report().components.state?.acked, before + 3);
  });

  const reads = {
    "SL-TUPLE-FIELD": (tuple: Tuple) => tuple.getStringByField("value"),
    "SL-TUPLE-TYPE": (tuple: Tuple) => tuple.getString(0),
  };
  for (const [code, read] of Object.entries(reads)) {
    it(`are reported as ${code} when a user's bolt reads one as data`, async () => {
      const cluster = new VirtualCluster();
      const builder = new TopologyBuilder();
      builder.setSpout("words", createSlowSpout(cluster, [["a"]]));
      builder.setBolt("read", basicBolt({ execute: (tuple) => void read(tuple) })).shuffleGrouping("words");
      const expected = { code, message: /read a tick/, hint: /getSourceStreamId\(\) === "__tick"/ };
      await assert.rejects(cluster.complete(builder.createTopology(), ticks), expected);
    });
  }
});
