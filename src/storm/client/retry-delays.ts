/**
 * Computes retry delays like Storm's StormBoundedExponentialBackoffRetry: the interval, plus a power of two
 * milliseconds, plus random jitter up to that power. Above half the ceiling, the delay grows linearly.
 */
import type { Random } from "../../runtime/index.ts";

export interface RetryRule {
  /** The number of attempts after the first. */
  readonly times: number;
  readonly intervalMs: number;
  readonly ceilingMs: number;
}

/** `retry` is the zero-based number of the retry. */
export function retryDelayMs({ times, intervalMs, ceilingMs }: RetryRule, retry: number, random: Random): number {
  const threshold = Math.max(1, Math.ceil(Math.log2(Math.max(1, (ceilingMs - intervalMs) / 2))) - 1);
  if (retry < threshold) {
    const power = 2 ** retry;
    return Math.min(ceilingMs, intervalMs + power + random.below(power));
  }
  const step = Math.max(1, Math.floor((ceilingMs - 2 ** threshold) / Math.max(1, times - threshold)));
  return Math.min(ceilingMs, intervalMs + 2 ** threshold + step * (retry - threshold) + random.below(step));
}
