/** The interfaces through which a state exposes its entries for results, and its size for memory monitoring. */

/**
 * The entries of a large state, read in place. A reader iterates over the values once and formats only the keys that it
 * keeps, so finding the top entries needs no copy of the state.
 */
export interface PublishedEntries<Handle = unknown> {
  /** Calls `visit` once for each entry. A handle is any cheap identifier of the entry, such as its index in a table. */
  forEach(visit: (value: unknown, handle: Handle) => void): void;
  /**
   * Returns an entry's key as the results show it. It is called during `forEach` or right after it,
   * before the state can change.
   */
  formatKey(handle: Handle): string;
}

/** A state that a task keeps in memory. A worker that runs out of memory names the largest one. */
export interface RegisteredState {
  /** The user's name for the state, or null if it is identified by its component. */
  readonly name: string | null;
  /**
   * Returns the number of keys in memory. It is called several times a second near a limit, so it must not iterate over
   * the keys.
   */
  countKeys(): number;
}
