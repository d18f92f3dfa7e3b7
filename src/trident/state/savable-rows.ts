/** Exports the rows of a Trident state to a savepoint, and restores them from a savepoint, one page at a time. */
import { type Database, pause, type Timers } from "../../runtime/index.ts";
import type { StateStore } from "../../storm/stateful/index.ts";
import { decodeKey, encodeKey, type SavedEntries, type Values } from "../../storm/topology/index.ts";
import type { CommitRecord } from "./map-state.ts";
import type { RestoredValues, SavableState } from "./saved-state.ts";
import { choosePartition } from "./state-key.ts";

interface RowsOptions {
  readonly database: Pick<Database, "scanPage">;
  /** The store through which this task writes to the database. */
  readonly store: StateStore;
  readonly timers: Timers;
  readonly name: string;
  readonly topologyId: string;
  readonly partition: number;
  readonly partitions: number;
  /** Whether the state keeps commit records. */
  readonly hasCommits: boolean;
}

/** Returns the prefix of the state's rows. It is followed by each row's serialized key. */
export function toRowsPrefix(name: string): string {
  return `${name}:`;
}

/** Returns the prefix of the state's commit records. It is followed by the partition. */
export function toCommitsPrefix(name: string): string {
  return `${name}/transaction/`;
}

/** Replaces all commit records of a state in one write. `texts` has one record per partition. */
export async function replaceCommits(store: StateStore, name: string, texts: readonly string[]): Promise<void> {
  const commits = new Map<string, string | undefined>();
  for (const key of (await store.scan(toCommitsPrefix(name))).keys()) commits.set(key, undefined);
  for (const [partition, text] of texts.entries()) commits.set(`${toCommitsPrefix(name)}${partition}`, text);
  await store.write(commits);
}

export class SavableRows implements SavableState {
  /** Returns the last committed transaction. Assign this once the state is open. */
  readTxid = (): number => 0;
  readonly #options: RowsOptions;

  constructor(options: RowsOptions) {
    this.#options = options;
  }

  get txid(): number {
    return this.readTxid();
  }

  /** Lists the rows in the first task. Other tasks return null, because all tasks share the same rows. */
  listEntries(): SavedEntries | null {
    return this.#options.partition === 0 ? this.#listRows() : null;
  }

  async restore(txid: number, values: RestoredValues): Promise<void> {
    const { store, name, partition, partitions, hasCommits, timers } = this.#options;
    // Replace the commit records first. They can take megabytes, and SQLite reads whole rows to compare keys, which
    // slowed each delete to 7 ms.
    if (hasCommits) await this.#replaceCommits(txid);
    const prefix = toRowsPrefix(name);
    const isOwn = (key: Values) => choosePartition(key, partitions) === partition;
    for await (const rows of this.#listRows()) {
      const own = rows.filter(([key]) => isOwn(decodeKey(key) as Values));
      await store.write(new Map(own.map(([key]) => [prefix + key, undefined])));
      // Yield to the event loop, because SQLite's synchronous calls would block the worker's heartbeats.
      await pause(timers, 0);
    }
    for await (const part of values)
      await store.write(new Map(part.map(([key, text]) => [prefix + encodeKey(key), text])));
  }

  /**
   * The first task to get here writes the commit records of all tasks. The others leave them alone, because that task
   * may have committed a batch since.
   */
  async #replaceCommits(txid: number): Promise<void> {
    const { store, name, topologyId, partition: own, partitions } = this.#options;
    const ownKey = `${toCommitsPrefix(name)}${own}`;
    const texts = Array.from({ length: partitions }, (_, partition) => {
      const commit: CommitRecord<never> = { txid, partition, partitions, checksum: 0, before: [] };
      return JSON.stringify({ ...commit, restoredBy: topologyId });
    });
    if ((await store.scan(ownKey)).get(ownKey) !== texts[own]) await replaceCommits(store, name, texts);
  }

  async *#listRows(): SavedEntries {
    const { database, name } = this.#options;
    // A row's key is a JSON array, so it starts with `[`.
    const prefix = `${toRowsPrefix(name)}[`;
    let cursor: string | null = null;
    do {
      const page = await database.scanPage(prefix, cursor);
      yield Array.from(page.texts, ([key, text]) => [key.slice(prefix.length - 1), text]);
      cursor = page.cursor;
    } while (cursor !== null);
  }
}
