/** A topic with several partitions, like one of a message broker. The rows can be read again from any position. */

import type { SeededRandom } from "../../../src/runtime/index.ts";
import type { FieldList } from "../../../src/storm/topology/index.ts";
import type {
  IOpaquePartitionedTridentSpout,
  IPartitionedTridentSpout,
  TransactionAttempt,
  TridentCollector,
} from "../../../src/trident/index.ts";

const words = ["storm", "nimbus", "bolt", "spout", "zookeeper", "tuple", "stream", "worker"];

export class Topic {
  readonly partitions: ReadonlyMap<string, readonly string[]>;
  /** How often the topic contains each word. */
  readonly counts: ReadonlyMap<string, number>;

  constructor(random: SeededRandom, partitions: number, rows: number) {
    const createRow = () =>
      Array.from({ length: 1 + random.below(4) }, () => words[random.below(words.length)]).join(" ");
    this.partitions = new Map(
      Array.from({ length: partitions }, (_, part) => [`part${part}`, Array.from({ length: rows }, createRow)]),
    );
    const counts = new Map<string, number>();
    for (const word of [...this.partitions.values()].flat().join(" ").split(" "))
      counts.set(word, (counts.get(word) ?? 0) + 1);
    this.counts = counts;
  }
}

/** The first row of a batch, and the row after its last one. */
interface Range {
  readonly from: number;
  readonly to: number;
}

abstract class TopicSpout {
  protected readonly topic: Topic;
  readonly #random: SeededRandom;

  /** `random` decides how many rows a batch gets. */
  constructor(topic: Topic, random: SeededRandom) {
    this.topic = topic;
    this.#random = random;
  }

  getOutputFields(): FieldList {
    return ["sentence"];
  }

  getPartitions(): readonly string[] {
    return [...this.topic.partitions.keys()];
  }

  protected next(partition: string, previous: Range | null): Range {
    const from = previous?.to ?? 0;
    return { from, to: Math.min(from + this.#random.below(6), this.#getRows(partition).length) };
  }

  protected emit(collector: TridentCollector, partition: string, { from, to }: Range): void {
    for (const row of this.#getRows(partition).slice(from, to)) collector.emit([row]);
  }

  #getRows(partition: string): readonly string[] {
    return this.topic.partitions.get(partition) ?? [];
  }
}

export class TransactionalTopicSpout extends TopicSpout implements IPartitionedTridentSpout<Range> {
  readonly componentKind = "partitioned-trident-spout";

  emitPartitionBatchNew(
    _transaction: TransactionAttempt,
    collector: TridentCollector,
    partition: string,
    previous: Range | null,
  ): Range {
    const range = this.next(partition, previous);
    this.emit(collector, partition, range);
    return range;
  }

  emitPartitionBatch(
    _transaction: TransactionAttempt,
    collector: TridentCollector,
    partition: string,
    range: Range,
  ): void {
    this.emit(collector, partition, range);
  }
}

/** A spout whose batches may change size when they are replayed. */
export class OpaqueTopicSpout extends TopicSpout implements IOpaquePartitionedTridentSpout<Range> {
  readonly componentKind = "opaque-partitioned-trident-spout";

  emitPartitionBatch(
    _transaction: TransactionAttempt,
    collector: TridentCollector,
    partition: string,
    previous: Range | null,
  ): Range {
    const range = this.next(partition, previous);
    this.emit(collector, partition, range);
    return range;
  }
}
