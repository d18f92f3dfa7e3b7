/** Waits in tests. Each wait has a named event and a deadline. */
import assert from "node:assert/strict";

/** Returns the value of `promise`. Rejects after `timeoutMs`, and names what it has waited for. */
export async function withDeadline<T>(promise: Promise<T>, timeoutMs: number, what: string): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`waited ${timeoutMs} ms for ${what}`)), timeoutMs);
  });
  try {
    return await Promise.race([promise, late]);
  } finally {
    clearTimeout(timer);
  }
}

const betweenLooksMs = { min: 20, cheap: 100, max: 2000 } as const;

/**
 * Polls until there is a value. Use it where no event exists, such as for another process's file, port or state. The
 * interval grows with the elapsed time and with each poll's duration, so that costly polls do not saturate a core.
 */
export async function eventually<T>(
  look: () => Promise<T | undefined> | T | undefined,
  timeoutMs: number,
  what: string,
): Promise<T> {
  const { min, cheap, max } = betweenLooksMs;
  const startMs = performance.now();
  for (;;) {
    const lookedMs = performance.now();
    const found = await look();
    if (found !== undefined) return found;
    const nowMs = performance.now();
    if (nowMs - startMs > timeoutMs) throw new Error(`waited ${timeoutMs} ms for ${what}`);
    const pauseMs = Math.min((nowMs - startMs) / 4, cheap + 4 * (nowMs - lookedMs), max);
    await new Promise<void>((resolve) => setTimeout(resolve, Math.max(min, pauseMs)));
  }
}

export interface Counted<A extends unknown[], R> {
  (...args: A): R;
  /** Resolves at the expected call; use it with `withDeadline`. */
  readonly reached: Promise<void>;
  /** Throws unless the function was called exactly the expected number of times. */
  verify(): void;
}

/**
 * Counts the calls of `call`. One call too many throws at once, and `verify()` at the end of the test
 * finds a missing one.
 */
export function mustCall<A extends unknown[], R>(call: (...args: A) => R, times = 1): Counted<A, R> {
  const { promise, resolve } = Promise.withResolvers<void>();
  let calls = 0;
  const wrapper = (...args: A): R => {
    calls += 1;
    assert.ok(calls <= times, `called ${calls} times, expected ${times}`);
    if (calls === times) resolve();
    return call(...args);
  };
  return Object.assign(wrapper, {
    reached: promise,
    verify: () => assert.equal(calls, times, `called ${calls} times, expected ${times}`),
  });
}
