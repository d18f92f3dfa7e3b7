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
  getGroupPositionsPath,
  getStateGeneration,
  isLocalRun,
  kafkaGroupKey,
  listKafkaSources,
  listTridentStates,
  listUpstreamIds,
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
  /** The topics that this topology reads with the group, in any of its spouts. */
  readonly #topics: ReadonlySet<string>;
  /**
   * A state holds exactly the records before the stored position, and none if there is no such position. So the group's
   * offsets, which any client can move, are then ignored.
   */
  readonly #feedsState: boolean;

  constructor(context: SystemContext, reader: KafkaReader, groupId: string) {
    this.#context = context;
    this.#reader = reader;
    const { topologyName, components, thisComponentId } = context;
    this.#folder = resolveStatePath(context, getGroupPositionsPath(topologyName, groupId));
    const members = components.filter(({ id, conf }) => id === thisComponentId || conf[kafkaGroupKey] === groupId);
    this.#topics = new Set(listKafkaSources(members).flatMap(({ topics }) => topics));
    this.#feedsState = components
      .filter(({ conf }) => conf[stateKeys.kind] === "keyed" || listTridentStates(conf).length > 0)
      .some((component) => listUpstreamIds(component, components).has(thisComponentId));
  }

  /**
   * Loads the stored positions, except those that `submit --fresh` has discarded. A position may belong to a deleted
   * topic of the same name.
   */
  async load(partitions: readonly PartitionInfo[]): Promise<KafkaPositions> {
    const { transactional, conf } = this.#context;
    const committed = this.#feedsState ? new Map<string, number>() : await this.#reader.fetchCommitted(partitions);
    const positions = new Map<string, KafkaPosition>();
    for (const partition of partitions) {
      const name = formatPartition(partition);
      const text = await transactional.get(`${this.#folder}/${name}`);
      const stored = text ? (JSON.parse(text) as KafkaPosition) : null;
      // Ignore the group's offset, because it was committed before `--fresh`.
      if (stored === null && conf[stateKeys.resetsOffsets] === true && getStateGeneration(conf) > 0) continue;
      const position = choosePosition(partition, stored, committed.get(name));
      if (position !== null) positions.set(name, position);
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
    // A local run with a state starts from scratch each time, and must not use up the records of other consumers.
    if (!(this.#feedsState && isLocalRun(this.#context)))
      await this.#reader.commit(
        positions.map(([{ topic, partition }, position]) => ({ topic, partition, offset: findFirstUnacked(position) })),
      );
    for (const [partition, position] of positions)
      await transactional.set(`${this.#folder}/${formatPartition(partition)}`, JSON.stringify(position));
  }

  /** Loads the positions in topics that the spout no longer reads. A savepoint keeps them, in case it does again. */
  async loadExcluded(): Promise<KafkaPositions> {
    const { transactional } = this.#context;
    const positions = new Map<string, KafkaPosition>();
    for (const name of (await transactional.list(this.#folder)).filter((each) => this.#isExcluded(each))) {
      const text = await transactional.get(`${this.#folder}/${name}`);
      if (text) positions.set(name, JSON.parse(text) as KafkaPosition);
    }
    return positions;
  }

  /** Stores those of a savepoint's positions that no task reads from, and so no task would store. */
  async storeExcluded(restored: KafkaPositions): Promise<void> {
    for (const [name, position] of restored)
      if (this.#isExcluded(name))
        await this.#context.transactional.set(`${this.#folder}/${name}`, JSON.stringify(position));
  }

  #isExcluded(partitionName: string): boolean {
    return !this.#topics.has(partitionName.replace(/-\d+$/, ""));
  }
}

/** `offset` is the group's. An offset that another client has committed takes precedence, as in Storm. */
function choosePosition(
  { topicId }: PartitionInfo,
  stored: KafkaPosition | null,
  offset: number | undefined,
): KafkaPosition | null {
  // A group without an offset says nothing, because Kafka drops the offsets of an idle group after a week.
  if (offset === undefined) return stored;
  const isKept = stored !== null && (offset === findFirstUnacked(stored) || isOtherTopic(stored.topicId, topicId));
  return isKept ? stored : { position: offset };
}
