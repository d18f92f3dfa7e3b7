/**
 * Reads sources that have several partitions, such as a Kafka topic. ZooKeeper stores the metadata of each partition's
 * latest batches. Source: PartitionedTridentSpoutExecutor and OpaquePartitionedTridentSpoutExecutor of Storm 2.8.
 */
import { findMax, type MaybeAsync } from "../../platform/base/index.ts";
import {
  type Conf,
  type FieldList,
  resolveStatePath,
  type TopologyContext,
  type TransactionalState,
  toSystemContext,
} from "../../storm/topology/index.ts";
import type { TridentCollector } from "../operations.ts";
import type { BatchCoordinator, Emitter, ITridentSpout, TransactionAttempt } from "./spout.ts";

interface Partitioned {
  /** Returns the field names of the spout's tuples. */
  getOutputFields(): FieldList;
  /** Returns the names of all current partitions. New ones may appear later. */
  getPartitions(): MaybeAsync<readonly string[]>;
  /**
   * Returns true if a partition has unread records. Called after each of the partition's batches. Event-time windows
   * wait for such a partition even if a filter drops its tuples. Default: a backlog is assumed while the partition
   * emits tuples.
   */
  hasBacklog?(partition: string): MaybeAsync<boolean>;
  /** Called once in each emitting task, before its first batch. */
  open?(conf: Conf, context: TopologyContext): MaybeAsync;
  /** Releases what `open` has opened. A killed worker never calls it. */
  close?(): MaybeAsync;
}

/** A source that can replay a batch with the same tuples. `M`: its metadata of a batch, which must be JSON data. */
export interface IPartitionedTridentSpout<M> extends Partitioned {
  /** Marks the spout as transactional and partitioned, for `newStream`. */
  readonly componentKind: "partitioned-trident-spout";
  /**
   * Emits a new batch, and returns its metadata. `previous`: the metadata of the partition's previous batch, or null.
   */
  emitPartitionBatchNew(
    transaction: TransactionAttempt,
    collector: TridentCollector,
    partition: string,
    previous: M | null,
  ): MaybeAsync<M>;
  /** Emits exactly the tuples that the batch had before. */
  emitPartitionBatch(
    transaction: TransactionAttempt,
    collector: TridentCollector,
    partition: string,
    metadata: M,
  ): MaybeAsync;
}

/** A source whose replayed batch may have other tuples, as long as it begins where the batch before it ended. */
export interface IOpaquePartitionedTridentSpout<M> extends Partitioned {
  /** Marks the spout as opaque and partitioned, for `newStream`. */
  readonly componentKind: "opaque-partitioned-trident-spout";
  /**
   * Emits a partition's next tuples, and returns metadata that says where they end.
   * `previous` is the metadata of the batch before, or null if there is none.
   */
  emitPartitionBatch(
    transaction: TransactionAttempt,
    collector: TridentCollector,
    partition: string,
    previous: M | null,
  ): MaybeAsync<M>;
}

export type AnyPartitionedSpout<M> = IPartitionedTridentSpout<M> | IOpaquePartitionedTridentSpout<M>;

/**
 * The partitions at stable indexes, which determine their tasks. Null marks a free slot, which a new partition reuses.
 */
type PartitionSlots = readonly (string | null)[];

export class PartitionedSpoutExecutor<M> implements ITridentSpout<PartitionSlots> {
  readonly componentKind = "trident-spout";
  private readonly spout: AnyPartitionedSpout<M>;

  constructor(spout: AnyPartitionedSpout<M>) {
    this.spout = spout;
  }

  get guarantee(): "transactional" | "opaque" {
    return this.spout.componentKind === "partitioned-trident-spout" ? "transactional" : "opaque";
  }

  getOutputFields(): FieldList {
    return this.spout.getOutputFields();
  }

  getCoordinator(): BatchCoordinator<PartitionSlots> {
    return {
      initializeTransaction: async (_txid, previous) => assignSlots(await this.spout.getPartitions(), previous ?? []),
      describeBatch: (slots) => ({ partitions: slots.filter((name) => name !== null).length }),
    };
  }

  async getEmitter(streamId: string, conf: Conf, context: TopologyContext): Promise<Emitter<PartitionSlots>> {
    await this.spout.open?.(conf, context);
    return new PartitionEmitter(this.spout, resolveStatePath(context, `${streamId}/user`), context);
  }
}

/** A partition's metadata for each transaction. Null means that the batch read nothing from this partition. */
type MetadataByTxid<M> = Map<number, M | null>;

class PartitionEmitter<M> implements Emitter<PartitionSlots> {
  /** The partition that is being emitted. It stays null if the spout reports its backlog itself. */
  partition: string | null = null;
  /** The backlog that the spout itself reported after the last batch. */
  hasBacklog = false;
  private readonly spout: AnyPartitionedSpout<M>;
  private readonly path: string;
  private readonly context: TopologyContext;
  private readonly state: TransactionalState;
  private readonly parts = new Map<string, MetadataByTxid<M>>();
  /** What each partition emitted in opaque batches that are not committed yet: transaction → partition → metadata. */
  private readonly emitted = new Map<number, Map<string, M>>();

  constructor(spout: AnyPartitionedSpout<M>, path: string, context: TopologyContext) {
    this.spout = spout;
    this.path = path;
    this.context = context;
    this.state = toSystemContext(context).transactional;
  }

  async emitBatch(transaction: TransactionAttempt, slots: PartitionSlots, collector: TridentCollector): Promise<void> {
    const { thisTaskIndex, thisComponentId } = this.context;
    const tasks = this.context.getComponentTasks(thisComponentId).length;
    const emitted = new Map<string, M>();
    this.hasBacklog = false;
    for (const [slot, partition] of slots.entries()) {
      if (partition === null || slot % tasks !== thisTaskIndex) continue;
      if (this.spout.hasBacklog === undefined) this.partition = partition;
      const known = await this.loadMetadata(partition);
      if (this.spout.componentKind === "partitioned-trident-spout")
        await this.emitTransactional(this.spout, transaction, collector, partition, known);
      else {
        const previous = this.findPrevious(transaction.txid, partition, known);
        emitted.set(partition, await this.spout.emitPartitionBatch(transaction, collector, partition, previous));
      }
      if (await this.spout.hasBacklog?.(partition)) this.hasBacklog = true;
    }
    this.emitted.set(transaction.txid, emitted);
    // Replaying a batch also invalidates all later batches.
    for (const txid of this.emitted.keys()) if (txid > transaction.txid) this.emitted.delete(txid);
  }

  trackPartitions(): this {
    return this;
  }

  async commit({ txid }: TransactionAttempt): Promise<void> {
    if (this.spout.componentKind === "partitioned-trident-spout") return;
    const emitted = [...(this.emitted.get(txid) ?? [])];
    const remembered = emitted.map(async ([partition, metadata]) => {
      const known = await this.loadMetadata(partition);
      known.set(txid, metadata);
      await this.saveMetadata(partition, known);
    });
    await Promise.all(remembered);
  }

  success({ txid }: TransactionAttempt): void {
    for (const known of this.parts.values()) for (const old of known.keys()) if (old < txid) known.delete(old);
    for (const old of this.emitted.keys()) if (old <= txid) this.emitted.delete(old);
  }

  close(): MaybeAsync {
    return this.spout.close?.();
  }

  private async emitTransactional(
    spout: IPartitionedTridentSpout<M>,
    transaction: TransactionAttempt,
    collector: TridentCollector,
    partition: string,
    known: MetadataByTxid<M>,
  ): Promise<void> {
    const { txid } = transaction;
    const before = known.get(txid);
    if (before !== undefined) {
      if (before !== null) await spout.emitPartitionBatch(transaction, collector, partition, before);
      return;
    }
    // Emit nothing if a later batch is already recorded, because it may contain this batch's tuples. That happens if
    // the task died before recording this batch.
    const isPassed = [...known.keys()].some((each) => each > txid);
    const previous = findLatestBefore(known, txid);
    known.set(txid, isPassed ? null : await spout.emitPartitionBatchNew(transaction, collector, partition, previous));
    await this.saveMetadata(partition, known);
  }

  /** Returns the metadata of the batch before, whether it is committed or not. */
  private findPrevious(txid: number, partition: string, known: MetadataByTxid<M>): M | null {
    for (let before = txid - 1; this.emitted.has(before); before--) {
      const metadata = this.emitted.get(before)?.get(partition);
      if (metadata !== undefined) return metadata;
    }
    return findLatestBefore(known, txid);
  }

  private async loadMetadata(partition: string): Promise<MetadataByTxid<M>> {
    const kept = this.parts.get(partition);
    if (kept !== undefined) return kept;
    const text = await this.state.get(this.getPath(partition));
    const known: MetadataByTxid<M> = new Map(text === null ? [] : (JSON.parse(text) as [number, M | null][]));
    this.parts.set(partition, known);
    return known;
  }

  private saveMetadata(partition: string, known: MetadataByTxid<M>): Promise<void> {
    return this.state.set(this.getPath(partition), JSON.stringify([...known]));
  }

  private getPath(partition: string): string {
    return `${this.path}/${encodeURIComponent(partition)}`;
  }
}

function findLatestBefore<M>(known: MetadataByTxid<M>, txid: number): M | null {
  const earlier = [...known].filter(([each, metadata]) => each < txid && metadata !== null).map(([each]) => each);
  return earlier.length === 0 ? null : (known.get(findMax(earlier)) as M);
}

function assignSlots(partitions: readonly string[], previous: PartitionSlots): PartitionSlots {
  const slots = previous.map((name) => (name !== null && partitions.includes(name) ? name : null));
  for (const name of [...partitions].sort()) {
    if (slots.includes(name)) continue;
    const free = slots.indexOf(null);
    if (free < 0) slots.push(name);
    else slots[free] = name;
  }
  return slots;
}
