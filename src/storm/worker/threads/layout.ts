/** Decides which executors are CPU-bound, and assigns them to threads. This code is pure. */
import { findMin } from "../../../platform/base/index.ts";

/**
 * A bolt can count as CPU-bound only if its calls take longer than this. The threshold is above the cost of printing a
 * line or of a cold first call, and far above that of sending a tuple between threads (about a microsecond).
 */
const computingMsMin = 0.25;
/** The total call time that proves a bolt CPU-bound. It is computed from the median, to ignore outliers under load. */
const evidenceMs = 20;
/** With fewer calls than this, ten times `evidenceMs` is required, because the first calls load and compile code. */
const callsMin = 4;
/** When profiling ends, `callsMin` calls of this duration are enough to count as CPU-bound. */
const likelyMs = 0.75;
/** When profiling ends, two calls of this duration are enough to count as CPU-bound. */
const clearMs = 5;

/**
 * Judges the durations of a bolt's first calls, or returns null if undecided. `isLast` means that profiling has ended.
 */
export function isCpuBound(timesMs: readonly number[], isLast = false): boolean | null {
  const calls = timesMs.length;
  const medianMs = timesMs.toSorted((a, b) => a - b)[(calls - 1) >> 1] ?? 0;
  if (medianMs >= computingMsMin && medianMs * calls >= (calls < callsMin ? 10 : 1) * evidenceMs) return true;
  if (isLast) return calls > 1 && medianMs >= (calls < callsMin ? clearMs : likelyMs);
  return medianMs < computingMsMin && calls >= callsMin ? false : null;
}

/** Returns true if several calls have not ruled out that the bolt is CPU-bound, or if all calls were clearly slow. */
export function isLikelyCpuBound(timesMs: readonly number[]): boolean {
  return timesMs.length >= callsMin || timesMs.every((each) => each >= clearMs);
}

/**
 * Returns the executors for threads 1, 2 and so on. The rest stay in thread 0, which already runs `staying` executors.
 * Each executor goes to the least loaded thread, which spreads the consecutive executors of a component.
 */
export function assignToThreads<T>(executors: readonly T[], staying: number, threads: number): T[][] {
  const counts = Array.from({ length: threads }, (_, thread) => (thread === 0 ? staying : 0));
  const executorsByThread = counts.map((): T[] => []);
  for (const executor of executors) {
    const thread = counts.indexOf(findMin(counts));
    counts[thread] = (counts[thread] as number) + 1;
    executorsByThread[thread]?.push(executor);
  }
  return executorsByThread.slice(1).filter((each) => each.length > 0);
}
