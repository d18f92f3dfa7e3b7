/**
 * A window by time is completed by the first batch after its end. Storm's sources go on with empty batches, and ours
 * stop when they are exhausted. So the coordinator begins empty batches itself, for as long as a window may be open.
 * Windows in event time get one empty batch after each of their idle timeouts, and the last one of a local run.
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
  /** The times after which those windows stop waiting for a partition. */
  readonly idleTimeoutsMs: readonly number[];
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
  /** The processing times at which a partition may become idle. */
  #idleDueMs: readonly number[] = [];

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
  takeBatch(processingMs: number): EmptyBatch | null {
    if (this.#isReleased && this.size > 0) return "last";
    if (this.#idleDueMs.some((dueMs) => dueMs <= processingMs)) return "empty";
    if (this.#timed === 0) return null;
    const nowMs = this.#clock.monotonicMs();
    this.#restingSinceMs ??= nowMs;
    if (nowMs - this.#restingSinceMs < restMs) return null;
    this.#begunMs = nowMs;
    return "empty";
  }

  /** `kind` is undefined for a batch of the sources. `processingMs` is that of its plan. */
  onCommit(kind: EmptyBatch | undefined, processingMs: number): void {
    this.#idleDueMs =
      kind === undefined
        ? this.#passed.idleTimeoutsMs.map((timeoutMs) => processingMs + timeoutMs)
        : this.#idleDueMs.filter((dueMs) => dueMs > processingMs);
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
