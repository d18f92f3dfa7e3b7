/**
 * The state of a stateful bolt, saved as a changelog. `prepare` writes the checkpoint's changes as the log's open
 * transaction, `commit` makes that final, and `rollback` drops it. Their cost depends on the number of changes, not on
 * the size of the state.
 */
import { readTaggedJson } from "../../platform/base/index.ts";
import { fromMapKey, type MapKey, toMapKey } from "../topology/index.ts";
import { Changelog } from "./changelog/changelog.ts";
import type { LogPlace } from "./changelog/stored-log.ts";
import { Changes, ValueTable } from "./changelog/value-table.ts";
import type { CheckpointedState, StateKey } from "./key-value-state.ts";
import { serializeValue } from "./state-serializer.ts";

/** A value as stored in the table. An object is serialized and wrapped in a list, because user code may mutate it. */
type SavedValue = string | number | bigint | boolean | null | readonly [text: string];

/** A value that is not committed. Undefined means that the key was deleted. */
type Cell<V> = { value: V | undefined };
type Uncommitted<V> = Map<MapKey, Cell<V>>;

export class ChangelogState<V> implements CheckpointedState<V> {
  readonly #table: ValueTable<SavedValue>;
  readonly #log: Changelog<SavedValue>;
  /** The changes of the log's open transaction. */
  readonly #open = new Changes<SavedValue>();
  /** The changes since the last `prepare`. `#prepared` holds those that are prepared but not committed. */
  #changed: Uncommitted<V> = new Map();
  #prepared: Uncommitted<V> = new Map();
  /** Caches the committed objects that were returned to user code, so that each `get` returns the same object. */
  #objects = new Map<MapKey, V>();
  #size = 0;
  /** The last lookup, and its entry in `#changed`. A `put` usually follows a `get` of the same key. */
  #lastKey: MapKey | null = null;
  #lastValue: V | undefined;
  #lastCell: Cell<V> | undefined;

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
    return this.#find(toMapKey(key)) ?? otherwise;
  }

  put(key: StateKey, value: V): void {
    // Throws the same error for undefined as a row-based state does.
    if (value === undefined) serializeValue(value);
    const mapKey = toMapKey(key);
    if ((mapKey === this.#lastKey ? this.#lastValue : this.#find(mapKey)) === undefined) this.#size++;
    this.#change(mapKey, value);
  }

  delete(key: StateKey): V | undefined {
    const mapKey = toMapKey(key);
    const value = this.#find(mapKey);
    if (value === undefined) return undefined;
    this.#size--;
    this.#change(mapKey, undefined);
    return value;
  }

  *[Symbol.iterator](): Iterator<readonly [StateKey, V]> {
    for (const mapKey of this.#listKeys()) {
      const value = this.#find(mapKey);
      if (value !== undefined) yield [fromMapKey(mapKey) as StateKey, value];
    }
  }

  /** A no-op, because the table already contains the last committed state. */
  async load(): Promise<void> {}

  async prepare(txid: number): Promise<void> {
    if (this.#changed.size === 0 && this.#prepared.size === 0 && this.#log.txid === null) return;
    if (this.#prepared.size === 0) this.#prepared = this.#changed;
    else for (const [mapKey, cell] of this.#changed) this.#prepared.set(mapKey, cell);
    this.#changed = new Map();
    this.#lastKey = null;
    this.#open.clear();
    for (const [mapKey, { value }] of this.#prepared) this.#open.set(this.#table.keys.add(mapKey), toSavedValue(value));
    await this.#log.write(txid, this.#open);
  }

  async commit(txid: number): Promise<void> {
    if (this.#log.txid === txid) {
      const isOwn = this.#prepared.size > 0;
      this.#table.apply(this.#open);
      if (isOwn) this.#keepObjects();
      else if (this.#open.size > 0) this.#forgetUncommitted();
      this.#open.clear();
      this.#log.settle();
    }
    await this.#log.flush();
  }

  async rollback(): Promise<void> {
    this.#forgetUncommitted();
    this.#open.clear();
    this.#log.discard();
    await this.#log.flush();
  }

  #find(mapKey: MapKey): V | undefined {
    this.#lastKey = mapKey;
    this.#lastCell = this.#changed.get(mapKey);
    const cell = this.#lastCell ?? (this.#prepared.size > 0 ? this.#prepared.get(mapKey) : undefined);
    this.#lastValue = cell === undefined ? this.#findCommitted(mapKey) : cell.value;
    return this.#lastValue;
  }

  /** `mapKey` must be the key of the last lookup. */
  #change(mapKey: MapKey, value: V | undefined): void {
    if (this.#lastCell === undefined) this.#changed.set(mapKey, { value });
    else this.#lastCell.value = value;
    this.#lastKey = null;
  }

  #findCommitted(mapKey: MapKey): V | undefined {
    const saved = this.#table.get(mapKey);
    if (!Array.isArray(saved)) return saved as V | undefined;
    const known = this.#objects.get(mapKey) ?? (readTaggedJson(saved[0] as string) as V);
    this.#objects.set(mapKey, known);
    return known;
  }

  /** Lists each key that may have a value, without duplicates. Prepared keys are already in the table. */
  *#listKeys(): Iterable<MapKey> {
    const { keys } = this.#table;
    for (let number = 0; number < keys.size; number++) yield keys.getKey(number);
    for (const mapKey of this.#changed.keys()) if (keys.find(mapKey) < 0) yield mapKey;
  }

  #keepObjects(): void {
    for (const [mapKey, { value }] of this.#prepared) {
      if (typeof value === "object" && value !== null) this.#objects.set(mapKey, value);
      else if (this.#objects.size > 0) this.#objects.delete(mapKey);
    }
    this.#prepared = new Map();
  }

  /** Drops the uncommitted changes. Cached objects are dropped too, because user code may have mutated them. */
  #forgetUncommitted(): void {
    this.#changed = new Map();
    this.#prepared = new Map();
    this.#objects = new Map();
    this.#lastKey = null;
    this.#size = this.#table.size;
  }
}

/** Throws SL-STATEFUL-VALUE. */
function toSavedValue(value: unknown): SavedValue | undefined {
  const isObject =
    typeof value === "function" || typeof value === "symbol" || (typeof value === "object" && value !== null);
  return isObject ? [serializeValue(value)] : (value as SavedValue | undefined);
}
