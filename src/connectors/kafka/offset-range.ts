/** Defines the offset ranges of a batch, and cuts a backlog down to the batch size. This code is pure. */
import type { Partition } from "../../services/kafka/client/index.ts";

/** The offsets of one partition in a batch. */
export interface OffsetRange extends Partition {
  /** The id of the topic; see `PartitionInfo`. */
  readonly topicId?: string | undefined;
  /** If present, Kafka deleted the offsets in [`deletedFrom`, `from`) before they were read. */
  readonly deletedFrom?: number;
  readonly from: number;
  /** The first offset of the next batch. */
  readonly to: number;
}

/** One range, possibly empty, for each partition seen so far. Null before the stream's first batch. */
export type BatchRanges = readonly OffsetRange[] | null;

export function countRecords(ranges: readonly OffsetRange[]): number {
  return ranges.reduce((sum, { from, to }) => sum + to - from, 0);
}

/**
 * Cuts each range to the same fraction, so that partitions with different rates stay close in time. Each range keeps
 * between one record and `recordsMax`.
 */
export function cutRanges(ranges: readonly OffsetRange[], share: number, recordsMax: number): OffsetRange[] {
  return ranges.map((range) => {
    const records = Math.min(recordsMax, Math.max(1, Math.round((range.to - range.from) * Math.min(1, share))));
    return { ...range, to: Math.min(range.to, range.from + records) };
  });
}
