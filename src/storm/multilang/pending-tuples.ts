/** Tracks the tuples that a bolt's process has received but neither acked nor failed. */
import type { Tuple } from "../topology/index.ts";

/** The limit on pending tuples. It keeps a process busy, whereas thousands slow Storm's Node adapter down tenfold. */
const givenMax = 400;

export class PendingTuples {
  readonly #requestSync: () => void;
  readonly #tuples = new Map<string, Tuple>();
  #max = givenMax;
  #capacityWaiter: PromiseWithResolvers<void> | null = null;

  /** `ask` requests confirmation that the process has read all input. Call `hasRead` when the confirmation arrives. */
  constructor(ask: () => void) {
    this.#requestSync = ask;
  }

  /** Null if there is room for another tuple. Otherwise resolves when there is. */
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

  /**
   * Allows more tuples, because the process has read all pending tuples and is buffering them, for example in a join.
   */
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
