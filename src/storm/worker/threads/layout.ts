/** Decides which executors compute, and which thread runs which. This code is pure. */
import { findMin } from "../../../platform/base/index.ts";

/**
 * A tuple that crosses threads costs about a microsecond.
 * A call that prints a line, or runs for the first time, stays below this.
 */
const computingMsMin = 0.25;
/**
 * A bolt computes once its calls have taken this long in all.
 * Each counts as the median, since a busy machine stretches some.
 */
const evidenceMs = 20;
/** Fewer calls than this must take ten times as long, since they load and compile code. */
const callsMin = 4;
/** When no time is left, `callsMin` calls of this length are enough. */
const likelyMs = 0.75;
/** When no time is left, two calls of this length are enough. */
const clearMs = 5;

/**
 * `timesMs`: the durations of a bolt's first calls. `isLast`: no more will be timed.
 * Null means that they do not tell yet.
 */
export function isCpuBound(timesMs: readonly number[], isLast = false): boolean | null {
  const calls = timesMs.length;
  const medianMs = timesMs.toSorted((a, b) => a - b)[(calls - 1) >> 1] ?? 0;
  if (medianMs >= computingMsMin && medianMs * calls >= (calls < callsMin ? 10 : 1) * evidenceMs) return true;
  if (isLast) return calls > 1 && medianMs >= (calls < callsMin ? clearMs : likelyMs);
  return medianMs < computingMsMin && calls >= callsMin ? false : null;
}

/** Returns true if several calls have not shown that the bolt is light, or all are clearly long. */
export function isLikelyCpuBound(timesMs: readonly number[]): boolean {
  return timesMs.length >= callsMin || timesMs.every((each) => each >= clearMs);
}

/**
 * Returns the executors of the threads 1, 2 …; the others stay in thread 0. `staying` of them have begun there.
 * Each further one goes to the thread that has the fewest, so the executors of a component,
 * which follow each other, are spread.
 */
export function assignToThreads<T>(executors: readonly T[], staying: number, threads: number): T[][] {
  const counts = Array.from({ length: threads }, (_, thread) => (thread === 0 ? staying : 0));
  const dealt = counts.map((): T[] => []);
  for (const executor of executors) {
    const thread = counts.indexOf(findMin(counts));
    counts[thread] = (counts[thread] as number) + 1;
    dealt[thread]?.push(executor);
  }
  return dealt.slice(1).filter((each) => each.length > 0);
}
