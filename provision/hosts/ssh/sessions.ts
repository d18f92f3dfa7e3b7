/** Limits concurrent sessions on one connection. sshd allows ten, and killing a program needs a session too. */
import { pause, type Timers } from "../../../src/runtime/index.ts";
import type { RunOptions } from "../../site/host.ts";

const sessionsMax = 8;
/** The wait is bounded because other sessions may run indefinitely. */
const waitTimeoutMs = 30_000;

export class Sessions {
  /** The programs that hold a session. */
  readonly running = new Set<Pick<RunOptions, "onSessionRefused">>();
  readonly #timers: Timers;
  readonly #waiting = new Set<AbortController>();
  #count = 0;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** Acquires a session slot, which the caller must release with `leave`. Returns false on timeout or abort. */
  async enter(signal: AbortSignal): Promise<boolean> {
    if (this.#count >= sessionsMax) {
      const turn = new AbortController();
      this.#waiting.add(turn);
      await pause(this.#timers, waitTimeoutMs, AbortSignal.any([turn.signal, signal]));
      this.#waiting.delete(turn);
      // `leave` aborts `turn` when it hands its slot to this caller.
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
