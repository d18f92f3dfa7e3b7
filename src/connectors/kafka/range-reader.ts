/**
 * Reads the records between two offsets. It prefetches while records are emitted, and keeps leftover records for the
 * next batch.
 */

import type { ReportableError } from "../../platform/base/index.ts";
import type { Timers } from "../../runtime/index.ts";
import {
  type Fetched,
  findRootCause,
  formatPartition,
  isOtherTopic,
  type KafkaReader,
  type KafkaRecord,
  oldFormatError,
  type PartitionInfo,
} from "../../services/kafka/client/index.ts";
import { ReportedFailedException } from "../../storm/topology/index.ts";
import type { DeletedRecords } from "./deleted-records.ts";
import { offsetOutOfRangeError } from "./errors.ts";
import type { OffsetRange } from "./offset-range.ts";

/** The read position in a partition. */
interface Cursor {
  /** The first fetched record that was not emitted, and those after it. */
  head: KafkaRecord | undefined;
  rest: Iterator<KafkaRecord, undefined>;
  /** The offset after the fetched records. */
  next: number;
  /** The prefetch from offset `next`. It resolves to undefined if it fails. */
  ahead: Promise<Fetched | undefined> | null;
}

type OnRecord = (range: OffsetRange, record: KafkaRecord) => void;

/** The maximum number of partitions that a task prefetches. Each cursor may hold two fetches of 1 MB. */
const cursorsMax = 32;

export class RangeReader {
  readonly #reader: KafkaReader;
  readonly #timers: Timers;
  readonly #onError: (error: ReportableError) => void;
  readonly #deleted: DeletedRecords;
  #partitions: ReadonlyMap<string, PartitionInfo> = new Map();
  /**
   * The cursors, keyed by `formatPosition`. A batch reuses a cursor only if it starts exactly at the cursor's offset.
   */
  #cursors = new Map<string, Cursor>();

  /** Records that Kafka no longer has are left out. `onError` gets SL-KAFKA-OFFSET if a partition ends too early. */
  constructor(reader: KafkaReader, timers: Timers, deleted: DeletedRecords, onError: (error: ReportableError) => void) {
    this.#reader = reader;
    this.#timers = timers;
    this.#deleted = deleted;
    this.#onError = onError;
  }

  /** Throws ReportedFailedException if the records are temporarily unavailable, and SL-KAFKA-FORMAT. */
  async read(all: readonly OffsetRange[], onRecord: OnRecord): Promise<void> {
    for (const range of all) {
      if (range.deletedFrom === undefined) continue;
      const gap = { ...range, from: range.deletedFrom, to: range.from };
      await this.#deleted.add(gap).catch((error: unknown) => this.#fail(range, error));
    }
    const ranges = await this.#selectReadable(all.filter(({ from, to }) => from < to));
    const cursors = ranges.slice(0, cursorsMax).map((range) => {
      const cursor = this.#cursors.get(formatPosition(range, range.from)) ?? createCursor(range);
      if (cursor.next < range.to) cursor.ahead ??= this.#request(range, cursor.next).catch(() => undefined);
      return cursor;
    });
    this.#cursors = new Map();
    for (const [index, range] of ranges.entries()) {
      const cursor = cursors[index] ?? createCursor(range);
      emitRecords(range, cursor, onRecord);
      while (cursor.next < range.to) {
        await this.#advance(range, cursor, index < cursorsMax).catch((error: unknown) => this.#fail(range, error));
        emitRecords(range, cursor, onRecord);
      }
      if (index < cursorsMax) this.#cursors.set(formatPosition(range, range.to), cursor);
    }
  }

  /** Omits the ranges of topics that were recreated after planning. The planner reports those topics. */
  async #selectReadable(ranges: readonly OffsetRange[]): Promise<readonly OffsetRange[]> {
    const find = (range: OffsetRange) => this.#partitions.get(formatPartition(range));
    const isGone = (range: OffsetRange) => isOtherTopic(range.topicId, find(range)?.topicId);
    const unknown = ranges.find((range) => find(range) === undefined || isGone(range));
    if (unknown === undefined) return ranges;
    const listed = await this.#reader.listPartitions().catch((error: unknown) => this.#fail(unknown, error));
    this.#partitions = new Map(listed.map((each) => [formatPartition(each), each]));
    return ranges.filter((range) => !isGone(range));
  }

  #fail(range: OffsetRange, error: unknown): never {
    if (oldFormatError.is(error)) throw error;
    this.#partitions = new Map();
    const cause = findRootCause(error);
    throw new ReportedFailedException(`could not read Kafka partition ${formatPartition(range)}: ${cause}`);
  }

  async #advance(range: OffsetRange, cursor: Cursor, readsAhead: boolean): Promise<void> {
    const from = cursor.next;
    const early = await cursor.ahead;
    cursor.ahead = null;
    const fetched = early?.kind === "records" && early.next > from ? early : await this.#request(range, from);
    if (fetched?.kind === "records" && fetched.next > from) {
      cursor.next = fetched.next;
      // A fetch at the end of a partition would block, and delay the fetches of other partitions.
      if (readsAhead && !fetched.isAtEnd && !fetched.isBlocked)
        cursor.ahead = this.#request(range, fetched.next).catch(() => undefined);
      cursor.rest = fetched.records[Symbol.iterator]();
      cursor.head = cursor.rest.next().value;
      // Yield, so that the prefetch request is sent before processing the records blocks the event loop.
      if (cursor.ahead !== null) await new Promise<void>((resolve) => this.#timers.soon(resolve));
      return;
    }
    if (fetched?.kind === "old format") throw oldFormatError(formatPartition(range), from);
    if (fetched?.kind === "refused") throw new Error(`Kafka returned error code ${fetched.errorCode}`);
    if (fetched?.kind !== "out of range") throw new Error("Kafka returned no records");
    const name = formatPartition(range);
    const start = (await this.#reader.listOffsets("earliest", [range])).get(name) ?? from;
    if (start > from) await this.#deleted.add({ ...range, from, to: start });
    else this.#onError(offsetOutOfRangeError(name, from, start));
    cursor.next = start > from ? start : range.to;
  }

  async #request({ topic, partition }: OffsetRange, offset: number): Promise<Fetched | undefined> {
    const leader = this.#partitions.get(formatPartition({ topic, partition }))?.leader ?? null;
    if (leader === null) throw new Error("it has no leader");
    return (await this.#reader.fetch(leader, [{ topic, partition, offset }]))[0];
  }
}

function formatPosition(range: OffsetRange, offset: number): string {
  return `${range.topicId} ${formatPartition(range)} ${offset}`;
}

function createCursor({ from }: OffsetRange): Cursor {
  return { head: undefined, rest: [].values(), next: from, ahead: null };
}

function emitRecords(range: OffsetRange, cursor: Cursor, onRecord: OnRecord): void {
  let record = cursor.head;
  for (; record !== undefined && record.offset < range.to; record = cursor.rest.next().value) onRecord(range, record);
  cursor.head = record;
}
