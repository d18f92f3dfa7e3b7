/**
 * Keeps one key group in an opaque map state, as a journal: numbered entries with the cells of each batch, and a head
 * that records which entries are live. A batch therefore writes only what it adds, however large the open windows are.
 * This code is pure.
 *
 * Five batches with tumbling windows of 10 s, and the head after each:
 *
 * | batch | what happens                                 | writes entry    | removes | oldest | first | end |
 * |-------|----------------------------------------------|-----------------|---------|--------|-------|-----|
 * | 1     | tuples of second 3                           | 0               |         | 0      | 0     | 1   |
 * | 2     | tuples of second 8                           | 1               |         | 0      | 0     | 2   |
 * | 3     | second 12; the first window closes           | 2               |         | 0      | 2     | 3   |
 * | 4     | second 14                                    | 3               | 0, 1    | 2      | 2     | 4   |
 * | 5     | second 15; the journal has grown too large   | 4 (snapshot), 5 |         | 2      | 4     | 6   |
 *
 * If batch 3 is replayed, the opaque state returns the head of batch 2. The task rebuilds the first window from entries
 * 0 and 1, and emits it again. That is why only batch 4 may remove them.
 *
 * Invariants:
 *
 * - `oldest` ≤ `first` ≤ `end`. The entries in [`first`, `end`), added in order to a new operator that then
 *   advances to the head's watermark, give the state of the group. They are read only to restore it.
 * - A batch neither changes nor removes an entry that is live in the previous head, so a replay needs only that head.
 * - Entries are removed only from the front, so an expired entry is kept while an older entry is live.
 * - A snapshot holds the group's state before the batch. It replaces all earlier entries, and precedes the batch's
 *   entry.
 */
import { findMax } from "../../platform/base/index.ts";
import type { Watermark } from "../../storm/stateful/index.ts";
import type { Values } from "../../storm/topology/index.ts";
import { markImmutable } from "../copy-value.ts";
import { toTaskKey } from "../state/state-key.ts";
import { type Cells, type Operator, SnapshotWriter } from "./cells.ts";

export interface JournalHead {
  /** A description of the operation that wrote the journal. */
  readonly shape: string;
  /** The watermark. Every key group stores a copy, so a task can read it from any of its groups. */
  readonly watermark: Watermark;
  /** The entries in [`oldest`, `first`) are obsolete but not yet removed. */
  readonly oldest: number;
  /** The entries in [`first`, `end`) make up the state of the key group. */
  readonly first: number;
  readonly end: number;
}

/** A value in the state of `windowAggregate` or `persistentJoin`. */
export type JournalValue = JournalHead | readonly Cells[];

export interface JournalWrite {
  readonly key: Values;
  /** The new value, or undefined to remove the key. */
  readonly value: JournalValue | undefined;
  /** The value to restore if the batch is replayed. Only the head needs it; added and removed entries do not. */
  readonly before?: JournalHead;
}

/** The state changes made by one batch. */
export interface JournalChanges {
  readonly writes: JournalWrite[];
  /** The total number of cells in this batch's snapshots. */
  snapshotCells: number;
}

/** The overhead of an entry, counted in cells, so that many small entries also trigger a snapshot. */
const entryCells = 16;
/** The minimum journal size, in cells, that justifies a snapshot. */
const journalCellsMin = 256;
/** Once a batch has snapshotted this many cells, the remaining key groups are left to later batches. */
const snapshotCellsMax = 65_536;

export class Journal {
  readonly #headKey: Values;
  readonly #group: number;
  #head: JournalHead;
  /** Describes the entries from `first` on. */
  #entries: { readonly cells: number; readonly latestMs: number }[] = [];
  #cells = 0;

  /** Call `noteEntry` for each of `listEntryKeys` before the first `append`. */
  constructor(group: number, head: JournalHead) {
    this.#group = group;
    this.#head = head;
    this.#headKey = toHeadKey(group);
  }

  listEntryKeys(from = this.#head.first, to = this.#head.end): Values[] {
    return Array.from({ length: to - from }, (_, index) => this.#toEntryKey(from + index));
  }

  noteEntry(entry: readonly Cells[]): void {
    const cells = entry.reduce((sum, { keys }) => sum + keys.length, entryCells);
    this.#entries.push({ cells, latestMs: findMax(entry.map(({ latestMs }) => latestMs)) });
    this.#cells += cells;
  }

  /**
   * Adds the writes for a batch's `entry` to `changes`, and drops entries older than `expiredMs`. `operator` must still
   * hold the state from before the batch.
   */
  append(
    changes: JournalChanges,
    entry: readonly Cells[],
    { operator, watermark, expiredMs }: { operator: Operator; watermark: Watermark; expiredMs: number },
  ): void {
    const before = this.#head;
    if (watermark === before.watermark && entry.length === 0 && before.oldest === before.first) return;
    for (const key of this.listEntryKeys(before.oldest, before.first)) changes.writes.push({ key, value: undefined });
    const kept = this.#entries.findIndex(({ latestMs }) => latestMs >= expiredMs);
    this.#dropEntries(kept < 0 ? this.#entries.length : kept);
    const added: (readonly Cells[])[] = [];
    const isLarge = this.#cells > 2 * operator.size + journalCellsMin && changes.snapshotCells < snapshotCellsMax;
    // A rewind needs a snapshot too, because old entries would reopen closed windows under the lower watermark.
    if (isLarge || watermark.rewoundToMs !== before.watermark.rewoundToMs) {
      const writer = new SnapshotWriter();
      operator.snapshot(writer);
      for (const part of writer.parts) added.push([part]);
      changes.snapshotCells += operator.size;
      this.#dropEntries(this.#entries.length);
    }
    if (entry.length > 0) added.push(entry);
    for (const [index, each] of added.entries()) {
      this.noteEntry(each);
      changes.writes.push({ key: this.#toEntryKey(before.end + index), value: markImmutable(each) });
    }
    const end = before.end + added.length;
    this.#head = { shape: before.shape, watermark, oldest: before.first, first: end - this.#entries.length, end };
    changes.writes.push({ key: this.#headKey, value: markImmutable(this.#head), before });
  }

  #dropEntries(count: number): void {
    for (const { cells } of this.#entries.splice(0, count)) this.#cells -= cells;
  }

  #toEntryKey(number: number): Values {
    return toTaskKey(this.#group, `$journal/${this.#group}/${number}`);
  }
}

/**
 * Returns the key of a journal's head. Journal keys hash to their group, so states and savepoints assign them to task
 * `group % tasks`.
 */
export function toHeadKey(group: number): Values {
  return toTaskKey(group, `$journal/head/${group}`);
}
