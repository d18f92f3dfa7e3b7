/** Writes what one task of a measured topology has done into a file, twice a second. java/meter.java does the same. */
import { renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Buckets, bucketCount, toBucket } from "./buckets.ts";

export interface Reading {
  /** The time of the reading, or else the end of the last batch, on a clock of the task's process. */
  readonly atMs: number;
  /** The time of the task's first count, in milliseconds since the epoch, or 0 if it has counted nothing yet. */
  readonly firstMs: number;
  readonly count: number;
  /** Complete latencies, by index of their bucket. */
  readonly buckets: Buckets;
}

const writeMs = 500;

export class Meter {
  #count = 0;
  #firstMs = 0;
  #batchEndMs: number | undefined;
  readonly #buckets = new Float64Array(bucketCount);
  readonly #timer: NodeJS.Timeout;

  constructor(folder: string, name: string) {
    this.#timer = setInterval(() => this.#write(join(folder, name)), writeMs);
  }

  recordTuples(tuples = 1): void {
    if (this.#count === 0) this.#firstMs = Date.now();
    this.#count += tuples;
  }

  /** `total`: the tuples of all batches so far. Rates span whole batches, since one can last a third of a turn. */
  recordBatch(total: number): void {
    this.recordTuples(total - this.#count);
    this.#batchEndMs = performance.now();
  }

  /** `messageId` is the time of the emit, or 0 when the tuple's latency is not measured. */
  recordAck(messageId: number): void {
    this.recordTuples();
    if (messageId !== 0) this.#buckets[toBucket(performance.now() - messageId)]!++;
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #write(file: string): void {
    const buckets = Object.fromEntries([...this.#buckets.entries()].filter(([, count]) => count > 0));
    const atMs = this.#batchEndMs ?? performance.now();
    const reading: Reading = { atMs, firstMs: this.#firstMs, count: this.#count, buckets };
    writeWhole(file, JSON.stringify(reading));
  }
}

/** Writes a file atomically, through a temporary file. */
export function writeWhole(file: string, text: string): void {
  writeFileSync(`${file}.new`, text);
  renameSync(`${file}.new`, file);
}
