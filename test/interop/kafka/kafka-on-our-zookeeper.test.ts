/** Runs two brokers of Kafka 3.9.2 with three of storm-lab's servers as their ZooKeeper, while a KafkaSpout reads. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { startOurs } from "../../contract/zookeeper/our-servers.ts";
import { createTemporaryDirectory, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { killLeader } from "../zookeeper/kill-leader.ts";
import { KafkaBroker } from "./kafka-broker.ts";
import { startSpout, toMessages, withAdmin, withProducer } from "./kafka-clients.ts";

/** Broker 1 leads partition 0, and broker 2 partition 1. Each has a copy of the other's. */
const assignments = [
  { partition: 0, brokers: [1, 2] },
  { partition: 1, brokers: [2, 1] },
];

test("Kafka will lose no record while our ensemble loses its leader, and then Kafka its controller", {
  skip: interopSkipped,
}, async () => {
  await using directory = await createTemporaryDirectory();
  // A killed broker leaves when its session expires.
  const ours = await startOurs(3, { config: [`maxSessionTimeout=${timeouts.reaction}`] });
  await using _ensemble = { [Symbol.asyncDispose]: () => ours.stop() };
  // The first broker becomes the controller.
  await using controller = await KafkaBroker.startOnZooKeeper(directory.join("1"), 1, ours.connectString);
  await using survivor = await KafkaBroker.startOnZooKeeper(directory.join("2"), 2, ours.connectString);
  const servers = `${survivor.address},${controller.address}`;
  const createTopic = (topic: string) =>
    withAdmin(servers, (admin) => admin.createTopics({ topics: [topic], partitions: -1, replicas: -1, assignments }));
  await createTopic("before");
  await using spout = await startSpout({ bootstrapServers: servers, topics: ["before", "after"], groupId: "words" });
  const sent: string[] = [];
  const sendAndRead = async (topic: string, phase: string): Promise<void> => {
    for (const { partition } of assignments) {
      const values = Array.from({ length: 100 }, (_, index) => `${phase} ${topic} ${partition} ${index}`);
      await withProducer(servers, (producer) => producer.send(toMessages(topic, partition, values)));
      sent.push(...values);
      await spout.waitForValue(values.at(-1) ?? "");
    }
  };
  await sendAndRead("before", "at first");

  await killLeader(ours);
  // A new topic needs writes to ZooKeeper, and the controller's watches.
  await createTopic("after");
  for (const topic of ["before", "after"]) await sendAndRead(topic, "with a new leader");

  // The survivor takes over only when the new leader has removed the controller's ephemeral znodes.
  await controller.kill();
  for (const topic of ["before", "after"]) await sendAndRead(topic, "with a new controller");
  assert.deepEqual(spout.values.toSorted(), sent.toSorted());
});
