/**
 * Combines the acks for the copies of a spout tuple. A spout that does its own routing emits one copy per target task,
 * and Storm tracks each separately. The spout is notified once: when all copies are acked, or the first one fails.
 */
export class RootCopies {
  readonly #pending = new Map<number, { left: number; hasFailed: boolean }>();

  add(id: number, count: number): void {
    if (count > 1) this.#pending.set(id, { left: count, hasFailed: false });
  }

  /** Records the ack or fail of one copy. Returns true if the spout should be notified. */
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
