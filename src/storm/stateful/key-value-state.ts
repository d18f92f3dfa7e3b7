/** The state of a stateful bolt. Source: KeyValueState of Storm 2.8. */

/**
 * The key of a state: anything that a tuple can carry. Keys are equal by value, so `["north", "tea"]` finds what
 * another such list has put. An instance of a class is refused with SL-KEY-VALUE.
 */
export type StateKey = string | number | bigint | boolean | null | object;

/**
 * Keeps values by key, in the worker's memory. Each checkpoint saves what was put and deleted since the last one.
 * After you change something inside a value, put the value again. A value may be anything that a tuple can carry:
 * texts, numbers, lists, plain objects, `Map`, `Set`, `Date`, bytes. A loop over the state gives copies of the keys.
 * In them, a `bigint` within ±2⁵³ is a number, and a `Map` whose keys are strings is a plain object.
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
  /** Returns the removed value. */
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
  /** Loads what was committed last. */
  load(): Promise<void>;
  /** Saves the changes for `commit`. Throws SL-STATEFUL-VALUE. */
  prepare(txid: number): Promise<void>;
  /** Commits what this worker or an earlier one has prepared. A second call changes nothing. */
  commit(txid: number): Promise<void>;
  /** Goes back to the last commit. */
  rollback(): Promise<void>;
}
