/**
 * Bounds the unfinished requests of all of a server's connections together.
 * Above the bound, one connection at a time may finish its request; the others are read again when there is room.
 */
export class RequestBufferBudget<C extends { resume(): void }> {
  readonly #max: number;
  readonly #starved = new Set<C>();
  readonly #held = new Map<C, number>();
  /** The one connection that may keep reading while the budget is exceeded. */
  #favoured: C | null = null;
  #bytes = 0;

  constructor(max: number) {
    this.#max = max;
  }

  /** Records that `connection` now buffers `bytes` of incomplete requests. */
  update(connection: C, bytes: number): void {
    const more = bytes - (this.#held.get(connection) ?? 0);
    this.#bytes += more;
    if (bytes > 0) this.#held.set(connection, bytes);
    else this.#held.delete(connection);
    if (bytes === 0 && this.#favoured === connection) this.#favoured = null;
    if (more < 0) this.resumeSoon();
  }

  mayFinish(connection: C): boolean {
    if (this.#bytes <= this.#max) return true;
    this.#favoured ??= connection;
    return this.#favoured === connection;
  }

  /** The connection that buffers the most bytes, or null if the budget is not exceeded. */
  get largestConnection(): C | null {
    if (this.#bytes <= this.#max) return null;
    return [...this.#held].reduce((a, b) => (b[1] > a[1] ? b : a))[0];
  }

  /** Gives up the connection's priority while it waits for something else, so that another connection can read. */
  yieldPriority(connection: C): void {
    if (this.#favoured !== connection) return;
    this.#favoured = null;
    this.resumeSoon();
  }

  /** Calls `resume` once there is more room. */
  resumeLater(connection: C): void {
    this.#starved.add(connection);
  }

  forget(connection: C): void {
    this.#starved.delete(connection);
  }

  /** Resumes the waiting connections if there is room. */
  resumeSoon(): void {
    if (this.#starved.size === 0) return;
    const starved = [...this.#starved];
    this.#starved.clear();
    queueMicrotask(() => {
      for (const connection of starved) connection.resume();
    });
  }
}
