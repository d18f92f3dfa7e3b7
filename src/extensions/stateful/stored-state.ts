/**
 * Saves a state's changes in two steps: `prepare` writes them where nobody reads them, `commit` makes them all count at once. A restarted
 * worker can still commit what was prepared. Source of the protocol: RedisKeyValueState of Storm 2.8.
 */
import type { KeyValueState, StateKey } from "./key-value-state.ts";
import { deserializeValue, serializeValue } from "./state-serializer.ts";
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
  #values = new Map<StateKey, V>();
  /** The keys that were changed since the last `prepare`. */
  #changed = new Set<StateKey>();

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
    return this.#values.get(key) ?? otherwise;
  }

  put(key: StateKey, value: V): void {
    this.#values.set(key, value);
    this.#changed.add(key);
  }

  delete(key: StateKey): V | undefined {
    const value = this.#values.get(key);
    if (this.#values.delete(key)) this.#changed.add(key);
    return value;
  }

  [Symbol.iterator](): Iterator<readonly [StateKey, V]> {
    return this.#values.entries();
  }

  /** Loads what was committed last. */
  async load(): Promise<void> {
    const texts = await this.#store.scan(this.#valuesAt);
    const entries = [...texts].map(([key, text]) => {
      return [JSON.parse(key.slice(this.#valuesAt.length)) as StateKey, deserializeValue(text) as V] as const;
    });
    this.#values = new Map(entries);
    this.#changed = new Set();
  }

  /** Saves the changes for `commit`. Throws SL-STATEFUL-VALUE. */
  async prepare(txid: number): Promise<void> {
    const changes = [...this.#changed].map((key): Change => {
      const at = `${this.#valuesAt}${JSON.stringify(key)}`;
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
