/** Decides which offsets each batch has. It is the coordinator of Trident's spout for Kafka. */
import { isStormLabError } from "../../../platform/base/index.ts";
import type { SystemContext } from "../../../storm/topology/index.ts";
import { kafkaUnreachableError, offsetOutOfRangeError } from "./errors.ts";
import { formatPartition, type KafkaReader, type Partition } from "./kafka-reader.ts";
import { KnownPartitions } from "./known-partitions.ts";
import type { KafkaSourceConfig } from "./source-config.ts";

/** The offsets of one partition in a batch. */
export interface OffsetRange extends Partition {
  readonly from: number;
  /** The first offset of the next batch. */
  readonly to: number;
}

/**
 * It has a range for each partition that was ever seen, also an empty one. Null means that the stream has not begun.
 */
export type BatchRanges = readonly OffsetRange[] | null;

/** While no records come, Kafka is asked this often. */
const pollMs = 200;

export class RangePlanner {
  readonly #context: SystemContext;
  readonly #reader: KafkaReader;
  readonly #config: KafkaSourceConfig;
  readonly #recordsMax: number;
  readonly #partitions: KnownPartitions;
  #planned: BatchRanges = null;
  #pollDueMs = 0;
  #status: "reading" | "at end" | "failing" = "reading";

  /** `recordsMax` is for each partition and batch. */
  constructor(context: SystemContext, reader: KafkaReader, config: KafkaSourceConfig, recordsMax: number) {
    this.#context = context;
    this.#reader = reader;
    this.#config = config;
    this.#recordsMax = recordsMax;
    this.#partitions = new KnownPartitions(context.runtime, config.topics, context.reportError);
  }

  /** Throws SL-KAFKA-AWAY, and SL-KAFKA-TOPIC if no topic exists. */
  async open(): Promise<void> {
    await this.#partitions.fetchFirst(this.#reader).catch((error: unknown) => {
      throw isStormLabError(error) ? error : kafkaUnreachableError(this.#config.bootstrapServers, error);
    });
  }

  /** An empty batch begins only to record where a partition starts. An outage is reported once. */
  async isReady(_txid: number, previous: BatchRanges): Promise<boolean> {
    const { runtime, reportError } = this.#context;
    this.#planned = previous?.map((range) => ({ ...range, from: range.to })) ?? null;
    if (runtime.clock.monotonicMs() < this.#pollDueMs) return false;
    try {
      this.#planned = await this.#plan(this.#planned);
      const hasMoved = this.#planned.some(({ to }, index) => to !== previous?.[index]?.to);
      this.#status = hasMoved ? "reading" : "at end";
      if (hasMoved) return true;
    } catch (error) {
      if (this.#status !== "failing") reportError(kafkaUnreachableError(this.#config.bootstrapServers, error));
      this.#status = "failing";
    }
    this.#pollDueMs = runtime.clock.monotonicMs() + pollMs;
    return false;
  }

  isExhausted(): boolean {
    return this.#status === "at end";
  }

  initializeTransaction(): BatchRanges {
    return this.#planned;
  }

  close(): Promise<void> {
    return this.#reader.close();
  }

  /**
   * `positions`: empty ranges where the batch before has ended. Each keeps its place in the list, and with it its task.
   */
  async #plan(positions: BatchRanges): Promise<OffsetRange[]> {
    const partitions = await this.#partitions.fetch(this.#reader);
    const ranges = new Map(positions?.map((range) => [formatPartition(range), range]));
    if (partitions.length === 0) return [...ranges.values()];
    const starts = await this.#reader.listOffsets("earliest", partitions);
    const ends = await this.#reader.listOffsets("latest", partitions);
    const skipsOld = positions === null && this.#config.firstPollOffsetStrategy === "UNCOMMITTED_LATEST";
    for (const { topic, partition, leader } of partitions) {
      const name = formatPartition({ topic, partition });
      const start = starts.get(name);
      const end = ends.get(name);
      if (leader === null || start === undefined || end === undefined) throw new Error(`no broker leads ${name}`);
      const position = ranges.get(name)?.to ?? (skipsOld ? end : start);
      // An end may step back for a while, as after a broker's restart. Only a fetch tells whether the position is gone.
      const [beyond] = position > end ? await this.#reader.fetch(leader, [{ topic, partition, offset: position }]) : [];
      const from = position < start || beyond?.kind === "out of range" ? start : position;
      if (from !== position) this.#context.reportError(offsetOutOfRangeError(name, position, start));
      ranges.set(name, { topic, partition, from, to: Math.max(from, Math.min(end, from + this.#recordsMax)) });
    }
    return [...ranges.values()];
  }
}
