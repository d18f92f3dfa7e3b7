/**
 * Computes the wait before an attempt is repeated, like Storm's StormBoundedExponentialBackoffRetry.
 * It is the interval plus a power of two milliseconds, plus a random part of the same size.
 * From half the ceiling on, it grows in equal steps.
 */
import type { Random } from "../../runtime/index.ts";

export interface RetryRule {
  /** The number of attempts after the first. */
  readonly times: number;
  readonly intervalMs: number;
  readonly ceilingMs: number;
}

/** `retry`: the number of the attempt, from 0. */
export function retryDelayMs({ times, intervalMs, ceilingMs }: RetryRule, retry: number, random: Random): number {
  const threshold = Math.max(1, Math.ceil(Math.log2(Math.max(1, (ceilingMs - intervalMs) / 2))) - 1);
  if (retry < threshold) {
    const power = 2 ** retry;
    return Math.min(ceilingMs, intervalMs + power + random.below(power));
  }
  const step = Math.max(1, Math.floor((ceilingMs - 2 ** threshold) / Math.max(1, times - threshold)));
  return Math.min(ceilingMs, intervalMs + 2 ** threshold + step * (retry - threshold) + random.below(step));
}
