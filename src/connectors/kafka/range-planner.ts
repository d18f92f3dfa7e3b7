/**
 * The coordinator of Trident's Kafka spout, which chooses the offsets of each batch. Once it has caught up, it keeps a
 * long-polling fetch open at each broker to wake the task.
 */
import { isStormLabError, markRetried } from "../../platform/base/index.ts";
import {
  formatPartition,
  isOtherTopic,
  type KafkaReader,
  kafkaUnreachableError,
  type PartitionInfo,
} from "../../services/kafka/client/index.ts";
import type { SystemContext } from "../../storm/topology/index.ts";
import type { BatchDescription, BatchLimit } from "../batch-description.ts";
import { OngoingError } from "../ongoing-error.ts";
import { offsetOutOfRangeError, topicRecreatedError } from "./errors.ts";
import { KnownPartitions, recreationMsMin } from "./known-partitions.ts";
import { type BatchRanges, countRecords, cutRanges, type OffsetRange } from "./offset-range.ts";
import { RecordSizes } from "./record-sizes.ts";
import type { KafkaSourceConfig } from "./source-config.ts";

/** The delay before a failed request is retried. */
const retryMs = 200;
/** The interval at which the partitions and their earliest offsets are refreshed. */
const refreshMs = 2000;

interface Metadata {
  readonly atMs: number;
  readonly partitions: readonly PartitionInfo[];
  readonly starts: ReadonlyMap<string, number>;
}

export class RangePlanner {
  readonly #context: SystemContext;
  readonly #reader: KafkaReader;
  readonly #config: KafkaSourceConfig;
  readonly #recordsMax: number;
  readonly #outage: OngoingError;
  readonly #partitions: KnownPartitions;
  readonly #sizes: RecordSizes;
  #planned: BatchRanges = null;
  #metadata: Metadata | null = null;
  /** The last known end offset of each partition. */
  #ends: ReadonlyMap<string, number> = new Map();
  /** The end offsets including open transactions. Used only with `read_committed`. */
  #highWatermarks: ReadonlyMap<string, number> = new Map();
  /** The brokers at which a fetch waits for new records. */
  readonly #watched = new Set<number>();
  /** The start of each new partition, kept so that replanning its first batch can detect deleted records. */
  readonly #firstPositions = new Map<string, OffsetRange>();
  #pollDueMs = 0;
  #refreshedMs = -Infinity;
  #status: "reading" | "at end" | "failing" | "closed" = "reading";

  /** `recordsMax`: the maximum number of records per partition in a batch. */
  constructor(context: SystemContext, reader: KafkaReader, config: KafkaSourceConfig, recordsMax: number) {
    this.#context = context;
    this.#reader = reader;
    this.#config = config;
    this.#recordsMax = recordsMax;
    this.#partitions = new KnownPartitions(context, config.topics);
    this.#outage = new OngoingError(context);
    this.#sizes = new RecordSizes(reader, context.runtime.clock);
  }

  /** Fetches the partitions. Throws SL-KAFKA-UNREACHABLE, and SL-KAFKA-TOPIC if no topic exists. */
  async open(): Promise<void> {
    await this.#partitions.fetchFirst(this.#reader).catch((error: unknown) => {
      throw isStormLabError(error) ? error : kafkaUnreachableError(this.#config.bootstrapServers, error);
    });
  }

  /** Returns whether a batch should begin. An empty batch begins only to record a partition's start offset. */
  async isReady(_txid: number, previous: BatchRanges, limit: BatchLimit): Promise<boolean> {
    const { runtime } = this.#context;
    this.#planned = previous?.map(({ deletedFrom: _, ...range }) => ({ ...range, from: range.to })) ?? null;
    // A replanned batch starts at earlier offsets, so it has records even if the planner had caught up.
    const isBehind = this.#status === "at end" && previous?.some((range) => this.#hasBacklog(range)) !== false;
    if (runtime.clock.monotonicMs() < this.#pollDueMs && !isBehind) return false;
    try {
      this.#planned = await this.#plan(this.#planned, limit);
      const hasMoved = this.#planned.some(
        ({ to, topicId }, index) => to !== previous?.[index]?.to || topicId !== previous[index].topicId,
      );
      this.#status = hasMoved ? "reading" : "at end";
      this.#pollDueMs = hasMoved ? 0 : runtime.clock.monotonicMs() + refreshMs;
      if (!hasMoved) for (const { leader } of this.#metadata?.partitions ?? []) void this.#watch(leader);
      return hasMoved;
    } catch (error) {
      if (this.#status !== "failing") this.#outage.reset();
      this.#outage.report(
        isStormLabError(error) ? markRetried(error) : kafkaUnreachableError(this.#config.bootstrapServers, error),
      );
      this.#status = "failing";
      this.#metadata = null;
      this.#pollDueMs = runtime.clock.monotonicMs() + retryMs;
      return false;
    }
  }

  isExhausted(): boolean {
    return this.#status === "at end";
  }

  initializeTransaction(): BatchRanges {
    return this.#planned;
  }

  describeBatch(ranges: BatchRanges): BatchDescription {
    if (ranges === null) return { records: 0, hasBacklog: true };
    const partitions = ranges.map((range) => ({
      fields: { topic: range.topic, partition: range.partition },
      hasBacklog: this.#hasBacklog(range) || range.to < (this.#highWatermarks.get(formatPartition(range)) ?? 0),
    }));
    return { records: countRecords(ranges), hasBacklog: ranges.some((range) => this.#hasBacklog(range)), partitions };
  }

  close(): Promise<void> {
    this.#status = "closed";
    return this.#reader.close();
  }

  /** Returns whether the partition has unread records. While Kafka is unreachable, it is assumed to have some. */
  #hasBacklog(range: OffsetRange): boolean {
    return this.#status === "failing" || range.to < (this.#ends.get(formatPartition(range)) ?? 0);
  }

  /** Waits for new records at a broker. Errors are ignored, because the next plan reports them if they persist. */
  async #watch(leader: number | null): Promise<void> {
    if (leader === null || this.#watched.has(leader)) return;
    this.#watched.add(leader);
    const hasFailed = !(await this.#waitForRecords(leader).catch(() => false));
    this.#watched.delete(leader);
    if (hasFailed) this.#metadata = null;
    if (this.#status !== "at end") return;
    this.#pollDueMs = hasFailed ? this.#context.runtime.clock.monotonicMs() + retryMs : 0;
    this.#context.wakeUp();
  }

  /** Returns false if the broker refuses a position, or has none of the partitions any more. */
  async #waitForRecords(leader: number): Promise<boolean> {
    while (this.#status === "at end") {
      const own = new Set(this.#metadata?.partitions.filter((each) => each.leader === leader).map(formatPartition));
      const positions = (this.#planned ?? [])
        .filter((range) => own.has(formatPartition(range)))
        .map(({ topic, partition, to }) => ({ topic, partition, offset: to }));
      if (positions.length === 0) return false;
      for (const fetched of await this.#reader.fetch(leader, positions))
        if (fetched.kind !== "records" || fetched.next > fetched.offset) return fetched.kind === "records";
    }
    return true;
  }

  /** Fetches the end offsets. An end offset below the position may mean that the topic was recreated. */
  async #refresh(positions: BatchRanges): Promise<Metadata> {
    const atMs = this.#context.runtime.clock.monotonicMs();
    const listOffsets = async (which: "earliest" | "latest", partitions: readonly PartitionInfo[]) =>
      partitions.length === 0 ? new Map<string, number>() : this.#reader.listOffsets(which, partitions);
    const cached = this.#metadata;
    // During a backlog, only the periodic refresh checks the topics' ids, so that a batch costs one request.
    const mayBeRecreated =
      atMs - this.#refreshedMs > recreationMsMin && !positions?.some((each) => this.#hasBacklog(each));
    this.#refreshedMs = atMs;
    if (cached !== null && atMs - cached.atMs < refreshMs) {
      const [ends, isSame] = await Promise.all([
        listOffsets("latest", cached.partitions),
        !mayBeRecreated || this.#hasSameTopics(cached),
      ]);
      this.#ends = ends;
      const isInRange = positions?.every((range) => range.to <= (this.#ends.get(formatPartition(range)) ?? range.to));
      if (isInRange === true && isSame) return cached;
    }
    const partitions = await this.#partitions.fetch(this.#reader);
    const starts = await listOffsets("earliest", partitions);
    this.#ends = await listOffsets("latest", partitions);
    this.#metadata = { atMs, partitions, starts };
    return this.#metadata;
  }

  async #hasSameTopics({ partitions }: Metadata): Promise<boolean> {
    const ids = new Map(
      (await this.#partitions.fetch(this.#reader)).map((each) => [formatPartition(each), each.topicId]),
    );
    return !partitions.some((each) => isOtherTopic(each.topicId, ids.get(formatPartition(each))));
  }

  /**
   * Plans the next batch's offset ranges. `positions` are empty ranges that mark where the previous batch ended. Each
   * partition keeps its index in the list, because the index determines its task.
   */
  async #plan(positions: BatchRanges, limit: BatchLimit): Promise<OffsetRange[]> {
    const { partitions, starts } = await this.#refresh(positions);
    if (this.#config.isolationLevel === "read_committed" && partitions.length > 0)
      this.#highWatermarks = await this.#reader.listOffsets("latest", partitions, "read_uncommitted");
    const ranges = new Map(positions?.map((range) => [formatPartition(range), range]));
    const skipsOld = positions === null && this.#config.firstPollOffsetStrategy === "UNCOMMITTED_LATEST";
    for (const { leader, ...partition } of partitions) {
      const name = formatPartition(partition);
      const start = starts.get(name);
      const end = this.#ends.get(name);
      if (leader === null || start === undefined || end === undefined) throw new Error(`${name} has no leader`);
      const position = ranges.get(name) ?? this.#firstPositions.get(name);
      const topicId = partition.topicId ?? position?.topicId;
      const present = { ...partition, topicId, from: skipsOld ? end : start, to: end };
      if (position === undefined) this.#firstPositions.set(name, { ...present, to: present.from });
      const range = position === undefined ? present : await this.#findUnread(position, present, leader);
      ranges.set(name, { ...range, to: Math.max(range.from, end) });
    }
    const unread = [...ranges.values()];
    const bytes = await this.#sizes.estimateBytes(unread, partitions);
    return cutRanges(unread, Math.min(limit.records / countRecords(unread), limit.bytes / bytes), this.#recordsMax);
  }

  /** Returns the unread part of `present`, the range that Kafka has. Sets `deletedFrom` if unread records are gone. */
  async #findUnread(position: OffsetRange, present: OffsetRange, leader: number): Promise<OffsetRange> {
    const { topic, partition, to: offset } = position;
    const name = formatPartition(position);
    if (isOtherTopic(position.topicId, present.topicId)) {
      this.#context.reportError(topicRecreatedError(name));
      return present;
    }
    if (offset < present.from) return { ...present, deletedFrom: offset };
    // The end offset may drop temporarily, as after a broker restart. Only a fetch shows whether the position is gone.
    const [beyond] = offset > present.to ? await this.#reader.fetch(leader, [{ topic, partition, offset }]) : [];
    if (beyond?.kind !== "out of range") return { ...present, from: offset };
    this.#context.reportError(offsetOutOfRangeError(name, offset, present.from));
    return present;
  }
}
