/**
 * Writes and reads the records of a topic in Kafka.
 * Kafka's jars on Maven Central have no console producer.
 */

import { formatPayload, isStormLabError } from "../../platform/base/index.ts";
import { pause, type Runtime } from "../../runtime/index.ts";
import { type Endpoint, formatEndpoint } from "../index.ts";
import {
  formatPartition,
  type KafkaReader,
  kafkaUnreachableError,
  loadKafkaReader,
  loadKafkaWriter,
  notWrittenError,
  oldFormatError,
} from "./client/index.ts";
import { splitIntoBatches } from "./line-batches.ts";

/** Input lines, in the batches in which they arrive. */
export type Lines = AsyncIterable<readonly string[]> | Iterable<readonly string[]>;

export interface SendOptions {
  readonly topic: string;
  /** Lines per second, or null for no limit. */
  readonly rate: number | null;
  readonly signal: AbortSignal;
}

export interface TopicRecord {
  readonly partition: number;
  readonly offset: number;
  readonly key: string | null;
  readonly value: string | null;
}

export interface ReadOptions {
  readonly topic: string;
  /** Whether to keep waiting for new records until the signal is aborted. */
  readonly follow: boolean;
  readonly signal: AbortSignal;
}

export interface TopicSummary {
  readonly topic: string;
  readonly partitions: number;
  readonly records: number;
}

/**
 * Sends each line that is not empty as a record without a key, and returns their number.
 * Nothing is compressed, since old clients cannot read every codec. Throws SL-KAFKA-WRITE.
 */
export async function sendLines(
  { clock, timers }: Runtime,
  endpoint: Endpoint,
  input: Lines,
  { topic, rate, signal }: SendOptions,
): Promise<number> {
  const address = formatEndpoint(endpoint);
  const writer = await loadKafkaWriter(address, "storm-lab");
  let sent = 0;
  try {
    for await (const lines of input) {
      let dueMs = clock.monotonicMs();
      for (const batch of splitIntoBatches(lines, rate)) {
        if (signal.aborted) return sent;
        await writer.send(batch.map((value) => ({ topic, key: undefined, value }))).catch((error: unknown) => {
          throw notWrittenError(address, topic, error, sent);
        });
        sent += batch.length;
        if (rate === null) continue;
        // After a slow response, do not catch up in a burst.
        dueMs = Math.max(dueMs + (1000 * batch.length) / rate, clock.monotonicMs());
        await pause(timers, dueMs - clock.monotonicMs(), signal);
      }
    }
    return sent;
  } finally {
    await writer.close();
  }
}

/** Reads a topic from the beginning. It commits no offset, so no spout misses a record. Throws SL-KAFKA-UNREACHABLE. */
export function readRecords(
  endpoint: Endpoint,
  { topic, follow, signal }: ReadOptions,
  onRecords: (records: readonly TopicRecord[]) => void,
): Promise<void> {
  return withReader(endpoint, [topic], async (reader) => {
    const ranges = await listRanges(reader);
    while (!signal.aborted) {
      const open = ranges.filter(({ offset, end }) => follow || offset < end);
      if (open.length === 0) return;
      for (const [leader, positions] of Map.groupBy(open, (range) => range.leader ?? -1))
        for (const fetched of await reader.fetch(leader, positions)) {
          const { partition } = fetched;
          if (fetched.kind === "old format") throw oldFormatError(formatPartition(fetched), fetched.offset);
          if (fetched.kind !== "records") throw new Error(`partition ${partition} of ${topic}: ${fetched.kind}`);
          onRecords(
            Array.from(fetched.records, ({ offset, key, value }) => ({
              partition,
              offset,
              key: formatPayload(key),
              value: formatPayload(value),
            })),
          );
          for (const range of positions) if (range.partition === partition) range.offset = fetched.next;
        }
    }
  });
}

/** Returns a summary of each topic. Throws SL-KAFKA-UNREACHABLE. */
export async function summarizeTopics(endpoint: Endpoint, topics: readonly string[]): Promise<TopicSummary[]> {
  if (topics.length === 0) return [];
  const byTopic = Map.groupBy(await withReader(endpoint, topics, listRanges), ({ topic }) => topic);
  return [...byTopic].map(([topic, ranges]) => ({
    topic,
    partitions: ranges.length,
    records: ranges.reduce((sum, { offset, end }) => sum + end - offset, 0),
  }));
}

/** Returns each partition with its earliest and latest offsets. */
async function listRanges(reader: KafkaReader) {
  const partitions = await reader.listPartitions();
  const earliest = await reader.listOffsets("earliest", partitions);
  const latest = await reader.listOffsets("latest", partitions);
  return partitions.map((partition) => {
    const name = formatPartition(partition);
    return { ...partition, offset: earliest.get(name) ?? 0, end: latest.get(name) ?? 0 };
  });
}

async function withReader<T>(
  endpoint: Endpoint,
  topics: readonly string[],
  use: (reader: KafkaReader) => Promise<T>,
): Promise<T> {
  const bootstrapServers = formatEndpoint(endpoint);
  const names = { groupId: "storm-lab", clientId: "storm-lab" };
  const reader = await loadKafkaReader({ bootstrapServers, topics, ...names, isolationLevel: "read_uncommitted" });
  try {
    return await use(reader);
  } catch (error) {
    throw isStormLabError(error) ? error : kafkaUnreachableError(bootstrapServers, error);
  } finally {
    await reader.close();
  }
}
