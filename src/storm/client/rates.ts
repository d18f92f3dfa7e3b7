/**
 * Computes tuples a second from counts that grow with each heartbeat: the growth over the last steps,
 * divided by their time. A step is seen up to one request late, so a single step would make a steady rate jump.
 * The class remembers these steps, and the rest is pure.
 */

interface Step {
  readonly value: number;
  readonly atMs: number;
}

interface Sample extends Step {
  /** True for the first value, which was seen at some time between two steps. */
  readonly isFirst?: boolean;
  /** Null means that no whole step has been seen yet. */
  readonly rate: number | null;
  /** The earlier steps, oldest first. */
  readonly earlier: readonly Step[];
}

/** If a count has not grown for this time, its rate is 0. */
const stillMs = 10_000;
/** Growth within this time belongs to one step. */
const stepMs = 500;
/** Storm's `task.heartbeat.frequency.secs`. A shorter first interval may be only a part of its step. */
const heartbeatMs = 3000;
/** A rate is the mean of the steps within this time. */
const windowMs = 7500;

export class Rates {
  readonly #seen = new Map<string, Sample>();

  /** Takes the count's current value, and returns its rate. Returns null until a whole step has been seen. */
  add(key: string, value: number, nowMs: number): number | null {
    const before = this.#seen.get(key);
    if (before === undefined || value < before.value) {
      this.#seen.set(key, { value, atMs: nowMs, isFirst: true, rate: null, earlier: [] });
      return null;
    }
    const elapsedMs = nowMs - before.atMs;
    if (value === before.value) return elapsedMs > stillMs ? 0 : before.rate;
    if (elapsedMs < stepMs) return before.rate;
    if (before.isFirst && elapsedMs < heartbeatMs) {
      this.#seen.set(key, { value, atMs: nowMs, rate: null, earlier: [] });
      return null;
    }
    const steps = before.isFirst ? [] : [...before.earlier, { value: before.value, atMs: before.atMs }];
    const earlier = steps.filter(({ atMs }) => nowMs - atMs <= windowMs);
    const [since = before] = earlier;
    const rate = ((value - since.value) * 1000) / (nowMs - since.atMs);
    this.#seen.set(key, { value, atMs: nowMs, rate, earlier });
    return rate;
  }
}

/** Names a stream between two components. */
export function getEdgeKey(from: string, stream: string, to: string): string {
  return JSON.stringify([from, stream, to]);
}

/** Formats a number with three figures: `950`, `12.3k`, `1.2M`. */
export function formatShortNumber(value: number): string {
  for (const [size, unit] of [
    [1e9, "G"],
    [1e6, "M"],
    [1e4, "k"],
  ] as const) {
    if (value >= size) {
      const scaled = value / (unit === "k" ? 1e3 : size);
      return `${scaled.toFixed(scaled >= 100 ? 0 : 1)}${unit}`;
    }
  }
  return value >= 100 || Number.isInteger(value) ? `${Math.round(value)}` : value.toFixed(1);
}
