/**
 * Trident's coordinator makes each batch count once, by transactions: it begins several batches at a time, and commits
 * them one after the other. A batch has a transaction id, which a replay keeps, and an attempt, which a replay raises.
 * There are three messages:
 *
 * - `batch` tells the sources to emit a batch. When its tuple tree is complete, the batch is processed.
 * - `commit` tells the states to write it. When its tuple tree is complete, the batch is committed.
 * - `success` is not tracked. It tells the sources that they will never be asked for this batch again.
 *
 * When one of the first two fails or times out, that batch and all later ones begin again.
 *
 * Invariants:
 *
 * 1. Batches are committed in the order of their ids, one at a time.
 *    So a state needs to remember only its last one (state/map-state.ts).
 * 2. A transaction whose commit is recorded never begins again.
 * 3. The attempt and metadata of a batch are recorded before any task hears of it.
 *    So a new coordinator replays the same batch.
 * 4. The record is replaced only if it is still the one that this coordinator knows.
 *    So a replaced coordinator begins no more batches.
 *
 * The record is one node of ZooKeeper: the next transaction to commit, and the attempt and metadata of each
 * transaction under way.
 * Source: MasterBatchCoordinator and TridentSpoutCoordinator of Storm 2.8. docs/book/04-exactly-once.md explains it.
 */
import { assert, defineError, exitCodes } from "../../platform/base/index.ts";
import {
  BaseRichSpout,
  type Conf,
  isLocalRun,
  listStreamPositionPaths,
  type OutputFieldsDeclarer,
  resolveStatePath,
  type SpoutOutputCollector,
  type SystemContext,
  type TopologyContext,
  toSystemContext,
} from "../../storm/topology/index.ts";
import { groupStreams } from "./group-streams.ts";
import { type EmptyBatch, OpenWindows, type PassedWindows } from "./open-windows.ts";
import { FileBatches, type FileRange } from "./spout/file-batches.ts";
import type { BatchCoordinator, ITridentSpout, TransactionAttempt } from "./spout/spout.ts";
import { retryDuringOutage } from "./zookeeper-outage.ts";

export interface CoordinatedSource {
  readonly streamId: string;
  readonly spout: ITridentSpout<unknown>;
}

interface StoredProgress {
  /** The next transaction to commit. */
  readonly currtx: number;
  /** Each transaction's attempt. */
  readonly attempts: Readonly<Record<string, number>>;
  /** Each transaction's metadata for each stream. The transaction before `currtx` is included. */
  readonly metadata: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  /** The transactions that no source is asked for. Their metadata repeats that of the batch before. */
  readonly empty?: Readonly<Record<string, EmptyBatch>>;
  /** The coordinator that wrote it. Two coordinators never write the same text. */
  readonly by: string;
}

/** The phases of a batch: its tuples are on their way, all of them have been processed, it is being committed. */
type Phase = "processing" | "processed" | "committing";

interface ActiveBatch extends TransactionAttempt {
  phase: Phase;
}

interface Source {
  readonly streamId: string;
  readonly coordinator: BatchCoordinator<unknown>;
}

export class MasterBatchCoordinator extends BaseRichSpout {
  private readonly group: string;
  private readonly given: readonly CoordinatedSource[];
  private readonly passed: PassedWindows;
  private windows!: OpenWindows;
  private sources: readonly Source[] = [];
  private context!: SystemContext;
  private collector!: SpoutOutputCollector;
  private path = "";
  private pendingMax = 1;
  private everyMs = 0;
  private begunMs = Number.NEGATIVE_INFINITY;
  private text: string | null = null;
  private by = "";
  private current = 1;
  private readonly attempts = new Map<number, number>();
  private readonly metadata = new Map<number, Readonly<Record<string, unknown>>>();
  private readonly empty = new Map<number, EmptyBatch>();
  private readonly active = new Map<number, ActiveBatch>();
  /** A transaction that was committed, while ZooKeeper does not know it yet. */
  private committed: TransactionAttempt | null = null;

  /** `group`: the name of the batches whose streams meet. `passed`: the windows that they pass. */
  constructor(group: string, sources: readonly CoordinatedSource[], passed: PassedWindows) {
    super();
    this.group = group;
    this.given = sources;
    this.passed = passed;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    const { batch, commit, success } = groupStreams(this.group);
    declarer.declareStream(batch, ["$txid", "$attempt", "metadata"]);
    declarer.declareStream(commit, ["$txid", "$attempt", "is-last"]);
    return declarer.declareStream(success, ["$txid", "$attempt"]);
  }

  override async open(conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): Promise<void> {
    this.context = toSystemContext(context);
    this.collector = collector;
    // A stream on a cluster has no end: its files may grow.
    const isOpenUntilEnd = this.passed.isOpenUntilEnd && isLocalRun(this.context);
    this.windows = new OpenWindows(this.context.runtime.clock, { ...this.passed, isOpenUntilEnd });
    this.context.holder = this.windows;
    this.pendingMax = (conf["topology.max.spout.pending"] as number | null) ?? 1;
    this.everyMs = conf["topology.trident.batch.emit.interval.millis"] as number;
    this.by = Buffer.from(this.context.runtime.random.bytes(8)).toString("hex");
    this.path = resolveStatePath(context, this.positionPaths[0]);
    this.sources = await Promise.all(
      this.given.map(async ({ streamId, spout }) => ({
        streamId,
        coordinator: await spout.getCoordinator(streamId, conf, context),
      })),
    );
    this.joinSavepoints();
    this.text = await this.context.transactional.get(this.path);
    if (this.text !== null) this.loadProgress(JSON.parse(this.text) as StoredProgress);
    await this.restoreFiles();
  }

  private loadProgress(remembered: StoredProgress): void {
    this.current = remembered.currtx;
    for (const [txid, attempt] of Object.entries(remembered.attempts)) this.attempts.set(Number(txid), attempt);
    for (const [txid, each] of Object.entries(remembered.metadata)) this.metadata.set(Number(txid), each);
    for (const [txid, kind] of Object.entries(remembered.empty ?? {})) this.empty.set(Number(txid), kind);
    // The batches of the coordinator before this one may have left windows open.
    this.windows.onCommit(undefined);
  }

  override nextTuple(): void | Promise<void> {
    if (this.committed !== null) return this.step(null);
    const next = this.active.get(this.current);
    if (next?.phase === "processed") {
      next.phase = "committing";
      const isLast = this.empty.get(next.txid) === "last";
      this.collector.emit(groupStreams(this.group).commit, [next.txid, next.attempt, isLast], next);
      return undefined;
    }
    const txid = this.nextToBegin();
    return txid === null ? undefined : this.step(txid);
  }

  override ack(messageId: unknown): void {
    const batch = messageId as ActiveBatch;
    if (this.active.get(batch.txid) !== batch) return;
    if (batch.phase === "processing") {
      batch.phase = "processed";
      return;
    }
    assert(batch.txid === this.current, "batches are committed in the order of their ids");
    this.active.delete(batch.txid);
    this.committed = batch;
  }

  /** Replays this batch and all later ones, since they build on it. */
  override fail(messageId: unknown): void {
    const batch = messageId as ActiveBatch;
    if (this.active.get(batch.txid) !== batch) return;
    for (const txid of this.active.keys()) if (txid >= batch.txid) this.active.delete(txid);
  }

  override async close(): Promise<void> {
    for (const { coordinator } of this.sources) await coordinator.close?.();
  }

  private get name(): string {
    return this.given.map(({ streamId }) => streamId).join("+");
  }

  private get positionPaths(): [string, ...string[]] {
    return listStreamPositionPaths(this.given.map(({ streamId }) => streamId));
  }

  /**
   * The batches under way are committed while a savepoint waits.
   * The sources keep their positions below the ids of their streams.
   */
  private joinSavepoints(): void {
    this.context.savepoints.add({
      keepsRunning: true,
      isAtRest: () => this.attempts.size === 0 && this.committed === null,
      countChanges: () => this.current,
      save: async () => ({ kind: "positions", name: this.name, paths: this.positionPaths }),
    });
    for (const { streamId, coordinator } of this.sources) {
      if (!(coordinator instanceof FileBatches)) continue;
      const getPrevious = () =>
        (this.metadata.get(this.current - 1)?.[streamId] ?? null) as readonly FileRange[] | null;
      this.context.savepoints.add({
        save: async () => ({ kind: "files", name: streamId, entries: coordinator.save(getPrevious()) }),
      });
    }
  }

  private async restoreFiles(): Promise<void> {
    for (const { streamId, coordinator } of this.sources) {
      if (!(coordinator instanceof FileBatches)) continue;
      const restored = this.context.savepoints.findRestored("files", streamId);
      if (restored === null) continue;
      await coordinator.restore(restored);
      for (const [txid, each] of this.metadata) this.metadata.set(txid, { ...each, [streamId]: null });
      await this.saveProgress();
    }
  }

  private get isOver(): boolean {
    return this.sources.every(({ coordinator }) => coordinator.isExhausted?.() === true);
  }

  /** Returns the earliest transaction that is not under way, if it may begin now. */
  private nextToBegin(): number | null {
    if (this.active.size >= this.pendingMax) return null;
    if (this.context.runtime.clock.monotonicMs() - this.begunMs < this.everyMs) return null;
    let txid = this.current;
    while (this.active.has(txid)) txid++;
    const isPaused = this.context.savepoints.phase !== "none" && !this.attempts.has(txid);
    return isPaused ? null : txid;
  }

  /** Records a commit, begins a batch, or does both in one write. No task is told before the write is done. */
  private async step(requestedTxid: number | null): Promise<void> {
    const { committed } = this;
    const committedKind = committed === null ? undefined : this.empty.get(committed.txid);
    if (committed !== null) {
      this.current = committed.txid + 1;
      this.windows.onCommit(committedKind);
      this.empty.delete(committed.txid);
      for (const txid of this.attempts.keys()) if (txid < this.current) this.attempts.delete(txid);
      for (const txid of this.metadata.keys()) if (txid < committed.txid) this.metadata.delete(txid);
    }
    const txid = requestedTxid ?? this.nextToBegin();
    const isBegun = txid !== null && (await this.initialize(txid));
    if (committed === null && !isBegun) {
      if (this.active.size === 0 && this.isOver) this.collector.exhausted();
      return;
    }
    await this.saveProgress();
    this.committed = null;
    const streams = groupStreams(this.group);
    if (committed !== null && committedKind === undefined) {
      for (const { coordinator } of this.sources) coordinator.success?.(committed.txid);
      this.collector.emit(streams.success, [committed.txid, committed.attempt]);
    }
    if (txid === null || !isBegun) return;
    this.begunMs = this.context.runtime.clock.monotonicMs();
    const batch: ActiveBatch = { txid, attempt: this.attempts.get(txid) ?? 0, phase: "processing" };
    this.active.set(txid, batch);
    const metadata = this.empty.has(txid) ? null : this.metadata.get(txid);
    this.collector.emit(streams.batch, [txid, batch.attempt, metadata], batch);
  }

  /** Returns false when there is nothing for the batch yet. */
  private async initialize(txid: number): Promise<boolean> {
    assert(txid >= this.current, "a committed transaction never begins again");
    if (!this.metadata.has(txid) && !(await this.askSources(txid)) && !this.addEmptyBatch(txid)) return false;
    this.attempts.set(txid, (this.attempts.get(txid) ?? -1) + 1);
    return true;
  }

  /** The batch begins if any source is ready, as in Storm. */
  private async askSources(txid: number): Promise<boolean> {
    const getPrevious = ({ streamId }: Source) => this.metadata.get(txid - 1)?.[streamId] ?? null;
    const ready = await Promise.all(
      this.sources.map((source) => this.callSource(() => source.coordinator.isReady?.(txid, getPrevious(source)))),
    );
    if (this.isOver || ready.every((isReady) => isReady === false)) return false;
    const metadata: Record<string, unknown> = {};
    for (const source of this.sources)
      metadata[source.streamId] = await this.callSource(() =>
        source.coordinator.initializeTransaction(txid, getPrevious(source)),
      );
    this.metadata.set(txid, metadata);
    return true;
  }

  /**
   * A source may write to ZooKeeper. After an outage it does so only if no other coordinator has taken over meanwhile.
   */
  private callSource<T>(call: () => T | Promise<T>): Promise<T> {
    const { runtime, transactional } = this.context;
    return retryDuringOutage(runtime, async (isRetry) => {
      if (isRetry && (await transactional.get(this.path)) !== this.text) throw coordinatorReplacedError(this.path);
      return call();
    });
  }

  private addEmptyBatch(txid: number): boolean {
    const kind = this.isOver && this.active.size === 0 ? this.windows.takeBatch() : null;
    if (kind === null) return false;
    this.empty.set(txid, kind);
    this.metadata.set(txid, this.metadata.get(txid - 1) ?? {});
    return true;
  }

  private async saveProgress(): Promise<void> {
    const remembered: StoredProgress = {
      currtx: this.current,
      attempts: Object.fromEntries(this.attempts),
      metadata: Object.fromEntries(this.metadata),
      empty: Object.fromEntries(this.empty),
      by: this.by,
    };
    const text = JSON.stringify(remembered);
    const replace = () => this.context.transactional.replace(this.path, this.text, text);
    if (text !== this.text && !(await retryDuringOutage(this.context.runtime, replace)))
      throw coordinatorReplacedError(this.path);
    this.text = text;
  }
}

/**
 * ZooKeeper holds another coordinator's text: this worker was taken for dead, or a second topology
 * reads the same stream.
 */
const coordinatorReplacedError = defineError({
  code: "SL-TRIDENT-COORDINATOR",
  meaning: {
    en: "Another coordinator has taken over a Trident stream: nimbus has moved this worker's tasks, or two topologies share a stream name.",
    zh: "另一个 coordinator 接管了这个 Trident stream：原来的 worker 已被判定失效，或者两个 topology 用了同一个名字。",
  },
  hint: {
    en: "if two topologies share this name, change it in one newStream; after a move you need not do anything",
    zh: "如果两个 topology 用了同一个名字，在其中一个的 newStream 里改名；如果只是 task 被移走，你什么都不用做",
  },
  exitCode: exitCodes.refused,
  describe: (path: string) => ({
    what: {
      en: `another Trident coordinator has taken over the stream at ${path} in ZooKeeper`,
      zh: `另一个 Trident 协调器接管了 ZooKeeper 里 ${path} 处的 stream`,
    },
    why: {
      en: "nimbus has moved the tasks of this worker, or two topologies have a stream with the same name",
      zh: "nimbus 移走了这个 worker 的 task，或者两个 topology 有同名的 stream",
    },
  }),
});
