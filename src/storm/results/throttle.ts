/** Bounds what a process spends on results, however many people watch them. */
import type { Runtime } from "../../runtime/index.ts";

const intervalMsMin = 50;
/** After a reading, the process rests this many times as long. So it reads for a tenth of its time at most. */
const restFactor = 9;

/** Returns a function that calls `read`, or repeats its last answer if that is too recent. */
export function throttle<T>({ clock }: Pick<Runtime, "clock">, read: () => Promise<T>): () => Promise<T> {
  let last: Promise<T> | null = null;
  let dueMs = 0;
  return () => {
    const startMs = clock.monotonicMs();
    if (last !== null && startMs < dueMs) return last;
    dueMs = Number.POSITIVE_INFINITY;
    last = read().finally(() => {
      const endMs = clock.monotonicMs();
      dueMs = endMs + Math.max(intervalMsMin, restFactor * (endMs - startMs));
    });
    return last;
  };
}
