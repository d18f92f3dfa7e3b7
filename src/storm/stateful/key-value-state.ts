/** The state of a stateful bolt. Source: KeyValueState of Storm 2.8. */

/**
 * The key of a state: anything that a tuple can carry. Keys are compared by value, so any two `["north", "tea"]` lists
 * are the same key. An instance of a class is refused with SL-KEY-VALUE.
 */
export type StateKey = string | number | bigint | boolean | null | object;

/**
 * Keeps values by key, in the worker's memory. Each checkpoint saves what was put and deleted since the last one. After
 * you change something inside a value, put the value again. A value may be anything that a tuple can carry: strings,
 * numbers, lists, plain objects, `Map`, `Set`, `Date`, bytes. Iterating over the state yields copies of the keys. In
 * them, a `bigint` within ±2⁵³ is a number, and a `Map` whose keys are strings is a plain object.
 */
export interface KeyValueState<K extends StateKey, V> extends Iterable<readonly [K, V]> {
  /** Returns the value of a key, or undefined if it has none. */
  get(key: K): V | undefined;
  /** Returns the value of a key, or `otherwise` if it has none. */
  get(key: K, otherwise: V): V;
  /**
   * Sets the value of a key. The next checkpoint saves it.
   *
   * @example
   * const addWord = (counts: KeyValueState<string, number>, word: string) => counts.put(word, counts.get(word, 0) + 1);
   */
  put(key: K, value: V): void;
  /** Deletes a key and returns its value. */
  delete(key: K): V | undefined;
  /** The number of keys. */
  readonly size: number;
}

/**
 * A state that checkpoints save. Each method throws the errors of its store.
 *
 * @internal
 */
export interface CheckpointedState<V> extends KeyValueState<StateKey, V> {
  /** Loads the last committed state. */
  load(): Promise<void>;
  /** Saves the changes for `commit`. Throws SL-STATEFUL-VALUE. */
  prepare(txid: number): Promise<void>;
  /** Commits the changes that this worker or an earlier one prepared. Idempotent. */
  commit(txid: number): Promise<void>;
  /** Reverts to the last commit. */
  rollback(): Promise<void>;
}
