/** Decides when an open step is checked again. This code is pure. */
import type { StepResult } from "./lab.ts";

/** The pause while no result is about to arrive. */
const usualPauseMs = 2000;
const pauseMsMin = 100;
/** A result is noticed at most this share of its waiting time late. The usual pause is reached after 20 seconds. */
const delayShare = 0.1;

/** Checks often when a wait begins, and less often as it goes on, so that an idle lab costs nothing extra. */
export class CheckPace {
  #waitingSinceMs: number | null = null;
  #pauseMs = usualPauseMs;

  /** The time from the end of the last check to the start of the next one. */
  get pauseMs(): number {
    return this.#pauseMs;
  }

  /** Forgets the current wait, as after a submission or an error. */
  restart(): void {
    this.#pauseMs = usualPauseMs;
    this.#waitingSinceMs = null;
  }

  /** Records a check, with its times on any one clock. */
  record(evidence: Pick<StepResult, "isUnfinished" | "waitsFor"> | null, startedMs: number, endedMs: number): void {
    const isWaiting = evidence?.isUnfinished === true || evidence?.waitsFor !== undefined;
    this.#waitingSinceMs = isWaiting ? (this.#waitingSinceMs ?? endedMs) : null;
    const waitedMs = endedMs - (this.#waitingSinceMs ?? Number.NEGATIVE_INFINITY);
    // Pause for at least the check's own duration, to leave the processor to the workers that it waits for.
    this.#pauseMs = Math.min(usualPauseMs, Math.max(pauseMsMin, endedMs - startedMs, waitedMs * delayShare));
  }
}
