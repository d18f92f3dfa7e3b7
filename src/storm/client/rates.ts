/**
 * Computes tuples a second from counts that grow with each heartbeat: the growth between the last two steps, divided by the time between
 * them. The class remembers these steps, and the rest is pure.
 */

interface Sample {
  readonly value: number;
  readonly atMs: number;
  /** Null: the count has not grown yet. */
  readonly rate: number | null;
}

/** If a count has not grown for this time, its rate is 0. */
const stillMs = 10_000;
/** Growth within this time belongs to one step. */
const stepMs = 500;

export class Rates {
  readonly #seen = new Map<string, Sample>();

  /** Takes the count's current value, and returns its rate. Null: the count has not grown yet. */
  add(key: string, value: number, nowMs: number): number | null {
    const before = this.#seen.get(key);
    if (before === undefined || value < before.value) {
      this.#seen.set(key, { value, atMs: nowMs, rate: null });
      return null;
    }
    const elapsedMs = nowMs - before.atMs;
    if (value === before.value) return elapsedMs > stillMs ? 0 : before.rate;
    if (elapsedMs < stepMs) return before.rate;
    const rate = ((value - before.value) * 1000) / elapsedMs;
    this.#seen.set(key, { value, atMs: nowMs, rate });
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
