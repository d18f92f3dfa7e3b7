import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { FailedException, KafkaSpout } from "../../../src/index.ts";
import { pause } from "../../../src/runtime/index.ts";
import {
  Count,
  DatabaseMapStateFactory,
  type KafkaTridentSpoutConfig,
  KafkaTridentSpoutOpaque,
  MemoryMapStateFactory,
  TridentTopology,
} from "../../../src/trident/index.ts";
import { VirtualCluster, withCode } from "../../kit/virtual-cluster.ts";
import { createRecords, Topic } from "../connectors/fake-topic.ts";

const source = { bootstrapServers: "none", topics: ["t"] };

/** Counts the values with two tasks. `onWritten` runs after the state has a value, and may fail the batch. */
async function startCount(
  topic: Topic,
  config: Partial<KafkaTridentSpoutConfig> = {},
  onWritten = (_value: string) => {},
) {
  const cluster = new VirtualCluster();
  topic.serve(cluster.runtime);
  const counts: Record<string, unknown> = {};
  const topology = new TridentTopology();
  topology
    .newStream("records", new KafkaTridentSpoutOpaque({ ...source, maxPollRecords: 4, ...config }))
    .parallelismHint(2)
    .groupBy(["value"])
    .persistentAggregate(new MemoryMapStateFactory("counts"), ["value"], new Count(), ["count"])
    .newValuesStream()
    .peek((tuple) => {
      onWritten(tuple.getString(0));
      counts[tuple.getString(0)] = tuple.getValue(1);
    });
  const running = await cluster.submit(topology.build(), { "topology.max.spout.pending": 3 });
  const wait = () => cluster.world.run({ forMs: 8000 });
  const listErrors = () => cluster.errors.map(({ message }) => message).join("\n");
  return { cluster, running, counts, wait, listErrors };
}

describe("KafkaTridentSpoutOpaque, with a fake Kafka", () => {
  it("counts each record once, across gaps and batches that fail after their write, and ends a local run", async () => {
    const topic = new Topic(
      createRecords([0, 1, 2, 3, 4, 13], "a"),
      createRecords([2], "b"),
      createRecords([0, 5], "c"),
    );
    const failing = new Set(["a1", "c5"]);
    const { cluster, running, counts } = await startCount(topic, {}, (value) => {
      if (failing.delete(value)) throw new FailedException("once");
    });
    await cluster.finish(running.waitForCompletion(), "the end of the topic");
    assert.deepEqual(counts, { a0: 1, a1: 1, a2: 1, a3: 1, a4: 1, a13: 1, b2: 1, c0: 1, c5: 1 });
  });

  it("begins at the latest offsets if asked to, and reads a new partition from its start", async () => {
    const topic = new Topic(createRecords([0, 1], "a"));
    const { counts, wait } = await startCount(topic, { firstPollOffsetStrategy: "UNCOMMITTED_LATEST" });
    await wait();
    topic.partitions[0]?.push([2, "a2"]);
    topic.partitions.push(createRecords([0], "b"));
    await wait();
    assert.deepEqual(counts, { a2: 1, b0: 1 });
  });

  it("reports a broker's restart once as an outage, and continues with another leader", async () => {
    const topic = new Topic(createRecords([0], "a"));
    const { cluster, counts, wait, listErrors } = await startCount(topic);
    for (const phase of [{}, { isAway: true }, { isAway: false, isUnknown: true }]) {
      Object.assign(topic, phase);
      await wait();
    }
    assert.equal(cluster.errors.length, 1);
    assert.match(listErrors(), /did not list its topics and offsets: away/);
    topic.isUnknown = false;
    topic.leaders[0] = 2;
    topic.partitions[0]?.push([1, "a1"]);
    await wait();
    assert.deepEqual(counts, { a0: 1, a1: 1 });
  });

  it("reports the records that Kafka deletes before a replay, and counts the others", async () => {
    const topic = new Topic(createRecords([0, 1, 2], "a"));
    const { counts, running, wait, listErrors } = await startCount(topic, {}, () => {
      if (topic.firstOffset > 0) return;
      topic.firstOffset = 2;
      throw new FailedException("once");
    });
    await wait();
    assert.deepEqual(counts, { a2: 1 });
    assert.match(listErrors(), /deleted offsets 0 to 1 of t-0/);
    assert.match(JSON.stringify(running.report()), /"deleted-records":2\b/);
  });

  it("counts the records that Kafka deletes after a batch, even if no further records arrive", async () => {
    const topic = new Topic(createRecords([0], "a"));
    const { running, wait } = await startCount(topic);
    await wait();
    topic.isAway = true;
    await wait();
    topic.partitions[0]?.push(...createRecords([1, 2, 3], "a"));
    Object.assign(topic, { firstOffset: 4, isAway: false });
    await wait();
    assert.match(JSON.stringify(running.report()), /"deleted-records":3\b/);
  });

  it("reports a topic that was recreated, and reads it from its start", async () => {
    const topic = new Topic(createRecords([0, 1], "a"));
    const { counts, wait, listErrors } = await startCount(topic);
    await wait();
    topic.partitions[0] = createRecords([0], "b");
    await wait();
    assert.deepEqual(counts, { a0: 1, a1: 1, b0: 1 });
    assert.match(listErrors(), /t-0 ends before offset 2/);
  });

  for (const offsets of [
    [0, 1],
    [0, 1, 2],
  ])
    it(`recognises a new topic with ${offsets.length} records by its id`, async () => {
      const topic = new Topic(createRecords([0, 1], "a"));
      const { counts, wait, listErrors } = await startCount(topic);
      await wait();
      topic.isUnknown = true;
      await wait();
      Object.assign(topic, { isUnknown: false, topicId: "second", partitions: [createRecords(offsets, "b")] });
      await wait();
      assert.deepEqual(counts, { a0: 1, a1: 1, ...Object.fromEntries(offsets.map((offset) => [`b${offset}`, 1])) });
      assert.match(listErrors(), /t-0 was recreated/);
    });

  for (const delayMs of [0, 700, 1400])
    it(`counts each record once if the topic is recreated and refilled at once, after ${delayMs} ms`, async () => {
      const topic = new Topic(createRecords([0, 1], "a"));
      const { cluster, counts, wait } = await startCount(topic);
      await wait();
      await cluster.world.run({ forMs: delayMs });
      Object.assign(topic, { topicId: "second", partitions: [createRecords([0, 1, 2], "b")] });
      await wait();
      assert.deepEqual(counts, { a0: 1, a1: 1, b0: 1, b1: 1, b2: 1 });
    });

  it("replays a batch unchanged after it has timed out in a user-defined state", async () => {
    const cluster = new VirtualCluster();
    new Topic(createRecords([0, 1, 2, 3, 4, 5, 6, 7], "a")).serve(cluster.runtime);
    const sizes: number[] = [];
    const state = {
      beginCommit: () => {},
      commit: async () => {
        if (sizes.length > 1) return;
        await pause(cluster.runtime.timers, 70_000);
        throw new FailedException("the database timed out");
      },
    };
    const topology = new TridentTopology();
    topology
      .newStream("records", new KafkaTridentSpoutOpaque(source))
      .partitionPersist({ guarantee: "opaque", makeState: () => state }, ["value"], {
        updateState: (_state, tuples) => void sizes.push(tuples.length),
      });
    await cluster.complete(topology.build());
    assert.deepEqual(sizes, [8, 8]);
  });

  it("rejects a batch size of zero records", () => {
    assert.throws(() => new KafkaTridentSpoutOpaque({ ...source, maxPollRecords: 0 }), withCode("SL-KAFKA-CONFIG"));
  });
});

it("a warning is given only when a non-Trident spout feeds a state that promises exactly-once updates", () => {
  const topology = new TridentTopology();
  const ordinary = new KafkaSpout({ ...source, groupId: "g" });
  for (const [name, spout, guarantee] of [
    ["wrong", ordinary, "opaque"],
    ["modest", ordinary, "none"],
    ["exact", new KafkaTridentSpoutOpaque(source), "opaque"],
  ] as const)
    topology
      .newStream(name, spout)
      .groupBy(["value"])
      .persistentAggregate(new DatabaseMapStateFactory("sqlite:/counts.db", name, guarantee), ["value"], new Count(), [
        "count",
      ]);
  assert.deepEqual(
    topology.build().description.warnings.map(({ en }) => /^stream "(\w+)" uses a regular spout/.exec(en)?.[1]),
    ["wrong"],
  );
});
