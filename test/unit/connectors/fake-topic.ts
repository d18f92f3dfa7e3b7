/** Imitates a topic of Kafka for the spout. */

import { getKafkaClients, replaceKafkaClients } from "../../../src/connectors/index.ts";
import { KafkaSpout, type KafkaSpoutConfig } from "../../../src/index.ts";
import { pause, type Runtime } from "../../../src/runtime/index.ts";
import {
  type Fetched,
  formatPartition,
  type KafkaReader,
  type KafkaRecord,
  type PartitionInfo,
  type PartitionOffset,
} from "../../../src/services/kafka/client/index.ts";

/** How long the broker delays a fetch response when it has no records. */
export const idleFetchMs = 500;
const notLeader = { kind: "refused", errorCode: 6 } as const;

/** A topic in memory. */
export class Topic {
  /** The offsets and values of each partition. There may be gaps. */
  readonly partitions: [offset: number, value: string][][];
  /** The names under which the topic exists. */
  readonly names = ["t"];
  readonly committed = new Map<string, number>();
  /** The first offset that was not removed. */
  firstOffset = 0;
  topicId = "first";
  /** The maximum number of records per partition in one fetch. */
  fetchRecordsMax = 3;
  /** The maximum number of partitions that get records in one fetch, as if they had filled the response. */
  fetchPartitionsMax = Number.POSITIVE_INFINITY;
  isAway = false;
  /** Whether the topic is reported as unknown, as by a broker that has just started. */
  isUnknown = false;
  /** The broker of each partition. Default: 1. */
  readonly leaders: (number | null)[] = [];
  /** An open transaction holds back the records from this offset on. */
  stableOffset = Number.POSITIVE_INFINITY;

  constructor(...partitions: [offset: number, value: string][][]) {
    this.partitions = partitions;
  }

  /** Lets the spouts on this runtime read the topic. */
  serve(runtime: Runtime): void {
    replaceKafkaClients(runtime, {
      ...getKafkaClients(runtime),
      openReader: async ({ topics }) => this.createReader(runtime, topics),
    });
  }

  /** The reader lists only the partitions of `topics`. */
  createReader(runtime: Runtime, topics: readonly string[] = ["t"]): KafkaReader {
    const respond = async <T>(look: () => T): Promise<T> => {
      await pause(runtime.timers, 1 + runtime.random.below(20));
      if (this.isAway) throw new Error("away");
      return look();
    };
    const listPartitions = (): readonly PartitionInfo[] =>
      (this.isUnknown ? [] : topics.filter((topic) => this.names.includes(topic))).flatMap((topic) =>
        this.partitions.map((_, partition) => {
          const { [partition]: leader = 1 } = this.leaders;
          return { topic, partition, leader, topicId: this.topicId };
        }),
      );
    const mapOffsets = (getOffset: (partition: number) => number) =>
      new Map(listPartitions().map((each) => [formatPartition(each), getOffset(each.partition)]));
    return {
      listPartitions: () => respond(listPartitions),
      fetchCommitted: () => respond(() => new Map(this.committed)),
      listOffsets: (which, _partitions, level) => {
        const stable = level === "read_uncommitted" ? Number.POSITIVE_INFINITY : this.stableOffset;
        const getEnd = (partition: number) => Math.min(stable, this.#getEndOffset(partition));
        return respond(() => mapOffsets(which === "earliest" ? () => this.firstOffset : getEnd));
      },
      fetch: async (leader, offsets) => {
        if (
          offsets.every(({ partition, offset }) => offset >= Math.min(this.stableOffset, this.#getEndOffset(partition)))
        )
          await pause(runtime.timers, idleFetchMs);
        const isLeader = ({ partition }: PartitionOffset) => listPartitions()[partition]?.leader === leader;
        let left = this.fetchPartitionsMax;
        const fetchOne = (position: PartitionOffset): Fetched => {
          const fetched = this.#fetchPartition(position, left > 0 ? this.fetchRecordsMax : 0);
          if (fetched.kind === "records" && fetched.next > fetched.offset) left--;
          return fetched;
        };
        return respond(() => offsets.map((each) => (isLeader(each) ? fetchOne(each) : { ...each, ...notLeader })));
      },
      commit: (offsets) =>
        respond(() => {
          for (const position of offsets) this.committed.set(formatPartition(position), position.offset);
        }),
      close: async () => {},
    };
  }

  #getEndOffset(partition: number): number {
    return (this.partitions[partition]?.at(-1)?.[0] ?? -1) + 1;
  }

  #fetchPartition({ topic, partition, offset }: PartitionOffset, recordsMax: number): Fetched {
    if (offset < this.firstOffset || offset > this.#getEndOffset(partition))
      return { topic, partition, offset, kind: "out of range" };
    const records = (this.partitions[partition] ?? [])
      .filter(([each]) => each >= offset && each < this.stableOffset)
      .slice(0, recordsMax)
      .map(([each, value]): KafkaRecord => ({ offset: each, key: null, value }));
    const next = (records.at(-1)?.offset ?? offset - 1) + 1;
    const isAtEnd = next >= this.#getEndOffset(partition);
    return { topic, partition, offset, kind: "records", records, next, isAtEnd, isBlocked: next >= this.stableOffset };
  }
}

/** A spout that reads the topic in the world of `runtime`. */
export function createSpout(topic: Topic, runtime: Runtime, options: Partial<KafkaSpoutConfig> = {}): KafkaSpout {
  topic.serve(runtime);
  return new KafkaSpout({
    bootstrapServers: "none",
    topics: ["t"],
    groupId: "g",
    offsetCommitPeriodMs: 1000,
    ...options,
  });
}

/** Creates one record per offset, with a value that begins with `name`. */
export function createRecords(offsets: readonly number[], name: string): [number, string][] {
  return offsets.map((each) => [each, `${name}${each}`]);
}
