/** Imitates a topic of Kafka for the spout. */
import { pause, type Runtime } from "../../../src/base/index.ts";
import {
  type Fetched,
  type KafkaReader,
  type KafkaRecord,
  nameOf,
  type PartitionInfo,
  type Place,
} from "../../../src/connectors/kafka/kafka-reader.ts";
import { KafkaSpout, type KafkaSpoutConfig } from "../../../src/index.ts";

/** A broker without records answers after this time. */
export const idleFetchMs = 500;
const notLeader = { kind: "refused", errorCode: 6 } as const;

/** A topic in memory; its reader sees at most three records at a time. */
export class Topic {
  /** The offsets and values of each partition. There may be gaps. */
  readonly partitions: [offset: number, value: string][][];
  readonly committed = new Map<string, number>();
  /** The first offset that was not removed. */
  firstOffset = 0;
  isAway = false;
  /** The broker of each partition. Default: 1. */
  readonly leaders: (number | null)[] = [];
  /** An open transaction holds back the records from this offset on. */
  stableOffset = Number.POSITIVE_INFINITY;

  constructor(...partitions: [offset: number, value: string][][]) {
    this.partitions = partitions;
  }

  reader(runtime: Runtime): KafkaReader {
    const answer = async <T>(look: () => T): Promise<T> => {
      await pause(runtime.timers, 1 + runtime.random.below(20));
      if (this.isAway) throw new Error("away");
      return look();
    };
    const all = (): readonly PartitionInfo[] =>
      this.partitions.map((_, partition) => {
        const { [partition]: leader = 1 } = this.leaders;
        return { topic: "t", partition, leader };
      });
    const edges = (offsetOf: (partition: number) => number) =>
      new Map(all().map((each) => [nameOf(each), offsetOf(each.partition)]));
    return {
      partitions: () => answer(all),
      committed: () => answer(() => new Map(this.committed)),
      edges: (which) => answer(() => edges(which === "earliest" ? () => this.firstOffset : (each) => this.endOf(each))),
      fetch: async (leader, places) => {
        if (places.every(({ partition, offset }) => offset >= this.endOf(partition)))
          await pause(runtime.timers, idleFetchMs);
        const isLeader = ({ partition }: Place) => all()[partition]?.leader === leader;
        return answer(() =>
          places.map((place) => (isLeader(place) ? this.fetched(place) : { ...place, ...notLeader })),
        );
      },
      commit: (places) =>
        answer(() => {
          for (const place of places) this.committed.set(nameOf(place), place.offset);
        }),
      close: async () => {},
    };
  }

  private endOf(partition: number): number {
    return (this.partitions[partition]?.at(-1)?.[0] ?? -1) + 1;
  }

  private fetched({ topic, partition, offset }: Place): Fetched {
    if (offset < this.firstOffset) return { topic, partition, offset, kind: "out of range" };
    const records = (this.partitions[partition] ?? [])
      .filter(([each]) => each >= offset && each < this.stableOffset)
      .slice(0, 3)
      .map(([each, value]): KafkaRecord => ({ offset: each, key: null, value }));
    const next = (records.at(-1)?.offset ?? offset - 1) + 1;
    const isAtEnd = next >= this.endOf(partition);
    return { topic, partition, offset, kind: "records", records, next, isAtEnd, isBlocked: next >= this.stableOffset };
  }
}

/** A spout that reads the topic in the world of `runtime`. */
export function spoutOf(topic: Topic, runtime: Runtime, options: Partial<KafkaSpoutConfig> = {}): KafkaSpout {
  class Spout extends KafkaSpout {
    protected override openReader(): Promise<KafkaReader> {
      return Promise.resolve(topic.reader(runtime));
    }
  }
  return new Spout({ bootstrapServers: "none", topics: ["t"], groupId: "g", offsetCommitPeriodMs: 1000, ...options });
}

/** Offsets, and values that begin with `name`. */
export function records(offsets: readonly number[], name: string): [number, string][] {
  return offsets.map((each) => [each, `${name}${each}`]);
}
