/** Tests event-time windows in whole topologies on virtual time. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  BaseStatefulWindowedBolt,
  Count,
  Duration,
  type KeyValueState,
  TopologyBuilder,
} from "../../../../src/index.ts";
import { MemoryTransactionalState } from "../../../../src/storm/topology/index.ts";
import { ListRecord, listSpout } from "../../../kit/list-spout.ts";
import { VirtualCluster, withCode } from "../../../kit/virtual-cluster.ts";
import { createSlowSpout, Join, Seen } from "./components.ts";

const fields = ["name", "ts"];
const createReadings = (...seconds: readonly number[]) => seconds.map((at) => [`at ${at}`, 1000 * at]);
const createTumbling = () => new Join().withTumblingWindow(Duration.seconds(5)).withTimestampField("ts");

class Stateful extends BaseStatefulWindowedBolt<KeyValueState<string, number>> {
  override initState(): void {}
  override execute(): void {}
}

describe("event-time windows", () => {
  it("order tuples by timestamp, and emit late ones on a separate, type-checked stream", async () => {
    const cluster = new VirtualCluster();
    const seen = new Seen();
    const late = new Seen();
    const builder = new TopologyBuilder();
    builder.setSpout("readings", createSlowSpout(cluster, createReadings(1, 4, 3, 8, 2, 12, 6, 10, 17, 1), fields));
    const join = createTumbling().withLag(Duration.seconds(6)).withLateTupleStream("late");
    const joined = builder.setBolt("join", join).shuffleGrouping("readings");
    builder.setBolt("seen", seen.bolt).fieldsGrouping(joined, ["joined"]);
    builder.setBolt("late", late.bolt).fieldsGrouping(joined, "late", ["late_tuple"]);
    // @ts-expect-error no such stream
    const subscribeWrongly = () => builder.setBolt("early", late.bolt).shuffleGrouping(joined, "early");
    assert.equal(typeof subscribeWrongly, "function");
    const running = await cluster.submit(builder.createTopology());
    await cluster.runUntil(() => late.values.length > 0, "the late one");
    assert.deepEqual(late.values, [{ name: "at 1", ts: 1000 }]);
    assert.deepEqual(seen.values, ["at 1 at 2 at 3 at 4", "at 6 at 8 at 10"]);
    assert.equal(running.report().components.join?.acked, 8);
    await cluster.finish(running.kill(), "the end");
  });

  it("that slide are not emitted again with only the tuples that a restart replays", async (t) => {
    // Both runs share one ZooKeeper.
    const shared = new MemoryTransactionalState();
    for (const name of ["get", "set", "list"] as const)
      t.mock.method(MemoryTransactionalState.prototype, name, shared[name].bind(shared));
    const run = async (...seconds: number[]) => {
      const cluster = new VirtualCluster();
      const seen = new Seen();
      const builder = new TopologyBuilder();
      builder.setSpout("readings", createSlowSpout(cluster, createReadings(...seconds), fields));
      const join = new Join().withWindow(Duration.seconds(3), Duration.seconds(1)).withTimestampField("ts");
      builder.setBolt("join", join).shuffleGrouping("readings");
      builder.setBolt("seen", seen.bolt).shuffleGrouping("join");
      const running = await cluster.submit(builder.createTopology());
      await cluster.world.run({ forMs: 20_000 });
      await cluster.finish(running.kill(), "the end");
      return seen.values;
    };
    assert.equal((await run(1, 2, 3, 4, 5)).at(-1), "at 2 at 3 at 4");
    assert.deepEqual(await run(3, 4, 5, 6, 7), ["at 3 at 4 at 5", "at 4 at 5 at 6"]);
    assert.deepEqual(await run(1, 2, 3), ["at 1", "at 1 at 2"], "a spout that starts over gets all windows again");
  });

  it("count the late tuples that they drop", async () => {
    const cluster = new VirtualCluster();
    const builder = new TopologyBuilder();
    builder.setSpout("readings", createSlowSpout(cluster, createReadings(20, 21, 22, 3, 4, 23), fields));
    builder.setBolt("join", createTumbling()).shuffleGrouping("readings");
    const running = await cluster.submit(builder.createTopology());
    await cluster.world.run({ forMs: 8000 });
    assert.deepEqual(running.report().components.join?.counters, { "late-tuples": 2 });
    await cluster.finish(running.kill(), "the end");
  });

  for (const [kind, createBolt] of [
    ["a time", createTumbling],
    ["a count", () => new Join().withTumblingWindow(Count.of(100))],
    ["a stateful", () => new Stateful().withTumblingWindow(Count.of(100))],
  ] as const)
    it(`keep their tuples from timing out while a quiet stream leaves ${kind} window open`, async () => {
      const cluster = new VirtualCluster();
      const record = new ListRecord();
      const builder = new TopologyBuilder();
      builder.setSpout("readings", listSpout(createReadings(1, 2, 3), record, { fields }));
      builder.setBolt("join", createBolt()).shuffleGrouping("readings");
      // A spout that never ends keeps the run from closing the window.
      builder.setSpout("endless", createSlowSpout(cluster, []));
      const running = await cluster.submit(builder.createTopology());
      await cluster.world.run({ forMs: 200_000 });
      assert.deepEqual([record.emits, record.acks, record.fails], [[0, 1, 2], [], []]);
      await cluster.finish(running.kill(), "the end");
    });

  it("all fire at the end of a run, as if the watermark had passed them", async () => {
    const cluster = new VirtualCluster();
    const seen = new Seen();
    const record = new ListRecord();
    const builder = new TopologyBuilder();
    builder.setSpout("readings", listSpout(createReadings(7, 1, 3, 12, 2), record, { fields }));
    builder.setBolt("join", createTumbling()).shuffleGrouping("readings");
    builder.setBolt("seen", seen.bolt).shuffleGrouping("join");
    await cluster.complete(builder.createTopology());
    assert.deepEqual(seen.values, ["at 1 at 2 at 3", "at 7", "at 12"]);
    assert.deepEqual([record.acks.length, record.fails.length], [5, 0]);
  });

  it("order tuples by timestamp even if they are count-based", async () => {
    const cluster = new VirtualCluster();
    const seen = new Seen();
    const builder = new TopologyBuilder();
    builder.setSpout("readings", listSpout(createReadings(5, 4, 3, 2, 1), new ListRecord(), { fields }));
    const counted = new Join().withTumblingWindow(Count.of(2)).withTimestampExtractor((tuple) => tuple.getNumber(1));
    builder.setBolt("join", counted).shuffleGrouping("readings");
    builder.setBolt("seen", seen.bolt).shuffleGrouping("join");
    await cluster.complete(builder.createTopology());
    assert.deepEqual(seen.values, ["at 1 at 2", "at 3 at 4", "at 5"]);
  });

  it("fail on a tuple whose timestamp is missing or not a number", async () => {
    const run = async (windowed: Join) => {
      const builder = new TopologyBuilder();
      builder.setSpout("readings", listSpout(createReadings(1), new ListRecord(), { fields }));
      builder.setBolt("join", windowed).shuffleGrouping("readings");
      await new VirtualCluster().complete(builder.createTopology());
    };
    const createWindow = () => new Join().withTumblingWindow(Duration.seconds(5));
    await assert.rejects(run(createWindow().withTimestampField("time")), withCode("SL-TUPLE-FIELD"));
    const none = createWindow().withTimestampExtractor(() => Number.NaN);
    await assert.rejects(run(none), withCode("SL-WINDOW-TIMESTAMP"));
  });
});
