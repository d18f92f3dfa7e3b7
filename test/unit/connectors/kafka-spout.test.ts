/** Tests the spout without Kafka: what it requests and what it commits. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { KafkaSpout, type KafkaSpoutConfig, TopologyBuilder } from "../../../src/index.ts";
import { pause } from "../../../src/runtime/index.ts";
import { bolt } from "../../kit/scripted-components.ts";
import { VirtualCluster, withCode } from "../../kit/virtual-cluster.ts";
import { createRecords, createSpout, idleFetchMs, Topic } from "./fake-topic.ts";

/** Starts a topology that records its tuples. A tuple is acked if `ack` returns true, and otherwise stays pending. */
async function begin(
  topic: Topic,
  tasks: number,
  ack: (value: string) => boolean | null,
  strategy?: "UNCOMMITTED_LATEST",
) {
  const values: string[] = [];
  const cluster = new VirtualCluster();
  const options = strategy === undefined ? {} : { firstPollOffsetStrategy: strategy };
  const builder = new TopologyBuilder();
  builder.setSpout("t", () => createSpout(topic, cluster.runtime, options), tasks);
  const note = bolt({
    execute: (tuple, out) => {
      const value = tuple.getStringByField("value");
      const isAcked = ack(value);
      if (isAcked === false) return out.fail(tuple);
      values.push(value);
      if (isAcked === true) out.ack(tuple);
    },
  });
  builder.setBolt("note", note).shuffleGrouping("t");
  return { cluster, values, running: await cluster.submit(builder.createTopology()) };
}

describe("KafkaSpout, with a fake Kafka", () => {
  it("divides the partitions among its tasks, and commits up to the first unacked offset, across gaps", async () => {
    const topic = new Topic(
      createRecords([0, 1, 4, 9], "a"),
      createRecords([2, 3], "b"),
      createRecords([0, 1, 2, 3, 4], "c"),
    );
    const failures = new Map([["a4", 2]]);
    const ack = (value: string) => {
      if (value === "c2") return null;
      const left = failures.get(value) ?? 0;
      failures.set(value, left - 1);
      return left <= 0;
    };
    const { cluster, values, running } = await begin(topic, 2, ack);
    await cluster.runUntil(() => values.length === 11, "all records");
    assert.deepEqual(values.toSorted(), ["a0", "a1", "a4", "a9", "b2", "b3", "c0", "c1", "c2", "c3", "c4"]);
    await cluster.finish(running.kill(), "the end");
    assert.deepEqual([...topic.committed].sort(), [
      ["t-0", 10],
      ["t-1", 4],
      ["t-2", 2],
    ]);
  });

  it("keeps its position while a starting broker knows no topic, and reports a topic that stays unknown", async () => {
    const topic = new Topic(createRecords([0, 1], "a"));
    const { cluster, values } = await begin(topic, 1, () => null);
    await cluster.runUntil(() => values.length === 2, "the first records");
    topic.isUnknown = true;
    await cluster.world.run({ forMs: 10_000 });
    topic.isUnknown = false;
    topic.partitions[0]?.push(...createRecords([2], "a"));
    await cluster.runUntil(() => values.includes("a2"), "the next record");
    assert.deepEqual([values, cluster.errors.length], [["a0", "a1", "a2"], 0]);
    topic.isUnknown = true;
    await cluster.world.run({ forMs: 60_000 });
    assert.equal(cluster.errors.length, 1);
    assert.match(cluster.errors[0]?.message ?? "", /topic not found: t$/);
  });

  it("names a record that keeps failing", async () => {
    const { cluster } = await begin(new Topic(createRecords([7], "a")), 1, () => false);
    await cluster.runUntil(() => cluster.errors.length > 0, "the report");
    assert.match(cluster.errors[0]?.message ?? "", /keeps failing \(topic t, partition 0, offset 7\)/);
  });

  it("resumes after a Kafka outage, and skips and reports deleted offsets", async () => {
    const topic = new Topic(createRecords([0, 1, 2], "a"));
    const { cluster, values, running } = await begin(topic, 1, () => true);
    await cluster.runUntil(() => values.length === 3, "the first records");
    topic.isAway = true;
    await cluster.finish(pause(cluster.runtime.timers, 5000), "a while");
    topic.partitions[0]?.push(...createRecords([3, 50, 51], "a"));
    topic.firstOffset = 50;
    topic.isAway = false;
    await cluster.runUntil(() => values.length === 5, "the others");
    assert.match(JSON.stringify(running.report()), /"deleted-records":47\b/);
    await cluster.finish(running.waitForCompletion(), "the end of the topic");
    await cluster.finish(running.kill(), "the end");
    assert.deepEqual(values, ["a0", "a1", "a2", "a50", "a51"]);
    assert.deepEqual([...topic.committed], [["t-0", 52]]);
    assert.equal(cluster.errors.length, 1);
    assert.match(cluster.errors[0]?.message ?? "", /deleted offsets 3 to 49 of t-0/);
  });

  it("commits its start offset at once with UNCOMMITTED_LATEST", async () => {
    const topic = new Topic(createRecords([0, 1, 2], "a"));
    const first = await begin(topic, 1, () => true, "UNCOMMITTED_LATEST");
    assert.deepEqual([...topic.committed], [["t-0", 3]]);
    topic.partitions[0]?.push(...createRecords([3], "a"));
    await first.cluster.runUntil(() => first.values.length === 1, "a record");
    assert.deepEqual(first.values, ["a3"]);
    await first.cluster.finish(first.running.kill(), "the end");
  });

  it("finds new partitions", async () => {
    const topic = new Topic(createRecords([0], "a"));
    const { cluster, values, running } = await begin(topic, 2, () => true);
    topic.partitions.push(createRecords([0], "b"));
    await cluster.runUntil(() => values.length === 2, "both");
    await cluster.finish(running.kill(), "the end");
    assert.deepEqual(values.toSorted(), ["a0", "b0"]);
  });

  it("replays a failing record 12 times in 15 s, like storm-kafka-client 2.8.3, and completes after its ack", async () => {
    let emits = 0;
    let isBroken = true;
    const { cluster, values, running } = await begin(
      new Topic(createRecords([0], "a")),
      1,
      () => ++emits > 0 && !isBroken,
    );
    await cluster.finish(pause(cluster.runtime.timers, 15_000), "a while");
    assert.equal(emits - 1, 12);
    isBroken = false;
    await cluster.finish(running.waitForCompletion(), "the end of the topic");
    assert.deepEqual(values, ["a0"]);
    await cluster.finish(running.kill(), "the end");
  });

  it("does not wait for an idle broker while another has records", async () => {
    const fetches = 100;
    const offsets = Array.from({ length: 3 * fetches }, (_, index) => index);
    const topic = new Topic(createRecords(offsets, "a"), []);
    topic.leaders.push(1, 2);
    const { cluster, values, running } = await begin(topic, 1, () => true);
    await cluster.runUntil(() => values.length === offsets.length, "all records", (fetches * idleFetchMs) / 10);
    await cluster.finish(running.kill(), "the end");
  });

  it("serves every partition in the first fetches, although a response holds only some of them", async () => {
    const offsets = Array.from({ length: 30 }, (_, index) => index);
    const topic = new Topic(...[..."abcdef"].map((name) => createRecords(offsets, name)));
    topic.fetchPartitionsMax = 2;
    const { cluster, values, running } = await begin(topic, 1, () => true);
    await cluster.runUntil(() => values.length === 180, "all records");
    const firstFetches = values.slice(0, 6 * topic.fetchRecordsMax);
    assert.equal(new Set(firstFetches.map(([name]) => name)).size, 6);
    await cluster.finish(running.kill(), "the end");
  });

  it("commits an unchanged offset again before Kafka lets it expire", async () => {
    const topic = new Topic(createRecords([0], "a"));
    const { cluster, running } = await begin(topic, 1, () => true);
    await cluster.runUntil(() => topic.committed.get("t-0") === 1, "the commit");
    running.deactivate();
    await cluster.world.run({ forMs: 2000 });
    topic.committed.clear();
    await cluster.world.run({ forMs: 3_600_000 });
    assert.deepEqual([...topic.committed], [["t-0", 1]]);
    await cluster.finish(running.kill(), "the end");
  });

  it("emits each record once while its partition moves between brokers", async () => {
    const offsets = Array.from({ length: 3000 }, (_, index) => index);
    const topic = new Topic(createRecords(offsets, "a"));
    const { cluster, values, running } = await begin(topic, 1, () => true);
    for (const leader of [2, null, 1, 3]) {
      topic.leaders[0] = leader;
      await cluster.finish(pause(cluster.runtime.timers, 3000), "a while");
    }
    await cluster.finish(running.waitForCompletion(), "the end of the topic");
    await cluster.finish(running.kill(), "the end");
    assert.deepEqual(
      values,
      offsets.map((offset) => `a${offset}`),
    );
  });

  it("logs once that an open transaction holds a partition back", async (context) => {
    const topic = new Topic(createRecords([0, 1, 2], "a"));
    topic.stableOffset = 2;
    const { cluster, values, running } = await begin(topic, 1, () => true);
    const warnings: string[] = [];
    context.mock.method(cluster.runtime.log, "warn", (text: string) => warnings.push(text));
    await cluster.finish(pause(cluster.runtime.timers, 30_000), "a while");
    assert.deepEqual(values, ["a0", "a1"]);
    assert.equal(warnings.length, 1);
    assert.match(warnings.join(), /t-0 .* at offset 2 .* transaction is still open/);
    await cluster.finish(running.kill(), "the end");
  });

  it("rejects an unknown option value instead of using the default", () => {
    const config = { bootstrapServers: "none", topics: ["t"], groupId: "g" };
    for (const option of [{ isolationLevel: "READ_COMMITTED" }, { firstPollOffsetStrategy: "LATEST" }])
      assert.throws(() => new KafkaSpout({ ...config, ...option } as KafkaSpoutConfig), withCode("SL-KAFKA-CONFIG"));
  });
});
