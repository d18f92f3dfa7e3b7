/**
 * Stores the positions of a KafkaSpout, and finds where it goes on. Its consumer group has the first unacked offset.
 * ZooKeeper has the rest: the topic's id, and what is acked after that offset (docs/design/connectors.md).
 */

import {
  formatPartition,
  isOtherTopic,
  type KafkaReader,
  type Partition,
  type PartitionInfo,
} from "../../../services/kafka/client/index.ts";
import {
  getKafkaPositionsPath,
  getStateGeneration,
  resolveStatePath,
  type SystemContext,
  stateKeys,
} from "../../../storm/topology/index.ts";
import { type AckedPosition, findFirstUnacked } from "../acked-ranges.ts";

export interface KafkaPosition extends AckedPosition {
  /** Absent if the broker has no ids. */
  readonly topicId?: string | undefined;
}

/** By `formatPartition`. */
export type KafkaPositions = ReadonlyMap<string, KafkaPosition>;

export class GroupPositions {
  readonly #context: SystemContext;
  readonly #reader: KafkaReader;
  readonly #folder: string;

  constructor(context: SystemContext, reader: KafkaReader, groupId: string) {
    this.#context = context;
    this.#reader = reader;
    const path = `${getKafkaPositionsPath(context.topologyName)}/group-${encodeURIComponent(groupId)}`;
    this.#folder = resolveStatePath(context, path);
  }

  /** Leaves out the partitions that begin anew. A position may be one in a former topic of the same name. */
  async load(partitions: readonly PartitionInfo[]): Promise<KafkaPositions> {
    const { transactional, conf } = this.#context;
    const committed = await this.#reader.fetchCommitted(partitions);
    const positions = new Map<string, KafkaPosition>();
    for (const partition of partitions) {
      const name = formatPartition(partition);
      const text = await transactional.get(`${this.#folder}/${name}`);
      const stored = text ? (JSON.parse(text) as KafkaPosition) : null;
      // The group's offset is from before `--fresh`.
      if (stored === null && conf[stateKeys.resetsOffsets] === true && getStateGeneration(conf) > 0) continue;
      const offset = committed.get(name);
      if (stored !== null && (isOtherTopic(stored.topicId, partition.topicId) || findFirstUnacked(stored) === offset))
        positions.set(name, stored);
      // An offset that somebody else has committed wins, as in Storm.
      else if (offset !== undefined) positions.set(name, { position: offset });
    }
    return positions;
  }

  /** Kafka comes first, since a node in ZooKeeper says that the group's offset is of this topic and generation. */
  async store(positions: readonly (readonly [Partition, KafkaPosition])[]): Promise<void> {
    await this.#reader.commit(
      positions.map(([{ topic, partition }, position]) => ({ topic, partition, offset: findFirstUnacked(position) })),
    );
    for (const [partition, position] of positions)
      await this.#context.transactional.set(`${this.#folder}/${formatPartition(partition)}`, JSON.stringify(position));
  }
}
