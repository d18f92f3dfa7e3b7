/**
 * The second stage of an event-time operation. At the commit it separates late tuples, advances the watermark, writes
 * the remaining cells to the journals of its key groups, and emits complete results. After a restart or a replayed
 * commit, it rebuilds the operators from the journals.
 */

import { pushAll } from "../../platform/base/index.ts";
import {
  advanceWatermark,
  noWatermark,
  type PartitionTime,
  raiseWatermark,
  rewindWatermark,
  type Watermark,
  type WatermarkRule,
} from "../../storm/stateful/index.ts";
import {
  countBatchLoss,
  LossCounter,
  mergeWatermarks,
  retryDuringOutage,
  toSystemContext,
  type Values,
  type WatermarkStatus,
} from "../../storm/topology/index.ts";
import { KeyedMapState } from "../state/map-state.ts";
import type { MapState } from "../state/state.ts";
import { type Batch, type StateNode, Step, type StepContext } from "../steps/step.ts";
import { type Cells, keepCellsFrom, keyGroups, type Operator, type SentCells, SnapshotWriter } from "./cells.ts";
import { missingEntryError, otherShapeError } from "./errors.ts";
import { formatPartitionName, type InputSources, listInputPartitions } from "./input-partitions.ts";
import { Journal, type JournalChanges, type JournalHead, type JournalValue, toHeadKey } from "./journal.ts";
import { findClosedMs, findExpiredMs, findFinalWatermarkMs, type TimeRule } from "./options.ts";
import { allGroups } from "./send-steps.ts";
import { diagnoseJump } from "./watermark-jump.ts";

export interface CommitOptions {
  readonly state: StateNode;
  readonly rule: TimeRule;
  readonly watermarkRule: WatermarkRule;
  /** A description of the options that the stored cells depend on. */
  readonly shape: string;
  readonly createOperator: () => Operator;
  readonly sources: readonly InputSources[];
  /** The output for late tuples of each input. */
  readonly late: readonly LateOutput[];
}

/** Hands the late tuples of one input to the step of their stream, which runs in the same task. */
export class LateOutput {
  isRead = false;
  readonly byBatch = new WeakMap<Batch, Values[]>();
}

interface KeyGroup {
  readonly journal: Journal;
  readonly operator: Operator;
}

interface Received {
  readonly times: PartitionTime[];
  readonly cellsByGroup: Map<number, SentCells[]>;
}

const createReceived = (): Received => ({ times: [], cellsByGroup: new Map() });
/** The number of journal entries read at a time while a key group is restored. */
const readEntriesMax = 64;
const jumpReportMs = 60_000;

export class CommitStep extends Step {
  private readonly options: CommitOptions;
  private state!: MapState<JournalValue | undefined>;
  private groupNumbers: readonly number[] = [];
  private readonly groups = new Map<number, KeyGroup>();
  private watermark = noWatermark;
  /** The operators contain exactly the batches before this txid. Null means that they must be restored. */
  private nextTxid: number | null = null;
  private jumpReportedMs = Number.NEGATIVE_INFINITY;
  private dropped!: LossCounter;

  constructor(options: CommitOptions) {
    super();
    this.options = options;
  }

  /** Throws SL-TRIDENT-JOURNAL. */
  override async open(step: StepContext): Promise<void> {
    await super.open(step);
    const { thisTaskIndex, thisComponentId } = step.context;
    this.dropped = new LossCounter(toSystemContext(step.context), "late-tuples", `${thisTaskIndex}-${step.index}`);
    const tasks = step.context.getComponentTasks(thisComponentId).length;
    const all = Array.from({ length: keyGroups }, (_, group) => group);
    this.groupNumbers = all.filter((group) => group % tasks === thisTaskIndex);
    this.state = (await step.getState(this.options.state)) as MapState<JournalValue | undefined>;
    const { shape } = this.options;
    const heads = (await this.state.multiGet(this.groupNumbers.map(toHeadKey))) as (JournalHead | undefined)[];
    this.watermark = heads[0]?.watermark ?? noWatermark;
    for (const head of heads) if (head !== undefined && head.shape !== shape) throw otherShapeError(head.shape, shape);
  }

  /** Returns the watermark status. A new worker loads its open windows only with its first batch. */
  override readWatermark(): WatermarkStatus | null {
    const { kind } = this.options.rule;
    if (kind === "unbounded" || this.groupNumbers.length === 0) return null;
    const status = { atMs: this.watermark.atMs, heldBy: formatPartitionName(this.watermark.heldBy) };
    const groups = [...this.groups.values()].map(({ operator }) => {
      const open = kind === "sessions" ? { sessions: operator.size } : { endsMs: operator.listOpenEnds?.() };
      return { watermarks: [{ ...status, ...open }] };
    });
    return mergeWatermarks(groups)[0] ?? status;
  }

  execute(batch: Batch, [group, content]: Values): void {
    const { times, cellsByGroup } = this.getBatchState(batch, createReceived);
    if (group === allGroups) pushAll(times, content as PartitionTime[]);
    else cellsByGroup.set(group as number, [...(cellsByGroup.get(group as number) ?? []), content as SentCells]);
  }

  override async finish(batch: Batch): Promise<void> {
    const { rule } = this.options;
    const { times, cellsByGroup } = this.getBatchState(batch, createReceived);
    const isCurrent = batch.txid === this.nextTxid;
    this.nextTxid = null;
    await this.state.beginCommit(batch.txid);
    if (!isCurrent) await this.restore();
    this.rewind();
    this.reportJump(times);
    // Lateness is judged by the previous batch's watermark, so the order within a batch does not matter.
    const lateBeforeMs = findClosedMs(rule, this.watermark.atMs);
    const inTime = new Map<number, readonly Cells[]>();
    for (const [number, { operator }] of this.groups) {
      const kept = keepCellsFrom(cellsByGroup.get(number) ?? [], lateBeforeMs);
      inTime.set(number, operator.merge?.(kept) ?? kept);
    }
    this.watermark = this.computeWatermark(times, batch);
    const closedMs = findClosedMs(rule, this.watermark.atMs);
    await this.write(inTime, findExpiredMs(rule, closedMs));
    await this.state.commit(batch.txid);
    const emit = (values: Values) => this.step.next(batch, values);
    for (const [number, { operator }] of this.groups) {
      for (const cells of inTime.get(number) ?? []) operator.add(cells, emit);
      operator.advance(closedMs, emit);
    }
    await this.handleLateTuples(batch, [...cellsByGroup.values()].flat(), lateBeforeMs);
    this.nextTxid = batch.txid + 1;
  }

  /** Applies a new `rewindTo`. Operators cannot move back in time, so their open cells are copied to new operators. */
  private rewind(): void {
    const { rule, watermarkRule, createOperator } = this.options;
    const { rewindToMs } = watermarkRule;
    if (rewindToMs === null || rewindToMs === this.watermark.rewoundToMs) return;
    this.watermark = rewindWatermark(this.watermark, rewindToMs);
    for (const [number, group] of this.groups) {
      const writer = new SnapshotWriter();
      group.operator.snapshot(writer);
      const operator = createOperator();
      for (const cells of writer.parts) operator.add(cells, null);
      operator.advance(findClosedMs(rule, this.watermark.atMs), null);
      this.groups.set(number, { ...group, operator });
    }
  }

  /** Reports a jump in event time. All tasks see the same times, so only the first task reports it. */
  private reportJump(times: readonly PartitionTime[]): void {
    const { thisTaskIndex, runtime, reportError } = toSystemContext(this.step.context);
    const error = thisTaskIndex === 0 ? diagnoseJump(this.watermark, times, this.options) : null;
    if (error === null || runtime.clock.monotonicMs() - this.jumpReportedMs < jumpReportMs) return;
    this.jumpReportedMs = runtime.clock.monotonicMs();
    reportError(error);
  }

  private computeWatermark(times: readonly PartitionTime[], batch: Batch): Watermark {
    const { rule, watermarkRule, sources } = this.options;
    const { isLast, plan } = batch;
    const inputs = sources.map((own, index) => {
      const arrived = times.filter(([input]) => input === index).map(([, name]) => name);
      return listInputPartitions(own, batch, new Set(arrived));
    });
    const { processingMs } = plan;
    const watermark = advanceWatermark(this.watermark, { times, inputs, processingMs }, watermarkRule);
    const { latestMs } = watermark;
    return isLast && latestMs !== null ? raiseWatermark(watermark, findFinalWatermarkMs(rule, latestMs)) : watermark;
  }

  /** Appends the batch's cells to the journals, except for cells that have already expired. */
  private async write(inTime: ReadonlyMap<number, readonly Cells[]>, expiredMs: number): Promise<void> {
    const { state, watermark } = this;
    const changes: JournalChanges = { writes: [], snapshotCells: 0 };
    for (const [number, { journal, operator }] of this.groups) {
      const entry = keepCellsFrom(inTime.get(number) ?? [], expiredMs);
      journal.append(changes, entry, { operator, watermark, expiredMs });
    }
    const { writes } = changes;
    if (state instanceof KeyedMapState) for (const { key, value, before } of writes) state.put(key, value, before);
    else if (writes.length > 0)
      await state.multiUpdate(
        writes.map(({ key }) => key),
        writes,
        (_stored, { value }) => value,
      );
  }

  private async handleLateTuples(batch: Batch, received: readonly SentCells[], lateBeforeMs: number): Promise<void> {
    let dropped = 0;
    for (const { input, earliestMs, baseMs, times, counts, tuples } of received) {
      if (earliestMs >= lateBeforeMs) continue;
      const { isRead, byBatch } = this.options.late[input] as LateOutput;
      const late = byBatch.get(batch) ?? [];
      byBatch.set(batch, late);
      for (let i = 0; i < times.length; i++) {
        if (baseMs + (times[i] as number) >= lateBeforeMs) continue;
        if (isRead) pushAll(late, tuples[i] as Values[]);
        else dropped += counts[i] ?? 1;
      }
    }
    const { runtime } = toSystemContext(this.step.context);
    await retryDuringOutage(runtime, () =>
      this.dropped.update((before) => countBatchLoss(before, batch.txid, dropped)),
    );
  }

  /**
   * Rebuilds the operators. The journal heads are read with an update, because only an update sees their values from
   * before an earlier attempt at this commit. Throws SL-TRIDENT-JOURNAL.
   */
  private async restore(): Promise<void> {
    const { rule, shape, createOperator } = this.options;
    const headKeys = this.groupNumbers.map(toHeadKey);
    const empty: JournalHead = { shape, watermark: noWatermark, oldest: 0, first: 0, end: 0 };
    const heads = (await this.state.multiUpdate(headKeys, headKeys, (stored) => stored ?? empty)) as JournalHead[];
    this.watermark = heads[0]?.watermark ?? noWatermark;
    this.groups.clear();
    for (const [index, number] of this.groupNumbers.entries()) {
      const group = { journal: new Journal(number, heads[index] as JournalHead), operator: createOperator() };
      await this.loadEntries(group);
      group.operator.advance(findClosedMs(rule, this.watermark.atMs), null);
      this.groups.set(number, group);
    }
  }

  private async loadEntries({ journal, operator }: KeyGroup): Promise<void> {
    const keys = journal.listEntryKeys();
    for (let from = 0; from < keys.length; from += readEntriesMax) {
      const entries = await this.state.multiGet(keys.slice(from, from + readEntriesMax));
      for (const entry of entries as (readonly Cells[] | undefined)[]) {
        if (entry === undefined) throw missingEntryError();
        journal.noteEntry(entry);
        for (const cells of entry) operator.add(cells, null);
      }
    }
  }
}

/** Begins the stream of late tuples. It follows a `CommitStep`, and ignores that step's results. */
export class LateStep extends Step {
  private readonly late: LateOutput;

  constructor(late: LateOutput) {
    super();
    this.late = late;
  }

  execute(): void {}

  override finish(batch: Batch): void {
    for (const values of this.late.byBatch.get(batch) ?? []) this.step.next(batch, values);
    this.late.byBatch.delete(batch);
  }
}
