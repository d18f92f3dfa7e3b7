/**
 * The input of a task with event-time windows. It advances the watermark with the reports of the sources, hands over
 * the tuples that it has passed, and sorts out those that are late or belong to windows finished before a restart.
 */
import { findMin } from "../../../platform/base/index.ts";
import {
  noRun,
  type Origin,
  type SourceReport,
  type StreamId,
  type SystemContext,
  type Tuple,
  type WindowListener,
} from "../../topology/index.ts";
import { EarlierProgress } from "./earlier-progress.ts";
import { EventTime, type Timed } from "./event-time.ts";
import { PartitionTimes, type RoundTimes } from "./partition-times.ts";
import { createWatermarkRule, toKnownTime } from "./watermark.ts";
import type { WindowProgress } from "./window-progress.ts";
import type { WindowShape } from "./windows.ts";

/** The stored progress must fit a znode. The replays of other partitions count as late. */
const positionsMax = 5000;
/** The most that one batch adds to an idle timeout, in addition to the interval. A longer gap is an outage. */
const gapMsMax = 1000;
const renewalMs = 1000;

export interface EventTimeOptions {
  readonly context: SystemContext;
  readonly inputs: readonly StreamId[];
  readonly shape: WindowShape;
  readonly lagMs: number;
  readonly watermarkMs: number;
  readonly sourcesResume: boolean;
  /** True if an earlier run has read tuples that the sources won't emit again. */
  readonly isRestart: boolean;
  /** Returns true while the tuples of a saved window are on their way to the task. */
  readonly awaitsSaved: () => boolean;
  readonly onPassed: (passed: readonly Timed<Tuple>[]) => void;
  /** `isReplay` is true if the tuple has already been through its windows, or counted as late. */
  readonly onLate: (tuple: Tuple, isReplay: boolean) => void;
  /** Resets the timeouts of all tuples that the task holds. */
  readonly renewHeld: () => void;
}

export class EventTimeInput implements WindowListener {
  readonly buffer = new EventTime<Tuple>();
  readonly times: PartitionTimes;
  earlier: EarlierProgress;
  /** The timestamp of the first tuple that the watermark has passed. */
  oldestMs: number | undefined;
  readonly #options: EventTimeOptions;
  /** Stands in for the origins where the engine provides none, as on Apache Storm. */
  readonly #streamOrigins: readonly Origin[];
  #advancedAtMs = Number.NEGATIVE_INFINITY;
  #renewedAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: EventTimeOptions, progress: WindowProgress | null) {
    const { context, inputs, shape, lagMs } = options;
    const timed = inputs.map(({ componentId }) => ({
      componentId,
      tasks: context.getComponentTasks(componentId).length,
      sources: context.windowFlow?.listSources(componentId) ?? [],
    }));
    this.#options = options;
    this.#streamOrigins = inputs.map(({ componentId }) => [noRun, 0, componentId, null]);
    // After a restart, a silent partition may only be taking a break.
    this.times = new PartitionTimes(timed, createWatermarkRule(lagMs, inputs.length > 1 || options.isRestart));
    this.earlier = new EarlierProgress(progress, shape);
    if (context.windowFlow !== null) context.windowFlow.listener = this;
  }

  get earliestMs(): number | null {
    return this.oldestMs ?? (this.buffer.size > 0 ? findMin(this.buffer.times) : null);
  }

  /** `isSaved` is true for a tuple that this task has replayed from a saved window. */
  add(tuple: Tuple, atMs: number, isSaved: boolean): void {
    const { context, onLate } = this.#options;
    const input = this.#findInput(tuple);
    const origin =
      context.windowFlow === null && !isSaved ? this.#streamOrigins[input] : context.windowFlow?.getOrigin(tuple);
    this.times.add(input, origin, atMs);
    if ((origin !== undefined && this.earlier.isLate(origin, atMs)) || !this.buffer.add(tuple, atMs))
      onLate(tuple, origin !== undefined && this.earlier.isReplay(origin));
  }

  onReport(report: SourceReport, isReplaying: boolean): void {
    const { context, watermarkMs, renewHeld } = this.#options;
    const nowMs = context.runtime.clock.monotonicMs();
    if (this.times.addReport(report)) this.earlier.addPositions(this.times.positions);
    // The source finds out what is missing from what the windows confirm.
    if (isReplaying && nowMs - this.#renewedAtMs >= renewalMs / 2) {
      this.#renewedAtMs = nowMs;
      renewHeld();
    }
    // Rounds are shorter than the interval if the source feeds another window too.
    if (this.times.isComplete && nowMs - this.#advancedAtMs >= watermarkMs / 2) this.advance();
  }

  onShared(content: unknown): void {
    this.times.addShared(content as RoundTimes[]);
  }

  hasBacklog(): boolean {
    return this.buffer.size > 0 && this.times.partitions.some(([, state]) => state === "backlog");
  }

  advance(): void {
    const { context, watermarkMs, awaitsSaved } = this.#options;
    if (awaitsSaved()) return;
    const nowMs = context.runtime.clock.monotonicMs();
    const own = this.times.advance(Math.min(nowMs - this.#advancedAtMs, watermarkMs + gapMsMax));
    this.#advancedAtMs = nowMs;
    if (own.length > 0) context.windowFlow?.share(own);
    if (this.times.partitions.length > 1) context.windowFlow?.awaitPartitions(this.times.listAwaited());
    this.#pass(this.buffer.advance(this.times.markMs));
  }

  /** Hands over all tuples, because the input has ended. */
  finish(): void {
    this.#pass(this.buffer.finish());
  }

  /** `endMs` and `releasedMs` are those of this run, or -Infinity. */
  describeProgress(endMs: number, releasedMs: number): WindowProgress {
    const before = this.earlier.progress;
    const findLater = (atMs: number, beforeMs: number | null = null) => toKnownTime(Math.max(atMs, beforeMs ?? atMs));
    const positions = new Map(before?.positions);
    for (const [id, position] of this.times.positions) positions.set(id, Math.max(position, positions.get(id) ?? 0));
    const listed = new Set(this.times.partitions.map(([id]) => id));
    return {
      markMs: findLater(this.buffer.markMs, before?.markMs),
      endMs: findLater(endMs, before?.endMs),
      releasedMs: findLater(releasedMs, before?.releasedMs),
      firstMs: before?.firstMs ?? this.oldestMs ?? null,
      topologyId: this.#options.context.topologyId,
      positions: [...positions].filter(([id]) => listed.has(id)).slice(-positionsMax),
    };
  }

  #pass(passed: readonly Timed<Tuple>[]): void {
    const { context, sourcesResume, onPassed, onLate } = this.#options;
    const { windowFlow } = context;
    const { earlier } = this;
    if (this.oldestMs === undefined && passed[0] !== undefined) {
      this.oldestMs = passed[0].atMs;
      if (windowFlow === null) earlier.checkStart(this.oldestMs, null);
      else if (!sourcesResume) earlier.checkStart(this.oldestMs, context.topologyId);
    }
    const released = passed.findLastIndex(({ atMs }) => earlier.isReleased(atMs)) + 1;
    for (const { item } of passed.slice(0, released)) {
      const origin = windowFlow?.getOrigin(item);
      onLate(item, origin === undefined || earlier.isReplay(origin));
    }
    onPassed(released === 0 ? passed : passed.slice(released));
  }

  #findInput(tuple: Tuple): number {
    const { inputs } = this.#options;
    if (inputs.length === 1) return 0;
    const componentId = tuple.getSourceComponent();
    const streamId = tuple.getSourceStreamId();
    return inputs.findIndex((input) => input.streamId === streamId && input.componentId === componentId);
  }
}
