/** A clock for heartbeat timeouts that excludes time during which this process was not running. */
import type { Clock } from "./runtime.ts";

/**
 * A monotonic clock that skips pauses of this process, such as the sleep of a laptop that runs virtual machines. A
 * paused process receives no heartbeats, so the pause must not count against its peers. The clock has no timer: its
 * owner must read it once in each period.
 *
 * @example
 * const clock = new RunningClock(runtime.clock, monitorMs);
 * const isDead = clock.monotonicMs() - lastHeartbeatMs > timeoutMs;
 */
export class RunningClock implements Clock {
  readonly #clock: Clock;
  readonly #periodMs: number;
  #lastMs: number;
  #skippedMs = 0;

  /**
   * A gap of more than three periods between two readings is treated as a pause, and advances the clock by one period.
   */
  constructor(clock: Clock, periodMs: number) {
    this.#clock = clock;
    this.#periodMs = periodMs;
    this.#lastMs = clock.monotonicMs();
  }

  nowMs(): number {
    return this.#clock.nowMs();
  }

  monotonicMs(): number {
    const nowMs = this.#clock.monotonicMs();
    const gapMs = nowMs - this.#lastMs;
    if (gapMs > 3 * this.#periodMs) this.#skippedMs += gapMs - this.#periodMs;
    this.#lastMs = nowMs;
    return nowMs - this.#skippedMs;
  }
}
