/** Emits records of Kafka, each at least once. Source: KafkaSpout of storm-kafka-client 2.8. */

import { isStormLabError, markRetried, requireKnownOptions } from "../platform/base/index.ts";
import { formatPartition, kafkaUnreachableError } from "../services/kafka/client/index.ts";
import {
  BaseRichSpout,
  type Conf,
  createKafkaSourceConf,
  isLocalRun,
  type OutputFieldsDeclarer,
  type RestoredContent,
  type SavedEntries,
  type SpoutOutputCollector,
  type SystemContext,
  stateKeys,
  type TopologyContext,
  toSystemContext,
} from "../storm/topology/index.ts";
import { createInFlightLimit } from "./in-flight-limit.ts";
import { getKafkaClients } from "./kafka/clients.ts";
import { DeletedRecords } from "./kafka/deleted-records.ts";
import { failingRecordError, undecodableRecordError } from "./kafka/errors.ts";
import { GroupPositions, type KafkaPosition, type KafkaPositions } from "./kafka/group-positions.ts";
import { createLagConf } from "./kafka/offset-lag.ts";
import { RecordDecoder } from "./kafka/record-decoder.ts";
import { checkSourceConfig, type KafkaSourceConfig, sourceConfigKeys } from "./kafka/source-config.ts";
import { type FetchedRecord, TopicConsumer } from "./kafka/topic-consumer.ts";
import { OngoingError } from "./ongoing-error.ts";
import { RetryBackoff } from "./retry-backoff.ts";
import { findPartitionFilter } from "./set-aside.ts";
import { Unacked } from "./unacked.ts";

/** Where a KafkaSpout reads, and how it keeps its progress. */
export interface KafkaSpoutConfig extends KafkaSourceConfig {
  /** The consumer group in which Kafka stores the offsets. No other consumer may use the group. */
  readonly groupId: string;
  /** The interval between offset commits. A crash may replay the records of one interval. Default 30,000. */
  readonly offsetCommitPeriodMs?: number;
}

const commitMsDefault = 30_000;
/** A record is reported after this many failures, by which time its retry delays add up to four seconds. */
const failuresMin = 12;
/** The minimum interval between a task's reports of failing records, because many may fail for the same reason. */
const failureReportMs = 5000;

/** An emitted record. It is the message id, which debugging shows as `words-0@42`. */
class EmittedRecord {
  readonly fetched: FetchedRecord;
  readonly values: readonly unknown[];
  failures = 0;
  emittedMs = 0;

  constructor(fetched: FetchedRecord, values: readonly unknown[]) {
    this.values = values;
    this.fetched = fetched;
  }

  get partitionId(): string {
    return this.fetched.source.name;
  }

  get position(): number {
    return this.fetched.record.offset;
  }

  get bytes(): number {
    const { key, value } = this.fetched.record;
    return (key?.length ?? 0) + (value?.length ?? 0);
  }

  toJSON(): string {
    return `${formatPartition(this.fetched.source)}@${this.fetched.record.offset}`;
  }
}

/**
 * Emits `topic`, `partition`, `offset`, `key` and `value` for each record, with key and value decoded by `encoding`, or
 * null. Like Storm's spout, it divides the partitions among its tasks, replays failed records with increasing delays,
 * and commits the first unacked offset. `storm-lab local` runs until Ctrl-C. The spout reports a missing topic and
 * records that Kafka has deleted, and continues. A recreated topic is read from its start. `submit --fresh` begins as
 * if the group had committed nothing. The constructor throws SL-KAFKA-CONFIG.
 *
 * @example
 * new KafkaSpout({ bootstrapServers: "localhost:9092", topics: ["words"], groupId: "word-count" });
 */
export class KafkaSpout extends BaseRichSpout {
  private readonly config: KafkaSpoutConfig;
  private context!: SystemContext;
  private collector!: SpoutOutputCollector;
  private topics: TopicConsumer | null = null;
  private backoff!: RetryBackoff;
  private decoder!: RecordDecoder;
  /**
   * Reports the undecodable record at which the spout has stopped. Null until then. The worker keeps running, so that
   * earlier records are not replayed.
   */
  private reportStop: (() => void) | null = null;
  private failureReportDueMs = 0;
  private unacked!: Unacked<EmittedRecord>;

  /** `config` names the brokers, the topics and the consumer group. The spout connects in `open`. */
  constructor(config: KafkaSpoutConfig) {
    super();
    requireKnownOptions("KafkaSpout", config, { ...sourceConfigKeys, groupId: true, offsetCommitPeriodMs: true });
    checkSourceConfig(config);
    this.config = config;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["topic", "partition", "offset", "key", "value"]);
  }

  /** Returns the conf keys that are used to look up the spout's lag, and that tell `submit` that the spout resumes. */
  getComponentConfiguration(): Conf {
    return { ...createLagConf(this.config), ...createKafkaSourceConf(this.config), [stateKeys.kind]: "kafka" };
  }

  /**
   * Connects to Kafka. Throws SL-KAFKA-UNREACHABLE, SL-KAFKA-GROUP, and SL-KAFKA-TOPIC if none of the topics exists.
   */
  override async open(conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): Promise<void> {
    this.context = toSystemContext(context);
    this.collector = collector;
    this.unacked = new Unacked(createInFlightLimit(conf, this.context));
    this.decoder = new RecordDecoder(this.config.encoding, this.config.keyEncoding);
    this.backoff = new RetryBackoff(this.context.runtime.timers);
    const { thisTaskIndex, thisComponentId, topologyName } = context;
    const { bootstrapServers, topics, groupId, firstPollOffsetStrategy, offsetCommitPeriodMs } = this.config;
    const clientId = `${topologyName}-${thisComponentId}-${thisTaskIndex}`;
    const tasks = context.getComponentTasks(thisComponentId).length;
    const isolationLevel = this.config.isolationLevel ?? "read_uncommitted";
    const { openReader } = getKafkaClients(this.context.runtime);
    const trialGroupId = isLocalRun(this.context) ? `${groupId}-local-${context.topologyId}` : undefined;
    const reader = await openReader({ bootstrapServers, topics, groupId, clientId, isolationLevel }, trialGroupId);
    const group = new GroupPositions(this.context, reader, groupId);
    const restored = await readPositions(this.context.savepoints.findRestored("kafka"));
    const consumer = new TopicConsumer({
      runtime: this.context.runtime,
      reader,
      topics,
      strategy: firstPollOffsetStrategy ?? "UNCOMMITTED_EARLIEST",
      commitMs: offsetCommitPeriodMs ?? commitMsDefault,
      group,
      restored,
      isMine: (index) => index % tasks === thisTaskIndex,
      deleted: new DeletedRecords(this.context, null),
      onRecords: () => this.context.wakeUp(),
      context: this.context,
    });
    this.topics = consumer;
    this.context.sourceFlow?.describe({
      list: () => consumer.listPartitions(),
      locate: (messageId) => (messageId instanceof EmittedRecord ? messageId : null),
    });
    this.context.savepoints.add({
      save: async () => {
        // Commit now, because after `savepoint --kill`, a plain `submit` resumes from the group's offsets.
        await consumer.tryCommit();
        const excluded = thisTaskIndex === 0 ? await group.loadExcluded() : [];
        const positions = new Map([...excluded, ...consumer.positions]);
        return consumer.findRefusal() ?? { kind: "kafka", entries: listPositions(positions) };
      },
    });
    this.context.addFailureCleanup(() => this.stop());
    if (restored !== null && thisTaskIndex === 0) await group.storeExcluded(restored);
    await consumer.begin().catch((error: unknown) => {
      throw isStormLabError(error) ? error : kafkaUnreachableError(bootstrapServers, error);
    });
  }

  override nextTuple(): void {
    const failed = this.unacked.next();
    if (failed !== undefined) this.emit(failed);
    else if (this.reportStop !== null) this.reportStop();
    else {
      const filter = findPartitionFilter(this.context.sourceFlow, this.unacked.isFull);
      if (filter === null) return;
      const fetched = this.topics?.take(filter);
      if (fetched !== undefined) this.emitNew(fetched);
      else if (this.topics?.isAtEnd === true && this.backoff.isEmpty) this.collector.exhausted();
    }
  }

  /** Marks the record as processed, so that the committed offset can move past it. */
  override ack(messageId: unknown): void {
    const emitted = messageId as EmittedRecord;
    this.unacked.ack(emitted);
    const { source, from, to } = emitted.fetched;
    source.acked.add(from, to);
  }

  /** Emits the record again after a delay. Reports SL-KAFKA-RECORD-FAILS if it keeps failing. */
  override fail(messageId: unknown): void {
    const emitted = messageId as EmittedRecord;
    this.unacked.fail(emitted);
    this.backoff.schedule(++emitted.failures, () => {
      this.unacked.retry(emitted);
      this.context.wakeUp();
    });
    if (emitted.failures >= failuresMin) this.reportFailing(emitted.fetched);
  }

  /** Commits the offsets, because a replacement topology may start before this spout is closed. */
  override deactivate(): void {
    void this.topics?.tryCommit();
  }

  /** Stops reading from Kafka. */
  override close(): Promise<void> {
    return this.stop();
  }

  private async stop(): Promise<void> {
    if (this.topics === null) return;
    this.backoff.cancel();
    await this.topics.close();
  }

  private reportFailing({ source, record }: FetchedRecord): void {
    const nowMs = this.context.runtime.clock.monotonicMs();
    if (nowMs < this.failureReportDueMs) return;
    this.failureReportDueMs = nowMs + failureReportMs;
    this.context.reportError(failingRecordError(source.topic, source.partition, record.offset));
  }

  private emitNew(fetched: FetchedRecord): void {
    try {
      const emitted = new EmittedRecord(fetched, this.decoder.toValues(fetched.source, fetched.record));
      this.unacked.add(emitted);
      this.emit(emitted);
    } catch (error) {
      if (!undecodableRecordError.is(error) || isLocalRun(this.context)) throw error;
      const ongoing = new OngoingError(this.context);
      this.reportStop = () => ongoing.report(markRetried(error));
    }
  }

  private emit(emitted: EmittedRecord): void {
    this.collector.emit(emitted.values, emitted);
  }
}

async function* listPositions(positions: KafkaPositions): SavedEntries {
  yield Array.from(positions, ([partition, position]) => [JSON.stringify(partition), JSON.stringify(position)]);
}

async function readPositions(restored: RestoredContent | null): Promise<KafkaPositions | null> {
  if (restored === null) return null;
  const positions = new Map<string, KafkaPosition>();
  for await (const entries of restored.entries)
    for (const [partition, text] of entries)
      positions.set(JSON.parse(partition) as string, JSON.parse(text) as KafkaPosition);
  return positions;
}
