/** The clock and timers of Node. */

import type { Clock, Timer, Timers } from "../runtime.ts";
import { readTimeoutFactor } from "./environment.ts";

export const realClock: Clock = {
  nowMs: () => Date.now(),
  monotonicMs: () => performance.now(),
};

/** Node fires immediately if a delay exceeds 31 bits, so longer delays are split into several timeouts. */
const longestDelayMs = 0x7fff_ffff;

export const realTimers: Timers = {
  timeoutFactor: readTimeoutFactor(),
  after: (delayMs, callback) => new RealTimer(delayMs, callback, false),
  every: (periodMs, callback) => new RealTimer(Math.max(1, periodMs), callback, true),
  soon: (callback) => {
    setImmediate(callback);
  },
};

/** Timers that Node fired too early because of its coarse clock, and that are waiting to become due. */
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

  /** Ensures that a callback never runs early by the monotonic clock, or ahead of a timer that was due before it. */
  readonly #onTimeout = (): void => {
    const nowMs = performance.now();
    if (nowMs < this.#dueMs) {
      this.#handle = this.#arm(this.#dueMs - nowMs);
      early.add(this);
      return;
    }
    for (const timer of early) if (timer !== this && timer.#dueMs <= this.#dueMs) timer.#run(nowMs);
    // An earlier timer's callback may have cancelled this timer.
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
