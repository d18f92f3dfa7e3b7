/**
 * Reads the partitions of one task: fetches records ahead, takes acks in any order, and commits up to the first
 * record that is not acked.
 */

import { isStormLabError } from "../../../platform/base/index.ts";
import { pause, type Runtime, type Timer } from "../../../runtime/index.ts";
import { AckedRanges } from "../acked-ranges.ts";
import type { DeletedRecords } from "./deleted-records.ts";
import { offsetOutOfRangeError } from "./errors.ts";
import {
  findRootCause,
  formatPartition,
  type KafkaReader,
  type KafkaRecord,
  type Partition,
  type PartitionInfo,
  type RecordsResult,
} from "./kafka-reader.ts";
import { KnownPartitions } from "./known-partitions.ts";

/** How often new partitions are looked for: Storm's `partition.refresh.period.ms`. */
const refreshMs = 2000;
/** After an error, Kafka is asked again after this time. */
const retryMs = 1000;
/** The log names a partition that cannot be read for this long. Transactions and elections usually take much less. */
const stalledMs = 10_000;

/** Where a KafkaSpout begins. `UNCOMMITTED_…`: there only if the group has not committed anything yet. */
export type FirstPollOffsetStrategy = "UNCOMMITTED_EARLIEST" | "UNCOMMITTED_LATEST";

interface AssignedPartition extends Partition {
  /** The offset of the next fetch. */
  next: number;
  readonly acked: AckedRanges;
  committed: number;
  isAtEnd: boolean;
  /** Null means that it is not fetched until the next refresh. */
  leader: number | null;
  /** Why no records come, although there may be some. */
  stall: { readonly reason: string; readonly sinceMs: number; isLogged: boolean } | null;
}

export interface FetchedRecord {
  readonly source: AssignedPartition;
  readonly record: KafkaRecord;
  /** The first offset that this record completes. Where Kafka has removed records, there are gaps. */
  readonly from: number;
  readonly to: number;
}

interface TopicConsumerOptions {
  readonly runtime: Runtime;
  readonly reader: KafkaReader;
  readonly topics: readonly string[];
  readonly strategy: FirstPollOffsetStrategy;
  readonly commitMs: number;
  /**
   * The offsets of a savepoint, by `formatPartition`. At the start they take the place of the committed ones.
   * Default: none.
   */
  readonly restored?: ReadonlyMap<string, number>;
  /** Decides by a partition's place among all partitions whether it belongs to this task. */
  readonly isMine: (index: number) => boolean;
  readonly deleted: DeletedRecords;
  /** Called when there are records. */
  readonly onRecords: () => void;
  /** Called once for each trouble that the user must learn of. Reading goes on. */
  readonly onError: (error: Error) => void;
}

export class TopicConsumer {
  private readonly options: TopicConsumerOptions;
  private readonly partitions = new Map<string, AssignedPartition>();
  private records: FetchedRecord[] = [];
  private next = 0;
  /** Records that were fetched ahead. */
  private ready: FetchedRecord[] = [];
  private leaders: ReadonlySet<number> = new Set();
  /** The brokers with a fetch in flight. Each has its own, so that an idle broker does not delay a busy one. */
  private readonly fetching = new Set<number>();
  private readonly known: KnownPartitions;
  private timers: readonly Timer[] = [];
  private readonly closed = new AbortController();
  /** The kinds of requests that fail now, with the code of the error that was logged or reported. */
  private readonly failing = new Map<string, string>();
  /** Requests that Kafka has not answered yet. */
  private readonly inFlight = new Set<Promise<unknown>>();

  constructor(options: TopicConsumerOptions) {
    this.options = options;
    // One task reports it for all.
    this.known = new KnownPartitions(options.runtime, options.topics, options.isMine(0) ? options.onError : () => {});
  }

  /** Throws SL-KAFKA-TOPIC if no topic exists, SL-KAFKA-GROUP, and the client's errors. */
  async begin(): Promise<void> {
    await this.assign(await this.known.fetchFirst(this.options.reader, this.closed.signal));
    // When reading begins at the latest records, that place must be committed: a later process must not begin after it.
    // The commit also shows at once whether the group is in use.
    await this.commit([...this.partitions.values()]);
    // The worker may have failed meanwhile.
    if (this.closed.signal.aborted) return;
    const { timers } = this.options.runtime;
    this.timers = [
      timers.every(refreshMs, () => void this.tryRequest("partitions", () => this.refresh())),
      timers.every(this.options.commitMs, () => void this.tryRequest("commit", () => this.commit())),
    ];
  }

  /** Returns undefined when there is no record yet; more are being fetched. */
  take(): FetchedRecord | undefined {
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

  /** True when everything that was there at the last look has been taken. */
  get isAtEnd(): boolean {
    if (this.next < this.records.length || this.ready.length > 0) return false;
    return [...this.partitions.values()].every(({ isAtEnd }) => isAtEnd);
  }

  /** How far all records of each partition are acked, by `formatPartition`. */
  get offsets(): ReadonlyMap<string, number> {
    return new Map(Array.from(this.partitions, ([name, { acked }]) => [name, acked.position]));
  }

  async close(): Promise<void> {
    if (this.closed.signal.aborted) return;
    this.closed.abort();
    for (const timer of this.timers) timer.cancel();
    // A spout that did not open has nothing to commit.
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
    const sources = new Map([...this.partitions].filter(([, source]) => source.leader === leader));
    const positions = [...sources.values()].map(({ topic, partition, next }) => ({ topic, partition, offset: next }));
    const isAnswered =
      positions.length > 0 &&
      (await this.tryRequest(`fetch from broker ${leader}`, async () => {
        const outOfRange: AssignedPartition[] = [];
        for (const fetched of await this.options.reader.fetch(leader, positions)) {
          const source = sources.get(formatPartition(fetched));
          // Otherwise another task has the partition by now, or its new leader has answered first.
          if (source === undefined || !this.isCurrent(source) || source.next !== fetched.offset) continue;
          if (fetched.kind === "records") this.add(source, fetched);
          else if (fetched.kind === "out of range") outOfRange.push(source);
          else {
            source.leader = null;
            this.setStall(source, `Kafka answers with the error code ${fetched.errorCode}`);
          }
        }
        if (this.ready.length > 0) this.options.onRecords();
        if (outOfRange.length > 0) await this.resetOffsets(outOfRange);
      }));
    if (!isAnswered) await pause(this.options.runtime.timers, retryMs, this.closed.signal);
    this.fetching.delete(leader);
  }

  private add(source: AssignedPartition, fetched: RecordsResult): void {
    if (fetched.next > source.next || !fetched.isBlocked) source.stall = null;
    for (const record of fetched.records) {
      const to = record.offset + 1;
      this.ready.push({ source, record, from: source.next, to });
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
      if (earliest > source.next) await this.options.deleted.add({ ...source, from: source.next, to: earliest });
      else this.options.onError(offsetOutOfRangeError(formatPartition(source), source.next, earliest));
      if (this.isCurrent(source)) this.startPartition(source, earliest, -1);
    }
  }

  private async refresh(): Promise<void> {
    this.logStalls();
    await this.assign(await this.known.fetch(this.options.reader));
  }

  private async assign(all: readonly PartitionInfo[]): Promise<void> {
    const { reader, isMine } = this.options;
    const mine = new Map(
      all.filter((_, index) => isMine(index)).map((partition) => [formatPartition(partition), partition]),
    );
    this.leaders = new Set([...mine.values()].flatMap(({ leader }) => leader ?? []));
    for (const [name, source] of this.partitions) {
      const info = mine.get(name);
      if (info === undefined) this.partitions.delete(name);
      source.leader = info?.leader ?? null;
      if (source.leader === null) this.setStall(source, "no broker leads it");
    }
    const added = [...mine.values()].filter((partition) => !this.partitions.has(formatPartition(partition)));
    if (added.length === 0) return;
    const restored = this.timers.length === 0 ? (this.options.restored ?? []) : [];
    await this.startPartitions(added, new Map([...(await reader.fetchCommitted(added)), ...restored]));
  }

  /**
   * `committed`: where the group goes on. Partitions without a commit begin as the strategy says,
   * if they are there at the start.
   */
  private async startPartitions(
    partitions: readonly PartitionInfo[],
    committed: ReadonlyMap<string, number>,
  ): Promise<void> {
    const { reader, strategy } = this.options;
    const uncommitted = partitions.filter((partition) => !committed.has(formatPartition(partition)));
    const which = strategy === "UNCOMMITTED_LATEST" && this.timers.length === 0 ? "latest" : "earliest";
    const edges = uncommitted.length === 0 ? null : await reader.listOffsets(which, uncommitted);
    // A slow refresh may be overtaken by the next one.
    for (const partition of partitions.filter((each) => !this.partitions.has(formatPartition(each)))) {
      const known = committed.get(formatPartition(partition));
      this.startPartition(partition, known ?? edges?.get(formatPartition(partition)) ?? 0, known ?? -1);
    }
  }

  private startPartition({ topic, partition, leader }: PartitionInfo, next: number, committed: number): void {
    const source = { topic, partition, leader, next, committed, acked: new AckedRanges(next) };
    this.partitions.set(formatPartition(source), { ...source, isAtEnd: false, stall: null });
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
      log.warn(`The Kafka partition ${name} has waited at offset ${next} for ${stalledMs / 1000} s: ${stall.reason}.`);
    }
  }

  /** The default sources are the partitions that have advanced. */
  private async commit(
    sources = [...this.partitions.values()].filter(({ acked, committed }) => acked.position !== committed),
  ): Promise<void> {
    if (sources.length === 0) return;
    const positions = sources.map(({ topic, partition, acked }) => ({ topic, partition, offset: acked.position }));
    await this.options.reader.commit(positions);
    for (const [index, source] of sources.entries()) source.committed = positions[index]!.offset;
  }

  /** Returns false when Kafka does not answer now; the call is repeated later. */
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
        if (isStormLabError(error)) this.options.onError(error);
        else this.options.runtime.log.warn(`Kafka does not answer (${what}), trying again: ${findRootCause(error)}`);
      }
      this.failing.set(what, code);
      return false;
    } finally {
      this.inFlight.delete(settled);
    }
  }
}
