/**
 * Makes a table of values durable by writing only its changes. Source of the idea: Flink's state changelog, and Kafka's
 * compacted logs.
 *
 * Each write is one transaction: its records, and a new head. The last transaction is open. Another write replaces it,
 * until `settle` makes it final or `discard` drops it. This supports the replay of a Trident batch, and the two phases
 * of a checkpoint.
 *
 * The log is compacted in rounds, a little with each write, so no write holds the whole state. Once a round has as many
 * entries as the table has values, each write also copies some values that the round still lacks. When it lacks none,
 * the records before it are removed.
 *
 * Invariants:
 * - Only one task writes a log, so its in-memory head is authoritative.
 *   A failed write may have been applied; the next one replaces it.
 * - The final records from `first` on reproduce the final table.
 *   Those from `round` on have a value for each key that `#isInRound` marks.
 */
import { type Entries, formatRecords } from "./record.ts";
import {
  emptyHead,
  type Head,
  type LogPlace,
  listRecordKeys,
  readHeads,
  readRecords,
  toHeadKey,
} from "./stored-log.ts";
import type { Changes, ValueTable } from "./value-table.ts";

/** For scheduling compaction, each write counts as at least this many entries, so that tiny records do not pile up. */
const writeEntriesMin = 32;
/** The maximum number of keys that a write scans per value that it may copy. */
const visitsPerCopy = 16;
/** Limits cleanup: a write removes at most this many more records than it adds. */
const removalsMax = 64;

/** The effect of the open transaction on the compaction round, applied when the transaction becomes final. */
interface OpenWrite {
  readonly changedNumbers: Int32Array;
  readonly cursor: number;
  readonly endsRound: boolean;
}

export class Changelog<V> {
  readonly #place: LogPlace;
  readonly #table: ValueTable<V>;
  #head = emptyHead;
  /** The serialized head in the store, or null if it is unknown after a failed write. */
  #savedHead: string | null = JSON.stringify(emptyHead);
  /** All records in the store have a lower number than this. */
  #savedEnd = 0;
  #open: OpenWrite | null = null;
  /** Indexed by key number: 1 if the current compaction round contains the key's value. */
  #isInRound = new Uint8Array(1024);
  #roundEntries = 0;
  /** The current compaction round contains the values of all keys numbered below this. */
  #cursor = 0;

  /**
   * `table` must be empty. The log fills it in `load`, and reads it in `write`. Only this task may write to the store:
   * see `fenceStore`.
   */
  constructor(place: LogPlace, table: ValueTable<V>) {
    this.#place = place;
    this.#table = table;
  }

  /** The id of the open transaction, or null if there is none. */
  get txid(): number | null {
    return this.#head.txid;
  }

  /**
   * Puts the final values into the table, and those of the open transaction into `open`.
   * Throws the errors of `readRecords`.
   */
  async load(open: Changes<V>): Promise<void> {
    const table = this.#table;
    const [saved] = await readHeads(this.#place.store, [this.#place.prefix]);
    const head = saved ?? emptyHead;
    await readRecords<V>(this.#place, head, ({ packedKeys, values }, recordNumber) => {
      const isOpen = recordNumber >= head.open;
      const isInRound = !isOpen && recordNumber >= head.round;
      if (isInRound) this.#roundEntries += this.#weigh(values.length);
      table.keys.addPacked(packedKeys, (number, index) => {
        const value = index < values.length ? values[index] : undefined;
        if (isOpen) open.set(number, value);
        else table.set(number, value);
        if (isInRound) this.#mark(number);
      });
    });
    this.#head = head;
    this.#savedHead = JSON.stringify(head);
    this.#savedEnd = head.end;
    if (head.txid !== null) this.#open = describeWrite(open, this.#cursor, false);
  }

  /**
   * Atomically writes a transaction that replaces the open one. If the table contains values from the replaced
   * transaction, `changes` must cover all its keys. `txid` is null during an import. If the store throws, the log is
   * left without an open transaction.
   */
  async write(txid: number | null, changes: Entries<V>): Promise<void> {
    this.discard();
    const { keys } = this.#table;
    const { copies, cursor } = this.#collectCopies(changes.size);
    const records = [...formatRecords(keys, copies), ...formatRecords(keys, changes)];
    const head = { ...this.#head, end: this.#head.open + records.length, txid };
    // Keys that are added during the write have no final value yet.
    const endsRound = cursor >= keys.size && this.#isCopying(changes.size);
    await this.#save(head, records);
    this.#open = describeWrite(changes, cursor, endsRound);
  }

  /** Makes the open transaction final. The table must contain its values. Persisted by the next `write` or `flush`. */
  settle(): void {
    const open = this.#open;
    const head = { ...this.#head, open: this.#head.end, txid: null };
    this.#open = null;
    this.#head = head;
    if (open === null) return;
    if (open.endsRound) {
      this.#head = { ...head, first: head.round, round: head.end };
      this.#roundEntries = 0;
      this.#forgetMarks();
    } else {
      for (const number of open.changedNumbers) this.#mark(number);
      this.#roundEntries += this.#weigh(open.changedNumbers.length);
      this.#cursor = open.cursor;
    }
    if (this.#table.compact()) this.#forgetMarks();
  }

  /** Drops all values from the log and the table. Persisted by the next `write` or `flush`. */
  clear(): void {
    const { oldest, end } = this.#head;
    this.#head = { oldest, first: end, round: end, open: end, end, txid: null };
    this.#open = null;
    this.#roundEntries = 0;
    this.#forgetMarks();
    this.#table.clear();
  }

  /** Drops the open transaction. Persisted by the next `write` or `flush`. */
  discard(): void {
    this.#open = null;
    this.#head = { ...this.#head, end: this.#head.open, txid: null };
  }

  /** Persists the effect of `settle` or `discard`. Can be retried if the store throws. */
  async flush(): Promise<void> {
    if (JSON.stringify(this.#head) !== this.#savedHead) await this.#save(this.#head, []);
  }

  /** Stores the head together with `records`, which are its last records. */
  async #save(planned: Head, records: readonly string[]): Promise<void> {
    const { store, prefix } = this.#place;
    const oldest = Math.min(planned.first, planned.oldest + records.length + removalsMax);
    const head: Head = { ...planned, oldest };
    const headText = JSON.stringify(head);
    const texts = new Map<string, string | undefined>([[toHeadKey(prefix), headText]]);
    for (const key of listRecordKeys(prefix, planned.oldest, oldest)) texts.set(key, undefined);
    for (const key of listRecordKeys(prefix, head.end, this.#savedEnd)) texts.set(key, undefined);
    const recordKeys = listRecordKeys(prefix, head.end - records.length, head.end);
    for (const [index, key] of recordKeys.entries()) texts.set(key, records[index]);
    this.#savedHead = null;
    this.#savedEnd = Math.max(this.#savedEnd, head.end);
    await store.write(texts);
    this.#head = head;
    this.#savedHead = headText;
    this.#savedEnd = head.end;
  }

  /** Returns the number of entries that a write counts as. */
  #weigh(entries: number): number {
    const share = Math.ceil(this.#table.size / (this.#place.roundRecordsMax ?? Number.POSITIVE_INFINITY));
    return entries === 0 ? 0 : Math.max(writeEntriesMin, share, entries);
  }

  #isCopying(changed: number): boolean {
    return changed > 0 && this.#roundEntries >= this.#table.size;
  }

  /** Returns the next values to copy into the compaction round, limited by `changed`, and the new cursor. */
  #collectCopies(changed: number): { readonly copies: Entries<V>; readonly cursor: number } {
    const table = this.#table;
    const isInRound = this.#isInRound;
    const numbers: number[] = [];
    const values: V[] = [];
    const copiesMax = this.#isCopying(changed) ? this.#weigh(changed) : 0;
    const end = Math.min(table.keys.size, this.#cursor + visitsPerCopy * copiesMax);
    let cursor = this.#cursor;
    for (; cursor < end && numbers.length < copiesMax; cursor++) {
      const value = cursor < isInRound.length && isInRound[cursor] === 1 ? undefined : table.at(cursor);
      if (value === undefined) continue;
      numbers.push(cursor);
      values.push(value);
    }
    return { copies: { size: numbers.length, numbers, values }, cursor };
  }

  #mark(number: number): void {
    if (number >= this.#isInRound.length) {
      const marks = new Uint8Array(2 * number);
      marks.set(this.#isInRound);
      this.#isInRound = marks;
    }
    this.#isInRound[number] = 1;
  }

  #forgetMarks(): void {
    this.#isInRound.fill(0);
    this.#cursor = 0;
  }
}

function describeWrite({ size, numbers }: Entries<unknown>, cursor: number, endsRound: boolean): OpenWrite {
  const changedNumbers = new Int32Array(size);
  for (let i = 0; i < size; i++) changedNumbers[i] = numbers[i] as number;
  return { changedNumbers, cursor, endsRound };
}
