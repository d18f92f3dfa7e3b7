/** Reads and writes the topics of the cluster's Kafka, and reads the totals from its Redis. */
import { type CheckContext, labUnfinishedError } from "storm-lab/lab";
import { parseHash, parseState, type Stored } from "./totals.ts";

type Cluster = CheckContext["cluster"];

const callTimeoutMs = 30_000;

export async function listSilentServices(cluster: Cluster) {
  return (await cluster.openServices()).findSilent(["kafka", "redis"]);
}

/** Returns all records of the topic, and none if it is missing. Throws SL-KAFKA-UNREACHABLE and SL-LAB-UNFINISHED. */
export async function readTopic(cluster: Cluster, topic: string): Promise<string[]> {
  const services = await cluster.openServices();
  const lines: string[] = [];
  if (!(await services.listTopics()).includes(topic)) return lines;
  const signal = AbortSignal.timeout(callTimeoutMs);
  await services.readRecords({ topic, follow: false, signal }, (records) => {
    for (const { value } of records) lines.push(value ?? "");
  });
  if (signal.aborted) throw labUnfinishedError({ en: `reading topic "${topic}"`, zh: `读取 topic ${topic} ` });
  return lines;
}

/** Throws SL-KAFKA-WRITE and SL-LAB-UNFINISHED. */
export async function sendLines(cluster: Cluster, topic: string, lines: readonly string[]): Promise<void> {
  const options = { topic, rate: null, signal: AbortSignal.timeout(callTimeoutMs) };
  const sent = await (await cluster.openServices()).sendLines([lines], options);
  if (sent < lines.length) throw labUnfinishedError({ en: `writing to topic "${topic}"`, zh: `写入 topic ${topic} ` });
}

/** Reads the totals stored under `key` in Redis. Throws SL-DATABASE-UNREACHABLE. */
export async function readStored(cluster: Cluster, key: string): Promise<Stored> {
  const { isHash, entries } = await (await cluster.openServices()).readRedis(key);
  return isHash ? parseHash(Object.fromEntries(entries)) : parseState(key, new Map(entries));
}
