/**
 * An opaque state that has all its values in the worker's memory. The cost of a commit depends only on the batch's
 * changes, and no object is allocated per key. With a changelog, the state outlives its worker. Queries see only
 * committed values.
 */
import { type ReportableError, readTaggedJson, writeJson } from "../../platform/base/index.ts";
import {
  type Changelog,
  Changes,
  type OpenedState,
  toSavedEntries,
  type ValueTable,
  withoutSnapshot,
} from "../../storm/stateful/index.ts";
import { encodeKey, type SavedEntries, type SystemContext, type Values } from "../../storm/topology/index.ts";
import { copyValue } from "../copy-value.ts";
import { earlierRunError, missingBatchesError, stateAheadError, toWriteFailure } from "./commit-errors.ts";
import { joinSavepoints, type RestoredValues, type SavableState } from "./saved-state.ts";
import type { MapState } from "./state.ts";
import { fromTableKey, toTableKey } from "./state-key.ts";
import { getStateUse } from "./state-use.ts";

export interface TableStateOptions<T> {
  readonly name: string;
  /** Default: the state has no snapshot. */
  readonly opened?: OpenedState;
  /** The values, excluding the changes of the log's open transaction. */
  readonly table: ValueTable<T>;
  /** The state's changelog. Default: the state is only in memory. */
  readonly durable?: {
    readonly log: Changelog<T>;
    /** The changes of the log's open transaction. */
    readonly open: Changes<T>;
    /** Called with SL-TRIDENT-GAP when the state lacks earlier batches of its stream. */
    readonly onGap: (error: ReportableError) => void;
    /** Whether this is a local run. Default: false. */
    readonly isLocal?: boolean;
    /** Throws for a key that this task must not write. */
    readonly checkKey?: (key: Values) => void;
    close(): Promise<void>;
  };
}

/** The keys of the last committed batch, with their previous values. The arrays may be longer than `size`. */
interface Undo<T> {
  txid: number;
  size: number;
  readonly numbers: number[];
  readonly values: (T | undefined)[];
}

export class TableMapState<T> implements MapState<T>, SavableState {
  readonly table: ValueTable<T>;
  readonly #options: TableStateOptions<T>;
  readonly #changes: Changes<T>;
  readonly #undo: Undo<T> = { txid: 0, size: 0, numbers: [], values: [] };
  /**
   * Whether the log and the table agree on the last batch. A failed write may have overwritten that batch in the log.
   */
  #isLastLogged = true;
  #hasBegun = false;

  constructor(options: TableStateOptions<T>) {
    this.#options = options;
    this.table = options.table;
    this.#changes = options.durable?.open ?? new Changes();
    this.#apply(options.durable?.log.txid ?? 0);
  }

  /** Registers the state for savepoints, for the memory warning and, unless it holds open windows, as a result. */
  async register(context: SystemContext): Promise<void> {
    const { table } = this;
    const { name, opened = withoutSnapshot } = this.#options;
    await joinSavepoints(context, name, this, opened);
    context.registerState({ name, countKeys: () => table.size });
    const use = getStateUse(context);
    if (use === "window" || use === "journal") return;
    context.publishEntries<number>(name, {
      forEach: (visit) => table.forEach(visit),
      formatKey: (number) => formatKey(fromTableKey(table.keys.getKey(number))),
    });
  }

  get isInMemory(): boolean {
    return this.#options.durable === undefined;
  }

  get txid(): number {
    return this.#undo.txid;
  }

  listEntries(): SavedEntries {
    return toSavedEntries(listValues(this.table));
  }

  async restore(txid: number, values: RestoredValues): Promise<void> {
    const { table } = this;
    const changes = this.#changes;
    const log = this.#options.durable?.log;
    (log ?? table).clear();
    for await (const part of values) {
      changes.clear();
      for (const [key, text] of part) changes.set(table.keys.add(toTableKey(key)), readTaggedJson(text) as T);
      await log?.write(null, changes);
      table.apply(changes);
      log?.settle();
    }
    changes.clear();
    await log?.write(txid, changes);
    this.#undo.size = 0;
    this.#apply(txid);
  }

  async multiGet(keys: readonly Values[]): Promise<readonly (T | undefined)[]> {
    return keys.map((key) => copyValue(this.table.get(toTableKey(key))));
  }

  async beginCommit(txid: number): Promise<void> {
    const { name, durable } = this.#options;
    const undo = this.#undo;
    if (durable?.isLocal && !this.#hasBegun && txid === 1 && undo.txid > 1) throw earlierRunError(name, undo.txid);
    if (txid < undo.txid) throw stateAheadError(name, undo.txid, txid);
    this.#hasBegun = true;
    if (txid > undo.txid + 1) durable?.onGap(missingBatchesError(name, undo.txid + 1, txid - 1));
    this.#changes.clear();
    if (txid > undo.txid) await this.#settle(txid);
    // A replay begins with the values before the earlier attempt.
    for (let i = 0; i < undo.size; i++) this.#changes.set(undo.numbers[i] as number, undo.values[i]);
  }

  /** Updates the keys, and returns their new values. If `update` returns undefined, the key is removed. */
  async multiUpdate<A>(
    keys: readonly Values[],
    additions: readonly A[],
    update: (stored: T | undefined, addition: A) => T,
  ): Promise<readonly T[]> {
    const checkKey = this.#options.durable?.checkKey;
    if (checkKey !== undefined) for (const key of keys) checkKey(key);
    return keys.map((key, index) => this.update(this.table.keys.add(toTableKey(key)), additions[index] as A, update));
  }

  /**
   * Like `multiUpdate`, for one key by its number in the table. The numbers are valid from `beginCommit` to `commit`.
   */
  update<A>(number: number, addition: A, update: (stored: T | undefined, addition: A) => T): T {
    const changes = this.#changes;
    const index = changes.indexOf(number);
    const value = update(copyValue(index < 0 ? this.table.at(number) : changes.values[index]), addition);
    changes.set(number, copyValue(value));
    return value;
  }

  async commit(txid: number): Promise<void> {
    await this.#options.opened?.beforeChange();
    await this.#write(txid);
    this.#apply(txid);
  }

  /** Commits a batch without tuples, to undo any earlier attempt and to record that no transaction is missing. */
  async commitEmpty(txid: number): Promise<void> {
    await this.beginCommit(txid);
    await this.commit(txid);
  }

  async close(): Promise<void> {
    await this.#options.durable?.close();
  }

  /**
   * Finalizes the last batch, which can no longer be replayed, and makes `txid` the last batch, with no changes yet.
   */
  async #settle(txid: number): Promise<void> {
    const { table } = this;
    const undo = this.#undo;
    if (!this.#isLastLogged) {
      for (const number of undo.numbers.slice(0, undo.size)) this.#changes.set(number, table.at(number));
      await this.#write(undo.txid);
      this.#changes.clear();
    }
    undo.txid = txid;
    undo.size = 0;
    const { durable } = this.#options;
    if (durable === undefined) table.compact();
    else durable.log.settle();
  }

  async #write(txid: number): Promise<void> {
    try {
      this.#isLastLogged = false;
      await this.#options.durable?.log.write(txid, this.#changes);
      this.#isLastLogged = true;
    } catch (error) {
      throw toWriteFailure(this.#options.name, error);
    }
  }

  /** Applies the changes, and saves the old values for an undo. Values saved by an earlier attempt are kept. */
  #apply(txid: number): void {
    const { size, numbers } = this.#changes;
    const undo = this.#undo;
    for (let i = undo.size; i < size; i++) {
      undo.numbers[i] = numbers[i] as number;
      undo.values[i] = this.table.at(numbers[i] as number);
    }
    undo.txid = txid;
    undo.size = size;
    this.table.apply(this.#changes);
  }
}

function* listValues<T>(table: ValueTable<T>): Iterable<readonly [Values, T]> {
  for (let number = 0; number < table.keys.size; number++) {
    const value = table.at(number);
    if (value !== undefined) yield [fromTableKey(table.keys.getKey(number)), value];
  }
}

/** Formats a key for display. A single string is shown as is, and a long id as its digits. */
function formatKey(key: Values): string {
  if (key.length !== 1) return encodeKey(key);
  if (typeof key[0] === "string") return key[0];
  return typeof key[0] === "bigint" ? writeJson(key) : encodeKey(key);
}
