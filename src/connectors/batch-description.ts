/** The types with which Trident's coordinator limits the size of a batch, and a source reports its backlog. */

/** How much a source should put into the next batch, over all of its partitions. */
export interface BatchLimit {
  /** The maximum number of records. It adapts to the duration of recent batches. */
  readonly records: number;
  /** The maximum number of bytes, for sources that can measure them. A single record may exceed it. */
  readonly bytes: number;
}

/**
 * A source's description of a batch that it has just planned.
 *
 * @example
 * const description: BatchDescription = { records: 500, hasBacklog: true };
 */
export interface BatchDescription {
  /**
   * The number of records. A source that reports it must respect the `BatchLimit`, and controls the batch rate.
   * Default: unknown, so a batch begins every `topology.trident.batch.emit.interval.millis`.
   */
  readonly records?: number;
  /**
   * True means that unread records remain. The next batch then follows at once, and the source is not idle in event
   * time. Default: a backlog is assumed if the source emits anything in this batch.
   */
  readonly hasBacklog?: boolean;
  /** The source's partitions, including those without records in this batch, or just their count. Default: 1. */
  readonly partitions?: number | readonly SourcePartition[];
}

/** An independently ordered part of a source, such as a Kafka partition or a file. */
export interface SourcePartition {
  /** The JSON field values that identify the partition in its tuples, such as `{ topic: "orders", partition: 0 }`. */
  readonly fields: Readonly<Record<string, unknown>>;
  /** Whether the partition has unread records after this batch, including records that cannot be read yet. */
  readonly hasBacklog: boolean;
}
