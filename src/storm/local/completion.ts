/**
 * Decides when a local run has nothing left to do. That is so when every worker is quiet, everything that was
 * sent has been received, and a second look finds the same counters: then no tuple was under way between the looks
 * (Mattern's four counters). Some components, such as windows, hold tuples until others come.
 * They are told that none will come, those nearest to the spouts first, since they may send tuples to the others.
 * Bolts with ticks get a last one in the same order.
 */
import { findMin } from "../../platform/base/index.ts";
import type { LocalProgress } from "../worker/index.ts";

/**
 * `over`: the run has ended. `keptAt`: components at this depth must release the tuples that they hold.
 * `tickAt`: bolts at this depth must get their last tick.
 */
export type CompletionState = "over" | { readonly keptAt: number } | { readonly tickAt: number };

export interface CompletionSettings {
  /**
   * True means that the run is stopped at its end, so bolts with ticks get a last one before.
   * Default: false; ticks go on.
   */
  readonly sendsLastTicks?: boolean;
}

export class Completion {
  readonly #sendsLastTicks: boolean;
  #before: string | null = null;

  constructor({ sendsLastTicks = false }: CompletionSettings = {}) {
    this.#sendsLastTicks = sendsLastTicks;
  }

  /** `progress`: the answers of all workers from one round. Null means that something is under way. */
  check(progress: readonly LocalProgress[]): CompletionState | null {
    const ending = computeState(progress, this.#sendsLastTicks);
    const now =
      ending === null ? null : JSON.stringify([ending, progress.map(({ sent, received }) => [sent, received])]);
    const isSettled = now !== null && this.#before === now;
    this.#before = now;
    return isSettled ? ending : null;
  }
}

function computeState(progress: readonly LocalProgress[], sendsLastTicks: boolean): CompletionState | null {
  const sent = progress.reduce((sum, worker) => sum + worker.sent, 0);
  const received = progress.reduce((sum, worker) => sum + worker.received, 0);
  if (sent !== received || !progress.every((worker) => worker.resting)) return null;
  const isQuiet = progress.every((worker) => worker.quiet);
  const keptAt = findMin(progress.flatMap((worker) => worker.keptAt ?? []));
  const tickAt = findMin(progress.flatMap((worker) => worker.tickAt ?? []));
  // Other pending tuples may still be replayed, or a bolt acks them later from a timer.
  // A tick now would not be the last.
  const isAtEnd = isQuiet || Number.isFinite(keptAt) || progress.some((worker) => worker.waitsForTick);
  if (sendsLastTicks && isAtEnd && Number.isFinite(tickAt) && tickAt <= keptAt) return { tickAt };
  if (isQuiet) return "over";
  return Number.isFinite(keptAt) ? { keptAt } : null;
}
