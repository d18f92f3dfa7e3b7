/**
 * Reads the partitions of one task: fetches records ahead, takes acks in any order, and commits up to the first
 * record that is not acked.
 */
import { isStormLabError, markRetried, must } from "../../platform/base/index.ts";
import { pause, type Runtime, type Timer } from "../../runtime/index.ts";
import {
  type Fetched,
  findRootCause,
  formatPartition,
  isOtherTopic,
  type KafkaReader,
  type KafkaRecord,
  oldFormatError,
  type PartitionInfo,
  type PartitionOffset,
  type RecordsResult,
} from "../../services/kafka/client/index.ts";
import type { PartitionStatus, SavedContent } from "../../storm/topology/index.ts";
import { type AckedPosition, AckedRanges } from "../acked-ranges.ts";
import { type ErrorContext, OngoingError } from "../ongoing-error.ts";
import { type PartitionFilter, SetAside } from "../set-aside.ts";
import type { DeletedRecords } from "./deleted-records.ts";
import { offsetOutOfRangeError, topicRecreatedError } from "./errors.ts";
import type { GroupPositions, KafkaPosition, KafkaPositions } from "./group-positions.ts";
import { KnownPartitions, recreationMsMin } from "./known-partitions.ts";

/** How often new partitions are looked for: Storm's `partition.refresh.period.ms`. */
const refreshMs = 2000;
/** How often unchanged offsets are committed again, so that they do not expire. Kafka keeps them for days. */
const renewMs = 3_600_000;
/** The delay before a failed request is retried. */
const retryMs = 1000;
/**
 * A partition is logged once it has been unreadable for this long. Transactions and elections usually take much less.
 */
const stalledMs = 10_000;
/** A partition may have new records if its broker has not answered a fetch for this long. It answers twice a second. */
const staleMs = 3000;

/** Where a KafkaSpout starts reading. The `UNCOMMITTED_…` values apply only if the group has no committed offset. */
export type FirstPollOffsetStrategy = "UNCOMMITTED_EARLIEST" | "UNCOMMITTED_LATEST";

interface AssignedPartition extends PartitionInfo {
  /** Such as `words-0`. */
  readonly name: string;
  /** The number of fetched records that have not been taken. */
  waiting: number;
  /** The offset of the next fetch. */
  next: number;
  readonly acked: AckedRanges;
  /** The last stored position, as JSON. Null means that this task has stored none. */
  committed: string | null;
  isAtEnd: boolean;
  topicId?: string | undefined;
  /** When a fetch last brought records, as a serial number. */
  servedAt: number;
  /** The leader's broker id. While it is null, the partition is not fetched until the next refresh. */
  leader: number | null;
  /** Why the partition currently cannot be read, if it is stalled. */
  stall: { readonly reason: string; readonly sinceMs: number; isLogged: boolean } | null;
}

export interface FetchedRecord {
  readonly source: AssignedPartition;
  readonly record: KafkaRecord;
  /** The first offset covered by this record's ack. It is below the record's offset if Kafka has removed records. */
  readonly from: number;
  readonly to: number;
}

interface TopicConsumerOptions {
  readonly runtime: Runtime;
  readonly reader: KafkaReader;
  readonly topics: readonly string[];
  readonly strategy: FirstPollOffsetStrategy;
  readonly commitMs: number;
  readonly group: GroupPositions;
  /** The positions from a savepoint. At startup they override all of the group's offsets. */
  readonly restored: KafkaPositions | null;
  /** Returns whether the partition at this index of the full list belongs to this task. */
  readonly isMine: (index: number) => boolean;
  readonly deleted: DeletedRecords;
  /** Called when there are records. */
  readonly onRecords: () => void;
  /** Receives the non-fatal errors to report to the user. */
  readonly context: ErrorContext;
}

export class TopicConsumer {
  private readonly options: TopicConsumerOptions;
  private readonly partitions = new Map<string, AssignedPartition>();
  private records: FetchedRecord[] = [];
  private next = 0;
  /** Records that were fetched ahead. */
  private ready: FetchedRecord[] = [];
  private readonly aside = new SetAside<FetchedRecord>();
  private leaders: ReadonlySet<number> = new Set();
  /** The brokers with a fetch in flight. Brokers are fetched independently, so an idle one does not delay the rest. */
  private readonly fetching = new Set<number>();
  /** When each broker last answered a fetch, on the monotonic clock. */
  private readonly answeredMs = new Map<number, number>();
  private readonly known: KnownPartitions;
  private readonly requestError: OngoingError;
  private timers: readonly Timer[] = [];
  private readonly closed = new AbortController();
  /** Maps each kind of request that is currently failing to the code of its last logged or reported error. */
  private readonly failing = new Map<string, string>();
  /** Requests that Kafka has not answered yet. */
  private readonly inFlight = new Set<Promise<unknown>>();
  private servedCount = 0;
  private committing: Promise<void> | null = null;

  constructor(options: TopicConsumerOptions) {
    this.options = options;
    this.known = new KnownPartitions(options.context, options.topics, options.isMine(0));
    this.requestError = new OngoingError(options.context);
  }

  /** Starts consuming. Throws SL-KAFKA-TOPIC if no topic exists, SL-KAFKA-GROUP, and the client's errors. */
  async begin(): Promise<void> {
    await this.assign(await this.known.fetchFirst(this.options.reader, this.closed.signal));
    // Commit the start position, so that a restart with a "latest" strategy skips no records. The commit also detects
    // immediately whether the group is in use.
    await this.commit();
    // The worker may have failed meanwhile.
    if (this.closed.signal.aborted) return;
    const { timers } = this.options.runtime;
    this.timers = [
      timers.every(refreshMs, () => void this.tryRequest("partitions", () => this.refresh())),
      timers.every(this.options.commitMs, () => {
        if (this.committing === null) void this.tryCommit();
      }),
      timers.every(renewMs, () => {
        for (const source of this.partitions.values()) source.committed = null;
      }),
    ];
  }

  /** Returns the next fetched record that passes the filter, or undefined while more are being fetched. */
  take(filter: PartitionFilter): FetchedRecord | undefined {
    let record = this.aside.take(filter) ?? this.takeNext();
    for (; record !== undefined && !filter(record.source.name); record = this.takeNext())
      this.aside.add(record.source.name, record);
    if (record !== undefined) record.source.waiting--;
    return record;
  }

  listPartitions(): PartitionStatus[] {
    const nowMs = this.options.runtime.clock.monotonicMs();
    return Array.from(this.partitions.values(), ({ name, waiting, isAtEnd, leader }) => {
      const isFresh = leader !== null && nowMs - (this.answeredMs.get(leader) ?? -Infinity) < staleMs;
      return [name, isAtEnd && isFresh && waiting === 0 ? "read" : "backlog", name];
    });
  }

  private takeNext(): FetchedRecord | undefined {
    if (this.next === this.records.length) {
      this.records = this.ready;
      this.ready = [];
      this.next = 0;
    }
    if (this.ready.length === 0 && !this.closed.signal.aborted)
      for (const leader of this.leaders) if (!this.fetching.has(leader)) void this.fetch(leader);
    const record = this.records[this.next];
    if (record !== undefined) this.next++;
    return record;
  }

  /** Whether all records available at the last fetch have been taken. */
  get isAtEnd(): boolean {
    if (this.next < this.records.length || this.ready.length > 0 || !this.aside.isEmpty) return false;
    return [...this.partitions.values()].every(({ isAtEnd }) => isAtEnd);
  }

  get positions(): KafkaPositions {
    return new Map(Array.from(this.partitions, ([name, source]) => [name, toPosition(source)]));
  }

  /** Returns why a savepoint cannot hold the partition positions, or null if it can. */
  findRefusal(): SavedContent | null {
    const sources = [...this.partitions];
    return sources.flatMap(([name, { acked }]) => acked.findRefusal(`${name}@${acked.position}`) ?? [])[0] ?? null;
  }

  /** Commits the positions. Never rejects, because a failed commit is retried in the next period. */
  async tryCommit(): Promise<void> {
    if (!this.closed.signal.aborted) await this.tryRequest("commit", () => this.commit());
  }

  async close(): Promise<void> {
    if (this.closed.signal.aborted) return;
    this.closed.abort();
    for (const timer of this.timers) timer.cancel();
    // If no timers were started, the spout failed to open and has nothing to commit.
    if (this.timers.length > 0)
      await this.commit().catch((error: unknown) => {
        this.options.runtime.log.warn(
          `The last commit to Kafka failed, so records will be emitted again: ${findRootCause(error)}`,
        );
      });
    await Promise.all(this.inFlight);
    await this.options.reader.close();
  }

  private async fetch(leader: number): Promise<void> {
    this.fetching.add(leader);
    const sources = new Map(
      [...this.partitions].filter(([name, source]) => source.leader === leader && !this.aside.has(name)),
    );
    // Kafka fills its response in the order of the request, so the partitions that have waited longest come first.
    const positions = [...sources.values()]
      .sort((a, b) => a.servedAt - b.servedAt)
      .map(({ topic, partition, next }) => ({ topic, partition, offset: next }));
    const isAnswered =
      positions.length > 0 &&
      (await this.tryRequest(`fetch from broker ${leader}`, async () => {
        const outOfRange: AssignedPartition[] = [];
        for (const fetched of await this.fetchChecked(leader, positions)) {
          const source = sources.get(formatPartition(fetched));
          // Skip a stale response: the partition has moved to another task, or its new leader has already responded.
          if (source === undefined || !this.isCurrent(source) || source.next !== fetched.offset) continue;
          if (fetched.kind === "records") this.add(source, fetched);
          else if (fetched.kind === "out of range") outOfRange.push(source);
          else {
            source.leader = null;
            if (fetched.kind === "old format")
              this.requestError.report(oldFormatError(formatPartition(source), source.next));
            else this.setStall(source, `Kafka returned error code ${fetched.errorCode}`);
          }
        }
        if (this.ready.length > 0) this.options.onRecords();
        if (outOfRange.length > 0) await this.resetOffsets(outOfRange);
      }));
    if (!isAnswered) await pause(this.options.runtime.timers, retryMs, this.closed.signal);
    this.fetching.delete(leader);
  }

  /**
   * Fetches records. A fetch identifies topics only by name, so their ids are checked if one may have been recreated.
   */
  private async fetchChecked(leader: number, positions: readonly PartitionOffset[]): Promise<readonly Fetched[]> {
    const { reader, runtime } = this.options;
    const isAfterBreak = runtime.clock.monotonicMs() - (this.answeredMs.get(leader) ?? -Infinity) > recreationMsMin;
    const answers = await reader.fetch(leader, positions);
    const isDoubtful = (each: Fetched) =>
      each.kind === "out of range" || (isAfterBreak && each.kind === "records" && each.next > each.offset);
    if (answers.some(isDoubtful)) await this.refresh();
    this.answeredMs.set(leader, runtime.clock.monotonicMs());
    return answers;
  }

  private add(source: AssignedPartition, fetched: RecordsResult): void {
    if (fetched.next > source.next) source.servedAt = ++this.servedCount;
    if (fetched.next > source.next || !fetched.isBlocked) source.stall = null;
    for (const record of fetched.records) {
      const to = record.offset + 1;
      if (source.acked.wasAcked(record.offset, to)) source.acked.add(source.next, to);
      else {
        this.ready.push({ source, record, from: source.next, to });
        source.waiting++;
      }
      source.next = to;
    }
    if (fetched.next > source.next) source.acked.add(source.next, fetched.next);
    source.next = fetched.next;
    source.isAtEnd = fetched.isAtEnd;
    if (fetched.isBlocked) this.setStall(source, "a transaction is still open, and isolationLevel is read_committed");
  }

  private async resetOffsets(sources: readonly AssignedPartition[]): Promise<void> {
    const edges = await this.options.reader.listOffsets("earliest", sources);
    for (const source of sources.filter((each) => this.isCurrent(each))) {
      const earliest = edges.get(formatPartition(source)) ?? 0;
      const isDeleted = earliest > source.next;
      if (!isDeleted)
        this.options.context.reportError(offsetOutOfRangeError(formatPartition(source), source.next, earliest));
      const { acked, next } = source;
      for (const [from, to] of acked.listUnacked(next, earliest))
        await this.options.deleted.add({ ...source, from, to });
      const position = isDeleted ? Math.max(earliest, acked.toStored().position) : earliest;
      if (this.isCurrent(source))
        this.startPartition(source, { position, gaps: acked.listUnacked(earliest, position) });
    }
  }

  private async refresh(): Promise<void> {
    this.logStalls();
    await this.assign(await this.known.fetch(this.options.reader));
  }

  private async assign(all: readonly PartitionInfo[]): Promise<void> {
    const { group, restored, isMine } = this.options;
    const mine = new Map(
      all.filter((_, index) => isMine(index)).map((partition) => [formatPartition(partition), partition]),
    );
    this.leaders = new Set([...mine.values()].flatMap(({ leader }) => leader ?? []));
    for (const [name, source] of this.partitions) {
      const info = mine.get(name);
      if (info === undefined || isOtherTopic(source.topicId, info.topicId)) this.partitions.delete(name);
      source.leader = info?.leader ?? null;
      source.topicId = info?.topicId ?? source.topicId;
      if (source.leader === null) this.setStall(source, "it has no leader");
    }
    const added = [...mine.values()].filter((partition) => !this.partitions.has(formatPartition(partition)));
    if (added.length === 0) return;
    const isRunning = this.timers.length > 0;
    await this.startPartitions(added, isRunning || restored === null ? await group.load(added) : restored);
    // Store the topic's id immediately, so that a recreated topic can be detected.
    if (isRunning) await this.tryCommit();
  }

  /**
   * Starts reading partitions. The offset strategy applies to those that exist at startup and have no stored position.
   */
  private async startPartitions(partitions: readonly PartitionInfo[], positions: KafkaPositions): Promise<void> {
    const { reader, strategy, restored, context } = this.options;
    const recreated = partitions.filter((each) =>
      isOtherTopic(positions.get(formatPartition(each))?.topicId, each.topicId),
    );
    const unread = partitions.filter((each) => !positions.has(formatPartition(each)) || recreated.includes(each));
    // A partition missing from the savepoint was created later, so all of its records are unread.
    const skipsBacklog = strategy === "UNCOMMITTED_LATEST" && this.timers.length === 0 && !restored?.size;
    const chooseEdge = ({ topic }: PartitionInfo) =>
      skipsBacklog && !recreated.some((each) => each.topic === topic) ? "latest" : "earliest";
    const starts = new Map(positions);
    for (const [edge, own] of Map.groupBy(unread, chooseEdge)) {
      const offsets = await reader.listOffsets(edge, own);
      for (const name of own.map(formatPartition)) starts.set(name, { position: offsets.get(name) ?? 0 });
    }
    // Skip partitions that a concurrent refresh has started in the meantime.
    for (const partition of partitions.filter((each) => !this.partitions.has(formatPartition(each)))) {
      const name = formatPartition(partition);
      if (recreated.includes(partition)) context.reportError(topicRecreatedError(name));
      const start = must(starts.get(name), "the partition's start");
      this.startPartition({ ...partition, topicId: partition.topicId ?? start.topicId }, start);
    }
  }

  private startPartition(partition: PartitionInfo, start: AckedPosition): void {
    const acked = new AckedRanges(start);
    const source = { ...partition, acked, next: acked.position, committed: null, isAtEnd: false, stall: null };
    const name = formatPartition(source);
    this.partitions.set(name, { ...source, name, waiting: 0, servedAt: 0 });
  }

  private isCurrent(source: AssignedPartition): boolean {
    return source === this.partitions.get(formatPartition(source));
  }

  private setStall(source: AssignedPartition, reason: string): void {
    if (source.stall?.reason !== reason)
      source.stall = { reason, sinceMs: this.options.runtime.clock.monotonicMs(), isLogged: false };
  }

  private logStalls(): void {
    const { clock, log } = this.options.runtime;
    for (const [name, { stall, next }] of this.partitions) {
      if (stall === null || stall.isLogged || clock.monotonicMs() - stall.sinceMs < stalledMs) continue;
      stall.isLogged = true;
      log.warn(
        `Kafka partition ${name} has been stalled at offset ${next} for ${stalledMs / 1000} s: ${stall.reason}.`,
      );
    }
  }

  /** Stores the positions that have changed. Commits are serialized, so that an older one never arrives last. */
  private async commit(): Promise<void> {
    while (this.committing !== null) await Promise.allSettled([this.committing]);
    const changed = [...this.partitions.values()]
      .map((source) => [source, toPosition(source)] as const)
      .filter(([source, position]) => source.committed !== JSON.stringify(position));
    if (changed.length === 0) return;
    this.committing = this.options.group.store(changed).finally(() => (this.committing = null));
    await this.committing;
    for (const [source, position] of changed) source.committed = JSON.stringify(position);
  }

  /** Runs a request. Returns false if Kafka is unavailable; the caller retries later. */
  private async tryRequest(what: string, work: () => Promise<void>): Promise<boolean> {
    const answered = work();
    const settled = answered.catch(() => {});
    this.inFlight.add(settled);
    try {
      await answered;
      this.failing.delete(what);
      return true;
    } catch (error) {
      const code = isStormLabError(error) ? error.code : "";
      if (!this.closed.signal.aborted && this.failing.get(what) !== code) {
        if (isStormLabError(error)) this.requestError.reset();
        else this.options.runtime.log.warn(`Kafka is not responding (${what}), retrying: ${findRootCause(error)}`);
      }
      if (!this.closed.signal.aborted && isStormLabError(error)) this.requestError.report(markRetried(error));
      this.failing.set(what, code);
      return false;
    } finally {
      this.inFlight.delete(settled);
    }
  }
}

function toPosition({ topicId, acked }: AssignedPartition): KafkaPosition {
  return { topicId, ...acked.toStored() };
}
