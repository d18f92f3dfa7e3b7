/** Converts a Kafka record to tuple values, for the plain spout and the Trident spout. */

import { formatPartition, type KafkaRecord, type Partition } from "../../services/kafka/client/index.ts";
import { createDecoder, type Decoder, defaultEncoding } from "../encoding.ts";
import { undecodableRecordError } from "./errors.ts";

export class RecordDecoder {
  readonly #encodings: { readonly key: string; readonly value: string };
  readonly #decodeKey: Decoder;
  readonly #decodeValue: Decoder;

  /** Throws SL-ENCODING-NAME. */
  constructor(encoding = defaultEncoding, keyEncoding = encoding) {
    this.#encodings = { key: keyEncoding, value: encoding };
    this.#decodeKey = createDecoder(keyEncoding);
    this.#decodeValue = createDecoder(encoding);
  }

  /** Decodes a record into tuple values. Throws SL-KAFKA-ENCODING. */
  toValues(source: Partition, record: KafkaRecord): unknown[] {
    const key = record.key === null ? null : this.#decodeKey(record.key);
    const value = record.value === null ? null : this.#decodeValue(record.value);
    if (key !== undefined && value !== undefined) return [source.topic, source.partition, record.offset, key, value];
    const part = key === undefined ? "key" : "value";
    throw undecodableRecordError(part, formatPartition(source), record.offset, this.#encodings[part]);
  }
}
