/** Orders tuples by event time. Each is buffered until the watermark has passed its time. This code is pure. */

export interface Timed<T> {
  readonly item: T;
  readonly atMs: number;
}

export class EventTime<T> {
  #ahead: Timed<T>[] = [];
  #markMs = Number.NEGATIVE_INFINITY;

  /** The watermark: a tuple with an earlier time is late. */
  get markMs(): number {
    return this.#markMs;
  }

  get size(): number {
    return this.#ahead.length;
  }

  get items(): readonly T[] {
    return this.#ahead.map(({ item }) => item);
  }

  get times(): readonly number[] {
    return this.#ahead.map(({ atMs }) => atMs);
  }

  /** Returns false when the tuple is late. */
  add(item: T, atMs: number): boolean {
    if (atMs < this.#markMs) return false;
    this.#ahead.push({ item, atMs });
    return true;
  }

  /** Moves the watermark, unless it is there already. Returns the tuples that it has passed. */
  advance(markMs: number): readonly Timed<T>[] {
    if (markMs <= this.#markMs) return [];
    this.#markMs = markMs;
    const passed = this.#ahead.filter(({ atMs }) => atMs < markMs);
    this.#ahead = this.#ahead.filter(({ atMs }) => atMs >= markMs);
    // The sort is stable, so tuples with equal timestamps stay in arrival order.
    return passed.sort((a, b) => a.atMs - b.atMs);
  }

  /** Ends the stream: returns all tuples that are left. */
  finish(): readonly Timed<T>[] {
    const last = this.#ahead.reduce((latest, { atMs }) => Math.max(latest, atMs), this.#markMs);
    const passed = this.advance(last);
    // A tuple with exactly the watermark's time waits for others of the same time.
    const rest = this.#ahead;
    this.#ahead = [];
    return [...passed, ...rest];
  }
}
