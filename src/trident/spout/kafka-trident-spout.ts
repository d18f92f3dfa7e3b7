/** Emits Kafka records in Trident batches. Source: KafkaTridentSpoutOpaque of storm-kafka-client 2.8. */

import {
  type BatchRanges,
  checkSourceConfig,
  DeletedRecords,
  getKafkaClients,
  invalidOptionError,
  type KafkaReader,
  type KafkaSourceConfig,
  RangePlanner,
  RangeReader,
  RecordDecoder,
  sourceConfigKeys,
} from "../../connectors/index.ts";
import { requireKnownOptions } from "../../platform/base/index.ts";
import {
  type Conf,
  createKafkaSourceConf,
  type FieldList,
  type TopologyContext,
  toSystemContext,
} from "../../storm/topology/index.ts";
import type { TridentCollector } from "../operations.ts";
import type { BatchCoordinator, Emitter, ITridentSpout } from "./spout.ts";

/** Where a KafkaTridentSpoutOpaque reads. It needs no consumer group, because ZooKeeper stores the offsets. */
export interface KafkaTridentSpoutConfig extends KafkaSourceConfig {
  /** The maximum number of records per partition in a batch. Default: no limit; the batch size adapts automatically. */
  readonly maxPollRecords?: number;
}

const recordsMaxDefault = Number.MAX_SAFE_INTEGER;

/**
 * Emits `topic`, `partition`, `offset`, `key` and `value` for each record, like KafkaSpout. With an opaque state, which
 * is the default, each record counts exactly once. The tasks share the partitions. A replayed batch may be smaller, and
 * Kafka may have deleted or compacted some of its records; so the spout is opaque. While a partition has no leader, the
 * stream waits. `storm-lab local` runs until Ctrl-C. The topology fails with SL-KAFKA-UNREACHABLE or SL-KAFKA-TOPIC
 * if nothing can be read at its start.
 *
 * @example
 * const spout = new KafkaTridentSpoutOpaque({ bootstrapServers: "localhost:9092", topics: ["words"] });
 * new TridentTopology().newStream("words", spout).groupBy(["value"]);
 */
export class KafkaTridentSpoutOpaque implements ITridentSpout<BatchRanges> {
  readonly componentKind = "trident-spout";
  readonly guarantee = "opaque";
  private readonly config: KafkaTridentSpoutConfig;

  /** `config` names the brokers and the topics. Throws SL-KAFKA-CONFIG. */
  constructor(config: KafkaTridentSpoutConfig) {
    requireKnownOptions("KafkaTridentSpoutOpaque", config, { ...sourceConfigKeys, maxPollRecords: true });
    checkSourceConfig(config);
    const { maxPollRecords = recordsMaxDefault } = config;
    if (!Number.isInteger(maxPollRecords) || maxPollRecords < 1)
      throw invalidOptionError("maxPollRecords", maxPollRecords, ["1, 2, 3 …"]);
    this.config = config;
  }

  /** Returns the field names of the spout's tuples. */
  getOutputFields(): FieldList {
    return ["topic", "partition", "offset", "key", "value"];
  }

  /** Returns the conf key that tells `local` and `submit` which topics the spout reads. */
  getComponentConfiguration(): Conf {
    return createKafkaSourceConf(this.config);
  }

  async getCoordinator(
    _streamId: string,
    _conf: Conf,
    context: TopologyContext,
  ): Promise<BatchCoordinator<BatchRanges>> {
    const { maxPollRecords = recordsMaxDefault } = this.config;
    const planner = new RangePlanner(
      toSystemContext(context),
      await this.connect(context),
      this.config,
      maxPollRecords,
    );
    await planner.open();
    return planner;
  }

  async getEmitter(streamId: string, _conf: Conf, context: TopologyContext): Promise<Emitter<BatchRanges>> {
    const tasks = context.getComponentTasks(context.thisComponentId).length;
    const system = toSystemContext(context);
    const deleted = new DeletedRecords(system, streamId);
    const open = async (topics: readonly string[]) => {
      const client = await this.connect(context, topics);
      return { topics, client, reader: new RangeReader(client, system.runtime.timers, deleted, system.reportError) };
    };
    let source = await open(this.config.topics);
    const decoder = new RecordDecoder(this.config.encoding, this.config.keyEncoding);
    const read = async (ranges: NonNullable<BatchRanges>, collector: TridentCollector) => {
      // A replayed batch may have been planned before a topic was removed from the spout.
      const removed = ranges.filter(({ topic, from, to }) => from < to && !source.topics.includes(topic));
      if (removed.length > 0) {
        const { client, topics } = source;
        source = await open([...topics, ...removed.map(({ topic }) => topic)]);
        await client.close();
      }
      await source.reader.read(ranges, (range, record) => collector.emit(decoder.toValues(range, record)));
    };
    return {
      emitBatch: (_transaction, ranges, collector) =>
        read(ranges?.filter((_, index) => index % tasks === context.thisTaskIndex) ?? [], collector),
      close: () => source.client.close(),
    };
  }

  private async connect(context: TopologyContext, topics = this.config.topics): Promise<KafkaReader> {
    const { bootstrapServers, isolationLevel = "read_uncommitted" } = this.config;
    const clientId = `${context.topologyName}-${context.thisTaskId}`;
    const system = toSystemContext(context);
    const { openReader } = getKafkaClients(system.runtime);
    // The client requires a group id, but nothing is committed to that group.
    const reader = await openReader({ bootstrapServers, topics, groupId: clientId, clientId, isolationLevel });
    system.addFailureCleanup(() => reader.close());
    return reader;
  }
}
