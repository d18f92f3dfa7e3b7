/**
 * Saves a state's changes in two phases: `prepare` writes them to a staging area, and `commit` applies them atomically.
 * A restarted worker can still commit prepared changes. Source of the protocol: RedisKeyValueState of Storm 2.8.
 */
import { readTaggedJson } from "../../platform/base/index.ts";
import { decodeKey, encodeKey, fromMapKey, type MapKey, toMapKey } from "../topology/index.ts";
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

export class StoredState<V> implements CheckpointedState<V> {
  readonly #store: StateStore;
  readonly #valuesAt: string;
  readonly #preparedAt: string;
  #values = new Map<MapKey, V>();
  /** The keys that were changed since the last `prepare`. */
  #changed = new Set<MapKey>();
  /** The keys whose objects were returned to user code since the last `prepare`, and may have been mutated in place. */
  #seen = new Set<MapKey>();
  /** The `#changed` and `#seen` sets of each `prepare` since the last commit. Null until the state is loaded. */
  #uncommitted: Set<MapKey>[] | null = null;

  /** `name` identifies the state within the store. */
  constructor(store: StateStore, name: string) {
    this.#store = store;
    this.#valuesAt = `${name}/value/`;
    this.#preparedAt = `${name}/prepared`;
  }

  get size(): number {
    return this.#values.size;
  }

  get(key: StateKey): V | undefined;
  get(key: StateKey, otherwise: V): V;
  get(key: StateKey, otherwise?: V): V | undefined {
    const mapKey = toMapKey(key);
    const value = this.#values.get(mapKey);
    if (typeof value === "object") this.#seen.add(mapKey);
    return value ?? otherwise;
  }

  put(key: StateKey, value: V): void {
    const mapKey = toMapKey(key);
    this.#values.set(mapKey, value);
    this.#changed.add(mapKey);
  }

  delete(key: StateKey): V | undefined {
    const mapKey = toMapKey(key);
    const value = this.#values.get(mapKey);
    if (this.#values.delete(mapKey)) this.#changed.add(mapKey);
    return value;
  }

  *[Symbol.iterator](): Iterator<readonly [StateKey, V]> {
    for (const [mapKey, value] of this.#values) {
      if (typeof value === "object") this.#seen.add(mapKey);
      yield [fromMapKey(mapKey) as StateKey, value];
    }
  }

  async load(): Promise<void> {
    const texts = await this.#store.scan(this.#valuesAt);
    this.#values = new Map();
    this.#forgetChanges();
    for (const [at, text] of texts) {
      const key = decodeKey(at.slice(this.#valuesAt.length));
      this.#values.set(toMapKey(key), readTaggedJson(text) as V);
    }
  }

  async prepare(txid: number): Promise<void> {
    const changes = [...this.#changed].map((key): Change => {
      return [this.#toStoreKey(key), this.#values.has(key) ? serializeValue(this.#values.get(key)) : null];
    });
    this.#uncommitted?.push(this.#changed, this.#seen);
    this.#changed = new Set();
    this.#seen = new Set();
    const prepared: Prepared = { txid, changes };
    await this.#store.write(new Map([[this.#preparedAt, JSON.stringify(prepared)]]));
  }

  async commit(txid: number): Promise<void> {
    // Read the changes back, because a task that has replaced this one may have committed them and later ones.
    const [text] = await this.#store.get([this.#preparedAt]);
    const prepared = text === undefined ? null : (JSON.parse(text) as Prepared);
    if (prepared?.txid !== txid) return;
    const changes = new Map<string, string | undefined>();
    for (const [key, value] of prepared.changes) changes.set(key, value ?? undefined);
    await this.#store.write(changes.set(this.#preparedAt, undefined));
    // Remove the two key sets that the last `prepare` added, because the commit covers only those changes.
    this.#uncommitted?.splice(-2);
  }

  /** Reads only the keys that may have changed since the last commit. */
  async rollback(): Promise<void> {
    await this.#store.write(new Map([[this.#preparedAt, undefined]]));
    if (this.#uncommitted === null) return this.load();
    const keys = [...this.#uncommitted, this.#changed, this.#seen].flatMap((set) => [...set]);
    for (let from = 0; from < keys.length; from += readKeysMax) {
      const part = keys.slice(from, from + readKeysMax);
      const texts = await this.#store.get(part.map((key) => this.#toStoreKey(key)));
      for (const [index, key] of part.entries()) {
        const text = texts[index];
        if (text === undefined) this.#values.delete(key);
        else this.#values.set(key, readTaggedJson(text) as V);
      }
    }
    this.#forgetChanges();
  }

  #forgetChanges(): void {
    this.#changed = new Set();
    this.#seen = new Set();
    this.#uncommitted = [];
  }

  #toStoreKey(key: MapKey): string {
    return `${this.#valuesAt}${encodeKey(fromMapKey(key))}`;
  }
}
