/**
 * Runs the worker's scheduler turns back to back while there is work, yielding to I/O between them. An idle loop does
 * nothing until it is woken.
 */
import type { Timer, Timers } from "../../runtime/index.ts";

export class Loop {
  /** True if the loop has started, and no turn is running or due. Code that adds work must call `wake`. */
  idle = false;
  readonly #timers: Timers;
  readonly #turn: () => boolean;
  #alarm: Timer | null = null;
  #alarmDelayMs = 0;
  #stopped = false;

  /** `turn` returns true if more work is ready. */
  constructor(timers: Timers, turn: () => boolean) {
    this.#timers = timers;
    this.#turn = turn;
  }

  /** Starts the first turn. No work runs before this call, because components may not be ready. */
  start(): void {
    this.idle = true;
    this.wake();
  }

  wake(): void {
    if (!this.idle || this.#stopped) return;
    this.idle = false;
    this.#timers.soon(this.#run);
  }

  /** Makes sure that a turn starts within this time. */
  wakeAfter(delayMs: number): void {
    if (this.#stopped || (this.#alarm !== null && this.#alarmDelayMs <= delayMs)) return;
    this.#alarm?.cancel();
    this.#alarmDelayMs = delayMs;
    this.#alarm = this.#timers.after(delayMs, () => {
      this.#alarm = null;
      if (!this.idle) return;
      this.idle = false;
      this.#run();
    });
  }

  stop(): void {
    this.#stopped = true;
    this.#alarm?.cancel();
    this.#alarm = null;
  }

  readonly #run = (): void => {
    if (this.#stopped) return;
    if (this.#turn()) {
      this.#timers.soon(this.#run);
      return;
    }
    this.idle = true;
  };
}
