/** The clock and timers of Node. */

import type { Clock, Timer, Timers } from "../runtime.ts";
import { readTimeoutFactor } from "./environment.ts";

export const realClock: Clock = {
  nowMs: () => Date.now(),
  monotonicMs: () => performance.now(),
};

/** Node calls back at once when a delay does not fit into 31 bits: longer ones take several. */
const longestDelayMs = 0x7fff_ffff;

export const realTimers: Timers = {
  timeoutFactor: readTimeoutFactor(),
  after: (delayMs, callback) => new RealTimer(delayMs, callback, false),
  every: (periodMs, callback) => new RealTimer(Math.max(1, periodMs), callback, true),
  soon: (callback) => {
    setImmediate(callback);
  },
};

/** Timers that Node woke too early; its event loop's clock is coarse. They wait here for their time. */
const early = new Set<RealTimer>();

class RealTimer implements Timer {
  readonly #periodMs: number;
  readonly #callback: () => void;
  readonly #repeats: boolean;
  #dueMs: number;
  #handle: NodeJS.Timeout | null;

  constructor(delayMs: number, callback: () => void, repeats: boolean) {
    if (Number.isNaN(delayMs)) throw new RangeError("a timer's delay is a number of milliseconds");
    this.#periodMs = Math.max(0, delayMs);
    this.#callback = callback;
    this.#repeats = repeats;
    this.#dueMs = performance.now() + this.#periodMs;
    this.#handle = this.#arm(this.#periodMs);
  }

  cancel(): void {
    if (this.#handle !== null) clearTimeout(this.#handle);
    this.#handle = null;
    early.delete(this);
  }

  #arm(delayMs: number): NodeJS.Timeout {
    return setTimeout(this.#onTimeout, Math.min(Math.ceil(delayMs), longestDelayMs));
  }

  /**
   * A callback never runs before its time on the monotonic clock, nor before one that was due
   * earlier and woken too soon.
   */
  readonly #onTimeout = (): void => {
    const nowMs = performance.now();
    if (nowMs < this.#dueMs) {
      this.#handle = this.#arm(this.#dueMs - nowMs);
      early.add(this);
      return;
    }
    for (const timer of early) if (timer !== this && timer.#dueMs <= this.#dueMs) timer.#run(nowMs);
    // One of them may have cancelled this one.
    if (this.#handle !== null) this.#run(nowMs);
  };

  #run(nowMs: number): void {
    this.cancel();
    if (this.#repeats) {
      this.#dueMs = this.#dueMs + this.#periodMs > nowMs ? this.#dueMs + this.#periodMs : nowMs + this.#periodMs;
      this.#handle = this.#arm(this.#dueMs - nowMs);
    }
    this.#callback();
  }
}
