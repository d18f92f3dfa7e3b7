/** Reads the rows of a Trident state for a savepoint, and replaces them with those of one. Both go a page at a time. */
import { type Database, pause, type Timers } from "../../../runtime/index.ts";
import type { StateStore } from "../../../storm/stateful/index.ts";
import { decodeKey, encodeKey, type SavedEntries, type Values } from "../../../storm/topology/index.ts";
import type { CommitRecord } from "./map-state.ts";
import type { RestoredValues, SavableState } from "./saved-state.ts";
import { choosePartition } from "./state-key.ts";

interface RowsOptions {
  readonly database: Pick<Database, "scanPage">;
  /** The same database, for this task's writes. */
  readonly store: StateStore;
  readonly timers: Timers;
  readonly name: string;
  readonly partition: number;
  readonly partitions: number;
  /** False means that the state keeps no notes of its transactions. */
  readonly hasNotes: boolean;
}

/** The key of a row is this, and then the text of its key. */
export function toRowsPrefix(name: string): string {
  return `${name}:`;
}

/** The key of a note is this, and then its partition. */
export function toNotesPrefix(name: string): string {
  return `${name}/transaction/`;
}

/** Replaces all notes of a state in one write. `texts` has the note of each partition. */
export async function replaceNotes(store: StateStore, name: string, texts: readonly string[]): Promise<void> {
  const notes = new Map<string, string | undefined>();
  for (const key of (await store.scan(toNotesPrefix(name))).keys()) notes.set(key, undefined);
  for (const [partition, text] of texts.entries()) notes.set(`${toNotesPrefix(name)}${partition}`, text);
  await store.write(notes);
}

export class SavableRows implements SavableState {
  /** Set it when the state is open. */
  readTxid = (): number => 0;
  readonly #options: RowsOptions;

  constructor(options: RowsOptions) {
    this.#options = options;
  }

  get txid(): number {
    return this.readTxid();
  }

  /** All tasks share the rows, so the first one lists them. */
  listEntries(): SavedEntries | null {
    return this.#options.partition === 0 ? this.#listRows() : null;
  }

  async restore(txid: number, values: RestoredValues): Promise<void> {
    const { store, name, partition, partitions, hasNotes, timers } = this.#options;
    // The note of a large batch has megabytes, and SQLite reads a whole row to compare its key.
    // Beside it, each delete took 7 ms.
    if (hasNotes) await this.#replaceNotes(txid);
    const prefix = toRowsPrefix(name);
    const isOwn = (key: Values) => choosePartition(key, partitions) === partition;
    for await (const rows of this.#listRows()) {
      const own = rows.filter(([key]) => isOwn(decodeKey(key) as Values));
      await store.write(new Map(own.map(([key]) => [prefix + key, undefined])));
      // SQLite's calls never wait, so the worker would send no heartbeat.
      await pause(timers, 0);
    }
    for await (const part of values)
      await store.write(new Map(part.map(([key, text]) => [prefix + encodeKey(key), text])));
  }

  /** Each task writes the notes of all: no batch is committed before the last task has opened. */
  async #replaceNotes(txid: number): Promise<void> {
    const { store, name, partitions } = this.#options;
    const texts = Array.from({ length: partitions }, (_, partition) => {
      const note: CommitRecord<never> = { txid, partition, partitions, checksum: 0, before: [] };
      return JSON.stringify(note);
    });
    await replaceNotes(store, name, texts);
  }

  async *#listRows(): SavedEntries {
    const { database, name } = this.#options;
    // The key of a row is a list.
    const prefix = `${toRowsPrefix(name)}[`;
    let cursor: string | null = null;
    do {
      const page = await database.scanPage(prefix, cursor);
      yield Array.from(page.texts, ([key, text]) => [key.slice(prefix.length - 1), text]);
      cursor = page.cursor;
    } while (cursor !== null);
  }
}
