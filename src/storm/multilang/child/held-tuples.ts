/**
 * Sends exactly one ack or fail for each tuple, even if the bolt calls them never or repeatedly. Storm's worker holds
 * each tuple until it receives an ack or fail, and rejects a second one (docs/design/multilang.md).
 */
import type { ChildMessage } from "../../../platform/wire/multilang/index.ts";
import type { ChildTuple } from "./child-outputs.ts";

/**
 * Storm's acker forgets a tree after at most three message timeouts.
 * With four buckets, a tuple stays at least that long.
 */
const bucketCount = 4;

export class HeldTuples {
  readonly #send: (message: ChildMessage) => void;
  readonly #untracked = new Set<ChildTuple>();
  /** The tuples that may belong to a tree. The newest bucket is the first. */
  readonly #buckets = Array.from({ length: bucketCount }, () => new Set<ChildTuple>());
  /**
   * Tuples whose acks are held back, so that a later second ack or fail can still take effect. Only tuples with
   * children are held back, because their acks alone cannot complete a tree.
   */
  readonly #unsentAcks = new Set<ChildTuple>();

  constructor(send: (message: ChildMessage) => void) {
    this.#send = send;
  }

  /** Adds a tuple when its execution begins. */
  add(tuple: ChildTuple): void {
    tuple.holder = tuple.mayBeTracked ? (this.#buckets[0] as Set<ChildTuple>) : this.#untracked;
    tuple.holder.add(tuple);
  }

  /** A second ack undoes the first, as in the acker's XOR. */
  ack(tuple: ChildTuple): void {
    if (!tuple.hasChildren) this.#release(tuple, "ack");
    else if (!this.#unsentAcks.delete(tuple)) this.#unsentAcks.add(tuple);
  }

  fail(tuple: ChildTuple): void {
    this.#release(tuple, "fail");
  }

  flushAcks(): void {
    this.#releaseAll(this.#unsentAcks, "ack");
  }

  /** Acks the untracked tuples, which does not affect any spout. The bolt may keep using them. */
  ackUntracked(): void {
    this.#releaseAll(this.#untracked, "ack");
  }

  /** Fails the tuples whose trees have timed out. Call it once in each message timeout. */
  rotate(): void {
    const oldest = this.#buckets.pop() as Set<ChildTuple>;
    this.#releaseAll(oldest, "fail");
    this.#buckets.unshift(oldest);
  }

  #releaseAll(tuples: Set<ChildTuple>, command: "ack" | "fail"): void {
    for (const tuple of tuples) {
      tuples.delete(tuple);
      this.#release(tuple, command);
    }
  }

  #release(tuple: ChildTuple, command: "ack" | "fail"): void {
    if (tuple.holder === null) return;
    tuple.holder.delete(tuple);
    tuple.holder = null;
    this.#send({ command, id: tuple.id });
  }
}
