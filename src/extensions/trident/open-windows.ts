/**
 * A window by time is completed by the first batch after its end. Storm's sources go on with empty batches, and ours
 * stop when they are exhausted. So the coordinator begins empty batches itself, for as long as a window may be open.
 * No empty batch closes a window in event time, except the last one of a local run.
 */
import type { Clock } from "../../runtime/index.ts";
import type { TupleHolder } from "../../storm/topology/index.ts";

/**
 * A batch that no source is asked for. `last` also completes the windows whose time is not over:
 * a local run ends with it.
 */
export type EmptyBatch = "empty" | "last";

/** The windows that the batches of a coordinator pass. */
export interface PassedWindows {
  /** The length of each window by the clock. */
  readonly lengthsMs: readonly number[];
  /** True means that there are windows in event time. */
  readonly isOpenUntilEnd: boolean;
}

/** The coordinator rests this long before each empty batch, so that a local run can see that nothing else moves. */
const restMs = 250;

export class OpenWindows implements TupleHolder {
  readonly #clock: Clock;
  readonly #passed: PassedWindows;
  readonly #longestMs: number;
  /**
   * The number of windows by the clock that may still hold tuples.
   * One may feed the next, so they are waited for one after the other.
   */
  #timed = 0;
  #needsLastBatch = false;
  /** A batch that begins after this time empties one more window operation. */
  #dueMs = 0;
  #begunMs = 0;
  #restingSinceMs: number | null = null;
  #isReleased = false;

  constructor(clock: Clock, passed: PassedWindows) {
    this.#clock = clock;
    this.#passed = passed;
    this.#longestMs = passed.lengthsMs.reduce((longest, length) => Math.max(longest, length), 0);
  }

  get size(): number {
    return this.#timed + Number(this.#needsLastBatch);
  }

  releaseHeld(): void {
    this.#isReleased = this.size > 0;
  }

  /** Called while the sources are exhausted and no batch is under way. Returns the batch to begin now, if any. */
  takeBatch(): EmptyBatch | null {
    if (this.size === 0) return null;
    if (this.#isReleased) return "last";
    if (this.#timed === 0) return null;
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
      this.#timed = Math.max(0, this.#timed - 1);
      return;
    }
    this.#timed = kind === "last" ? 0 : this.#passed.lengthsMs.length;
    this.#needsLastBatch = kind !== "last" && this.#passed.isOpenUntilEnd;
    this.#isReleased = false;
  }
}
