/** Tests a broker without topic ids. Kafka 3.9 behaves like that if its brokers speak the protocol of Kafka 2.7. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { fetchCommitCount, isOtherTopic, loadKafkaReader } from "../../../src/services/kafka/client/index.ts";
import { startOurs } from "../../contract/zookeeper/our-servers.ts";
import { createTemporaryDirectory, eventually, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { KafkaBroker } from "./kafka-broker.ts";
import { readToEnd, toMessages, withAdmin, withProducer } from "./kafka-clients.ts";

const config = "inter.broker.protocol.version=2.7\noffsets.topic.replication.factor=1";

test("a recreated topic is told from one that has lost old records, and commits stay counted", {
  skip: interopSkipped,
}, async () => {
  await using directory = await createTemporaryDirectory();
  const ours = await startOurs(1);
  await using _zooKeeper = { [Symbol.asyncDispose]: () => ours.stop() };
  await using broker = await KafkaBroker.startOnZooKeeper(directory.path, 1, ours.connectString, config);
  const { address } = broker;
  const source = { bootstrapServers: address, topics: ["t"], groupId: "g" };
  const fill = async () => {
    // The name stays taken for a moment after a deletion.
    const create = () =>
      withAdmin(address, (admin) => admin.createTopics({ topics: ["t"], partitions: 1, replicas: 1 }));
    await eventually(() => create().catch(() => undefined), timeouts.cluster, "the topic");
    await withProducer(address, (producer) => producer.send(toMessages("t", 0, ["a", "b", "c"])));
  };
  const readId = async () => {
    const reader = await loadKafkaReader({ ...source, clientId: "test", isolationLevel: "read_uncommitted" });
    return (await reader.listPartitions().finally(() => reader.close()))[0]?.topicId;
  };

  await fill();
  const first = await readId();
  assert.match(first ?? "", /^0@\d+$/);
  assert.deepEqual(await readToEnd(source), { values: ["a", "b", "c"], errors: [] });
  const commits = await fetchCommitCount(address);
  assert.ok(commits > 0);

  const partitions = [{ partition: 0, offset: 2n }];
  await withAdmin(address, (admin) => admin.deleteRecords({ topics: [{ name: "t", partitions }] }));
  const shortened = await readId();
  await withAdmin(address, (admin) => admin.deleteTopics({ topics: ["t"] }));
  await fill();
  const recreated = await readId();
  assert.deepEqual(
    [isOtherTopic(first, shortened), isOtherTopic(first, recreated), isOtherTopic(shortened, recreated)],
    [false, true, true],
  );
  assert.ok((await fetchCommitCount(address)) >= commits);
});
