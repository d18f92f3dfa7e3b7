/** Tests that event-time windows lose no tuple that is in order within its partition, in local runs on virtual time. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  type BaseRichSpout,
  type Conf,
  Duration,
  FileSpout,
  JoinBolt,
  TopologyBuilder,
  type TupleWindow,
} from "../../../../src/index.ts";
import { pause } from "../../../../src/runtime/index.ts";
import { isTick } from "../../../../src/storm/topology/index.ts";
import { basicBolt, bolt, spout } from "../../../kit/scripted-components.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";
import { createSpout, Topic } from "../../connectors/fake-topic.ts";
import { Join, Seen } from "./components.ts";

const dayMs = 86_400_000;
const listTimes = (fromMs: number, count: number, stepMs = 100) =>
  Array.from({ length: count }, (_, index) => fromMs + stepMs * (index + 1));

/** Emits the end and the size of each window. */
class Sizes extends Join {
  override execute(window: TupleWindow): void {
    this.collector.emit([[window.getEndTimestamp(), window.get().length]]);
  }
}

/** Emits one time every 10 ms from each task. */
function createTimesSpout({ runtime }: VirtualCluster, ...tasks: readonly number[][]) {
  return spout(() => {
    let left: number[] = [];
    return {
      declares: ["value"],
      open: (_, context) => {
        left = [...(tasks[context.thisTaskIndex] ?? [])];
      },
      nextTuple: async (out) => {
        await pause(runtime.timers, 10);
        const atMs = left.shift();
        if (atMs === undefined) out.exhausted();
        else out.emit([atMs], atMs);
      },
    };
  });
}

/** Adds `source`, a slow bolt with several tasks, and windows of ten seconds. */
function buildCounting(cluster: VirtualCluster, source: () => BaseRichSpout, spoutTasks = 1) {
  const builder = new TopologyBuilder();
  builder.setSpout("source", source, spoutTasks);
  const { timers, random } = cluster.runtime;
  const parse = basicBolt({
    declares: ["time"],
    execute: async (tuple, out) => {
      await pause(timers, random.below(40));
      out.emit([Number(tuple.getValueByField(tuple.contains("line") ? "line" : "value"))]);
    },
  });
  builder.setBolt("parse", parse, 4).shuffleGrouping("source");
  const createWindow = () => new Sizes().withTumblingWindow(Duration.seconds(10)).withTimestampField("time");
  builder.setBolt("window", createWindow).globalGrouping("parse");
  return builder;
}

async function listWindows(cluster: VirtualCluster, builder: TopologyBuilder, conf: Conf = {}) {
  const seen = new Seen();
  builder.setBolt("seen", seen.bolt).globalGrouping("window");
  await cluster.complete(builder.createTopology(), conf);
  return seen.values;
}

const fullWindows = (fromMs: number, count: number) => listTimes(fromMs, count, 10_000).map((endMs) => [endMs, 100]);

describe("event time follows the slowest partition", () => {
  for (const [limit, conf] of [
    ["", {}],
    [", although the faster ones fill topology.max.spout.pending", { "topology.max.spout.pending": 150 }],
  ] as const) {
    it(`among files${limit}`, async () => {
      const cluster = new VirtualCluster();
      const { fs } = cluster.runtime;
      await cluster.finish(fs.makeDirectory("/days"), "the folder");
      for (const [name, fromMs] of Object.entries({ a: dayMs, b: 0 }))
        await cluster.finish(
          fs.writeFile(`/days/${name}`, Buffer.from(`${listTimes(fromMs, 600).join("\n")}\n`)),
          name,
        );
      const builder = buildCounting(cluster, () => new FileSpout("/days"));
      assert.deepEqual(await listWindows(cluster, builder, conf), [...fullWindows(0, 6), ...fullWindows(dayMs, 6)]);
    });

    it(`among the partitions of a topic${limit}`, async () => {
      const cluster = new VirtualCluster();
      const toRecords = (fromMs: number) =>
        listTimes(fromMs, 400).map((atMs, offset): [number, string] => [offset, String(atMs)]);
      const topic = new Topic(toRecords(80_000), toRecords(0), toRecords(40_000));
      topic.fetchRecordsMax = 200;
      const builder = buildCounting(cluster, () => createSpout(topic, cluster.runtime));
      const seen = new Seen();
      builder.setBolt("seen", seen.bolt).globalGrouping("window");
      const running = await cluster.submit(builder.createTopology(), conf);
      await cluster.runUntil(() => seen.values.length >= 11, "all windows but the last", 300_000);
      assert.deepEqual(seen.values.slice(0, 11), fullWindows(0, 11));
      await cluster.finish(running.kill(), "the end");
    });
  }

  it("among the tasks of a spout of the user's own", async () => {
    const cluster = new VirtualCluster();
    const builder = buildCounting(cluster, createTimesSpout(cluster, listTimes(dayMs, 500), listTimes(0, 500), []), 3);
    assert.deepEqual(await listWindows(cluster, builder), [...fullWindows(0, 5), ...fullWindows(dayMs, 5)]);
  });

  it("among the tasks of an upstream window", async () => {
    const cluster = new VirtualCluster();
    const builder = new TopologyBuilder();
    builder.setSpout("source", createTimesSpout(cluster, listTimes(0, 2000)));
    const createFirst = () => new Sizes().withTumblingWindow(Duration.seconds(1)).withTimestampField("value");
    builder.setBolt("first", createFirst, 2).allGrouping("source");
    const slow = basicBolt({
      declares: ["time"],
      execute: async (tuple, out) => {
        await pause(cluster.runtime.timers, cluster.runtime.random.below(200));
        out.emit([(tuple.getValue(0) as number[])[0]]);
      },
    });
    builder.setBolt("slow", slow, 3).shuffleGrouping("first");
    const createSecond = () => new Sizes().withTumblingWindow(Duration.seconds(50)).withTimestampField("time");
    builder.setBolt("window", createSecond).globalGrouping("slow");
    const expected = listTimes(0, 4, 50_000).map((endMs) => [endMs, 100]);
    assert.deepEqual(await listWindows(cluster, builder, { "topology.message.timeout.secs": 100 }), expected);
  });

  it("among the inputs of a join", async () => {
    const cluster = new VirtualCluster();
    const builder = new TopologyBuilder();
    const times = listTimes(0, 400);
    builder.setSpout("left", createTimesSpout(cluster, times.slice(200), times.slice(0, 200)), 2);
    builder.setSpout("right", createTimesSpout(cluster, times.slice(0, 200), times.slice(200)), 2);
    const createJoin = () =>
      new JoinBolt("left", "value")
        .join("right", "value", "left")
        .select("value")
        .withTumblingWindow(Duration.seconds(10))
        .withTimestampField("value");
    builder.setBolt("window", createJoin, 2).fieldsGrouping("left", ["value"]).fieldsGrouping("right", ["value"]);
    const joined = (await listWindows(cluster, builder)) as number[];
    assert.deepEqual(
      joined.sort((a, b) => a - b),
      times,
    );
  });

  it("but not an endless spout whose tuples a bolt only sums up at each tick", async () => {
    const cluster = new VirtualCluster();
    const builder = new TopologyBuilder();
    builder.setSpout("source", spout({ declares: ["value"], nextTuple: (out) => void out.emit([1], 1) }));
    let ticks = 0;
    const sum = bolt({
      declares: ["time"],
      execute: async (tuple, out) => {
        if (isTick(tuple)) out.emit([1000 * ++ticks]);
        else await pause(cluster.runtime.timers, 50);
        out.ack(tuple);
      },
    });
    builder.setBolt("sum", sum).shuffleGrouping("source").addConfiguration("topology.tick.tuple.freq.secs", 1);
    builder
      .setBolt("window", new Sizes().withTumblingWindow(Duration.seconds(5)).withTimestampField("time"))
      .globalGrouping("sum");
    const seen = new Seen();
    builder.setBolt("seen", seen.bolt).globalGrouping("window");
    const running = await cluster.submit(builder.createTopology(), { "topology.max.spout.pending": 2 });
    await cluster.runUntil(() => seen.values.length > 0, "a window", 10_000);
    assert.deepEqual(seen.values, [[5000, 5]]);
    await cluster.finish(running.kill(), "the end");
  });
});

describe("a result of an event-time window", () => {
  const run = async (failures: number) => {
    const cluster = new VirtualCluster();
    const builder = buildCounting(cluster, createTimesSpout(cluster, listTimes(0, 100)));
    const stored: unknown[] = [];
    let left = failures;
    const sink = bolt({
      execute: (tuple, out) => {
        if (left-- > 0) return out.fail(tuple);
        stored.push(tuple.getValue(0));
        out.ack(tuple);
      },
    });
    builder.setBolt("sink", sink).globalGrouping("window");
    const { source } = (await cluster.complete(builder.createTopology())).components;
    return { stored, acked: source?.acked, failed: source?.failed };
  };

  it("is emitted again until it is acked", async () => {
    assert.deepEqual(await run(5), { stored: [[10_000, 100]], acked: 100, failed: 0 });
  });

  it("that never succeeds fails the tuples of the user's own spout, which may give them up", async () => {
    assert.deepEqual(await run(Number.POSITIVE_INFINITY), { stored: [], acked: 0, failed: 100 });
  });
});
