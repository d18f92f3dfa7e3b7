/**
 * Trident's coordinator uses transactions to apply each batch exactly once: it begins several batches at a time, and
 * commits them one after the other. A batch has a transaction id, which a replay keeps, and an attempt, which a replay
 * increments. There are three messages:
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
 * 3. The attempt and metadata of a batch are recorded before any task receives it.
 *    So a new coordinator replays the same batch. Only an opaque source replans a batch that exceeds the limit.
 * 4. The record is replaced only if no other coordinator has changed it.
 *    So a replaced coordinator begins no more batches.
 *
 * The record is one znode: the next transaction to commit, and the attempt, metadata and plan of each transaction under
 * way. Source: MasterBatchCoordinator and TridentSpoutCoordinator of Storm 2.8. docs/book/04-exactly-once.md explains
 * it.
 */
import { assert, requireSync } from "../platform/base/index.ts";
import { pause, type Timer } from "../runtime/index.ts";
import {
  BaseRichSpout,
  type Conf,
  emitIntervalKey,
  isLocalRun,
  listStreamPositionPaths,
  type OutputFieldsDeclarer,
  resolveStatePath,
  retryDuringOutage,
  type SpoutOutputCollector,
  type SystemContext,
  type TopologyContext,
  toSystemContext,
} from "../storm/topology/index.ts";
import { countLargestSource, describeEmptyBatch, getIntervalMs, isFull } from "./batch-plan.ts";
import { BatchSizer } from "./batch-sizer.ts";
import { coordinatorReplacedError, smallerReplayError } from "./errors.ts";
import { groupStreams } from "./group-streams.ts";
import { OpenWindows, type PassedWindows } from "./open-windows.ts";
import type { CoordinatedSource } from "./plan/segment-plan.ts";
import { ProcessingTime } from "./processing-time.ts";
import { FileBatches, type FileRange } from "./spout/file-batches.ts";
import type { BatchCoordinator, TransactionAttempt } from "./spout/spout.ts";
import { type BatchMetadata, type StoredProgress, TransactionLog } from "./transaction-log.ts";

/** The capabilities of the states that the batches are written to. */
export interface Sinks {
  readonly hasUserState: boolean;
  /** True means that each state keeps its guarantee if a batch that has reached it is replayed with fewer tuples. */
  readonly takeSmallerReplay: boolean;
}

type Phase = "processing" | "processed" | "committing";

interface ActiveBatch extends TransactionAttempt {
  phase: Phase;
  readonly startedMs: number;
}

interface Source extends CoordinatedSource {
  readonly coordinator: BatchCoordinator<unknown>;
}

/** The maximum wait. It is short because a waiting task cannot handle other events, such as a request to close. */
const waitMsMax = 100;

export class MasterBatchCoordinator extends BaseRichSpout {
  private readonly group: string;
  private readonly given: readonly CoordinatedSource[];
  private readonly passed: PassedWindows;
  private readonly sinks: Sinks;
  /** The last transaction whose commit may have reached a state. */
  private writtenTxid = 0;
  private windows!: OpenWindows;
  private sources: readonly Source[] = [];
  private context!: SystemContext;
  private collector!: SpoutOutputCollector;
  private path = "";
  private pendingMax = 1;
  private conf!: Conf;
  private sizer!: BatchSizer;
  private processingTime!: ProcessingTime;
  /** No batch begins before this time. */
  private dueMs = Number.NEGATIVE_INFINITY;
  private text: string | null = null;
  private by = "";
  private transactions!: TransactionLog;
  private readonly active = new Map<number, ActiveBatch>();
  /** A transaction that is committed but not yet recorded in ZooKeeper. */
  private committed: TransactionAttempt | null = null;
  private isStepping = false;
  private inactive: Timer | null = null;

  /** `group`: the name of the batch group (a set of connected streams). `passed`: the windows on those streams. */
  constructor(group: string, sources: readonly CoordinatedSource[], passed: PassedWindows, sinks: Sinks) {
    super();
    this.group = group;
    this.given = sources;
    this.passed = passed;
    this.sinks = sinks;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    const { batch, commit, success } = groupStreams(this.group);
    declarer.declareStream(batch, ["$txid", "$attempt", "metadata"]);
    declarer.declareStream(commit, ["$txid", "$attempt", "is-last", "plan"]);
    return declarer.declareStream(success, ["$txid", "$attempt"]);
  }

  override async open(conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): Promise<void> {
    this.context = toSystemContext(context);
    // A replay would write a batch twice to a paused state that does not store transaction ids.
    this.context.waitsForSlowBolts = true;
    this.collector = collector;
    this.transactions = new TransactionLog();
    // Only a local run closes its windows at the end of the input. On a cluster, more input may always arrive.
    const isOpenUntilEnd = this.passed.isOpenUntilEnd && isLocalRun(this.context);
    this.windows = new OpenWindows(this.context.runtime.clock, { ...this.passed, isOpenUntilEnd });
    this.context.holder = this.windows;
    this.pendingMax = (conf["topology.max.spout.pending"] as number | null) ?? 1;
    this.conf = conf;
    this.sizer = new BatchSizer(conf, this.sinks.hasUserState);
    this.by = Buffer.from(this.context.runtime.random.bytes(8)).toString("hex");
    this.path = resolveStatePath(context, this.positionPaths[0]);
    this.sources = await Promise.all(
      this.given.map(async ({ streamId, spout }) => ({
        streamId,
        spout,
        coordinator: await spout.getCoordinator(streamId, conf, context),
      })),
    );
    this.context.addFailureCleanup(async () => this.inactive?.cancel());
    this.joinSavepoints();
    this.text = await this.context.transactional.get(this.path);
    if (this.text !== null) this.loadProgress(JSON.parse(this.text) as StoredProgress);
    const elapsedMs = this.transactions.latestProcessingMs;
    this.processingTime = new ProcessingTime(this.context.runtime.clock, elapsedMs, conf[emitIntervalKey] as number);
    await this.restoreFiles();
  }

  private loadProgress(remembered: StoredProgress): void {
    this.transactions.load(remembered);
    this.writtenTxid = this.current;
    // If the batch was already retried, shrink it: a sink's error kills the worker before `fail` is called.
    if ((this.transactions.get(this.current)?.attempt ?? 0) > 0)
      this.sizer.onFailure(countLargestSource(this.transactions.getPlan(this.current)), 0);
    // The previous coordinator's batches may have left windows open.
    this.windows.onCommit(undefined, this.transactions.getPlan(this.current - 1).processingMs);
  }

  override nextTuple(): void | Promise<void> {
    if (this.isStepping) return undefined;
    if (this.committed !== null) return this.step(null);
    const next = this.active.get(this.current);
    if (next?.phase === "processed") {
      next.phase = "committing";
      this.writtenTxid = next.txid;
      const isLast = this.transactions.get(next.txid)?.empty === "last";
      const values = [next.txid, next.attempt, isLast, this.transactions.getPlan(next.txid)];
      this.collector.emit(groupStreams(this.group).commit, values, next);
      return undefined;
    }
    const txid = this.nextToBegin();
    if (txid !== null) return this.step(txid);
    return this.active.size === 0 && this.nowMs < this.dueMs ? this.waitUntilDue() : undefined;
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
    const plan = this.transactions.getPlan(batch.txid);
    this.sizer.onCommit(countLargestSource(plan), this.nowMs - batch.startedMs, isFull(plan));
  }

  /** Replays this batch and all later ones, since they build on it. */
  override fail(messageId: unknown): void {
    const batch = messageId as ActiveBatch;
    if (this.active.get(batch.txid) !== batch) return;
    for (const txid of this.active.keys()) if (txid >= batch.txid) this.active.delete(txid);
    this.sizer.onFailure(countLargestSource(this.transactions.getPlan(batch.txid)), this.nowMs - batch.startedMs);
    // Delay the replay, so that a batch that always fails does not cause a busy loop.
    this.dueMs = Math.max(this.dueMs, batch.startedMs + (this.conf[emitIntervalKey] as number));
  }

  override activate(): void {
    this.inactive?.cancel();
  }

  /** An inactive spout gets no calls, but a drain needs the batches under way to be committed. */
  override deactivate(): void {
    const { runtime, savepoints, defersTaskIds } = this.context;
    // Apache Storm doesn't listen to an inactive subprocess.
    if (defersTaskIds) return;
    this.inactive = runtime.timers.every(waitMsMax, () => {
      if (savepoints.phase === "none") return;
      Promise.resolve(this.nextTuple()).catch((thrown: unknown) => this.context.fail(thrown));
    });
  }

  override async close(): Promise<void> {
    this.inactive?.cancel();
    for (const { coordinator } of this.sources) await coordinator.close?.();
  }

  private get nowMs(): number {
    return this.context.runtime.clock.monotonicMs();
  }

  private get current(): number {
    return this.transactions.current;
  }

  private get name(): string {
    return this.given.map(({ streamId }) => streamId).join("+");
  }

  private get positionPaths(): [string, ...string[]] {
    return listStreamPositionPaths(this.given.map(({ streamId }) => streamId));
  }

  /**
   * Registers with savepoints, which wait for the pending batches to commit. Source positions are saved by stream id.
   */
  private joinSavepoints(): void {
    this.context.savepoints.add({
      keepsRunning: true,
      isAtRest: () => !this.transactions.hasPending && this.committed === null,
      countChanges: () => this.current,
      save: async () => ({ kind: "positions", name: this.name, paths: this.positionPaths }),
    });
    for (const { streamId, coordinator } of this.sources) {
      if (!(coordinator instanceof FileBatches)) continue;
      const getPrevious = () => this.getPrevious(this.current, streamId) as readonly FileRange[] | null;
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
      this.transactions.clearMetadata(streamId);
      await this.saveProgress();
    }
  }

  private get isOver(): boolean {
    return this.sources.every(({ coordinator }) => requireSync(coordinator.isExhausted?.(), "isExhausted") === true);
  }

  /** Waits for the next batch with a timer, which is cheaper and more precise than the executor's polling. */
  private async waitUntilDue(): Promise<void> {
    await pause(this.context.runtime.timers, Math.min(Math.ceil(this.dueMs - this.nowMs), waitMsMax));
    this.context.wakeUp();
  }

  /** Returns the earliest transaction that is not under way, if it may begin now. */
  private nextToBegin(): number | null {
    if (this.active.size >= this.pendingMax) return null;
    if (this.nowMs < this.dueMs) return null;
    let txid = this.current;
    while (this.active.has(txid)) txid++;
    const isPaused = this.context.savepoints.phase !== "none" && this.transactions.get(txid)?.attempt === undefined;
    return isPaused ? null : txid;
  }

  /** The timer of an inactive coordinator and the executor both call `nextTuple`, but steps must not overlap. */
  private async step(requestedTxid: number | null): Promise<void> {
    this.isStepping = true;
    try {
      await this.commitAndBegin(requestedTxid);
    } finally {
      this.isStepping = false;
    }
  }

  /** Records a commit, begins a batch, or does both in one write. No task is told before the write is done. */
  private async commitAndBegin(requestedTxid: number | null): Promise<void> {
    const { committed } = this;
    const committedKind = committed === null ? undefined : this.transactions.get(committed.txid)?.empty;
    if (committed !== null) this.recordCommit(committed.txid);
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
    if (txid !== null && isBegun) this.begin(txid);
  }

  private recordCommit(txid: number): void {
    this.windows.onCommit(this.transactions.get(txid)?.empty, this.transactions.getPlan(txid).processingMs);
    this.transactions.commit(txid);
  }

  private begin(txid: number): void {
    const transaction = this.transactions.get(txid);
    const batch: ActiveBatch = {
      txid,
      attempt: transaction?.attempt ?? 0,
      phase: "processing",
      startedMs: this.nowMs,
    };
    this.dueMs = batch.startedMs + getIntervalMs(this.transactions.getPlan(txid), this.conf);
    this.active.set(txid, batch);
    const metadata = transaction?.empty === undefined ? transaction?.metadata : null;
    this.collector.emit(groupStreams(this.group).batch, [txid, batch.attempt, metadata], batch);
  }

  /** Plans a batch. Returns false if no source has data for it yet. */
  private async initialize(txid: number): Promise<boolean> {
    assert(txid >= this.current, "a committed transaction never begins again");
    if (this.transactions.has(txid)) await this.shrink(txid);
    else if ((await this.isAnyReady(this.sources, txid)) && !this.isOver) await this.plan(this.sources, txid);
    else if (!this.addEmptyBatch(txid)) return false;
    this.transactions.addAttempt(txid);
    return true;
  }

  /**
   * Lets the opaque sources replan a replayed batch that exceeds the current limit. A new coordinator starts with a low
   * limit, because the batch may have crashed the worker. Later batches must start at this batch's new end.
   */
  private async shrink(txid: number): Promise<void> {
    const { recordsMax, sources } = this.transactions.getPlan(txid);
    const isLoweredByUser = (this.sizer.configured ?? recordsMax) < recordsMax;
    const mayCountTwice = txid <= this.writtenTxid && !this.sinks.takeSmallerReplay;
    if (mayCountTwice && !isLoweredByUser) return;
    const tooLarge = this.sources.filter(
      ({ streamId, spout }) =>
        spout.guarantee === "opaque" &&
        Math.min(recordsMax, sources[streamId]?.records ?? 0) > this.sizer.limit.records,
    );
    if (mayCountTwice && tooLarge.length > 0) this.context.reportError(smallerReplayError(this.name, txid));
    for (let next = txid; tooLarge.length > 0 && this.transactions.has(next); next++) {
      await this.isAnyReady(tooLarge, next);
      await this.plan(tooLarge, next);
    }
  }

  /** Returns whether any source is ready. As in Storm, one ready source is enough to begin a batch. */
  private async isAnyReady(sources: readonly Source[], txid: number): Promise<boolean> {
    const asked = sources.map(({ streamId, coordinator }) =>
      this.callSource(() => coordinator.isReady?.(txid, this.getPrevious(txid, streamId), this.sizer.limit)),
    );
    return (await Promise.all(asked)).some((isReady) => isReady !== false);
  }

  /** Plans the batch for the sources in `asked`. The other sources keep their existing plans. */
  private async plan(asked: readonly Source[], txid: number): Promise<void> {
    const { limit } = this.sizer;
    const metadata = { ...this.transactions.get(txid)?.metadata };
    const sources = { ...this.transactions.getPlan(txid).sources };
    for (const { streamId, coordinator } of asked) {
      const previous = this.getPrevious(txid, streamId);
      metadata[streamId] = await this.callSource(() => coordinator.initializeTransaction(txid, previous, limit));
      sources[streamId] = requireSync(coordinator.describeBatch?.(metadata[streamId], txid), "describeBatch") ?? {};
    }
    const plan = { processingMs: this.processingTime.advance(), recordsMax: limit.records, sources };
    this.transactions.plan(txid, { metadata, plan });
  }

  private getPrevious(txid: number, streamId: string): unknown {
    return this.transactions.get(txid - 1)?.metadata[streamId] ?? null;
  }

  /** Calls a source, which may write to ZooKeeper. After an outage, retries only if no other coordinator took over. */
  private callSource<T>(call: () => T | Promise<T>): Promise<T> {
    const { runtime, transactional } = this.context;
    return retryDuringOutage(runtime, async (isRetry) => {
      if (isRetry && (await transactional.get(this.path)) !== this.text) throw coordinatorReplacedError(this.path);
      return call();
    });
  }

  private addEmptyBatch(txid: number): boolean {
    if (!this.isOver || this.active.size > 0) return false;
    const processingMs = this.processingTime.advance();
    const kind = this.windows.takeBatch(processingMs);
    if (kind === null) return false;
    const sources = this.sources.map(({ streamId, coordinator }) => {
      const last = this.getPrevious(txid, streamId);
      return [streamId, describeEmptyBatch(last === null ? {} : coordinator.describeBatch?.(last, txid - 1))];
    });
    const plan = { processingMs, recordsMax: 0, sources: Object.fromEntries(sources) };
    this.transactions.plan(txid, { metadata: this.transactions.get(txid - 1)?.metadata ?? {}, plan, empty: kind });
    return true;
  }

  private async saveProgress(): Promise<void> {
    const text = JSON.stringify(this.transactions.toStored(this.by));
    const replace = () => this.context.transactional.replace(this.path, this.text, text);
    if (text !== this.text && !(await retryDuringOutage(this.context.runtime, replace)))
      throw coordinatorReplacedError(this.path);
    this.text = text;
  }
}

/** Returns the metadata of a batch under way by stream id, in any task. Undefined means that it is not recorded. */
export async function readBatchMetadata(
  context: SystemContext,
  sources: readonly CoordinatedSource[],
  txid: number,
): Promise<BatchMetadata | undefined> {
  const [path] = listStreamPositionPaths(sources.map(({ streamId }) => streamId));
  const text = await context.transactional.get(resolveStatePath(context, path));
  return text === null ? undefined : (JSON.parse(text) as StoredProgress).metadata[txid];
}
