/** Reads the topics of a Java topology's Kafka spouts. The agent feeds the records to replacement spouts. */
import { findRootCause } from "../../../connectors/index.ts";
import { type Payload, toBytes } from "../../../platform/base/index.ts";
import { type Runtime, stretchTimeout } from "../../../runtime/index.ts";
import { openZooKeeper } from "../../../zookeeper/index.ts";
import type { RecordedPartition, TopicRecorder } from "../kafka/topic-recorder.ts";
import { topicUnreadError } from "./errors.ts";
import type { CapturedComponent, KafkaOutline } from "./messages.ts";

const zooKeeperTimeoutMs = 5000;

/** Returns the partitions by the ids of their components. Keys and values are in base64. Throws SL-CHECK-TOPIC. */
export async function readSpoutTopics(
  runtime: Runtime,
  recorder: TopicRecorder,
  components: readonly CapturedComponent[],
): Promise<Record<string, readonly RecordedPartition[]>> {
  const partitions: Record<string, readonly RecordedPartition[]> = {};
  for (const { id, kafka } of components) {
    if (kafka === null || kafka === "unknown") continue;
    const { brokers, topics, isolationLevel } = kafka;
    try {
      const needsLookup = typeof brokers !== "string" && recorder.needsAddress(topics);
      const bootstrapServers = needsLookup ? await findBrokers(runtime, brokers) : formatAddress(brokers);
      partitions[id] = (await recorder.read({ bootstrapServers, topics, isolationLevel })).map(toBase64);
    } catch (error) {
      throw topicUnreadError(topics, recorder.bootstrapServers ?? formatAddress(brokers), findRootCause(error));
    }
  }
  return partitions;
}

function toBase64({ records, ...partition }: RecordedPartition): RecordedPartition {
  const encode = (payload: Payload | null) => (payload === null ? null : toBytes(payload).toString("base64"));
  return {
    ...partition,
    records: records.map(({ offset, key, value }) => ({ offset, key: encode(key), value: encode(value) })),
  };
}

function formatAddress(brokers: KafkaOutline["brokers"]): string {
  return typeof brokers === "string" ? brokers : brokers.servers;
}

/** Looks up a Kafka broker's address in ZooKeeper. Source: DynamicBrokersReader of storm-kafka 1.1.1. */
async function findBrokers(runtime: Runtime, { servers, path }: Exclude<KafkaOutline["brokers"], string>) {
  const connectionTimeoutMs = stretchTimeout(runtime.timers, zooKeeperTimeoutMs);
  await using client = openZooKeeper(runtime, { servers, connectionTimeoutMs });
  const [id] = (await client.getChildren(`${path}/ids`))?.children ?? [];
  const data = id === undefined ? null : (await client.getData(`${path}/ids/${id}`))?.data;
  if (!data) throw new Error(`no broker is registered in ZooKeeper under ${path}/ids`);
  const { host, port } = JSON.parse(data.toString()) as { readonly host: string; readonly port: number };
  return `${host}:${port}`;
}
