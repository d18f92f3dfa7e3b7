/**
 * Saves a state's changes in two steps: `prepare` writes them where nobody reads them, `commit` makes them all count at once. A restarted
 * worker can still commit what was prepared. Source of the protocol: RedisKeyValueState of Storm 2.8.
 */
import { readTaggedJson } from "../../platform/base/index.ts";
import { decodeKey, encodeKey, fromMapKey, type MapKey, toMapKey } from "../../storm/topology/index.ts";
import type { KeyValueState, StateKey } from "./key-value-state.ts";
import { serializeValue } from "./state-serializer.ts";
import type { StateStore } from "./state-store.ts";

/** A change under the store's key. Null: removed. */
type Change = readonly [key: string, text: string | null];

interface Prepared {
  readonly txid: number;
  readonly changes: readonly Change[];
}

export class StoredState<V> implements KeyValueState<StateKey, V> {
  readonly #store: StateStore;
  readonly #valuesAt: string;
  readonly #preparedAt: string;
  #values = new Map<MapKey, V>();
  /** The keys that were changed since the last `prepare`. */
  #changed = new Set<MapKey>();
  /** An older storm-lab saved an object's members unsorted. Such a key stays under the text that it has. */
  #oldTexts = new Map<MapKey, string>();

  /** `name`: the state's name among all in the store. */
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
    return this.#values.get(toMapKey(key)) ?? otherwise;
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
    for (const [mapKey, value] of this.#values) yield [fromMapKey(mapKey) as StateKey, value];
  }

  /** Loads what was committed last. */
  async load(): Promise<void> {
    const texts = await this.#store.scan(this.#valuesAt);
    this.#values = new Map();
    this.#changed = new Set();
    this.#oldTexts = new Map();
    for (const [at, text] of texts) {
      const keyText = at.slice(this.#valuesAt.length);
      const key = decodeKey(keyText);
      const mapKey = toMapKey(key);
      this.#values.set(mapKey, readTaggedJson(text) as V);
      if (typeof key === "object" && keyText !== encodeKey(key)) this.#oldTexts.set(mapKey, keyText);
    }
  }

  /** Saves the changes for `commit`. Throws SL-STATEFUL-VALUE. */
  async prepare(txid: number): Promise<void> {
    const changes = [...this.#changed].map((key): Change => {
      const at = `${this.#valuesAt}${this.#oldTexts.get(key) ?? encodeKey(fromMapKey(key))}`;
      return [at, this.#values.has(key) ? serializeValue(this.#values.get(key)) : null];
    });
    this.#changed = new Set();
    const prepared: Prepared = { txid, changes };
    await this.#store.write(new Map([[this.#preparedAt, JSON.stringify(prepared)]]));
  }

  /** Commits what this worker or an earlier one has prepared. A second call changes nothing. */
  async commit(txid: number): Promise<void> {
    const [text] = await this.#store.get([this.#preparedAt]);
    const prepared = text === undefined ? null : (JSON.parse(text) as Prepared);
    if (prepared?.txid !== txid) return;
    const changes = prepared.changes.map(([key, value]) => [key, value ?? undefined] as const);
    await this.#store.write(new Map([...changes, [this.#preparedAt, undefined]]));
  }

  /** Goes back to the last commit. */
  async rollback(): Promise<void> {
    await this.#store.write(new Map([[this.#preparedAt, undefined]]));
    await this.load();
  }
}
