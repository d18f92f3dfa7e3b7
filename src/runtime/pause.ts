/** Helpers for waiting with a timeout or an abort signal. */
import type { Timers } from "./runtime.ts";

/** Resolves after `delayMs`, or as soon as `signal` is aborted. The caller checks which it was. */
export function pause(timers: Timers, delayMs: number, signal?: AbortSignal): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  if (signal?.aborted === true) return Promise.resolve();
  const timer = timers.after(delayMs, finish);
  signal?.addEventListener("abort", finish, { once: true });
  return promise;

  function finish(): void {
    timer.cancel();
    signal?.removeEventListener("abort", finish);
    resolve();
  }
}

/** Resolves when `signal` is aborted. */
export function waitForAbort(signal: AbortSignal): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  if (signal.aborted) resolve();
  else signal.addEventListener("abort", () => resolve(), { once: true });
  return promise;
}

/** Settles like `work`, or like `late` when `work` takes longer than `limitMs`. The work itself is not stopped. */
export async function withTimeout<T>(timers: Timers, limitMs: number, work: Promise<T>, late: () => T): Promise<T> {
  const over = Promise.withResolvers<void>();
  const timer = timers.after(limitMs, () => over.resolve());
  try {
    return await Promise.race([work, over.promise.then(late)]);
  } finally {
    timer.cancel();
  }
}
