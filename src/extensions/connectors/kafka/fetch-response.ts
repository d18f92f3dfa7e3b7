/**
 * Turns one partition of Kafka's fetch response into records.
 * Source: the documentation of Kafka's record batches, and KIP-98.
 */
import type { FetchResult, IsolationLevel, KafkaRecord, RecordEncoding } from "./kafka-reader.ts";

interface RecordsBatch {
  readonly firstOffset: bigint;
  readonly lastOffsetDelta: number;
  readonly attributes: number;
  readonly producerId: bigint;
  readonly records: readonly { offsetDelta: number; key: Uint8Array | null; value: Uint8Array | null }[];
}

interface FetchResponsePartition {
  readonly errorCode: number;
  readonly highWatermark: bigint;
  readonly lastStableOffset: bigint;
  readonly abortedTransactions?: readonly { producerId: bigint; firstOffset: bigint }[] | null;
  readonly records?: readonly RecordsBatch[] | null;
}

/** Kafka's error code OFFSET_OUT_OF_RANGE. */
const outOfRange = 1;
/** These are bits of a batch's attributes. */
const transactionalBit = 0x10;
/** A control batch holds only the marker that ends a transaction. */
const controlBit = 0x20;

/** `offset`: what was requested. A batch may begin before it. */
export function parsePartition(
  response: FetchResponsePartition,
  offset: number,
  level: IsolationLevel,
  encoding: RecordEncoding = "utf8",
): FetchResult {
  if (response.errorCode === outOfRange) return { kind: "out of range" };
  if (response.errorCode !== 0) return { kind: "refused", errorCode: response.errorCode };
  const last = response.records?.at(-1);
  const next = last === undefined ? offset : Number(last.firstOffset) + last.lastOffsetDelta + 1;
  const isAtEnd = next >= Number(response.highWatermark);
  const isBlocked = level === "read_committed" && !isAtEnd && next >= Number(response.lastStableOffset);
  const records = selectBatches(response)
    .flatMap((batch) => decodeRecords(batch, encoding))
    .filter((record) => record.offset >= offset);
  return { kind: "records", records, next, isAtEnd, isBlocked };
}

/**
 * Leaves out markers and aborted batches.
 * Kafka names aborted transactions only for `read_committed`. @platformatic/kafka 2.15.0 removes their records too,
 * but not when another partition of the response has an error.
 */
function selectBatches({ records, abortedTransactions }: FetchResponsePartition): RecordsBatch[] {
  const aborted = Map.groupBy(abortedTransactions ?? [], ({ producerId }) => producerId);
  // A producer has one transaction at a time, and its next marker ends it.
  const lastMarkers = new Map<bigint, bigint>();
  return (records ?? []).filter(({ attributes, producerId, firstOffset: offset }) => {
    if ((attributes & controlBit) !== 0) {
      lastMarkers.set(producerId, offset);
      return false;
    }
    if ((attributes & transactionalBit) === 0) return true;
    const lastMarker = lastMarkers.get(producerId) ?? -1n;
    return (
      aborted.get(producerId)?.some(({ firstOffset }) => lastMarker < firstOffset && firstOffset <= offset) !== true
    );
  });
}

function decodeRecords({ firstOffset, records }: RecordsBatch, encoding: RecordEncoding): KafkaRecord[] {
  return records.map(({ offsetDelta, key, value }) => ({
    offset: Number(firstOffset) + offsetDelta,
    key: decodeText(key, encoding),
    value: decodeText(value, encoding),
  }));
}

function decodeText(bytes: Uint8Array | null, encoding: RecordEncoding): string | null {
  return bytes === null ? null : Buffer.from(bytes).toString(encoding);
}
