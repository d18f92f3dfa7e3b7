/**
 * Tests the Kafka connectors with transactions, other consumers, missing topics and deleted records. Written for Kafka
 * 4.4.0 and `@platformatic/kafka` 2.15.0.
 */
import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { Consumer } from "@platformatic/kafka";
import { fetchKafkaLag, readLagConf } from "../../../src/connectors/index.ts";
import { KafkaSpout, type KafkaSpoutConfig } from "../../../src/index.ts";
import { SeededRandom } from "../../../src/runtime/index.ts";
import { runtime } from "../../contract/zookeeper/world.ts";
import { assertFirstError } from "../../e2e/first-error.ts";
import { drawQuery, queryKinds } from "../../kit/event-time/input.ts";
import { drawPartitions, listExpectedRows } from "../../kit/event-time/ordered-input.ts";
import { createTemporaryDirectory, eventually, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { KafkaBroker } from "./kafka-broker.ts";
import {
  createClientOptions,
  readToEnd,
  readWithTrident,
  runQuery,
  startSpout,
  toMessages,
  withAdmin,
  withProducer,
  writeWithBolt,
} from "./kafka-clients.ts";

const resources = new AsyncDisposableStack();
let servers = "";

/**
 * Creates a topic with these values in its partitions. Returns the config of a spout whose group has the topic's name.
 */
async function createTopic(topic: string, ...partitions: (readonly string[])[]): Promise<KafkaSpoutConfig> {
  await withAdmin(servers, (admin) =>
    admin.createTopics({ topics: [topic], partitions: partitions.length, replicas: 1 }),
  );
  for (const [partition, values] of partitions.entries()) if (values.length > 0) await send(topic, partition, values);
  return { bootstrapServers: servers, topics: [topic], groupId: topic };
}

function send(topic: string, partition: number, values: readonly string[]): Promise<void> {
  return withProducer(servers, (producer) => producer.send(toMessages(topic, partition, values)));
}

function deleteRecords(name: string, partition: number, offset: bigint): Promise<unknown> {
  return withAdmin(servers, (admin) =>
    admin.deleteRecords({ topics: [{ name, partitions: [{ partition, offset }] }] }),
  );
}

function readLags(config: KafkaSpoutConfig): Promise<number[]> {
  const read = async () => {
    const lag = await fetchKafkaLag(
      runtime,
      readLagConf(new KafkaSpout(config).getComponentConfiguration()) ?? assert.fail(),
    );
    if (lag !== null && "spoutLagResult" in lag)
      return Object.values(lag.spoutLagResult).flatMap((topic) => Object.values(topic).map((each) => each.lag));
    // Retry after a timeout, because the broker can be slow on a busy machine.
    assert.match(lag?.errorInfo ?? "", / \d+ ms\b/);
    return undefined;
  };
  return eventually(read, timeouts.cluster, "the lag");
}

async function joinGroup(groupId: string) {
  const consumer = new Consumer({ ...createClientOptions(servers), groupId });
  await new Promise((resolve, reject) => consumer.joinGroup({}, (error) => (error ? reject(error) : resolve(null))));
  return { [Symbol.asyncDispose]: () => consumer.close(true) };
}

async function assertOneMember(groupId: string): Promise<void> {
  const group = (await withAdmin(servers, (admin) => admin.describeGroups({ groups: [groupId] }))).get(groupId);
  assert.deepEqual([group?.state.toLowerCase(), group?.members.size], ["stable", 1]);
}

describe("the connectors for Kafka in edge cases", { skip: interopSkipped }, () => {
  before(async () => {
    const folder = resources.use(await createTemporaryDirectory());
    servers = resources.use(await KafkaBroker.start(folder.path)).address;
  });
  after(() => resources.disposeAsync());

  for (const kind of queryKinds)
    it(`no record from ordered partitions is late for ${kind}`, async () => {
      for (const seed of [1, 2]) {
        const random = new SeededRandom(seed, kind);
        const query = { ...drawQuery(random, kind), latenessMs: 0, idleMs: 1 };
        const partitions = drawPartitions(random, query);
        const values = partitions.map((events) => events.map((event) => JSON.stringify(event)));
        const config = { ...(await createTopic(`${kind}-${seed}`, ...values)), maxPollRecords: 1 + random.below(9) };
        const rows = await runQuery(config, query, 1 + random.below(3));
        // The end of a local run also closes the last window.
        assert.deepEqual(
          rows.filter((row) => !row.startsWith('["end"')),
          listExpectedRows(query, partitions),
        );
      }
    });

  it("Trident reads each compression, nulls, and batches that end within a fetch", async () => {
    const config = await createTopic("compressed", []);
    const expected: unknown[][] = [];
    await withProducer(servers, async (producer) => {
      for (const compression of ["none", "gzip", "snappy", "lz4", "zstd"] as const) {
        const messages = Array.from({ length: 700 }, (_, at) => ({
          topic: "compressed",
          key: at % 3 === 0 ? undefined : `键${at}`,
          value: at % 7 === 0 ? undefined : compression.repeat(at % 300),
        }));
        await producer.send({ compression, messages });
        for (const { key = null, value = null } of messages) expected.push([0, key, value]);
      }
    });
    assert.deepEqual(await readWithTrident(config), expected);
  });

  it("KafkaSpout reads an open transaction unless it is read_committed, and counts it in its lag", async () => {
    const config = await createTopic("open", ["before"]);
    await withProducer(servers, async (producer) => {
      const transaction = await producer.beginTransaction();
      await transaction.send(toMessages("open", 0, ["inside 1", "inside 2"]));
      assert.deepEqual(await readLags(config), [3]);
      assert.deepEqual((await readToEnd(config)).values, ["before", "inside 1", "inside 2"]);
      await using spout = await startSpout({ ...config, groupId: "open-committed", isolationLevel: "read_committed" });
      await spout.waitForValue("before");
      assert.equal((await readWithTrident(config)).length, 3);
      assert.equal((await readWithTrident({ ...config, isolationLevel: "read_committed" })).length, 1);
      await transaction.abort();
      await send("open", 0, ["after"]);
      await spout.waitForValue("after");
      assert.deepEqual(spout.values, ["before", "after"]);
      assert.equal((await readWithTrident({ ...config, isolationLevel: "read_committed" })).length, 2);
    });
  });

  it("KafkaSpout reports deleted records, and skips another partition's aborted records in that response", async () => {
    const config = { ...(await createTopic("mixed", [], [])), isolationLevel: "read_committed" } as const;
    await readToEnd(config);
    await send("mixed", 0, ["lost 0", "lost 1", "kept"]);
    await deleteRecords("mixed", 0, 2n);
    await withProducer(servers, async (producer) => {
      for (const [index, end] of (["commit", "abort", "commit", "abort"] as const).entries()) {
        const transaction = await producer.beginTransaction();
        await transaction.send(toMessages("mixed", 1, [`${end} ${index}`]));
        await transaction[end]();
      }
    });
    // Wait, because Kafka writes a transaction's end marker only after it has responded.
    await eventually(async () => (await readLags(config))[1] === 8 || undefined, timeouts.command, "the last marker");
    const { values, errors } = await readToEnd(config);
    assert.deepEqual(values, ["commit 0", "commit 2", "kept"]);
    assert.equal(errors.length, 1);
    assert.match(errors.join(), /^SL-KAFKA-OFFSET .* 0\D+1\D+mixed-0/);
  });

  it("the lag of a partition without a committed offset is the number of its existing records", async () => {
    const config = await createTopic("new", ["a", "b", "c"], [], ["a", "b", "c"]);
    await deleteRecords("new", 2, 2n);
    assert.deepEqual(await readLags(config), [3, 0, 1]);
  });

  it("KafkaSpout refuses to start in a consumer group that is in use, and does not join it", async () => {
    const config = await createTopic("taken", ["a"]);
    await using _member = await joinGroup("taken");
    await assert.rejects(readToEnd(config), { message: /\bgroup taken\b/ });
    await assertOneMember("taken");
  });

  it("KafkaSpout reports a consumer that joins its group later, and commits again after it leaves", async () => {
    const config = await createTopic("shared", ["a"]);
    await using spout = await startSpout(config);
    {
      await using _member = await joinGroup("shared");
      await send("shared", 0, ["b"]);
      await eventually(() => spout.errors[0], timeouts.command, "the error");
      await assertOneMember("shared");
    }
    await eventually(async () => (await readLags(config))[0] === 0 || undefined, timeouts.command, "the commit");
    assert.equal(spout.errors.length, 1);
    assert.match(spout.errors.join(), /^SL-KAFKA-GROUP .*\bshared\b/);
  });

  it("KafkaSpout reports a missing topic, reads the others, and reads that topic once it exists", async () => {
    const config = await createTopic("a-present", ["present"]);
    await using spout = await startSpout({ ...config, topics: ["a-present", "z-late"] });
    await spout.waitForValue("present");
    await createTopic("z-late", ["late"]);
    await spout.waitForValue("late");
    assert.deepEqual(spout.values, ["present", "late"]);
    assert.equal(spout.errors.length, 1);
    assert.match(spout.errors.join(), /^SL-KAFKA-TOPIC (?!.*a-present).* z-late\b/);
  });

  it("KafkaSpout does not start if none of its topics exists", async () => {
    const config = { bootstrapServers: servers, topics: ["misspelt"], groupId: "misspelt" };
    await assert.rejects(readToEnd(config), { message: /\btopic .* misspelt\b/ });
  });

  it("KafkaBolt writes each key to the partition that Java's producer chooses", async () => {
    const config = await createTopic("keyed", [], [], []);
    // Source: BuiltInPartitioner.partitionForKey of kafka-clients 4.4.0, for three partitions.
    const partitions = { storm: 2, nimbus: 1, bolt: 1, spout: 2, tuple: 0, stream: 0, worker: 2, acker: 1 };
    await writeWithBolt(
      servers,
      "keyed",
      Object.keys(partitions).map((key) => [key, "x"]),
    );
    const records = await readWithTrident(config);
    assert.deepEqual(Object.fromEntries(records.map(([partition, key]) => [key, partition])), partitions);
  });

  it("KafkaBolt creates a topic, writes all kinds of values, and fails only a record that is too large", async () => {
    const values = ["text", 7, "x".repeat(1_100_000), null, { a: [1] }];
    const { failed, errors } = await writeWithBolt(
      servers,
      "written",
      values.map((value) => [null, value]),
    );
    assert.deepEqual(failed, [2]);
    assert.match(errors.join(), /^SL-KAFKA-WRITE .* written\b.*larger than/s);
    const written = ["text", "7", null, '{"a":[1]}'].map((value) => [0, null, value]);
    assert.deepEqual(await readWithTrident({ bootstrapServers: servers, topics: ["written"] }), written);
  });

  it("a connector does not mask the error of the user's bolt in a local run", async () => {
    await assertFirstError(`const builder = new lab.TopologyBuilder();
  builder.setSpout("records", new lab.KafkaSpout(${JSON.stringify(await createTopic("broken", ["a"]))}));
  builder.setBolt("broken", new Broken()).shuffleGrouping("records");
  const topology = builder.createTopology();`);
  });

  it("KafkaSpout reads a recreated topic from its start, and reports that", async () => {
    await using spout = await startSpout(await createTopic("anew", ["a0", "a1"]));
    await spout.waitForValue("a1");
    await withAdmin(servers, (admin) => admin.deleteTopics({ topics: ["anew"] }));
    await createTopic("anew", ["b0", "b1", "b2"]);
    await spout.waitForValue("b2");
    assert.deepEqual(spout.values, ["a0", "a1", "b0", "b1", "b2"]);
    assert.match(spout.errors.join(), /^SL-KAFKA-NEW-TOPIC .* anew-0\b/);
  });

  // The spout emits no timestamps yet. If it ever does, it must use maxTimestamp for LogAppendTime topics, because the
  // client package computes a record's time from firstTimestamp, which is the producer's time.
  it("with LogAppendTime, only a batch's maxTimestamp has the broker's time", async () => {
    const configs = [{ name: "message.timestamp.type", value: "LogAppendTime" }];
    await withAdmin(servers, (admin) => admin.createTopics({ topics: ["timed"], partitions: 1, replicas: 1, configs }));
    const messages = [{ topic: "timed", key: "", value: "", timestamp: 1000n }];
    await withProducer(servers, (producer) => producer.send({ messages }));
    const consumer = new Consumer({ ...createClientOptions(servers), groupId: "timed" });
    resources.defer(() => consumer.close(true));
    const topicId = (await consumer.metadata({ topics: ["timed"] })).topics.get("timed")?.id ?? "";
    const first = {
      partition: 0,
      fetchOffset: 0n,
      currentLeaderEpoch: -1,
      lastFetchedEpoch: -1,
      partitionMaxBytes: 1024,
    };
    const topics = [{ topicId, partitions: [first] }];
    const { responses } = await consumer.fetch({ node: 1, maxWaitTime: 0, minBytes: 1, maxBytes: 1024, topics });
    const batch = responses[0]?.partitions[0]?.records?.[0];
    assert.equal(batch?.firstTimestamp, 1000n);
    assert.ok(batch.maxTimestamp > Date.UTC(2020, 0));
  });
});
