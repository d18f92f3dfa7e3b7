/** Limits how many programs run on one connection at a time. sshd allows ten, and ending a program needs one more. */
import { pause, type Timers } from "../../../src/runtime/index.ts";

const sessionsMax = 8;
/** Other sessions may run until somebody ends them, so the wait is limited. */
const waitTimeoutMs = 30_000;

export class Sessions {
  readonly #timers: Timers;
  readonly #waiting = new Set<AbortController>();
  #count = 0;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /**
   * Waits for a free place. Returns false when none came in time, or when `signal` was aborted.
   * After true, the caller must call `leave`.
   */
  async enter(signal: AbortSignal): Promise<boolean> {
    if (this.#count >= sessionsMax) {
      const turn = new AbortController();
      this.#waiting.add(turn);
      await pause(this.#timers, waitTimeoutMs, AbortSignal.any([turn.signal, signal]));
      this.#waiting.delete(turn);
      // The caller that left has passed on its place.
      return turn.signal.aborted;
    }
    this.#count += 1;
    return true;
  }

  leave(): void {
    const [next] = this.#waiting;
    if (next === undefined) {
      this.#count -= 1;
      return;
    }
    this.#waiting.delete(next);
    next.abort();
  }
}
