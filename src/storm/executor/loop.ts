/**
 * Runs the worker's turns. While there is work, one turn follows the other, and waiting I/O is served in between.
 * Without work nothing runs until something wakes the loop.
 */
import type { Timer, Timers } from "../../runtime/index.ts";

export class Loop {
  /** True means that the loop has started, and no turn is running or due. Whoever brings work must call `wake`. */
  idle = false;
  readonly #timers: Timers;
  readonly #turn: () => boolean;
  #alarm: Timer | null = null;
  #alarmDelayMs = 0;
  #stopped = false;

  /** `turn` returns true if there is more to do at once. */
  constructor(timers: Timers, turn: () => boolean) {
    this.#timers = timers;
    this.#turn = turn;
  }

  /** Starts the first turn. Work that came earlier waits for it, since components may not be ready yet. */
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
