/** The interface between the bolt and a Kafka client. */
import type { Payload } from "../../../platform/base/index.ts";

export interface ProducerRecord {
  readonly topic: string;
  /** Undefined, for the key or the value, is sent as Kafka's null. */
  readonly key: Payload | undefined;
  readonly value: Payload | undefined;
}

export interface KafkaWriter {
  /** Resolves when all replicas in sync have the records. After a rejection, Kafka may have some of them. */
  send(records: readonly ProducerRecord[]): Promise<unknown>;
  close(): Promise<void>;
}
