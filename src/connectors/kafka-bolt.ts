/** Writes tuples to Kafka. Source: KafkaBolt and FieldNameBasedTupleToKafkaMapper of storm-kafka-client 2.8. */

import { type Payload, requireKnownOptions, writeJson } from "../platform/base/index.ts";
import type { KafkaWriter, ProducerRecord } from "../services/kafka/client/index.ts";
import { notWrittenError } from "../services/kafka/client/index.ts";
import type { Conf, SystemContext, Tuple } from "../storm/topology/index.ts";
import { sinkAddressKey } from "../storm/topology/index.ts";
import { BatchWriterBolt, type Entry } from "./batch-writer-bolt.ts";
import { getKafkaClients } from "./kafka/clients.ts";

/** Where a KafkaBolt writes, and which fields. */
export interface KafkaBoltConfig {
  /** One or more brokers, `host:port` separated by commas. The other brokers are discovered from them. */
  readonly bootstrapServers: string;
  /** The topic's name. A broker with `auto.create.topics.enable` creates it if it is missing. */
  readonly topic: string;
  /** The field with the record's key. Default: `key` if the tuple has that field, and otherwise no key. */
  readonly keyField?: string;
  /** The field with the record's value. Default `message`, as in Storm. */
  readonly messageField?: string;
}

/** Keeps a request below Kafka's 1 MB per partition (`message.max.bytes`), at up to three bytes per character. */
const requestCharactersMax = 300_000;

/**
 * Writes a record for each tuple, and acks the tuple when Kafka has it. Strings, bytes and null are written as they
 * are, and other values as JSON. A key goes to the same partition as from Java. If Kafka rejects the record, the tuple
 * fails and SL-KAFKA-WRITE is reported. So a record may be written more than once.
 *
 * @example
 * new KafkaBolt({ bootstrapServers: "localhost:9092", topic: "counts", keyField: "word", messageField: "count" });
 */
export class KafkaBolt extends BatchWriterBolt<ProducerRecord> {
  private readonly config: KafkaBoltConfig;
  private writer!: KafkaWriter;

  /** `config` names the brokers, the topic and the fields. The bolt connects at its first tuple. */
  constructor(config: KafkaBoltConfig) {
    super();
    requireKnownOptions("KafkaBolt", config, {
      bootstrapServers: true,
      topic: true,
      keyField: true,
      messageField: true,
    });
    this.config = config;
  }

  /** Returns the conf key that tells `down` and `up` that the topology uses these brokers. */
  getComponentConfiguration(): Conf {
    return { [sinkAddressKey]: this.config.bootstrapServers };
  }

  protected override async connect({ runtime, topologyName, thisTaskId }: SystemContext): Promise<void> {
    const { openWriter } = getKafkaClients(runtime);
    this.writer = await openWriter(this.config.bootstrapServers, `${topologyName}-${thisTaskId}`);
  }

  protected override disconnect(): Promise<void> {
    return this.writer.close();
  }

  protected override convert(tuple: Tuple): ProducerRecord {
    const { topic, keyField = tuple.contains("key") ? "key" : null, messageField = "message" } = this.config;
    const key = keyField === null ? null : tuple.getValueByField(keyField);
    return { topic, key: toPayload(key), value: toPayload(tuple.getValueByField(messageField)) };
  }

  protected override async write(batch: readonly Entry<ProducerRecord>[]): Promise<void> {
    const records = batch.map(({ data }) => data);
    const characters = records.reduce((sum, { key = "", value = "" }) => sum + key.length + value.length, 0);
    if (batch.length > 1 && characters > requestCharactersMax) return this.writeHalves(batch);
    try {
      await this.writer.send(records);
    } catch (error) {
      return this.fail(batch, notWrittenError(this.config.bootstrapServers, this.config.topic, error));
    }
    this.ack(batch);
  }
}

function toPayload(value: unknown): Payload | undefined {
  if (value === null || value === undefined) return undefined;
  if (value instanceof Uint8Array) return value;
  return typeof value === "object" ? writeJson(value) : String(value);
}
