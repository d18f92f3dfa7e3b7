/**
 * Stores and loads the positions of a KafkaSpout. The consumer group holds the first unacked offset. ZooKeeper holds
 * the topic's id and the acked ranges after that offset (docs/design/connectors.md).
 */

import {
  formatPartition,
  isOtherTopic,
  type KafkaReader,
  type Partition,
  type PartitionInfo,
} from "../../services/kafka/client/index.ts";
import {
  getGenerationsPath,
  getKafkaPositionsPath,
  getStateGeneration,
  isInMemory,
  isLocalRun,
  parseGenerationRecord,
  resolveStatePath,
  type SystemContext,
  stateKeys,
} from "../../storm/topology/index.ts";
import { type AckedPosition, findFirstUnacked } from "../acked-ranges.ts";

export interface KafkaPosition extends AckedPosition {
  /** See `PartitionInfo`. */
  readonly topicId?: string | undefined;
}

/** Positions keyed by the result of `formatPartition`. */
export type KafkaPositions = ReadonlyMap<string, KafkaPosition>;

export class GroupPositions {
  readonly #context: SystemContext;
  readonly #reader: KafkaReader;
  readonly #folder: string;
  /** False in a local run with a state in memory, which starts empty and must not use up the records of later runs. */
  readonly #usesGroup: boolean;

  constructor(context: SystemContext, reader: KafkaReader, groupId: string) {
    this.#context = context;
    this.#reader = reader;
    const path = `${getKafkaPositionsPath(context.topologyName)}/group-${encodeURIComponent(groupId)}`;
    this.#folder = resolveStatePath(context, path);
    const hasMemoryState = context.components.some(({ conf }) => isInMemory({ ...context.conf, ...conf }));
    this.#usesGroup = !(isLocalRun(context) && hasMemoryState);
  }

  /**
   * Loads the stored positions, except those that `submit --fresh` has discarded. A position may belong to a deleted
   * topic of the same name.
   */
  async load(partitions: readonly PartitionInfo[]): Promise<KafkaPositions> {
    const { transactional, conf, components } = this.#context;
    // A state holds exactly the records before the stored position, wherever another client has moved the group.
    const hasState = components.some((component) => component.conf[stateKeys.kind] === "keyed");
    const committed = this.#usesGroup ? await this.#reader.fetchCommitted(partitions) : new Map<string, number>();
    const positions = new Map<string, KafkaPosition>();
    for (const partition of partitions) {
      const name = formatPartition(partition);
      const text = await transactional.get(`${this.#folder}/${name}`);
      const stored = text ? (JSON.parse(text) as KafkaPosition) : null;
      // Ignore the group's offset, because it was committed before `--fresh`.
      if (stored === null && conf[stateKeys.resetsOffsets] === true && getStateGeneration(conf) > 0) continue;
      const offset = committed.get(name);
      // A group without an offset says nothing, because Kafka drops the offsets of an idle group after a week.
      const hasMoved = stored === null || (offset !== undefined && offset !== findFirstUnacked(stored));
      if (stored !== null && (!hasMoved || hasState || isOtherTopic(stored.topicId, partition.topicId)))
        positions.set(name, stored);
      // Otherwise an offset committed by another client takes precedence, as in Storm.
      else if (offset !== undefined) positions.set(name, { position: offset });
    }
    return positions;
  }

  /**
   * Stores the positions in Kafka and then in ZooKeeper. The order matters, because `load` takes the znode as proof
   * that the group's offset belongs to this topic and was committed after the last `submit --fresh`. Once
   * `--fresh` or `--from` has started a newer generation, nothing is stored, because the group belongs to that one.
   */
  async store(positions: readonly (readonly [Partition, KafkaPosition])[]): Promise<void> {
    const { transactional, topologyName, conf } = this.#context;
    const newest = parseGenerationRecord(await transactional.get(getGenerationsPath(topologyName)))?.generation ?? 0;
    if (newest > getStateGeneration(conf)) return;
    if (this.#usesGroup)
      await this.#reader.commit(
        positions.map(([{ topic, partition }, position]) => ({ topic, partition, offset: findFirstUnacked(position) })),
      );
    for (const [partition, position] of positions)
      await transactional.set(`${this.#folder}/${formatPartition(partition)}`, JSON.stringify(position));
  }
}
