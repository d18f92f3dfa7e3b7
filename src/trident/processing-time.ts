/**
 * The clock for idle timeouts, which measures how long a stream has been polling its sources. It pauses while the
 * topology is down, the machine sleeps or a source is unreachable, because none of those make a partition idle.
 */
import type { Clock } from "../runtime/index.ts";

/** The time counted between two polls is capped at this value plus the batch interval. */
const gapMsMax = 2000;

export class ProcessingTime {
  readonly #clock: Clock;
  readonly #stepMsMax: number;
  #elapsedMs: number;
  #lookedMs: number;

  /** `elapsedMs`: the time that the previous coordinator had reached. */
  constructor(clock: Clock, elapsedMs: number, intervalMs: number) {
    this.#clock = clock;
    this.#stepMsMax = gapMsMax + intervalMs;
    this.#elapsedMs = elapsedMs;
    this.#lookedMs = clock.monotonicMs();
  }

  /**
   * Advances the clock, and returns it in whole milliseconds. Call it when the sources have a batch or are exhausted.
   */
  advance(): number {
    const nowMs = this.#clock.monotonicMs();
    this.#elapsedMs += Math.min(nowMs - this.#lookedMs, this.#stepMsMax);
    this.#lookedMs = nowMs;
    return Math.floor(this.#elapsedMs);
  }
}
