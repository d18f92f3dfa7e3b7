/** Limits the time that a process spends reading results, regardless of the number of viewers. */
import type { Runtime } from "../../runtime/index.ts";

const defaultIntervalMs = 50;

/** Wraps `read` so that a recent result is reused, and reading takes at most the fraction `shareMax` of the time. */
export function throttle<T>(
  { clock }: Pick<Runtime, "clock">,
  shareMax: number,
  read: () => Promise<T>,
  intervalMsMin = defaultIntervalMs,
): () => Promise<T> {
  let last: Promise<T> | null = null;
  let dueMs = 0;
  return () => {
    const startMs = clock.monotonicMs();
    if (last !== null && startMs < dueMs) return last;
    dueMs = Number.POSITIVE_INFINITY;
    last = read().finally(() => {
      const endMs = clock.monotonicMs();
      dueMs = endMs + Math.max(intervalMsMin, (1 / shareMax - 1) * (endMs - startMs));
    });
    return last;
  };
}
