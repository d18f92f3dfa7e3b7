/** Opens Kafka clients, loading the library on first use. */

import type { KafkaAdmin } from "./kafka-admin.ts";
import type { KafkaReader, KafkaReaderOptions } from "./kafka-reader.ts";
import type { KafkaWriter } from "./kafka-writer.ts";

/** Opens a reader. The Kafka library is large, so it is imported on demand. */
export async function loadKafkaReader(options: KafkaReaderOptions): Promise<KafkaReader> {
  const { openKafka } = await import("./platformatic-client.ts");
  return openKafka(options);
}

/** Opens a writer. The Kafka library is large, so it is imported on demand. */
export async function loadKafkaWriter(bootstrapServers: string, clientId: string): Promise<KafkaWriter> {
  return (await import("./platformatic-client.ts")).openKafkaWriter(bootstrapServers, clientId);
}

/** Opens an admin client. The Kafka library is large, so it is imported on demand. */
export async function loadKafkaAdmin(bootstrapServers: string): Promise<KafkaAdmin> {
  return (await import("./platformatic-client.ts")).openKafkaAdmin(bootstrapServers);
}
