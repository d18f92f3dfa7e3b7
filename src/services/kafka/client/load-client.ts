/** Opens Kafka clients. The library is large, so it is imported on demand. */

import type { KafkaAdmin } from "./kafka-admin.ts";
import type { KafkaReader, KafkaReaderOptions } from "./kafka-reader.ts";
import type { KafkaWriter } from "./kafka-writer.ts";

export async function loadKafkaReader(options: KafkaReaderOptions): Promise<KafkaReader> {
  const { openKafka } = await import("./platformatic-client.ts");
  return openKafka(options);
}

export async function loadKafkaWriter(bootstrapServers: string, clientId: string): Promise<KafkaWriter> {
  return (await import("./platformatic-client.ts")).openKafkaWriter(bootstrapServers, clientId);
}

export async function loadKafkaAdmin(bootstrapServers: string): Promise<KafkaAdmin> {
  return (await import("./platformatic-client.ts")).openKafkaAdmin(bootstrapServers);
}

/** See `countCommits` in platformatic-client.ts. */
export async function fetchCommitCount(server: string): Promise<number> {
  return (await import("./platformatic-client.ts")).countCommits(server);
}
