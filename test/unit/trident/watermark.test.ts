/** Tests when a Kafka partition holds back windows, and how a watermark recovers from future timestamps. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  Count,
  Duration,
  FileBatchSpout,
  FixedBatchSpout,
  type IOpaquePartitionedTridentSpout,
  type ITridentSpout,
  KafkaTridentSpoutOpaque,
  MemoryMapStateFactory,
  type Stream,
  TridentTopology,
} from "../../../src/trident/index.ts";
import type { Event, Query } from "../../kit/event-time/model.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";
import { Topic } from "../connectors/fake-topic.ts";
import { EventTimeTasks } from "./event-time-tasks.ts";

const dayMs = 86_400_000;

/** Counts the times of two partitions in windows of 10 ms, with default settings. A filter drops negative times. */
async function startWindows(config = {}, topic = new Topic([], [])) {
  const cluster = new VirtualCluster();
  topic.serve(cluster.runtime);
  const topology = new TridentTopology();
  const seen: string[] = [];
  const counts = topology
    .newStream("records", new KafkaTridentSpoutOpaque({ bootstrapServers: "none", topics: ["t"], ...config }))
    .each(["value"], (tuple, collector) => collector.emit([Number(tuple.getString(0))]), ["time"])
    .filter((tuple) => tuple.getNumberByField("time") >= 0)
    .groupBy([])
    .windowAggregate(
      { timeField: "time", length: Duration.of(10) },
      new MemoryMapStateFactory("open"),
      [],
      new Count(),
      ["count"],
    );
  counts.peek(({ values }) => seen.push(`${values[0]}: ${values[2]}`));
  counts.lateStream().peek((tuple) => seen.push(`late ${tuple.getValueByField("time")}`));
  // A spout that never ends keeps the run from closing the windows.
  topology.newStream("endless", new FixedBatchSpout(["none"], 1, [0]).setCycle(true));
  await cluster.submit(topology.build(), { "topology.sleep.spout.wait.strategy.time.ms": 100 });
  /** Sends the records, and returns the results emitted within `seconds`. */
  const send = async (seconds: number, ...partitions: readonly number[][]) => {
    for (const [index, records] of topic.partitions.entries())
      for (const time of partitions[index] ?? []) records.push([records.length, String(time)]);
    await cluster.world.run({ forMs: seconds * 1000 });
    return seen.splice(0);
  };
  return { topic, cluster, send };
}

describe("a Kafka partition", () => {
  it("keeps windows open for a minute after its last tuple, whatever the other partitions' times", async () => {
    const { send } = await startWindows();
    assert.deepEqual(await send(5, [5, 105], [1]), []);
    assert.deepEqual(await send(50, [600_000, 600_001]), []);
    assert.deepEqual(await send(15), ["0: 2", "100: 1"]);
    assert.deepEqual(await send(2, [], [4]), ["late 4"]);
  });

  it("holds back the watermark again when the whole stream resumes after a pause", async () => {
    const { send } = await startWindows();
    assert.deepEqual(await send(70, [5], [1]), []);
    assert.deepEqual(await send(20, [105]), []);
    assert.deepEqual(await send(2, [], [7, 15]), ["0: 3"]);
  });

  it("keeps windows open only for a while if all of its records are filtered out", async () => {
    const { send } = await startWindows();
    assert.deepEqual(await send(10, [5, 15], [-1]), []);
    const rows: string[] = [];
    for (let second = 0; second < 8; second++) rows.push(...(await send(1, [], [-1])));
    assert.deepEqual(rows, ["0: 1"]);
  });

  it("does not become idle while the broker is unreachable", async () => {
    const { topic, send } = await startWindows();
    await send(2, [5, 105], [1]);
    topic.isAway = true;
    assert.deepEqual(await send(90), []);
    topic.isAway = false;
    assert.deepEqual(await send(10), []);
    assert.deepEqual(await send(2, [], [2, 15]), ["0: 3"]);
  });

  it("does not become idle while an open transaction blocks its records", async () => {
    const { topic, send } = await startWindows({ isolationLevel: "read_committed" });
    topic.stableOffset = 2;
    assert.deepEqual(await send(70, [5, 105], [1, 2, 3, 15]), []);
    topic.stableOffset = 4;
    assert.deepEqual(await send(2), ["0: 4"]);
  });

  it("keeps windows open again once a valid timestamp follows a wrong one", async () => {
    const { send } = await startWindows();
    assert.deepEqual(await send(2, [1, dayMs, 2], [105]), []);
    assert.deepEqual(await send(2, [3, 15]), ["0: 3"]);
  });

  for (const [when, seconds] of [
    ["with the other tuples", 0],
    ["a little later", 5],
    ["after a pause", 70],
  ] as const)
    it(`does not advance the watermark for one wrong timestamp that arrives ${when}, while all are idle`, async () => {
      const { send } = await startWindows();
      const rows = [...(await send(seconds, [1, 12], [2])), ...(await send(100, [], [dayMs]))];
      assert.deepEqual(rows, ["0: 2"]);
      assert.deepEqual(await send(2, [13, 25], [14, 25]), ["10: 3"]);
    });

  for (const [what, wrongMs] of [
    ["a year", 365 * dayMs],
    ["five minutes", 300_000],
  ] as const)
    it(`loses no tuple to a timestamp that is ${what} ahead, if it is the only partition`, async () => {
      const { send } = await startWindows({}, new Topic([]));
      assert.deepEqual(await send(10, [1, 2, 12]), ["0: 2"]);
      assert.deepEqual(await send(100, [wrongMs, wrongMs]), []);
      assert.deepEqual(await send(2, [13, 25]), ["10: 2"]);
    });

  it("still holds back a faster partition after one wrong timestamp", async () => {
    const { send } = await startWindows();
    assert.deepEqual(await send(2, [1, 2, dayMs], [105, 106]), []);
    assert.deepEqual(await send(2, [3, 15]), ["0: 3"]);
  });

  it("is reported if its timestamp has pushed the watermark into the future", async () => {
    const { cluster, send } = await startWindows();
    await send(2, [1], [2]);
    assert.deepEqual(await send(70, [], [dayMs + 1, dayMs + 2]), ["0: 2"]);
    assert.deepEqual(await send(2, [3]), ["late 3"]);
    const [error] = cluster.errors;
    const date = /partition t-1 .* the watermark to (\S+),/.exec(error?.message ?? "")?.[1] ?? "";
    assert.equal(Date.parse(date), dayMs + 2);
    assert.equal(date.slice(11, 19), new Date(dayMs).toTimeString().slice(0, 8));
    assert.equal(Date.parse(/rewindTo: "(.+?)"/.exec(error?.why ?? "")?.[1] ?? ""), 10);
  });
});

for (const query of [
  { latenessMs: 0, kind: "windows", lengthMs: 10, slideMs: 10 },
  { latenessMs: 0, kind: "sessions", gapMs: 10 },
] satisfies Query[])
  it(`rewindTo takes effect once, and emits no tuple of ${query.kind} again`, async () => {
    const toEvents = (...times: number[]) => times.map((time): Event => ["a", time, 0, 0, time]);
    const first = new EventTimeTasks(query, true);
    await first.start(1);
    assert.deepEqual(await first.run(1, toEvents(20, dayMs, dayMs + 1)), ['["a",20,30,[20]]']);
    const tasks = new EventTimeTasks({ ...query, rewindTo: "1970-01-01T00:00:00Z" }, true, first.database);
    await tasks.start(2);
    for (const _attempt of [0, 1]) assert.deepEqual(await tasks.run(2, toEvents(0)), []);
    await tasks.start(3);
    assert.deepEqual(await tasks.run(3, toEvents(100)), ['["a",0,10,[0]]']);
    await tasks.start();
    assert.deepEqual(await tasks.run(4, toEvents(50)), ['["late",50]']);
  });

it("a join waits for both streams again when they resume after a pause", async () => {
  const cluster = new VirtualCluster();
  const { runtime, world } = cluster;
  const topology = new TridentTopology();
  const addSide = (name: string) => {
    const lines = topology.newStream(name, new FileBatchSpout(`/${name}.txt`));
    const stream = lines.map((tuple) => [tuple.getString(0), Number(tuple.getString(0))], ["id", "time"]);
    return { stream, keyFields: ["id"] };
  };
  const limit = { timeField: "time", timeToLive: Duration.of(5) };
  const joined: unknown[] = [];
  topology
    .persistentJoin([addSide("a"), addSide("b")], limit, new MemoryMapStateFactory("open"), ["id", "first", "second"])
    .peek(({ values }) => joined.push(values[1]));
  topology.newStream("endless", new FixedBatchSpout(["none"], 1, [0]).setCycle(true));
  const write = (name: string, text: string) =>
    world.finish(runtime.fs.writeFile(`/${name}.txt`, Buffer.from(text)), { what: "the write", deadlineMs: 1000 });
  for (const name of ["a", "b"]) await write(name, "1\n");
  await cluster.submit(topology.build(), { "topology.sleep.spout.wait.strategy.time.ms": 100 });
  await world.run({ forMs: 70_000 });
  for (const name of ["a", "b"]) {
    await write(name, "1\n10\n20\n30\n");
    await world.run({ forMs: 3000 });
  }
  assert.deepEqual(joined.sort(), [1, 10, 20, 30]);
});

describe("user-defined live sources", () => {
  const createSpout = (more = {}): IOpaquePartitionedTridentSpout<null> => ({
    componentKind: "opaque-partitioned-trident-spout",
    getOutputFields: () => ["shard", "time"],
    getPartitions: () => ["a", "b"],
    emitPartitionBatch: ({ txid }, collector, shard) => {
      collector.emit([shard, txid]);
      return null;
    },
    ...more,
  });
  const countRows = async (addTimes: (topology: TridentTopology) => Stream, options = {}) => {
    const topology = new TridentTopology();
    const windows = { timeField: "time", length: Duration.of(1), idleTimeout: Duration.seconds(1), ...options };
    let rows = 0;
    addTimes(topology)
      .groupBy([])
      .windowAggregate(windows, new MemoryMapStateFactory("open"), [], new Count(), ["count"])
      .peek(() => void rows++);
    const cluster = new VirtualCluster();
    await cluster.submit(topology.build());
    await cluster.world.run({ forMs: 4000 });
    return rows;
  };

  it("close their windows when they are merged", async () => {
    const spout: ITridentSpout<null> = {
      componentKind: "trident-spout",
      guarantee: "transactional",
      getOutputFields: () => ["time"],
      getCoordinator: () => ({ initializeTransaction: () => null }),
      getEmitter: () => ({ emitBatch: ({ txid }, _metadata, collector) => collector.emit([txid]) }),
    };
    assert.ok(
      (await countRows((topology) => topology.merge(topology.newStream("a", spout), topology.newStream("b", spout)))) >
        0,
    );
  });

  it("close their windows despite a fully filtered partition, unless that partition has a backlog", async () => {
    for (const hasBacklog of [false, true]) {
      const spout = createSpout({ hasBacklog: (shard: string) => hasBacklog && shard === "b" });
      const addTimes = (topology: TridentTopology) =>
        topology.newStream("shards", spout).filter(({ values }) => values[0] === "a");
      assert.equal((await countRows(addTimes, { partitionFields: ["shard"] })) === 0, hasBacklog);
    }
  });
});
