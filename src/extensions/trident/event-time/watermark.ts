/**
 * Moves the watermark from batch to batch. It depends only on the latest time of each partition in each batch.
 * So a replay, a faster machine and another number of tasks all close the same windows. This code is pure.
 */
import { findMax, findMin } from "../../../platform/base/index.ts";
import type { WatermarkRule } from "./options.ts";

/** The latest time that a batch has brought from a partition. `input`: the side of a join. */
export type PartitionTime = readonly [input: number, partition: string, latestMs: number];

/**
 * `latestMs` is null for an input that has had no tuple yet.
 * `lastActiveMs` is the latest time of the whole input after the last batch with a tuple of the partition.
 */
type ActivePartition = readonly [input: number, partition: string, latestMs: number | null, lastActiveMs: number];

export interface Watermark {
  /** Null means that there is none yet. */
  readonly atMs: number | null;
  /** The latest time of all tuples so far. */
  readonly latestMs: number | null;
  /** The partitions that hold the watermark back. Idle ones are forgotten. */
  readonly partitions: readonly ActivePartition[];
}

export const noWatermark: Watermark = { atMs: null, latestMs: null, partitions: [] };

/**
 * `times` may name a partition several times. `inputs`: the number of streams.
 * Returns `before` itself for an empty batch.
 */
export function advanceWatermark(
  before: Watermark,
  times: readonly PartitionTime[],
  { latenessMs, idleMs }: WatermarkRule,
  inputs: number,
): Watermark {
  if (times.length === 0) return before;
  const latestMs = findMax(
    times.map(([, , atMs]) => atMs),
    before.latestMs ?? undefined,
  );
  const awaited = Array.from({ length: inputs }, (_, input): ActivePartition => [input, "", null, latestMs]);
  const known = (before.latestMs === null ? awaited : before.partitions).filter(
    ([input, , atMs]) => atMs !== null || times.every(([other]) => other !== input),
  );
  const byName = new Map(known.map((each) => [`${each[0]} ${each[1]}`, each]));
  for (const [input, partition, atMs] of times) {
    const name = `${input} ${partition}`;
    byName.set(name, [input, partition, Math.max(atMs, byName.get(name)?.[2] ?? atMs), latestMs]);
  }
  const partitions = [...byName.values()].filter(([, , , lastActiveMs]) => latestMs - lastActiveMs <= idleMs);
  const slowestMs = findMin(partitions.map(([, , atMs]) => atMs ?? Number.NEGATIVE_INFINITY));
  return raiseWatermark({ atMs: before.atMs, latestMs, partitions }, slowestMs - latenessMs);
}

export function raiseWatermark(watermark: Watermark, atMs: number): Watermark {
  return atMs > (watermark.atMs ?? Number.NEGATIVE_INFINITY) ? { ...watermark, atMs } : watermark;
}
