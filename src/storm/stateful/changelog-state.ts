/**
 * The state of a stateful bolt, saved as a changelog. `prepare` writes the checkpoint's changes as the log's open
 * transaction, `commit` makes that final, and `rollback` drops it. Their cost depends on the number of changes, not on
 * the size of the state.
 */
import { readTaggedJson } from "../../platform/base/index.ts";
import { fromMapKey, type MapKey, toMapKey } from "../topology/index.ts";
import { Changelog } from "./changelog/changelog.ts";
import type { KeyTable } from "./changelog/key-table.ts";
import type { LogPlace } from "./changelog/stored-log.ts";
import { Changes, ValueTable } from "./changelog/value-table.ts";
import type { CheckpointedState, StateKey } from "./key-value-state.ts";
import { serializeValue } from "./state-serializer.ts";

/** A value as stored in the table. An object is serialized and wrapped in a list, because user code may mutate it. */
type SavedValue = string | number | bigint | boolean | null | readonly [text: string];

/** The bits that say why a key has a live value. `known`: user code has used it, and must get the same object again. */
const marks = { known: 1, changed: 2, prepared: 4 } as const;

export class ChangelogState<V> implements CheckpointedState<V> {
  /** Has the committed values, and the numbers of all keys. */
  readonly #table: ValueTable<SavedValue>;
  readonly #log: Changelog<SavedValue>;
  /** The changes of the log's open transaction. */
  readonly #open = new Changes<SavedValue>();
  /** By key number. A live value counts only if its key has a mark, and undefined means that the key was deleted. */
  #live: (V | undefined)[] = [];
  #marks: number[] = [];
  /** The numbers of the keys with these marks. */
  #changed: number[] = [];
  #prepared: number[] = [];
  #size = 0;
  /** The key that was found last, and its number. A `put` usually follows a `get` of the same key. */
  #lastKey: MapKey | null = null;
  #lastNumber = -1;

  /**
   * Loads the log, including a checkpoint that an earlier worker prepared but did not commit. `seed`: see `KeyTable`.
   */
  static async open<V>(place: LogPlace, seed: number): Promise<ChangelogState<V>> {
    const state = new ChangelogState<V>(place, seed);
    await state.#log.load(state.#open);
    state.#size = state.#table.size;
    return state;
  }

  private constructor(place: LogPlace, seed: number) {
    this.#table = new ValueTable(seed);
    this.#log = new Changelog(place, this.#table);
  }

  get size(): number {
    return this.#size;
  }

  get(key: StateKey): V | undefined;
  get(key: StateKey, otherwise: V): V;
  get(key: StateKey, otherwise?: V): V | undefined {
    return this.#read(this.#find(toMapKey(key))) ?? otherwise;
  }

  put(key: StateKey, value: V): void {
    // Throws the same error for undefined as a row-based state does.
    if (value === undefined) serializeValue(value);
    const mapKey = toMapKey(key);
    if (mapKey !== this.#lastKey || this.#lastNumber < 0) this.#lastNumber = this.#table.keys.add(mapKey);
    this.#lastKey = mapKey;
    if (this.#read(this.#lastNumber) === undefined) this.#size++;
    this.#change(this.#lastNumber, value);
  }

  delete(key: StateKey): V | undefined {
    const number = this.#find(toMapKey(key));
    const value = this.#read(number);
    if (value === undefined) return undefined;
    this.#size--;
    this.#change(number, undefined);
    return value;
  }

  /** Reads by key, because a checkpoint may renumber the keys while a savepoint is iterating. */
  *[Symbol.iterator](): Iterator<readonly [StateKey, V]> {
    const { keys } = this.#table;
    for (let number = 0; number < keys.size; number++) {
      const mapKey = keys.getKey(number);
      const value = this.#read(keys === this.#table.keys ? number : this.#find(mapKey));
      if (value !== undefined) yield [fromMapKey(mapKey) as StateKey, value];
    }
  }

  /** A no-op, because the table already contains the last committed state. */
  async load(): Promise<void> {}

  async prepare(txid: number): Promise<void> {
    if (this.#changed.length === 0 && this.#prepared.length === 0 && this.#log.txid === null) return;
    for (const number of this.#changed) {
      if (((this.#marks[number] as number) & marks.prepared) === 0) this.#prepared.push(number);
      this.#marks[number] = marks.known | marks.prepared;
    }
    this.#changed = [];
    this.#open.clear();
    for (const number of this.#prepared) this.#open.set(number, toSavedValue(this.#live[number]));
    await this.#log.write(txid, this.#open);
  }

  async commit(txid: number): Promise<void> {
    if (this.#log.txid === txid) {
      const { keys } = this.#table;
      this.#table.apply(this.#open);
      // An earlier worker has prepared these changes.
      if (this.#prepared.length === 0 && this.#open.size > 0) this.#forgetUncommitted();
      for (const number of this.#prepared) this.#marks[number] = (this.#marks[number] as number) & ~marks.prepared;
      this.#prepared = [];
      this.#open.clear();
      this.#log.settle();
      if (this.#table.keys !== keys) this.#renumber(keys);
    }
    await this.#log.flush();
  }

  async rollback(): Promise<void> {
    this.#forgetUncommitted();
    this.#open.clear();
    this.#log.discard();
    await this.#log.flush();
  }

  /** Returns the key's number, or -1. */
  #find(mapKey: MapKey): number {
    this.#lastKey = mapKey;
    this.#lastNumber = this.#table.keys.find(mapKey);
    return this.#lastNumber;
  }

  #read(number: number): V | undefined {
    if (number < 0) return undefined;
    if (number < this.#marks.length && this.#marks[number] !== 0) return this.#live[number];
    const saved = this.#table.at(number);
    if (!Array.isArray(saved)) return saved as V | undefined;
    this.#setLive(number, readTaggedJson(saved[0] as string) as V, marks.known);
    return this.#live[number];
  }

  #change(number: number, value: V | undefined): void {
    const before = number < this.#marks.length ? (this.#marks[number] as number) : 0;
    if ((before & marks.changed) === 0) this.#changed.push(number);
    this.#setLive(number, value, before | marks.changed);
  }

  #setLive(number: number, value: V | undefined, mark: number): void {
    while (this.#marks.length <= number) {
      this.#marks.push(0);
      this.#live.push(undefined);
    }
    this.#marks[number] = mark;
    this.#live[number] = value;
  }

  /** Moves the live values to the numbers that their keys have after a compaction. Nothing may be prepared. */
  #renumber(before: KeyTable): void {
    const live = this.#live;
    const marked = this.#marks;
    this.#forgetLive();
    for (const [number, mark] of marked.entries()) {
      const value = live[number];
      const isChanged = (mark & marks.changed) !== 0;
      if (!isChanged && value === undefined) continue;
      const now = this.#table.keys.add(before.getKey(number));
      if (isChanged) this.#change(now, value);
      else this.#setLive(now, value, mark);
    }
  }

  /** Known objects are dropped too, because user code may have mutated them. */
  #forgetUncommitted(): void {
    this.#forgetLive();
    this.#size = this.#table.size;
  }

  #forgetLive(): void {
    this.#live = [];
    this.#marks = [];
    this.#changed = [];
    this.#prepared = [];
    this.#lastKey = null;
  }
}

/** Throws SL-STATEFUL-VALUE. */
function toSavedValue(value: unknown): SavedValue | undefined {
  const isObject =
    typeof value === "function" || typeof value === "symbol" || (typeof value === "object" && value !== null);
  return isObject ? [serializeValue(value)] : (value as SavedValue | undefined);
}
