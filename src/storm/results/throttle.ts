/** Bounds what a process spends on results, however many people watch them. */
import type { Runtime } from "../../runtime/index.ts";

const defaultIntervalMs = 50;

/**
 * Returns a function that calls `read`, or repeats its last answer if that is too recent.
 * `read` takes at most `shareMax` of the time.
 */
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
