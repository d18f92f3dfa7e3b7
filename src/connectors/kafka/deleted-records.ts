/** Counts the records that Kafka has deleted before a spout read them. Each offset counts once. */

import { formatPartition, isFirstRecordId } from "../../services/kafka/client/index.ts";
import { hasDurableLosses, type LossCount, LossCounter, type SystemContext } from "../../storm/topology/index.ts";
import { offsetOutOfRangeError } from "./errors.ts";
import type { OffsetRange } from "./offset-range.ts";

/** The number of ranges to remember. A replay covers only the batches in flight, so older ranges cannot recur. */
const rangesMax = 256;

export class DeletedRecords {
  readonly #context: SystemContext;
  readonly #streamId: string | null;
  readonly #counters = new Map<string, LossCounter>();

  /** `streamId`: the id of the Trident stream, or null for an ordinary spout. */
  constructor(context: SystemContext, streamId: string | null) {
    this.#context = context;
    this.#streamId = streamId;
  }

  /** Counts a deleted range; await this before skipping it. Rejects with ZooKeeper's errors, and is safe to retry. */
  async add(range: OffsetRange): Promise<void> {
    const context = this.#context;
    const topicId = isFirstRecordId(range.topicId) ? undefined : range.topicId;
    const name = [this.#streamId, formatPartition(range), topicId].filter(Boolean).join(":");
    const counter = this.#counters.get(name) ?? new LossCounter(context, "deleted-records", name);
    this.#counters.set(name, counter);
    await counter.update((before) => {
      // For an ordinary spout, offsets before the last counted range were emitted, so they are not lost. That does not
      // hold for Trident, which discards the records of a failed batch.
      const emittedTo = this.#streamId === null ? (before.ranges?.at(-1)?.to ?? 0) : 0;
      return countRange(before, Math.max(range.from, emittedTo), range.to);
    });
    const error = offsetOutOfRangeError(formatPartition(range), range.from, range.to);
    // If the stored count of lost records already shows the loss to the user, logging the error is enough.
    if (hasDurableLosses(context)) context.runtime.log.error(error.message);
    else context.reportError(error);
  }
}

function countRange(before: LossCount, from: number, to: number): LossCount {
  const { ranges = [] } = before;
  const touched = ranges.filter((range) => range.from <= to && range.to >= from);
  const counted = touched.reduce((sum, range) => sum + Math.min(to, range.to) - Math.max(from, range.from), 0);
  if (to - from <= counted) return before;
  const merged = { from: Math.min(from, touched[0]?.from ?? from), to: Math.max(to, touched.at(-1)?.to ?? to) };
  const all = [...ranges.filter((range) => range.to < from), merged, ...ranges.filter((range) => range.from > to)];
  return { count: before.count + to - from - counted, ranges: all.slice(-rangesMax) };
}
