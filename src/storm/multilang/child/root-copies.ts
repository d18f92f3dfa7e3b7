/**
 * A spout that chooses the tasks itself emits a tuple once for each of them, and Storm tracks each emit alone.
 * The spout hears of its tuple once: when all copies are acked, or when the first one fails.
 */
export class RootCopies {
  readonly #pending = new Map<number, { left: number; hasFailed: boolean }>();

  add(id: number, count: number): void {
    if (count > 1) this.#pending.set(id, { left: count, hasFailed: false });
  }

  /** Takes the worker's answer for one copy. Returns whether the spout gets it. */
  settle(id: number, outcome: "ack" | "fail"): boolean {
    const copies = this.#pending.get(id);
    if (copies === undefined) return true;
    copies.left--;
    if (copies.left === 0) this.#pending.delete(id);
    if (copies.hasFailed) return false;
    copies.hasFailed = outcome === "fail";
    return copies.hasFailed || copies.left === 0;
  }
}
