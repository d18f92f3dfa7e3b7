/** A clock for heartbeat timeouts that excludes time during which this process was not running. */
import type { Clock } from "./runtime.ts";

/** A period in which this process did not run, or by which the wall clock jumped forward. */
export interface Pause {
  readonly durationMs: number;
  /** The time since the pause ended. */
  readonly ageMs: number;
}

/** Shorter gaps also occur on an overloaded machine, so `readLastPause` ignores them. */
const longPauseMs = 10_000;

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
  #lastWallMs: number;
  #skippedMs = 0;
  #pause: { readonly durationMs: number; readonly endMs: number } | null = null;

  /**
   * A gap of more than three periods between two readings is treated as a pause, and advances the clock by one period.
   */
  constructor(clock: Clock, periodMs: number) {
    this.#clock = clock;
    this.#periodMs = periodMs;
    this.#lastMs = clock.monotonicMs();
    this.#lastWallMs = clock.nowMs();
  }

  /** Returns the latest pause of ten seconds or more, or null if there has been none. */
  readLastPause(): Pause | null {
    this.monotonicMs();
    return this.#pause && { durationMs: this.#pause.durationMs, ageMs: this.#lastMs - this.#pause.endMs };
  }

  nowMs(): number {
    return this.#clock.nowMs();
  }

  monotonicMs(): number {
    const nowMs = this.#clock.monotonicMs();
    const gapMs = nowMs - this.#lastMs;
    if (gapMs > 3 * this.#periodMs) this.#skippedMs += gapMs - this.#periodMs;
    // The monotonic clock of a suspended virtual machine may stop too. Then only the wall clock shows the pause.
    const wallMs = this.#clock.nowMs();
    const durationMs = Math.max(gapMs, wallMs - this.#lastWallMs) - this.#periodMs;
    if (durationMs >= Math.max(longPauseMs, 2 * this.#periodMs)) this.#pause = { durationMs, endMs: nowMs };
    this.#lastWallMs = wallMs;
    this.#lastMs = nowMs;
    return nowMs - this.#skippedMs;
  }
}
