/**
 * Advances the watermark with each batch: one of Trident, or the rounds that the sources of a windowed bolt have
 * completed. The watermark is the time of the slowest partition that is not idle. A partition is idle if its source has
 * nothing unread, and it has had no tuple for the idle timeout, in processing time. Trident records both facts with the
 * batch, so a replay closes the same windows. This code is pure.
 *
 * Two partitions, with an idle timeout of 60 s. A filter drops all of b, apart from one tuple:
 *
 * | processing time | a emits  | b emits  | b has a backlog | watermark |                                        |
 * |-----------------|----------|----------|-----------------|-----------|----------------------------------------|
 * | 0 s             | 09:00    |          | yes             | none      | b's time is still unknown              |
 * | 1 s             | 10:00    | 08:00    | yes             | 08:00     |                                        |
 * | 90 s            | 11:00    |          | yes             | 08:00     | b is never idle with unread records    |
 * | 91 s            |          |          | no              | 11:00     | b is idle                              |
 * | 150 s           |          |          | no              | 11:00     | the stream pauses                      |
 * | 900 s           | 12:00    |          | no              | 11:00     | after a pause, b gets its 60 s again   |
 * | 960 s           |          |          | no              | 12:00     | all are idle, so the fastest one counts |
 */
import { isDeepStrictEqual } from "node:util";
import { findMax } from "../../../platform/base/index.ts";
import { computeOutlierMs, listTrustedTimes, StreamTime } from "./stream-time.ts";

export interface WatermarkRule {
  readonly latenessMs: number;
  readonly idleMs: number;
  /** The idle timeout of a partition that has never had a tuple. */
  readonly firstTupleMs: number;
  /** If consecutive event times differ by more than this, one of them may be wrong. */
  readonly jumpMs: number;
  /** A timestamp further ahead than this needs a confirmation; see `StreamTime`. */
  readonly outlierMs: number;
  readonly rewindToMs: number | null;
}

export interface InputPartitions {
  /** The partitions that the sources have listed, each mapped to whether it has unread records. */
  readonly named: ReadonlyMap<string, boolean>;
  /** The number of other partitions, whose names are known only from their tuples. */
  readonly unnamed: number;
  /** Whether an unnamed partition may have unread records. */
  readonly hasBacklog: boolean;
}

/**
 * The event times of one partition in a batch. `input`: the side of a join. `atMs` and `confirmedMs`: the claimed and
 * the confirmed time of `StreamTimes`, the latter null if it is unknown. `latestMs`: the latest time of any tuple.
 */
export type PartitionTime = readonly [
  input: number,
  partition: string,
  atMs: number,
  latestMs: number,
  confirmedMs: number | null,
];

/**
 * The stored progress of a partition. `atMs` is null before the first tuple. `activeMs`: the processing time at which
 * the idle timeout began. It is null during a pause of the whole stream. `confirmedMs`: see `PartitionTime`. Default:
 * `atMs`.
 */
type Partition = readonly [
  input: number,
  name: string,
  atMs: number | null,
  activeMs: number | null,
  confirmedMs?: number | null,
];

export interface Watermark {
  /** The watermark's time, or null if it is not set yet. */
  readonly atMs: number | null;
  /** The latest time of all tuples so far. */
  readonly latestMs: number | null;
  readonly partitions: readonly Partition[];
  /** The processing time of the last batch with a tuple. */
  readonly activeMs?: number;
  /** The watermark's last advance of more than `jumpMs`, and the partition that caused it. */
  readonly jump?: { readonly fromMs: number | null; readonly toMs: number; readonly partition: string };
  /** The partition that holds the watermark back, because it is the slowest or has had no tuple yet. */
  readonly heldBy?: string;
  /** The `rewindTo` that was applied last. */
  readonly rewoundToMs?: number;
}

export interface BatchTimes {
  /** The partition times of the batch. A partition may appear more than once. */
  readonly times: readonly PartitionTime[];
  readonly inputs: readonly InputPartitions[];
  readonly processingMs: number;
}

export const noWatermark: Watermark = { atMs: null, latestMs: null, partitions: [] };

/** The placeholder name for an input's partitions that have not appeared in any tuple yet. */
const unseen = "";

const idleMsDefault = 60_000;
/** The default of `firstTupleMs`. It is short, so that an empty partition does not delay the first result for long. */
const firstTupleMsDefault = 15_000;
/** The minimum of `jumpMs`. It is less than an hour, so that timestamps in a wrong time zone are detected. */
const jumpMsMin = 1_800_000;

/** With `expectsAll`, as in a join, a partition has the whole idle timeout for its first tuple. */
export function createWatermarkRule(latenessMs: number, expectsAll: boolean, idleTimeoutMs?: number): WatermarkRule {
  const idleMs = idleTimeoutMs ?? idleMsDefault;
  const firstTupleMs = idleTimeoutMs === undefined && !expectsAll ? firstTupleMsDefault : idleMs;
  const outlierMs = computeOutlierMs(latenessMs);
  return { latenessMs, idleMs, firstTupleMs, jumpMs: jumpMsMin + latenessMs, outlierMs, rewindToMs: null };
}

/** Converts a time of `StreamTimes` for storage. */
export function toKnownTime(atMs: number): number | null {
  return Number.isFinite(atMs) ? atMs : null;
}

/** Returns the watermark after a batch, or the same `before` object if nothing changes. */
export function advanceWatermark(before: Watermark, batch: BatchTimes, rule: WatermarkRule): Watermark {
  const { times, inputs, processingMs } = batch;
  if (times.length === 0 && before.latestMs === null) return before;
  const activeMs = times.length > 0 ? processingMs : (before.activeMs ?? 0);
  const getTimeoutMs = ([, , atMs]: Partition) => (atMs === null ? rule.firstTupleMs : rule.idleMs);
  const findBacklog = ([input, name]: Partition) => inputs[input]?.named.get(name);
  const isIdle = (partition: Partition) => {
    const [input, , , sinceMs] = partition;
    if (findBacklog(partition) ?? inputs[input]?.hasBacklog) return false;
    return sinceMs === null || processingMs - sinceMs >= getTimeoutMs(partition);
  };
  const all = updatePartitions(before.partitions, batch, rule);
  const isListed = (partition: Partition) => partition[1] === unseen || findBacklog(partition) !== undefined;
  // Whether an input may have partitions that have not sent a tuple yet. With user-defined partition names, this can
  // only be estimated.
  const lacksNames = (input: number) => {
    const { unnamed, hasBacklog } = inputs[input] as InputPartitions;
    return (unnamed > 1 && hasBacklog) || all.filter((each) => each[0] === input && !isListed(each)).length < unnamed;
  };
  const counted = all.filter(([input, name]) => name !== unseen || lacksNames(input));
  const sorted = removeOutliers(counted, rule).sort(compareTimes);
  const deciding = sorted.find((partition) => !isIdle(partition)) ?? sorted.at(-1);
  const partitions = all.flatMap((partition): Partition[] => {
    const [input, name, atMs, , confirmedMs = atMs] = partition;
    if (times.length === 0 && processingMs - activeMs >= getTimeoutMs(partition))
      return [[input, name, atMs, null, confirmedMs]];
    // Drop idle partitions, because user-defined fields may produce an unbounded number of names.
    return times.length > 0 && isIdle(partition) && !isListed(partition) ? [] : [partition];
  });
  const latestMs = findMax(
    times.map(([, , , each]) => each),
    before.latestMs ?? undefined,
  );
  const after = moveTo({ ...before, latestMs, partitions, activeMs, heldBy: deciding?.[1] ?? unseen }, deciding, rule);
  return times.length === 0 && isDeepStrictEqual(after, before) ? before : after;
}

export function raiseWatermark(watermark: Watermark, atMs: number): Watermark {
  return atMs > (watermark.atMs ?? Number.NEGATIVE_INFINITY) ? { ...watermark, atMs } : watermark;
}

/** Sets the watermark and all partitions back to a time, if they are beyond it. */
export function rewindWatermark({ jump: _jump, ...watermark }: Watermark, toMs: number): Watermark {
  const rewind = (atMs: number | null) => (atMs === null ? null : Math.min(atMs, toMs));
  const partitions = watermark.partitions.map(([input, name, atMs]): Partition => [input, name, rewind(atMs), null]);
  return { ...watermark, atMs: rewind(watermark.atMs), partitions, rewoundToMs: toMs };
}

function updatePartitions(known: readonly Partition[], batch: BatchTimes, rule: WatermarkRule): Partition[] {
  const { times, inputs, processingMs } = batch;
  const byKey = new Map<string, Partition>();
  const set = (...partition: Partition) => byKey.set(`${partition[0]} ${partition[1]}`, partition);
  for (const [input, { named }] of inputs.entries())
    for (const name of [unseen, ...named.keys()]) set(input, name, null, processingMs, null);
  for (const [input, name, atMs, activeMs, confirmedMs = atMs] of known) {
    const isPaused = activeMs === null && times.length === 0;
    set(input, name, atMs, isPaused ? null : Math.min(activeMs ?? processingMs, processingMs), confirmedMs);
  }
  for (const [key, own] of Map.groupBy(times, ([input, name]) => `${input} ${name}`)) {
    const [input, name] = own[0] as PartitionTime;
    const time = mergeTimes(byKey.get(key), own, rule);
    set(input, name, time.claimedMs, processingMs, toKnownTime(time.confirmedMs));
  }
  return [...byKey.values()];
}

/** Continues a partition's time with what each sender saw in a batch. The order of the senders does not matter. */
function mergeTimes(before: Partition | undefined, own: readonly PartitionTime[], rule: WatermarkRule): StreamTime {
  const [, , beforeMs = null, , confirmedMs = beforeMs] = before ?? [];
  const claims = own.map(([, , atMs]) => atMs).sort((a, b) => a - b);
  const time = new StreamTime(rule.outlierMs);
  // If the whole batch is far behind, one of the two times is wrong. The earlier one loses no data.
  const continues = beforeMs !== null && findMax(claims) >= (confirmedMs ?? -Infinity) - rule.jumpMs;
  const confirmed = own.flatMap(([, , , , each]) => each ?? []);
  time.reset(findMax(confirmed, (continues ? confirmedMs : null) ?? -Infinity));
  for (const atMs of continues ? [beforeMs, ...claims] : claims) time.add(atMs);
  return time;
}

/** Returns the partitions with the times that may move the watermark. */
function removeOutliers(partitions: readonly Partition[], { outlierMs }: WatermarkRule): Partition[] {
  const times = partitions.map(([, , atMs, , confirmedMs = atMs]) => ({
    claimedMs: atMs ?? -Infinity,
    confirmedMs: confirmedMs ?? -Infinity,
  }));
  const trusted = listTrustedTimes(times, outlierMs);
  return partitions.map(([input, name, , activeMs], index) => [
    input,
    name,
    toKnownTime(trusted[index] as number),
    activeMs,
  ]);
}

function compareTimes([, , firstMs]: Partition, [, , secondMs]: Partition): number {
  return (firstMs ?? Number.MIN_SAFE_INTEGER) - (secondMs ?? Number.MIN_SAFE_INTEGER);
}

function moveTo(watermark: Watermark, deciding: Partition | undefined, rule: WatermarkRule): Watermark {
  const [, partition = unseen, atMs = null] = deciding ?? [];
  if (atMs === null) return watermark;
  const jump = { fromMs: watermark.atMs, toMs: atMs - rule.latenessMs, partition };
  const isJump = jump.fromMs === null || jump.toMs - jump.fromMs > rule.jumpMs;
  return raiseWatermark(isJump ? { ...watermark, jump } : watermark, jump.toMs);
}
