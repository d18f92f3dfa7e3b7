/**
 * Computes tuples per second from counters that increase in steps, one per heartbeat. The rate is averaged over several
 * steps, because polling sees each step up to one interval late, which would make a steady rate fluctuate.
 */

interface Step {
  readonly value: number;
  readonly atMs: number;
}

interface Sample extends Step {
  /** True for a counter's first sample. Its time is when polling began, and not when the counter increased. */
  readonly isFirst?: boolean;
  /** The rate per second, or null until a full interval between two increases has been observed. */
  readonly rate: number | null;
  /** The earlier steps, oldest first. */
  readonly earlier: readonly Step[];
}

interface Poll {
  readonly atMs: number;
  readonly reportMs: number;
  /** When this report was first seen. */
  readonly sinceMs: number;
  readonly reporters: readonly Reporter[];
}

/** One of the executors whose counts make up a counter. */
interface Reporter {
  readonly reportMs: number;
  /** When its newest report was first seen, and the one before. */
  readonly seenMs: number;
  readonly previousSeenMs: number;
}

/** Longer than the 10 s between two updates of Storm 1's nimbus, which follows `nimbus.monitor.freq.secs`. */
const stillMsMax = 12_000;
/** Increases within this time of each other count as one step. */
const stepMs = 500;
/** Storm's `task.heartbeat.frequency.secs`. */
const heartbeatMs = 3000;
/** The rate is averaged over the steps within this window. */
const windowMs = 7500;
/** Over a shorter time, one late poll would distort the rate by half or more. */
const spanMsMin = 3000;

export class Rates {
  readonly #seen = new Map<string, Sample>();
  readonly #polls = new Map<string, Poll>();

  /**
   * Records a counter's current value, and returns its rate. Returns null until a full interval between two increases
   * has been observed, and while no new report arrives. `reportsMs` are the times of the value's parts on their
   * workers' clocks, so that a late report doesn't pass for a slow bolt.
   */
  add(key: string, value: number, nowMs: number, reportsMs: readonly number[] = [nowMs]): number | null {
    const last = this.#polls.get(key);
    const reporters = reportsMs.map((each, index) => updateReporter(last?.reporters[index], each, nowMs));
    const reportMs = reportsMs.reduce((sum, each) => sum + each, 0) / reportsMs.length;
    const sinceMs = last?.reportMs === reportMs ? last.sinceMs : nowMs;
    this.#polls.set(key, { atMs: nowMs, reportMs, sinceMs, reporters });
    // An average over an outage would not be the current rate, and a restarted worker has a new clock.
    const isInterrupted = last !== undefined && (nowMs - last.atMs > stillMsMax || reportMs < last.reportMs);
    if (isInterrupted || hasStalled(reporters)) this.#seen.delete(key);
    return nowMs - sinceMs > stillMsMax ? null : this.#measure(key, value, reportMs);
  }

  #measure(key: string, value: number, nowMs: number): number | null {
    const before = this.#seen.get(key);
    if (before === undefined || value < before.value) {
      this.#seen.set(key, { value, atMs: nowMs, isFirst: true, rate: null, earlier: [] });
      return null;
    }
    const elapsedMs = nowMs - before.atMs;
    if (value === before.value) return elapsedMs > getStillMs(before) ? 0 : before.rate;
    if (elapsedMs < stepMs) return before.rate;
    if (before.isFirst) {
      this.#seen.set(key, { value, atMs: nowMs, rate: null, earlier: [] });
      return null;
    }
    const steps = [...before.earlier, { value: before.value, atMs: before.atMs }];
    const earlier = steps.filter(({ atMs }) => nowMs - atMs <= windowMs);
    const [since = before] = earlier;
    const spanMs = nowMs - since.atMs;
    const rate = spanMs < spanMsMin ? before.rate : ((value - since.value) * 1000) / spanMs;
    this.#seen.set(key, { value, atMs: nowMs, rate, earlier });
    return rate;
  }
}

function updateReporter(last: Reporter | undefined, reportMs: number, nowMs: number): Reporter {
  return last?.reportMs === reportMs ? last : { reportMs, seenMs: nowMs, previousSeenMs: last?.seenMs ?? -Infinity };
}

/**
 * Returns true if one executor has reported twice since another's last report. The others take over the tuples of a
 * frozen one while its clock stands still, which would inflate the rate.
 */
function hasStalled(reporters: readonly Reporter[]): boolean {
  const oldestMs = Math.min(...reporters.map(({ seenMs }) => seenMs));
  return reporters.some(({ previousSeenMs }) => previousSeenMs > oldestMs);
}

/** Returns how long a count must stay the same for its rate to be 0: until it has missed two of its usual steps. */
function getStillMs({ atMs, earlier }: Sample): number {
  const intervalMs = atMs - (earlier.at(-1)?.atMs ?? -Infinity);
  return Math.min(stillMsMax, 2 * Math.max(heartbeatMs, intervalMs));
}

/** Returns the key that identifies a stream between two components. */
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
