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
 * Calls `check` until it returns something other than undefined, null or false, and returns that value. Returns
 * undefined on timeout or abort, so that the caller can throw a specific error. It checks at least once, and rejects if
 * `check` throws. Unless `isExact` is set, a final check starts after the deadline, so that one slow check cannot cause
 * a timeout.
 *
 * @example
 * const options = { what: "the pid file", intervalMs: 10, timeoutMs: 5000 };
 * const stat = await waitFor(runtime, options, () => runtime.fs.stat(path));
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

/**
 * Multiplies a timeout by the timeout factor. Use it for storm-lab's own timeouts, which a busy machine could exceed.
 */
export function stretchTimeout(timers: Timers, timeoutMs: number): number {
  return Math.round(timeoutMs * (timers.timeoutFactor ?? 1));
}
