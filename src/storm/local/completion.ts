/**
 * Detects when a local run is complete: every worker is idle, all sent tuples have been received, and a second poll
 * finds the same counters, which proves that no tuple was in flight (Mattern's four-counter method). Components that
 * buffer tuples, such as windows, are then flushed in order of depth, because their output may reach later components.
 * Bolts with ticks get a final tick in the same order.
 */
import { findMin } from "../../platform/base/index.ts";
import type { LocalProgress } from "../worker/index.ts";

/**
 * `over`: the run has ended. `keptAt`: components at this depth must release the tuples that they hold.
 * `tickAt`: bolts at this depth must get their last tick.
 */
export type CompletionState = "over" | { readonly keptAt: number } | { readonly tickAt: number };

export interface CompletionSettings {
  /** If true, bolts with ticks get a final tick, because the run stops on completion. Default: false. */
  readonly sendsLastTicks?: boolean;
}

export class Completion {
  readonly #sendsLastTicks: boolean;
  #before: string | null = null;

  constructor({ sendsLastTicks = false }: CompletionSettings = {}) {
    this.#sendsLastTicks = sendsLastTicks;
  }

  /** `progress` contains one poll's responses from all workers. Returns null while work is in progress. */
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
  if (sent !== received || !progress.every((worker) => worker.isAtRest)) return null;
  const isQuiet = progress.every((worker) => worker.quiet);
  const keptAt = findMin(progress.flatMap((worker) => worker.keptAt ?? []));
  const tickAt = findMin(progress.flatMap((worker) => worker.tickAt ?? []));
  // Pending tuples delay the final tick, because they may still be replayed, unless a component is buffering them.
  const isAtEnd = isQuiet || Number.isFinite(keptAt) || progress.some((worker) => worker.waitsForTick);
  if (sendsLastTicks && isAtEnd && Number.isFinite(tickAt) && tickAt <= keptAt) return { tickAt };
  if (isQuiet) return "over";
  return Number.isFinite(keptAt) ? { keptAt } : null;
}
