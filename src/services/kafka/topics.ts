/** Lists and creates topics in Kafka. */

import { commandValueError, isStormLabError, type StormLabError } from "../../platform/base/index.ts";
import { isLoopback, type Runtime, waitFor } from "../../runtime/index.ts";
import { serverMark } from "../endpoint.ts";
import { noKafkaError, unknownTopicError } from "../errors.ts";
import { type Endpoint, formatEndpoint } from "../index.ts";
import { isListening } from "../probe.ts";
import { type KafkaAdmin, kafkaUnreachableError, loadKafkaAdmin } from "./client/index.ts";

const leaderTimeoutMs = 20_000;
const readyTimeoutMs = 5000;
const pollMs = 50;

/** Returns true for a valid topic name. Source: Topic.validate of Kafka. */
export function isTopicName(name: string): boolean {
  return /^(?!\.\.?$)[\w.-]{1,249}$/.test(name);
}

/** Returns the sorted names. Throws SL-KAFKA-NONE and SL-KAFKA-UNREACHABLE. */
export function listTopics(runtime: Runtime, endpoint: Endpoint): Promise<readonly string[]> {
  return withAdmin(runtime, endpoint, (admin) => admin.listTopics());
}

/** Throws SL-KAFKA-UNKNOWN-TOPIC, and the errors of `listTopics`. */
export async function requireTopic(runtime: Runtime, endpoint: Endpoint, topic: string): Promise<void> {
  const known = await listTopics(runtime, endpoint);
  if (!known.includes(topic)) throw unknownTopicError(topic, known);
}

/**
 * Creates the missing topics, and returns their names when they can be used.
 * Each gets one partition, so its records keep their order. Names that Kafka does not allow are left out.
 * Throws SL-COMMAND-VALUE, SL-KAFKA-NONE and SL-KAFKA-UNREACHABLE.
 */
export function createTopics(runtime: Runtime, endpoint: Endpoint, topics: readonly string[]): Promise<string[]> {
  const wanted = [...new Set(topics)].filter(isTopicName);
  return withAdmin(runtime, endpoint, async (admin) => {
    const existing = await admin.listTopics();
    const missing = wanted.filter((topic) => !existing.includes(topic));
    for (const topic of missing) {
      const other = existing.find((each) => each.replaceAll(".", "_") === topic.replaceAll(".", "_"));
      if (other !== undefined) throw collisionError(topic, other);
      await admin.createTopic(topic);
    }
    const wait = { what: "the leaders of the topics", intervalMs: pollMs, timeoutMs: leaderTimeoutMs };
    if (await waitFor(runtime, wait, () => admin.isServing(wanted))) return missing;
    throw new Error(`no leader for ${wanted.join(", ")}`);
  });
}

/** Like `createTopics`, for the topics that a topology reads. It changes no broker that storm-lab has not started. */
export async function provideTopics(runtime: Runtime, endpoint: Endpoint, topics: readonly string[]): Promise<void> {
  if (await isOwnKafka(runtime, endpoint)) await createTopics(runtime, endpoint, topics);
}

/** True if storm-lab has started this broker. Throws the errors of `listTopics`. */
export async function isOwnKafka(runtime: Runtime, endpoint: Endpoint): Promise<boolean> {
  return (await withAdmin(runtime, endpoint, (admin) => admin.listRacks())).includes(serverMark);
}

/** Calls `use` with an admin client, after briefly waiting for a newly started broker, which would list no topics. */
async function withAdmin<T>(runtime: Runtime, endpoint: Endpoint, use: (admin: KafkaAdmin) => Promise<T>): Promise<T> {
  const address = formatEndpoint(endpoint);
  if (!(await isListening(runtime, endpoint)))
    throw isLoopback(endpoint.host) ? noKafkaError(address) : kafkaUnreachableError(address, "no connection");
  const admin = await loadKafkaAdmin(address);
  try {
    await waitFor(runtime, { what: "Kafka", intervalMs: pollMs, timeoutMs: readyTimeoutMs }, () => admin.isServing([]));
    return await use(admin);
  } catch (error) {
    throw isStormLabError(error) ? error : kafkaUnreachableError(address, error);
  } finally {
    await admin.close();
  }
}

/** The error for names that differ only in dots and underscores. Source: Topic.hasCollision of Kafka. */
function collisionError(topic: string, other: string): StormLabError {
  return commandValueError({
    what: {
      en: `Kafka topic ${topic} conflicts with topic ${other}`,
      zh: `Kafka topic ${topic} 与 ${other} 冲突`,
    },
    why: {
      en: "Kafka treats dots and underscores in topic names as the same character",
      zh: "Kafka 将 topic 名称中的点和下划线视为相同字符",
    },
    hint: { en: `use ${other}, or choose another name`, zh: `改用 ${other}，或者换一个名字` },
  });
}
