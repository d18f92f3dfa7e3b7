/** The shared polling loop, and the factor that stretches timeouts on a slow or busy machine. */
import { pause } from "./pause.ts";
import type { Clock, Log, Timers } from "./runtime.ts";

export interface WaitOptions {
  /** Completes "waiting for …" in the log. */
  readonly what: string;
  /** The pause between two checks. */
  readonly intervalMs: number | ((waitedMs: number) => number);
  /** The timeout, measured from the start or from the last progress. May be Infinity. */
  readonly timeoutMs: number;
  /**
   * True means that the timeout factor does not apply, because the user or a protocol has set the timeout.
   * Default false.
   */
  readonly isExact?: boolean;
  /** Called after each check. The timeout restarts whenever the value changes. */
  readonly progress?: () => number | string | null;
  readonly signal?: AbortSignal | undefined;
}

type NotYet = undefined | null | false;

/**
 * : the caller knows which error helps then. It checks at least once. An error of `check` ends the wait. Unless the
 * timeout is exact, the last check begins after it. So one slow check does not use it up. => , so that the caller can
 * throw a specific error. It checks at least once, and rejects if `check` throws. Unless `isExact`, a final check
 * starts after the deadline, so that one slow check cannot cause a timeout.
 */
export async function waitFor<T>(
  { clock, timers, log }: { readonly clock: Clock; readonly timers: Timers; readonly log?: Log },
  options: WaitOptions,
  check: (waitedMs: number) => T | NotYet | Promise<T | NotYet>,
): Promise<T | undefined> {
  const { what, intervalMs, signal } = options;
  const timeoutMs = options.isExact === true ? options.timeoutMs : stretchTimeout(timers, options.timeoutMs);
  const startMs = clock.monotonicMs();
  let progressMs = startMs;
  let lastProgress = options.progress?.();
  for (let waitedMs = 0; ; waitedMs = clock.monotonicMs() - startMs) {
    const value = await check(waitedMs);
    if (value !== undefined && value !== null && value !== false) return value;
    const nowMs = clock.monotonicMs();
    const progress = options.progress?.();
    if (progress !== lastProgress) progressMs = nowMs;
    lastProgress = progress;
    const checkedMs = options.isExact === true ? nowMs : startMs + waitedMs;
    if (checkedMs - progressMs >= timeoutMs) {
      log?.debug(`Gave up waiting for ${what} after ${Math.round(nowMs - startMs)} ms`);
      return undefined;
    }
    await pause(timers, typeof intervalMs === "number" ? intervalMs : intervalMs(nowMs - startMs), signal);
    if (signal?.aborted === true) return undefined;
  }
}

/** Applies the timeout factor to one of storm-lab's own limits for work that a busy machine does more slowly. */
export function stretchTimeout(timers: Timers, timeoutMs: number): number {
  return Math.round(timeoutMs * (timers.timeoutFactor ?? 1));
}
