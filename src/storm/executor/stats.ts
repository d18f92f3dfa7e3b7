/**
 * Collects a task's statistics. Counts are exact, and times are measured for one tuple in `1 /
 * topology.stats.sample.rate`, or for all tuples of a slow task on a cluster.
 */

/** The mean and the distribution of sampled durations. */
class Latency {
  count = 0;
  totalUs = 0;
  /** Allocated on the first sample, because most streams of most tasks are never sampled. */
  #buckets: Uint32Array | null = null;

  record(us: number): void {
    this.count++;
    this.totalUs += us;
    this.#buckets ??= new Uint32Array(bucketCount);
    const bucket = toBucket(us);
    this.#buckets[bucket] = (this.#buckets[bucket] as number) + 1;
  }

  snapshot(): LatencySnapshot {
    return { count: this.count, totalUs: this.totalUs, buckets: this.#buckets === null ? {} : toSparse(this.#buckets) };
  }
}

/** Plain data that can be sent to another process. */
export interface LatencySnapshot {
  readonly count: number;
  readonly totalUs: number;
  /** The number of samples by bucket number. */
  readonly buckets: Readonly<Record<number, number>>;
}

export const noLatency: LatencySnapshot = Object.freeze({ count: 0, totalUs: 0, buckets: {} });

export function addLatency(a: LatencySnapshot, b: LatencySnapshot): LatencySnapshot {
  const buckets: Record<number, number> = { ...a.buckets };
  for (const [bucket, count] of Object.entries(b.buckets))
    buckets[Number(bucket)] = (buckets[Number(bucket)] ?? 0) + count;
  return { count: a.count + b.count, totalUs: a.totalUs + b.totalUs, buckets };
}

export function computeMeanMs(latency: LatencySnapshot): number {
  return latency.count === 0 ? 0 : latency.totalUs / latency.count / 1000;
}

/** `quantile` is from 0 to 1. The result is within 7 % of the true value, which is the width of a bucket. */
export function computeQuantileMs(latency: LatencySnapshot, quantile: number): number {
  const targetCount = Math.ceil(latency.count * quantile);
  let seen = 0;
  for (const bucket of Object.keys(latency.buckets)
    .map(Number)
    .sort((a, b) => a - b)) {
    seen += latency.buckets[bucket] ?? 0;
    if (seen >= targetCount) return getUpperBoundUs(bucket) / 1000;
  }
  return 0;
}

/**
 * There is one bucket for each microsecond up to sixteen, then sixteen buckets for each doubling.
 * Bit operations replace a logarithm, because a sample must cost less than what it measures.
 */
const perDoubling = 16;
const perDoublingBits = 4;
const bucketCount = perDoubling * 28;

function toBucket(us: number): number {
  const integerUs = us | 0;
  if (integerUs < perDoubling) return Math.max(integerUs, 0);
  const doublings = 31 - Math.clz32(integerUs) - perDoublingBits;
  return doublings * perDoubling + (integerUs >> doublings);
}

function getUpperBoundUs(bucket: number): number {
  if (bucket < perDoubling) return bucket + 1;
  const doublings = Math.floor(bucket / perDoubling) - 1;
  return (bucket - doublings * perDoubling + 1) * 2 ** doublings;
}

function toSparse(buckets: Uint32Array): Record<number, number> {
  const result: Record<number, number> = {};
  for (const [bucket, count] of buckets.entries()) if (count > 0) result[bucket] = count;
  return result;
}

/** A bolt task's counters for one input stream. */
export class InputStats {
  executed = 0;
  /** The executed tuples whose `execute` has returned a promise that is still pending. */
  unfinished = 0;
  acked = 0;
  failed = 0;
  readonly execute = new Latency();
  readonly process = new Latency();
}

/** A spout task's counters for one of its streams. */
export class SpoutStats {
  acked = 0;
  failed = 0;
  /** The failed tuples that no bolt has failed. */
  timedOut = 0;
  readonly complete = new Latency();
}

/** Limits sampling, because more samples would not improve accuracy and each one reads the clock, which is slow. */
const samplesPerSecondMax = 2000;
/** A task with more samples than this in a second is not slow. At the default rate, that is 100 tuples a second. */
const slowSamplesMax = 5;

/**
 * Chooses the tuples that are measured: one random position in every `1 / rate`, as in Storm.
 * A very fast task is sampled less often. With a rate of 1, every tuple is measured.
 *
 * `completesSlowTasks`: every tuple of a slow task is measured, because its samples would be too far apart for a chart.
 * The reader must then weight the samples (worker/cluster/weighted-times.ts).
 */
export class Sampler {
  #everyMin: number;
  #every: number;
  /** The number of tuples until the next sample. `#after` is the rest of the sampling interval after that sample. */
  #until: number;
  #after: number;
  #samples = 0;
  #isSlow: boolean;
  readonly #completesSlowTasks: boolean;
  readonly #below: (bound: number) => number;

  constructor(rate: number, below: (bound: number) => number, completesSlowTasks = false) {
    this.#completesSlowTasks = completesSlowTasks;
    this.#isSlow = completesSlowTasks;
    this.#everyMin = Math.max(1, Math.round(1 / rate));
    this.#every = this.#everyMin;
    this.#below = below;
    const position = below(this.#every);
    this.#until = position + 1;
    this.#after = this.#every - this.#until;
  }

  shouldSample(): boolean {
    if (--this.#until > 0) return this.#isSlow;
    this.#next();
    return true;
  }

  /** After this call, every tuple is measured. */
  takeAll(): void {
    this.#everyMin = 1;
    this.#every = 1;
    this.#until = 1;
    this.#after = 0;
  }

  /** Adjusts the sampling interval to the task's throughput. Called once a second. */
  adapt(): void {
    if (this.#everyMin === 1) return;
    const targetCount = Math.ceil((this.#every * this.#samples) / samplesPerSecondMax);
    this.#every = Math.max(this.#everyMin, targetCount);
    this.#isSlow = this.#completesSlowTasks && this.#samples <= slowSamplesMax;
    this.#samples = 0;
  }

  #next(): void {
    if (++this.#samples > slowSamplesMax) this.#isSlow = false;
    const position = this.#every > 1 ? this.#below(this.#every) : 0;
    this.#until = this.#after + position + 1;
    this.#after = this.#every - position - 1;
  }
}
