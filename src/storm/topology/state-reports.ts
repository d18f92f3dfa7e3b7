/** What a state tells its task about itself: its entries for the results, and its size for the watch on memory. */

/**
 * The entries of a large state, which are read in place. A reader goes over the values once, and asks for the keys of
 * only those entries that it keeps. So the largest entries of a million cost no copy, and no text for each key.
 */
export interface PublishedEntries<Handle = unknown> {
  /** Calls `visit` once for each entry. A handle is whatever names the entry cheaply, such as its index in a table. */
  forEach(visit: (value: unknown, handle: Handle) => void): void;
  /**
   * Returns an entry's key as the results show it. It is called during `forEach` or right after it,
   * before the state can change.
   */
  formatKey(handle: Handle): string;
}

/** A state that a task keeps in memory. A worker that runs out of memory names the largest one. */
export interface RegisteredState {
  /** The name that the user gave to the state. Null means that it has none, and goes by its component. */
  readonly name: string | null;
  /**
   * Returns the number of keys in memory. It is called several times a second near a limit,
   * so it must not go over the keys.
   */
  countKeys(): number;
}
