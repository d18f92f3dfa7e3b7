/**
 * Finds the size of the batches. It grows while full batches are quick, and shrinks when they are slow or time out.
 * At 100,000 records a second, a backlog gets 500, 2,000, 8,000, 32,000, and then about 100,000. This code is pure.
 */
import type { Conf } from "../../storm/topology/index.ts";
import type { BatchLimit } from "../connectors/index.ts";

export const batchSizeKey = "topology.spout.max.batch.size";

/** Storm's `max.poll.records`. Only a timeout leads below it. */
const recordsFirst = 500;
const recordsMax = 1_024_000;
/** A stream without a combiner holds a whole batch in memory. */
const bytesMax = 128 * 1024 * 1024;
/** A full batch should take about this long. That is far from the message timeout, and a commit costs little of it. */
const targetMs = 1000;
/** The size grows by at most this factor, and a timeout lowers it by at least that. */
const factor = 4;

/** Returns the time after which a batch is replayed; infinity means never. */
export function getBatchTimeoutMs(conf: Conf): number {
  if (conf["topology.enable.message.timeouts"] === false) return Number.POSITIVE_INFINITY;
  return (conf["topology.message.timeout.secs"] as number) * 1000;
}

export class BatchSizer {
  readonly #timeoutMs: number;
  /** The user's size. Only a timeout lowers it, for a while. */
  readonly #configured: number | null;
  #records: number;
  /** The time of the quickest full batch. No smaller batch would save it, as with a distant database. */
  #overheadMs = Number.POSITIVE_INFINITY;

  constructor(conf: Conf) {
    this.#timeoutMs = getBatchTimeoutMs(conf);
    this.#configured = (conf[batchSizeKey] as number | null | undefined) ?? null;
    this.#records = this.#configured ?? recordsFirst;
  }

  get limit(): BatchLimit {
    return { records: this.#records, bytes: bytesMax };
  }

  /** `isFull`: the batch has left a backlog. */
  onCommit(records: number, tookMs: number, isFull: boolean): void {
    if (!isFull || this.#records === this.#configured) return;
    this.#overheadMs = Math.min(this.#overheadMs, tookMs);
    const longestMs = this.#timeoutMs / 2;
    const wantedMs = this.#configured === null ? Math.min(targetMs + this.#overheadMs, longestMs) : longestMs;
    const fitting = Math.ceil(records * Math.min(factor, wantedMs / tookMs));
    this.#records = Math.min(this.#configured ?? recordsMax, Math.max(fitting, Math.min(this.#records, recordsFirst)));
  }

  /** Only a timeout says anything about the size. A batch without records says nothing. */
  onFailure(records: number, tookMs: number): void {
    if (records > 0 && tookMs >= this.#timeoutMs) this.#records = Math.min(recordsFirst, Math.ceil(records / factor));
  }
}
