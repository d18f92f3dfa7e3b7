/** Tracks the tuples that a bolt's process has got but neither acked nor failed. */
import type { Tuple } from "../topology/index.ts";

/**
 * This many open tuples keep a process at full speed.
 * With thousands, Storm's adapter for Node makes long lists and becomes ten times slower.
 */
const givenMax = 400;

export class PendingTuples {
  readonly #requestSync: () => void;
  readonly #tuples = new Map<string, Tuple>();
  #max = givenMax;
  #capacityWaiter: PromiseWithResolvers<void> | null = null;

  /** `ask`: asks the process to confirm that it has read everything so far; then call `hasRead`. */
  constructor(ask: () => void) {
    this.#requestSync = ask;
  }

  /** Null means that there is room for another tuple. Otherwise resolves when there is. */
  get whenNotFull(): Promise<void> | null {
    if (this.#capacityWaiter === null && this.#tuples.size >= this.#max) {
      this.#capacityWaiter = Promise.withResolvers();
      this.#requestSync();
    }
    return this.#capacityWaiter?.promise ?? null;
  }

  add(id: string, tuple: Tuple): void {
    this.#tuples.set(id, tuple);
  }

  get(id: string): Tuple | undefined {
    return this.#tuples.get(id);
  }

  delete(id: string): void {
    this.#tuples.delete(id);
    if (this.#tuples.size > givenMax / 2) return;
    this.#max = givenMax;
    this.#releaseWaiter();
  }

  /** The process has read all of these tuples and keeps them, for instance to join them, so it needs more. */
  hasRead(): void {
    if (this.#capacityWaiter === null) return;
    this.#max = 2 * this.#tuples.size;
    this.#releaseWaiter();
  }

  #releaseWaiter(): void {
    this.#capacityWaiter?.resolve();
    this.#capacityWaiter = null;
  }
}
