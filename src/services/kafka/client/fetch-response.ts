/**
 * Turns one partition of Kafka's fetch response into records. Each is decoded only when it is asked for, which
 * keeps the garbage collector's work small.
 * Source: the documentation of Kafka's record batches, and KIP-98. This code is pure.
 */

import { type Payload, readPayload } from "../../../platform/base/index.ts";
import type { FetchResult, IsolationLevel, KafkaRecord } from "./kafka-reader.ts";

export interface FetchedPartition {
  readonly errorCode: number;
  readonly highWatermark: number;
  readonly lastStableOffset: number;
  readonly aborted: readonly { readonly producerId: bigint; readonly firstOffset: number }[];
  /** The bytes of each whole record batch. */
  readonly batches: readonly Buffer[];
}

export interface Decoding {
  readonly level: IsolationLevel;
  decompress(codec: number, bytes: Buffer): Buffer;
}

/** The byte offsets of the fields in a record batch. The `length` field counts the bytes from offset `counted` on. */
export const batchAt = {
  length: 8,
  counted: 12,
  magic: 16,
  attributes: 21,
  lastDelta: 23,
  producer: 43,
  count: 57,
  records: 61,
};

/** Kafka's error code OFFSET_OUT_OF_RANGE. */
const outOfRange = 1;
/** The format of record batches since Kafka 0.11. */
const magic = 2;
/** These are bits of a batch's attributes. */
const codecBits = 0x07;
const transactionalBit = 0x10;
/** A control batch holds only the marker that ends a transaction. */
const controlBit = 0x20;

/** Parses the records from the requested `offset` on. The first batch may start before it. */
export function parsePartition(response: FetchedPartition, offset: number, decoding: Decoding): FetchResult {
  if (response.errorCode === outOfRange) return { kind: "out of range" };
  if (response.errorCode !== 0) return { kind: "refused", errorCode: response.errorCode };
  if (response.batches.some((batch) => batch[batchAt.magic] !== magic)) return { kind: "old format" };
  const last = response.batches.at(-1);
  const next = last === undefined ? offset : readFirstOffset(last) + last.readInt32BE(batchAt.lastDelta) + 1;
  const isAtEnd = next >= response.highWatermark;
  const isBlocked = decoding.level === "read_committed" && !isAtEnd && next >= response.lastStableOffset;
  const batches = selectBatches(response);
  const records = { [Symbol.iterator]: () => new RecordIterator(batches, offset, decoding) };
  return { kind: "records", records, next, isAtEnd, isBlocked };
}

/** Leaves out markers and aborted batches. Kafka names aborted transactions only for `read_committed`. */
function selectBatches(response: FetchedPartition): Buffer[] {
  const aborted = Map.groupBy(response.aborted, ({ producerId }) => producerId);
  // A producer has one transaction at a time, and its next marker ends it.
  const lastMarkers = new Map<bigint, number>();
  return response.batches.filter((batch) => {
    const attributes = batch.readInt16BE(batchAt.attributes);
    if ((attributes & (controlBit | transactionalBit)) === 0) return true;
    const producerId = batch.readBigInt64BE(batchAt.producer);
    const offset = readFirstOffset(batch);
    if ((attributes & controlBit) !== 0) {
      lastMarkers.set(producerId, offset);
      return false;
    }
    const lastMarker = lastMarkers.get(producerId) ?? -1;
    return (
      aborted.get(producerId)?.some(({ firstOffset }) => lastMarker < firstOffset && firstOffset <= offset) !== true
    );
  });
}

function readFirstOffset(batch: Buffer): number {
  return Number(batch.readBigInt64BE(0));
}

const noBytes: Buffer = Buffer.alloc(0);

/** Skips the time and the headers of each record. `next` throws ReportedFailedException for a wrong length. */
class RecordIterator implements Iterator<KafkaRecord> {
  readonly #batches: readonly Buffer[];
  readonly #from: number;
  readonly #decoding: Decoding;
  #opened = 0;
  #bytes = noBytes;
  #at = 0;
  #left = 0;
  #firstOffset = 0;

  constructor(batches: readonly Buffer[], from: number, decoding: Decoding) {
    this.#batches = batches;
    this.#from = from;
    this.#decoding = decoding;
  }

  next(): IteratorResult<KafkaRecord> {
    for (;;) {
      while (this.#left <= 0) if (!this.#openBatch()) return { done: true, value: undefined };
      this.#left--;
      const end = this.#readVarInt() + this.#at;
      if (end <= this.#at || end > this.#bytes.length) throw damagedBatchError(this.#firstOffset);
      // Skip the attributes and the timestamp.
      this.#at++;
      this.#readVarInt();
      const offset = this.#firstOffset + this.#readVarInt();
      const record = offset < this.#from ? null : { offset, key: this.#readField(), value: this.#readField() };
      this.#at = end;
      if (record !== null) return { done: false, value: record };
    }
  }

  #openBatch(): boolean {
    const batch = this.#batches[this.#opened++];
    if (batch === undefined) return false;
    const codec = batch.readInt16BE(batchAt.attributes) & codecBits;
    this.#firstOffset = readFirstOffset(batch);
    this.#left = batch.readInt32BE(batchAt.count);
    const isPlain = codec === 0 || this.#left === 0;
    this.#bytes = isPlain ? batch : this.#decoding.decompress(codec, batch.subarray(batchAt.records));
    this.#at = isPlain ? batchAt.records : 0;
    return true;
  }

  /** Consumes a varint of any length, but the result is correct only if it fits in 32 bits. */
  #readVarInt(): number {
    let bits = 0;
    for (let shift = 0, byte = 0x80; byte >= 0x80; shift += 7) {
      byte = this.#bytes[this.#at++] as number;
      bits |= (byte & 0x7f) << shift;
    }
    return (bits >>> 1) ^ -(bits & 1);
  }

  #readField(): Payload | null {
    const length = this.#readVarInt();
    if (length < 0) return null;
    this.#at += length;
    return readPayload(this.#bytes, this.#at - length, this.#at);
  }
}

/** Creates the error for a corrupt record batch. Its name makes the worker report it and replay, instead of exiting. */
function damagedBatchError(offset: number): Error {
  const error = new Error(`Kafka returned a corrupted record batch at offset ${offset}`);
  return Object.assign(error, { name: "ReportedFailedException" });
}
