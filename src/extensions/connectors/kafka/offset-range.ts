/** The offsets of a batch, and how a backlog is cut to the size of one. This code is pure. */
import type { Partition } from "../../../services/kafka/client/index.ts";

/** The offsets of one partition in a batch. */
export interface OffsetRange extends Partition {
  /** See `PartitionInfo`. */
  readonly topicId?: string | undefined;
  /** Kafka has deleted the offsets from here to before `from` unread. Absent means that there is no such gap. */
  readonly deletedFrom?: number;
  readonly from: number;
  /** The first offset of the next batch. */
  readonly to: number;
}

/**
 * It has a range for each partition that was ever seen, also an empty one. Null means that the stream has not begun.
 */
export type BatchRanges = readonly OffsetRange[] | null;

export function countRecords(ranges: readonly OffsetRange[]): number {
  return ranges.reduce((sum, { from, to }) => sum + to - from, 0);
}

/**
 * Takes the same share of each range, so partitions of different densities stay close in time. Each gives at least
 * one record, and at most `recordsMax`.
 */
export function cutRanges(ranges: readonly OffsetRange[], share: number, recordsMax: number): OffsetRange[] {
  return ranges.map((range) => {
    const records = Math.min(recordsMax, Math.max(1, Math.round((range.to - range.from) * Math.min(1, share))));
    return { ...range, to: Math.min(range.to, range.from + records) };
  });
}
