/** The interface between the spout and a Kafka client. */
import { getErrorMessage, type Payload } from "../../../platform/base/index.ts";

export interface Partition {
  readonly topic: string;
  readonly partition: number;
}

export interface PartitionOffset extends Partition {
  /** The offset of the next record. */
  readonly offset: number;
}

export interface KafkaRecord {
  readonly offset: number;
  readonly key: Payload | null;
  readonly value: Payload | null;
}

export interface PartitionInfo extends Partition {
  /** The id of the broker that serves the partition. Null means that none does. */
  readonly leader: number | null;
  /** Reveals a recreated topic: see topic-id.ts. Absent for an empty partition before Kafka 2.8. */
  readonly topicId?: string | undefined;
}

/**
 * Kafka's `isolation.level`. `read_committed` leaves out the records of aborted transactions, and waits for open ones.
 */
export type IsolationLevel = "read_uncommitted" | "read_committed";

export interface RecordsResult {
  readonly kind: "records";
  readonly records: Iterable<KafkaRecord>;
  /** The offset to continue at. */
  readonly next: number;
  /** True means that there are no more records at the moment. */
  readonly isAtEnd: boolean;
  /** True means that there are more records, but an open transaction holds them back. */
  readonly isBlocked: boolean;
}

/**
 * `out of range`: the offset does not exist, or no longer.
 * `old format`: the records are in the format of Kafka 0.10 or earlier.
 * `refused`: for example, the broker no longer leads the partition.
 */
export type FetchResult =
  | RecordsResult
  | { readonly kind: "out of range" }
  | { readonly kind: "old format" }
  | { readonly kind: "refused"; readonly errorCode: number };

/** The requested offset and its fetch result. */
export type Fetched = PartitionOffset & FetchResult;

export interface KafkaReader {
  /** Returns all partitions of the topics that exist, in order. Rejects with SL-KAFKA-VERSION. */
  listPartitions(): Promise<readonly PartitionInfo[]>;
  /** Returns the group's committed offsets, by `formatPartition`. */
  fetchCommitted(partitions: readonly Partition[]): Promise<ReadonlyMap<string, number>>;
  /**
   * Returns the earliest or latest offsets, keyed by `formatPartition`. With `read_committed`, a partition ends at its
   * first open transaction. Default: the reader's own level.
   */
  listOffsets(
    which: "earliest" | "latest",
    partitions: readonly Partition[],
    level?: IsolationLevel,
  ): Promise<ReadonlyMap<string, number>>;
  /**
   * Fetches from one broker, which waits up to half a second for data. Partitions without new records may be omitted.
   */
  fetch(leader: number, positions: readonly PartitionOffset[]): Promise<readonly Fetched[]>;
  /** Rejects with SL-KAFKA-GROUP while the group has members. */
  commit(positions: readonly PartitionOffset[]): Promise<void>;
  close(): Promise<void>;
}

export interface KafkaReaderOptions {
  readonly bootstrapServers: string;
  readonly topics: readonly string[];
  readonly groupId: string;
  readonly clientId: string;
  readonly isolationLevel: IsolationLevel;
}

/** Returns the name as Kafka writes it: `words-0`. */
export function formatPartition({ topic, partition }: Partition): string {
  return `${topic}-${partition}`;
}

/** Finds the root cause, because the client wraps each attempt's error in another error. */
export function findRootCause(error: unknown): string {
  const [first] = error instanceof AggregateError ? (error.errors as unknown[]) : [];
  return first === undefined ? getErrorMessage(error) : findRootCause(first);
}
