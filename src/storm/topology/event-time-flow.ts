/**
 * Defines how event-time windows learn about the partitions of their sources (docs/design/trident.md). A source is a
 * task of a spout or of an upstream window. It divides its output into rounds, and ends each round with a report.
 */
import type { Conf } from "./config.ts";
import type { Tuple } from "./tuple.ts";

/** The conf key that marks a bolt with event-time windows. Its value is true. */
export const eventTimeKey = "storm-lab.window.event.time";
export const watermarkIntervalKey = "topology.bolts.watermark.event.interval.ms";

/**
 * Where a tuple comes from. `run` identifies a source from its start to its end, and is `noRun` for a tuple that a bolt
 * made from several inputs or from none. `position` grows within a partition, and is null if the source has none.
 */
export type Origin = readonly [run: number, round: number, partition: string, position: number | null];

export const noRun = 0;

/**
 * `backlog`: it may have unread records. `read`: it has none for now. `finished`: no more are expected, so nothing
 * waits for it.
 */
export type PartitionState = "backlog" | "read" | "finished";

/** `id` stays the same across restarts, and `name` is shown to users. */
export type PartitionStatus = readonly [id: string, state: PartitionState, name: string];

export interface SourceReport {
  readonly taskId: number;
  readonly run: number;
  /** Every tuple of this round and of the earlier ones has arrived. */
  readonly round: number;
  /** False while the source is deactivated or paused, or its lost tuples are awaited. */
  readonly isActive: boolean;
  /** The partitions as they were at the end of the round. */
  readonly partitions: readonly PartitionStatus[];
}

/** A source's account of its partitions. The source must emit each failed message again, with the same id. */
export interface Partitions {
  list(): readonly PartitionStatus[];
  /** Returns null if the id is not the source's own. */
  locate(messageId: unknown): { readonly partitionId: string; readonly position: number } | null;
}

/** The engine's side of a spout that feeds event-time windows. */
export interface SourceFlow {
  /** A spout with files or partitions calls it in `open`. By default, the whole task is one partition. */
  describe(partitions: Partitions): void;
  /** True if the task has reached `topology.max.spout.pending`. It is then called only for awaited partitions. */
  readonly isAtLimit: boolean;
  /**
   * Returns true if the spout should read this partition even at a limit. The pending tuples of the other partitions
   * wait for it in a window, and would never be acked.
   */
  isAwaited(partitionId: string): boolean;
}

export interface WindowListener {
  /** `isReplaying` is true if the round is an old one, because later ones wait for lost tuples. */
  onReport(report: SourceReport, isReplaying: boolean): void;
  /** Receives what another task of the bolt has passed to `share`. */
  onShared(content: unknown): void;
  /** Returns true if the bolt has results to come that depend only on unread records. */
  hasBacklog(): boolean;
}

/** The engine's side of a bolt with event-time windows. */
export interface WindowFlow {
  listener: WindowListener | null;
  /** Returns the ids of the source tasks whose tuples reach the bolt from this component. */
  listSources(componentId: string): readonly number[];
  /** Returns undefined for a tuple from a saved window. */
  getOrigin(tuple: Tuple): Origin | undefined;
  share(content: unknown): void;
  /** Tells the sources which partitions the watermark waits for. */
  awaitPartitions(ids: readonly string[]): void;
  /**
   * Calls `emit`, and tracks its tuple in a new tree instead of those of its anchors. Calls it again whenever that tree
   * fails. `onEnd` gets true when it is complete, and false if `mayGiveUp` and it has failed for a message timeout.
   */
  sendResult<T>(emit: () => T, mayGiveUp: boolean, onEnd: (isComplete: boolean) => void): T;
}

export function hasEventTime(conf: Conf): boolean {
  return conf[eventTimeKey] === true;
}

/** The default is Storm's. */
export function readWatermarkIntervalMs(conf: Conf): number {
  return (conf[watermarkIntervalKey] as number | null | undefined) ?? 1000;
}
