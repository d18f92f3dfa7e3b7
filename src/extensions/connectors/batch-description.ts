/** What Trident's coordinator and a source tell each other about the size of a batch, and about what is unread. */

/** How much a source should put into the next batch, over all of its partitions. */
export interface BatchLimit {
  /** The most records. It follows the time that the last batches took. */
  readonly records: number;
  /** The most bytes, for a source that knows them. A single record may be larger. */
  readonly bytes: number;
}

/**
 * What a source knows of a batch that it has just planned.
 *
 * @example
 * const description: BatchDescription = { records: 500, hasBacklog: true };
 */
export interface BatchDescription {
  /**
   * The number of its records. A source that gives it promises to respect the `BatchLimit`, and sets the pace.
   * Default: unknown, so a batch begins every `topology.trident.batch.emit.interval.millis`.
   */
  readonly records?: number;
  /**
   * True means that unread records remain. The next batch then follows at once, and the source is not idle in event
   * time. Default: it may have some if it emits anything in this batch.
   */
  readonly hasBacklog?: boolean;
  /** All partitions, also those without a record in this batch; or only their number. Default: 1. */
  readonly partitions?: number | readonly SourcePartition[];
}

/** A part of a source that is in order by itself, such as a partition of Kafka, or a file. */
export interface SourcePartition {
  /** The values by which its tuples name it, such as `{ topic: "orders", partition: 0 }`. They must be JSON data. */
  readonly fields: Readonly<Record<string, unknown>>;
  /** True means that it has unread records after this batch, also ones that cannot be read yet. */
  readonly hasBacklog: boolean;
}
