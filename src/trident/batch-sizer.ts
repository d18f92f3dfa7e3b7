/**
 * Adapts the batch size (see connectors/pace.ts). The size grows while full batches finish quickly: at 100,000 records
 * a second, a backlog is read in batches of 500, 2,000, 8,000, 32,000, and then about 100,000. This code is pure.
 */

import { type BatchLimit, computeFirstSize, fitSize, halveSize } from "../connectors/index.ts";
import { type Conf, readMessageTimeoutMs } from "../storm/topology/index.ts";

export const batchSizeKey = "topology.spout.max.batch.size";

/** A batch size that any state written for Storm can handle: the default of `max.poll.records`. */
const recordsCautious = 500;
const recordsMax = 1_024_000;
/** Limits memory use, because a stream without a combiner holds a whole batch in memory. */
const bytesMax = 128 * 1024 * 1024;
/** The target duration of a full batch: far below the message timeout, and long enough to amortize the commit. */
const targetMs = 1000;
const growthMax = 4;
/** After a failure, the size does not grow for this many batches, since the sink may refuse larger ones. */
const batchesAfterFailure = 8;

export class BatchSizer {
  /** The size that the user configured. Only a timeout lowers it, temporarily. */
  readonly configured: number | null;
  readonly #timeoutMs: number;
  /** The initial size. The size drops below it only after a failure. */
  readonly #first: number;
  readonly #max: number;
  #records: number;
  #batchesUntilGrowth = 0;
  /** The duration of the fastest full batch. It estimates the fixed cost per batch, such as database latency. */
  #overheadMs = Number.POSITIVE_INFINITY;

  /** `hasUserState`: the batches go to a sink whose limits are unknown, and which cannot undo a failed attempt. */
  constructor(conf: Conf, hasUserState: boolean) {
    this.#timeoutMs = readMessageTimeoutMs(conf);
    this.configured = (conf[batchSizeKey] as number | null | undefined) ?? null;
    this.#first = hasUserState ? Math.min(recordsCautious, computeFirstSize(this.#timeoutMs)) : recordsCautious;
    this.#max = this.configured ?? (hasUserState ? recordsCautious : recordsMax);
    this.#records = this.configured ?? this.#first;
  }

  get limit(): BatchLimit {
    return { records: this.#records, bytes: bytesMax };
  }

  /** Adjusts the size after a commit. `isFull`: the batch has left a backlog. */
  onCommit(records: number, tookMs: number, isFull: boolean): void {
    const factorMax = this.#batchesUntilGrowth-- > 0 ? 1 : growthMax;
    if (!isFull || this.#records === this.configured) return;
    this.#overheadMs = Math.min(this.#overheadMs, tookMs);
    const longestMs = this.#timeoutMs / 2;
    const wantedMs = this.configured === null ? Math.min(targetMs + this.#overheadMs, longestMs) : longestMs;
    const fitting = fitSize(records, tookMs, wantedMs, factorMax);
    this.#records = Math.min(this.#max, Math.max(fitting, Math.min(this.#records, this.#first)));
  }

  /**
   * Shrinks the size. A timeout resets it to the initial size, because halving would cost a full timeout per attempt.
   */
  onFailure(records: number, tookMs: number): void {
    const isTimeout = tookMs >= this.#timeoutMs;
    if (records === 0 || (this.configured !== null && !isTimeout)) return;
    this.#records = Math.min(this.#records, halveSize(records), isTimeout ? this.#first : this.#max);
    this.#batchesUntilGrowth = batchesAfterFailure;
  }
}
