/**
 * Schedules empty batches to close open windows. A time window is completed by the first batch after its end, but our
 * sources, unlike Storm's, produce no batches once exhausted. Event-time windows get one empty batch after each idle
 * timeout, and a final batch at the end of a local run.
 */
import type { Clock } from "../runtime/index.ts";
import type { TupleHolder } from "../storm/topology/index.ts";

/** A batch that reads from no source. `last` ends a local run, and also completes the windows that are not yet due. */
export type EmptyBatch = "empty" | "last";

/** The windows downstream of a coordinator. */
export interface PassedWindows {
  /** The length of each processing-time window. */
  readonly lengthsMs: readonly number[];
  /** True means that there are windows in event time. */
  readonly isOpenUntilEnd: boolean;
  /** The idle timeouts of the event-time windows and joins. */
  readonly idleTimeoutsMs: readonly number[];
}

/** The delay before each empty batch, which lets a local run detect that the topology is otherwise idle. */
const restMs = 250;

export class OpenWindows implements TupleHolder {
  readonly #clock: Clock;
  readonly #passed: PassedWindows;
  readonly #longestMs: number;
  /** The number of processing-time windows that may be open. They are awaited in sequence, as they may be chained. */
  #timed = 0;
  #needsLastBatch = false;
  /** The time after which an empty batch closes the windows of the next window operation in the chain. */
  #dueMs = 0;
  #startedMs = 0;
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
    this.#startedMs = nowMs;
    return "empty";
  }

  /** Schedules the next empty batches after a commit. `kind` is undefined for a regular batch. */
  onCommit(kind: EmptyBatch | undefined, processingMs: number): void {
    this.#idleDueMs =
      kind === undefined
        ? this.#passed.idleTimeoutsMs.map((timeoutMs) => processingMs + timeoutMs)
        : this.#idleDueMs.filter((dueMs) => dueMs > processingMs);
    this.#restingSinceMs = null;
    if (kind === "empty" && this.#startedMs < this.#dueMs) return;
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
