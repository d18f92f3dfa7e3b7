/**
 * A histogram whose buckets grow by 2^(1/32), or 2.2 %, starting at a microsecond. java/meter.java is the Java version.
 */

export type Buckets = Readonly<Record<string, number>>;

const perDoubling = 32;
/** This covers 32 doublings of a microsecond, which is more than an hour. */
export const bucketCount = 32 * perDoubling;

export function toBucket(milliseconds: number): number {
  const index = Math.floor(Math.log2(milliseconds * 1000) * perDoubling);
  return index > 0 ? Math.min(index, bucketCount - 1) : 0;
}

/** Returns the quantile `share` of the samples between two readings, to within half a bucket. NaN without samples. */
export function computeQuantileMs(readings: readonly { before: Buckets; after: Buckets }[], share: number): number {
  const counts = new Array<number>(bucketCount).fill(0);
  for (const { before, after } of readings)
    for (const [index, count] of Object.entries(after)) counts[Number(index)]! += count - (before[index] ?? 0);
  const rank = counts.reduce((sum, count) => sum + count, 0) * share;
  if (rank === 0) return Number.NaN;
  let bucket = 0;
  let sum = counts[0]!;
  while (sum < rank && bucket < bucketCount - 1) sum += counts[++bucket]!;
  return 2 ** ((bucket + 0.5) / perDoubling) / 1000;
}
