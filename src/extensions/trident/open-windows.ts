/**
 * A window by time is completed by the first batch after its end. Storm's sources go on with empty batches, and ours stop when they are
 * exhausted. So the coordinator begins empty batches itself, for as long as a window may be open.
 */
import type { Clock } from "../../runtime/index.ts";
import type { TupleHolder } from "../../storm/topology/index.ts";

/** A batch that no source is asked for. `last` also completes the windows whose time is not over: a local run ends with it. */
export type EmptyBatch = "empty" | "last";

/** The coordinator rests this long before each empty batch, so that a local run can see that nothing else moves. */
const restMs = 250;

export class OpenWindows implements TupleHolder {
  /** The number of window operations that may still hold tuples. One may feed the next, so they are waited for one after the other. */
  size = 0;
  readonly #clock: Clock;
  readonly #lengthsMs: readonly number[];
  readonly #longestMs: number;
  /** A batch that begins after this time empties one more window operation. */
  #dueMs = 0;
  #begunMs = 0;
  #restingSinceMs: number | null = null;
  #isReleased = false;

  /** `lengthsMs`: the length of each window by time that the batches pass. */
  constructor(clock: Clock, lengthsMs: readonly number[]) {
    this.#clock = clock;
    this.#lengthsMs = lengthsMs;
    this.#longestMs = lengthsMs.reduce((longest, length) => Math.max(longest, length), 0);
  }

  releaseHeld(): void {
    this.#isReleased = this.size > 0;
  }

  /** Called while the sources are exhausted and no batch is under way. Returns the batch to begin now, if any. */
  takeBatch(): EmptyBatch | null {
    if (this.size === 0) return null;
    if (this.#isReleased) return "last";
    const nowMs = this.#clock.monotonicMs();
    this.#restingSinceMs ??= nowMs;
    if (nowMs - this.#restingSinceMs < restMs) return null;
    this.#begunMs = nowMs;
    return "empty";
  }

  /** `kind` is undefined for a batch of the sources. */
  onCommit(kind: EmptyBatch | undefined): void {
    this.#restingSinceMs = null;
    if (kind === "empty" && this.#begunMs < this.#dueMs) return;
    this.#dueMs = this.#clock.monotonicMs() + this.#longestMs;
    if (kind === "empty") {
      this.size = Math.max(0, this.size - 1);
      return;
    }
    this.size = kind === "last" ? 0 : this.#lengthsMs.length;
    this.#isReleased = false;
  }
}
