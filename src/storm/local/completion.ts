/**
 * Decides when a local run has nothing left to do. That is so when every worker is quiet, everything that was sent has been received, and a
 * second look finds the same counters: then no tuple was under way between the looks (Mattern's four counters). Some components, such as
 * windows, hold tuples until others come. They are told that none will come, those nearest to the spouts first, since they may send tuples
 * to the others.
 */
import { findMin } from "../../platform/base/index.ts";
import type { LocalProgress } from "../worker/index.ts";

/** `over`: the run has ended. `keptAt`: components at this depth must release the tuples that they hold. */
export type CompletionState = "over" | { readonly keptAt: number };

export class Completion {
  #before: string | null = null;

  /** `progress`: the answers of all workers from one round. Null: something is under way. */
  check(progress: readonly LocalProgress[]): CompletionState | null {
    const ending = computeState(progress);
    const now =
      ending === null ? null : JSON.stringify([ending, progress.map(({ sent, received }) => [sent, received])]);
    const isSettled = now !== null && this.#before === now;
    this.#before = now;
    return isSettled ? ending : null;
  }
}

function computeState(progress: readonly LocalProgress[]): CompletionState | null {
  const sent = progress.reduce((sum, worker) => sum + worker.sent, 0);
  const received = progress.reduce((sum, worker) => sum + worker.received, 0);
  if (sent !== received) return null;
  if (progress.every((worker) => worker.quiet)) return "over";
  const depths = progress.flatMap(({ keptAt }) => (keptAt === null ? [] : [keptAt]));
  return progress.every((worker) => worker.resting) && depths.length > 0 ? { keptAt: findMin(depths) } : null;
}
