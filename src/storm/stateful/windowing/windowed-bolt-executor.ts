/**
 * Runs a windowed bolt: collects its tuples, gives it each finished window, and acks the tuples that no further
 * window needs. Source: WindowedBoltExecutor of Storm 2.8.
 */

import { isPromise } from "../../../platform/base/index.ts";
import type { Timer } from "../../../runtime/index.ts";
import { WrappingBolt } from "../../coordination/index.ts";
import {
  type Conf,
  eventTimeKey,
  isTick,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type StreamId,
  type SystemContext,
  type TopologyContext,
  type Tuple,
  toSystemContext,
  type WindowEvidence,
} from "../../topology/index.ts";
import { checkpointStreamId } from "../checkpoint-markers.ts";
import { invalidTimestampError, lateWithoutTimeError } from "../errors.ts";
import { EarlierProgress } from "./earlier-progress.ts";
import { EventTimeInput } from "./event-time-input.ts";
import { FinishedWindows } from "./finished-windows.ts";
import { LateTuples } from "./late-tuples.ts";
import { listInputs, type Resumed, toResumed, type WindowSnapshot } from "./record-tuples.ts";
import { type OpenWindows, SavedWindows } from "./saved-windows.ts";
import { toKnownTime } from "./watermark.ts";
import { readEventTimeConf, readWindowShape, windowKeys } from "./window-conf.ts";
import { chooseProgress, ProgressStore, type TaskProgressEntry, type WindowProgress } from "./window-progress.ts";
import { hasResumingSources } from "./window-records.ts";
import type { IWindowedBolt, TimestampExtractor, TupleWindow } from "./windowed-bolt.ts";
import { WindowedCollector } from "./windowed-collector.ts";
import { type WindowContents, Windows } from "./windows.ts";

/** The delay before the next window is retried while downstream queues are full. */
const blockedRetryMs = 5;
/** Smaller shifts of the wall clock are ignored as jitter, so that consecutive windows stay exactly adjacent. */
const clockChangeMsMin = 1000;
const lateField = "late_tuple";

export class WindowedBoltExecutor<B extends IWindowedBolt = IWindowedBolt>
  extends WrappingBolt<B>
  implements OpenWindows
{
  private settings: Conf = {};
  private context!: SystemContext;
  private collector!: WindowedCollector;
  private windows!: Windows<Tuple>;
  private timestampExtractor: TimestampExtractor | null = null;
  /** Both are null for windows in processing time. */
  private eventTime: EventTimeInput | null = null;
  protected finished: FinishedWindows | null = null;
  /** The end of the last window that the bolt has been given. */
  private lastEndMs = Number.NEGATIVE_INFINITY;
  /** The saved tuples that are on their way to this task. */
  private readonly dueTuples = new Set<Tuple>();
  /** True from a rollback until the saved tuples are replayed. */
  private isRecordDue = false;
  /** Emits without `finished`. */
  private plainCollector!: OutputCollector;
  /** The wall clock's time when the monotonic clock was 0. */
  private epochMs = 0;
  private clockChangeMs = 0;
  private watermarks: Timer | null = null;
  /** Wakes the executor when a time window ends or a retry is due. */
  private wakeTimer: Timer | null = null;
  private wakeAtMs = 0;
  /** Set while the bolt processes a window and has returned a promise. */
  private working: Promise<void> | null = null;
  /** True once the input has ended. */
  private isLast = false;
  private isStopped = false;
  private late!: LateTuples;
  private saved: SavedWindows | null = null;
  private resumed: Resumed | null = null;
  private hasEarlierRun = false;
  /** True once the bolt has called `getExpired`, here or in an earlier worker. It then keeps a running aggregate. */
  private readsExpired = false;
  /** True if such an aggregate survives a restart. Otherwise it begins again with the whole first window. */
  protected readonly hasState: boolean = false;
  received = 0;
  /** The number of windows that the bolt has been given. */
  protected processed = 0;
  /** The value of `processed` at the last committed checkpoint. */
  protected committed = Number.POSITIVE_INFINITY;

  override getComponentConfiguration(): Conf | null {
    const conf = super.getComponentConfiguration();
    return this.bolt.getTimestampExtractor() === null ? conf : { ...conf, [eventTimeKey]: true };
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    const { lateStream } = this;
    if (lateStream !== null) declarer.declareStream(lateStream, [lateField]);
    return this.bolt.declareOutputFields(declarer);
  }

  /** Throws SL-WINDOW and SL-WINDOW-LIMIT. */
  async prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): Promise<void> {
    // Merge the component's own conf back in, because Apache Storm drops some of its keys.
    this.settings = { ...this.getComponentConfiguration(), ...conf };
    this.context = toSystemContext(context);
    this.plainCollector = collector;
    this.collector = new WindowedCollector(collector, this.context);
    this.late = new LateTuples(this.context, (tuple) => this.collector.ack(tuple));
    const { clock } = this.context.runtime;
    this.epochMs = Math.round(clock.nowMs() - clock.monotonicMs());
    this.timestampExtractor = this.bolt.getTimestampExtractor();
    if (this.timestampExtractor === null && this.lateStream !== null) throw lateWithoutTimeError();
    if (this.timestampExtractor === null) this.begin(null);
    else await this.openEventTime();
    const countHeld = () => this.size + (this.finished?.uncommitted ?? 0);
    this.context.holder = {
      get size() {
        return countHeld();
      },
      releaseHeld: () => this.releaseHeld(),
      listTuples: () => this.listHeld(),
    };
    this.context.addFailureCleanup(async () => this.stop());
    await this.bolt.prepare(conf, context, this.collector);
    if (this.context.trees === null) return;
    this.saved = new SavedWindows(this.context, this.context.trees, this);
    await this.saved.open();
  }

  execute(tuple: Tuple): void | Promise<void> {
    if (isTick(tuple)) return;
    this.received++;
    const { eventTime, timestampExtractor } = this;
    const isSaved = this.dueTuples.size > 0 && this.dueTuples.delete(tuple);
    if (this.resumed?.expired.has(tuple) === true) this.windows.addExpired(tuple);
    else if (eventTime !== null && timestampExtractor !== null) {
      const atMs: unknown = timestampExtractor(tuple);
      if (!Number.isFinite(atMs)) throw invalidTimestampError(tuple.getSourceComponent(), atMs);
      eventTime.add(tuple, atMs as number, isSaved);
    } else {
      this.windows.add(tuple, this.nowMs());
      this.processWindows();
    }
    return this.working ?? undefined;
  }

  get size(): number {
    return this.windows.held.length + this.windows.size + (this.eventTime?.buffer.size ?? 0);
  }

  /** Called by the task's watch, which fills in `stillSecs`. Returns null before `prepare`. */
  describeWindow(): WindowEvidence | null {
    if (this.windows === undefined) return null;
    const { eventTime, settings } = this;
    const { length, slide } = readWindowShape(settings);
    const inputs = (eventTime === null ? [] : this.listDataInputs()).map(({ componentId, streamId }, index) => {
      const latestMs = toKnownTime(eventTime?.times.streams[index]?.claimedMs ?? Number.NEGATIVE_INFINITY);
      return { componentId, streamId, latestMs, stillSecs: 0 };
    });
    return {
      hasClosed: this.processed > 0 || this.progress?.endMs != null,
      ...(slide.unit === "tuples" ? { slideCount: slide.value } : { slideMs: slide.value }),
      ...(length.unit === "tuples" ? { lengthCount: length.value } : { lengthMs: length.value }),
      lagMs: readEventTimeConf(settings).lagMs,
      held: this.size,
      earliestMs: eventTime?.earliestMs ?? null,
      skipsIdleInputs: this.context.windowFlow !== null,
      inputs,
    };
  }

  takeSnapshot(): WindowSnapshot | null {
    if (this.working !== null || this.finished?.isEmpty === false) return null;
    const { windows, resumed } = this;
    const tuples = this.listTuples();
    // Replayed tuples may still be waiting for the watermark.
    let seen = windows.held.length + windows.seen;
    while (resumed?.seen.has(tuples[seen] as Tuple)) seen++;
    const expired = this.readsExpired ? windows.held.length : undefined;
    const shape = readWindowShape(this.settings);
    const endMs = windows.endMs ?? resumed?.endMs ?? null;
    return { tuples, seen, expired, endMs, ...((this.eventTime !== null || shape.length.unit !== "ms") && { shape }) };
  }

  get progress(): WindowProgress | null {
    return this.finished?.stored ?? null;
  }

  async restoreProgress(entries: readonly TaskProgressEntry[]): Promise<void> {
    const store = new ProgressStore(this.context);
    const progress = chooseProgress(entries, store.place);
    if (progress === null || this.finished === null) return;
    await store.store(progress);
    this.finished.stored = progress;
    this.begin(progress);
  }

  noteEarlierRun(): void {
    this.hasEarlierRun = true;
    if (this.finished !== null) this.begin(this.finished.stored);
  }

  resume(snapshot: WindowSnapshot, ownTuples: readonly Tuple[]): void {
    this.isRecordDue = false;
    for (const tuple of ownTuples) this.dueTuples.add(tuple);
    this.inferProgress(snapshot.endMs);
    this.resumed = toResumed(snapshot);
    this.windows.resumed = this.resumed;
    if (snapshot.expired !== undefined) this.noteExpiredRead();
  }

  /** Resolves when the bolt is idle. */
  async waitUntilIdle(): Promise<void> {
    await this.working;
  }

  /** Discards all windows and fails their tuples, so that they are replayed. */
  async resetWindows(): Promise<void> {
    await this.waitUntilIdle();
    const undone = this.finished?.rollBack();
    const tuples = [...(undone?.tuples ?? []), ...this.listTuples()];
    this.begin(undone?.progress ?? null);
    this.isRecordDue ||= tuples.some((tuple) => this.saved?.owns(tuple));
    for (const tuple of tuples) this.collector.fail(tuple);
  }

  override cleanup(): void | Promise<void> {
    this.stop();
    return this.bolt.cleanup();
  }

  private get lateStream(): string | null {
    return (this.getComponentConfiguration()?.[windowKeys.lateStream] as string | undefined) ?? null;
  }

  private listTuples(): readonly Tuple[] {
    return [...this.windows.held, ...this.windows.items, ...(this.eventTime?.buffer.items ?? [])];
  }

  private listHeld(): readonly Tuple[] {
    return [...(this.finished?.tuples ?? []), ...this.listTuples()];
  }

  /** Checkpoint markers are not the user's tuples. */
  private listDataInputs(): StreamId[] {
    return listInputs(this.context).filter(({ streamId }) => streamId !== checkpointStreamId);
  }

  private nowMs(): number {
    return this.epochMs + Math.floor(this.context.runtime.clock.monotonicMs());
  }

  /** Returns how far the system time has been changed. This shifts arrival-time timestamps, but not window lengths. */
  private readClockChangeMs(): number {
    if (this.eventTime !== null) return 0;
    const changeMs = Math.round(this.context.runtime.clock.nowMs() - this.nowMs());
    if (Math.abs(changeMs - this.clockChangeMs) >= clockChangeMsMin) this.clockChangeMs = changeMs;
    return this.clockChangeMs;
  }

  private async openEventTime(): Promise<void> {
    const { context, collector, settings } = this;
    const store = new ProgressStore(context);
    const sourcesResume = hasResumingSources(context.components, context.thisComponentId);
    const finished = new FinishedWindows({
      context,
      collector,
      store,
      sourcesResume,
      countCommitted: () => this.committed,
    });
    finished.stored = await store.load(readWindowShape(settings).length.value);
    this.finished = finished;
    collector.finished = finished;
    this.begin(finished.stored);
    this.watermarks = context.runtime.timers.every(readEventTimeConf(settings).watermarkMs, () => {
      void this.late.store();
      void finished.finish();
      if (context.windowFlow === null) this.eventTime?.advance();
    });
  }

  private begin(progress: WindowProgress | null): void {
    const { context, settings, finished, collector } = this;
    const shape = readWindowShape(settings);
    // Subtract 1 so that tuples from the current millisecond fall into the first window, not one that ends now.
    if (finished === null) this.windows = new Windows(shape, this.nowMs() - 1, (tuple) => collector.ack(tuple));
    else this.windows = new Windows(shape, 0, (tuple) => finished.release(tuple));
    this.windows.resumed = this.resumed;
    this.windows.holdsExpired = this.readsExpired && this.hasState;
    if (finished === null) return;
    this.lastEndMs = Number.NEGATIVE_INFINITY;
    const eventTime = new EventTimeInput(
      {
        context,
        inputs: this.listDataInputs(),
        shape,
        ...readEventTimeConf(settings),
        sourcesResume: hasResumingSources(context.components, context.thisComponentId),
        isRestart: this.hasEarlierRun || progress !== null,
        awaitsSaved: () => this.dueTuples.size > 0 || this.isRecordDue,
        onPassed: (passed) => {
          for (const { item, atMs } of passed) this.windows.add(item, atMs);
          this.processWindows();
        },
        onLate: (tuple, isReplay) => this.handleLateTuple(tuple, isReplay),
        renewHeld: () => {
          for (const tuple of this.listHeld()) collector.resetTimeout(tuple);
        },
      },
      progress,
    );
    this.eventTime = eventTime;
    context.readProgress = () => {
      const { buffer, times } = eventTime;
      const endsMs = this.windows.listOpenEnds(buffer.times);
      return { watermarks: [{ atMs: toKnownTime(buffer.markMs), heldBy: times.heldBy, endsMs }] };
    };
  }

  /** A record of the earlier format has no stored progress, but says which window comes next. */
  private inferProgress(nextEndMs: number | null): void {
    const shape = readWindowShape(this.settings);
    if (nextEndMs === null || this.eventTime?.earlier.progress !== null) return;
    const endMs = nextEndMs - shape.slide.value;
    this.eventTime.earlier = new EarlierProgress({ markMs: endMs + 1, endMs: null, releasedMs: null }, shape);
  }

  private closeStep(): void {
    const { eventTime } = this;
    if (eventTime !== null)
      this.finished?.closeStep(this.processed, () =>
        eventTime.describeProgress(this.lastEndMs, this.windows.releasedMs),
      );
  }

  /** Gives the bolt its finished windows, one after the other. */
  private processWindows(): void {
    if (this.working !== null || this.isStopped) return;
    try {
      while (!this.context.isBlocked() && this.saved?.isFrozen !== true) {
        const window = this.nextWindow();
        if (window === null) {
          this.closeStep();
          const { dueMs } = this.windows;
          if (this.eventTime === null && dueMs !== null) this.scheduleWake(dueMs);
          return;
        }
        if (this.eventTime?.earlier.isFinished(window.endMs) === true) continue;
        this.lastEndMs = window.endMs;
        this.collector.hold(window);
        const given = this.toTupleWindow(window);
        this.processed++;
        const executed = this.bolt.execute(given);
        if (isPromise(executed)) {
          this.await(executed);
          return;
        }
        this.collector.finish();
      }
      this.closeStep();
      this.scheduleWake(this.nowMs() + blockedRetryMs);
    } catch (thrown) {
      this.context.fail(thrown);
    }
  }

  private toTupleWindow(window: WindowContents<Tuple>): TupleWindow {
    const { startMs, endMs } = window;
    const clockChangeMs = this.readClockChangeMs();
    const startsOver = this.processed === 0 && this.readsExpired && !this.hasState;
    return {
      get: () => this.collector.getTuples(window),
      getNew: () => (startsOver ? window.items : window.fresh),
      getExpired: () => {
        this.noteExpiredRead();
        return startsOver ? [] : window.expired;
      },
      getStartTimestamp: () => (startMs === null ? null : startMs + clockChangeMs),
      getEndTimestamp: () => endMs + clockChangeMs,
    };
  }

  private noteExpiredRead(): void {
    this.readsExpired = true;
    this.windows.holdsExpired = this.hasState;
  }

  private nextWindow(): WindowContents<Tuple> | null {
    if (!this.isLast) return this.windows.next(this.eventTime?.buffer.markMs ?? this.nowMs());
    const window = this.windows.takeLast();
    this.isLast = window !== null;
    return window;
  }

  private await(executed: Promise<void>): void {
    this.context.unfinished++;
    this.working = executed.then(
      () => {
        this.context.unfinished--;
        this.working = null;
        this.collector.finish();
        this.closeStep();
        this.processWindows();
        return this.working ?? undefined;
      },
      (thrown: unknown) => this.context.fail(thrown),
    );
  }

  private scheduleWake(atMs: number): void {
    if (this.wakeTimer !== null && this.wakeAtMs <= atMs) return;
    this.wakeTimer?.cancel();
    this.wakeAtMs = atMs;
    this.wakeTimer = this.context.runtime.timers.after(Math.max(0, atMs - this.nowMs()), () => {
      this.wakeTimer = null;
      this.processWindows();
    });
  }

  private releaseHeld(): void {
    this.isLast = true;
    if (this.eventTime === null) this.processWindows();
    else this.eventTime.finish();
  }

  private handleLateTuple(tuple: Tuple, isReplay: boolean): void {
    const { lateStream } = this;
    // The first delivery of a replayed tuple may have been late too, and lost on the late stream.
    if (isReplay && (lateStream === null || this.context.windowFlow?.getOrigin(tuple) === undefined))
      this.collector.ack(tuple);
    else if (lateStream === null) this.late.add(tuple);
    else {
      const names = tuple.getFields().names;
      const late = Object.fromEntries(names.map((name, index) => [name, tuple.getValue(index)]));
      this.plainCollector.emit(lateStream, tuple, [late]);
      this.collector.ack(tuple);
    }
  }

  private stop(): void {
    this.isStopped = true;
    this.saved?.stop();
    this.watermarks?.cancel();
    this.wakeTimer?.cancel();
  }
}
