/**
 * Saves a state's changes in two phases: `prepare` writes them to a staging area, and `commit` applies them atomically.
 * A restarted worker can still commit prepared changes. Source of the protocol: RedisKeyValueState of Storm 2.8.
 */
import { readTaggedJson } from "../../platform/base/index.ts";
import { decodeKey, encodeKey, fromMapKey, type MapKey, toMapKey } from "../topology/index.ts";
import { ValueTable } from "./changelog/value-table.ts";
import type { CheckpointedState, StateKey } from "./key-value-state.ts";
import { serializeValue } from "./state-serializer.ts";
import type { StateStore } from "./state-store.ts";

/** A rollback reads this many keys at a time. */
const readKeysMax = 10_000;

/** A store key and its new value. A null value deletes the key. */
type Change = readonly [key: string, text: string | null];

interface Prepared {
  readonly txid: number;
  readonly changes: readonly Change[];
}

/**
 * What has happened to a key since the last `prepare`. `seen`: its object was returned to user code, and may have been
 * mutated in place.
 */
const marks = { none: 0, seen: 1, changed: 2 } as const;

export class StoredState<V> implements CheckpointedState<V> {
  readonly #store: StateStore;
  readonly #valuesAt: string;
  readonly #preparedAt: string;
  readonly #table: ValueTable<V>;
  /** The mark of each key, by its number in the table. */
  #marks: number[] = [];
  /** The numbers of the keys that have a mark. */
  #marked: number[] = [];
  /** The store key of each key, by its number. It is made at first use. */
  #storeKeys: (string | undefined)[] = [];
  /** The key that was found last, and its number. A `put` usually follows a `get` of the same key. */
  #lastKey: MapKey | null = null;
  #lastNumber = -1;
  /** For each `prepare` since the last commit, the store keys that were marked. Null until the state is loaded. */
  #uncommitted: string[][] | null = null;
  /** What the last `prepare` has written, so that `commit` need not parse it. */
  #written: { readonly text: string; readonly prepared: Prepared } | null = null;

  /** `name` identifies the state within the store. `seed`: see `KeyTable`. */
  constructor(store: StateStore, name: string, seed: number) {
    this.#store = store;
    this.#valuesAt = `${name}/value/`;
    this.#preparedAt = `${name}/prepared`;
    this.#table = new ValueTable(seed);
  }

  get size(): number {
    return this.#table.size;
  }

  get(key: StateKey): V | undefined;
  get(key: StateKey, otherwise: V): V;
  get(key: StateKey, otherwise?: V): V | undefined {
    return this.#read(toMapKey(key)) ?? otherwise;
  }

  put(key: StateKey, value: V): void {
    // Throws SL-STATEFUL-VALUE. The table would take undefined for a deletion.
    if (value === undefined) serializeValue(value);
    const number = this.#add(toMapKey(key));
    this.#table.set(number, value);
    this.#mark(number, marks.changed);
  }

  delete(key: StateKey): V | undefined {
    const number = this.#table.keys.find(toMapKey(key));
    const value = number < 0 ? undefined : this.#table.at(number);
    if (value === undefined) return undefined;
    this.#table.set(number, undefined);
    this.#mark(number, marks.changed);
    return value;
  }

  /** Reads by key, because a checkpoint may renumber the keys while a savepoint is iterating. */
  *[Symbol.iterator](): Iterator<readonly [StateKey, V]> {
    const { keys } = this.#table;
    for (let number = 0; number < keys.size; number++) {
      const mapKey = keys.getKey(number);
      const value = this.#read(mapKey);
      if (value !== undefined) yield [fromMapKey(mapKey) as StateKey, value];
    }
  }

  async load(): Promise<void> {
    const texts = await this.#store.scan(this.#valuesAt);
    this.#table.clear();
    this.#forgetNumbers();
    this.#uncommitted = [];
    for (const [at, text] of texts) this.#restore(at, text);
  }

  async prepare(txid: number): Promise<void> {
    const changes: Change[] = [];
    for (const number of this.#marked) {
      if (this.#marks[number] !== marks.changed) continue;
      const value = this.#table.at(number);
      changes.push([this.#getStoreKey(number), value === undefined ? null : serializeValue(value)]);
    }
    const marked = this.#takeMarked();
    this.#uncommitted?.push(marked);
    if (this.#table.compact()) this.#forgetNumbers();
    const prepared: Prepared = { txid, changes };
    this.#written = { text: JSON.stringify(prepared), prepared };
    await this.#store.write(new Map([[this.#preparedAt, this.#written.text]]));
  }

  async commit(txid: number): Promise<void> {
    const written = this.#written;
    this.#written = null;
    // Read the changes back, because a task that has replaced this one may have committed them and later ones.
    const [text] = await this.#store.get([this.#preparedAt]);
    if (text === undefined) return;
    const prepared = text === written?.text ? written.prepared : (JSON.parse(text) as Prepared);
    if (prepared.txid !== txid) return;
    const changes = new Map<string, string | undefined>();
    for (const [key, value] of prepared.changes) changes.set(key, value ?? undefined);
    await this.#store.write(changes.set(this.#preparedAt, undefined));
    // The commit covers only the changes of the last `prepare`.
    this.#uncommitted?.pop();
  }

  /** Reads only the keys that may have changed since the last commit. */
  async rollback(): Promise<void> {
    await this.#store.write(new Map([[this.#preparedAt, undefined]]));
    if (this.#uncommitted === null) return this.load();
    this.#uncommitted.push(this.#takeMarked());
    const keys = this.#uncommitted.flat();
    for (let from = 0; from < keys.length; from += readKeysMax) {
      const part = keys.slice(from, from + readKeysMax);
      const texts = await this.#store.get(part);
      for (const [index, at] of part.entries()) this.#restore(at, texts[index]);
    }
    this.#uncommitted = [];
  }

  #read(mapKey: MapKey): V | undefined {
    const number = this.#table.keys.find(mapKey);
    if (number < 0) return undefined;
    this.#lastKey = mapKey;
    this.#lastNumber = number;
    const value = this.#table.at(number);
    if (typeof value === "object") this.#mark(number, marks.seen);
    return value;
  }

  /** Returns the key's number. */
  #add(mapKey: MapKey): number {
    return mapKey === this.#lastKey ? this.#lastNumber : this.#table.keys.add(mapKey);
  }

  #restore(storeKey: string, text: string | undefined): void {
    const number = this.#add(toMapKey(decodeKey(storeKey.slice(this.#valuesAt.length))));
    this.#table.set(number, text === undefined ? undefined : (readTaggedJson(text) as V));
  }

  #mark(number: number, mark: number): void {
    while (this.#marks.length <= number) this.#marks.push(marks.none);
    const before = this.#marks[number] as number;
    if (before === marks.none) this.#marked.push(number);
    if (before < mark) this.#marks[number] = mark;
  }

  /** Removes all marks, and returns the store keys that had one. */
  #takeMarked(): string[] {
    const numbers = this.#marked.splice(0);
    for (const number of numbers) this.#marks[number] = marks.none;
    return numbers.map((number) => this.#getStoreKey(number));
  }

  #forgetNumbers(): void {
    this.#marks = [];
    this.#marked = [];
    this.#storeKeys = [];
    this.#lastKey = null;
  }

  #getStoreKey(number: number): string {
    while (this.#storeKeys.length <= number) this.#storeKeys.push(undefined);
    this.#storeKeys[number] ??= `${this.#valuesAt}${encodeKey(fromMapKey(this.#table.keys.getKey(number)))}`;
    return this.#storeKeys[number];
  }
}
