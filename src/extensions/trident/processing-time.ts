/**
 * Measures for how long a stream has been watching its sources. Idle timeouts run by this time. It stands still while
 * the topology is down, the machine sleeps or a source does not answer, since a partition is not idle then.
 */
import type { Clock } from "../../runtime/index.ts";

/** A longer time between two looks counts as this much, besides the interval of the batches. */
const gapMsMax = 2000;

export class ProcessingTime {
  readonly #clock: Clock;
  readonly #stepMsMax: number;
  #elapsedMs: number;
  #lookedMs: number;

  /** `elapsedMs`: where the coordinator before this one has stopped. */
  constructor(clock: Clock, elapsedMs: number, intervalMs: number) {
    this.#clock = clock;
    this.#stepMsMax = gapMsMax + intervalMs;
    this.#elapsedMs = elapsedMs;
    this.#lookedMs = clock.monotonicMs();
  }

  /** Call it when the sources have a batch, or are exhausted. Returns the time in whole milliseconds. */
  advance(): number {
    const nowMs = this.#clock.monotonicMs();
    this.#elapsedMs += Math.min(nowMs - this.#lookedMs, this.#stepMsMax);
    this.#lookedMs = nowMs;
    return Math.floor(this.#elapsedMs);
  }
}
