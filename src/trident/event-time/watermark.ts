/**
 * Advances the watermark with each batch. The watermark is the time of the slowest partition that is not idle. A
 * partition is idle if its source has nothing unread, and it has had no tuple for the idle timeout, in processing time.
 * Both facts are recorded with the batch, so a replay closes the same windows. This code is pure.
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
import { findMax } from "../../platform/base/index.ts";
import { decodeKey } from "../../storm/topology/index.ts";
import type { InputPartitions } from "./input-partitions.ts";
import type { WatermarkRule } from "./options.ts";

/**
 * The event times of one partition in a batch. `input`: the side of a join. `atMs`: the partition's time, see
 * `followTime`. `latestMs`: the latest time of any of its tuples. `confirmedMs`: a time that two of its tuples have
 * reached, or null if there is only one.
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

/**
 * Returns a partition's event time after a tuple. This is normally the later of the two times. If the tuple's time is
 * far earlier, one of them must be wrong, and the earlier time is used because that loses no data.
 */
export function followTime(partitionMs: number, tupleMs: number, jumpMs: number): number {
  return tupleMs > partitionMs || tupleMs < partitionMs - jumpMs ? tupleMs : partitionMs;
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
  const sorted = all.filter(([input, name]) => name !== unseen || lacksNames(input)).sort(compareTimes);
  const slowestActive = sorted.slice(0, -1).find((partition) => !isIdle(partition));
  const deciding = slowestActive ?? findFastest(sorted, rule);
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

/** Returns a partition's display name, such as `shop-0`. It may be empty. */
export function formatPartitionName(name = unseen): string {
  return name === unseen ? "" : (decodeKey(name) as unknown[]).join("-");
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

function updatePartitions(known: readonly Partition[], batch: BatchTimes, { jumpMs }: WatermarkRule): Partition[] {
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
    const atMs = findMax(own.map(([, , each]) => each));
    const beforeMs = byKey.get(key)?.[2] ?? null;
    const reached = [beforeMs, ...own.flatMap(([, , each, , confirmedMs]) => [each, confirmedMs])];
    const [, secondMs = null] = reached.filter((each) => each !== null).sort((a, b) => b - a);
    set(input, name, followTime(beforeMs ?? atMs, atMs, jumpMs), processingMs, secondMs);
  }
  return [...byKey.values()];
}

/**
 * Finds the fastest partition when all are idle. No other partition can then limit a wrong timestamp, so a single tuple
 * more than `jumpMs` ahead is ignored until a second tuple confirms it.
 */
function findFastest(sorted: readonly Partition[], { jumpMs }: WatermarkRule): Partition | undefined {
  const fastest = sorted.at(-1);
  const next = sorted.at(-2);
  if (fastest === undefined || next === undefined) return fastest;
  const [input, name, atMs, activeMs, confirmedMs = atMs] = fastest;
  const confirmed: Partition = [input, name, confirmedMs, activeMs];
  const trusted = compareTimes(confirmed, next) >= 0 ? confirmed : next;
  return atMs !== null && atMs - (trusted[2] ?? -Infinity) > jumpMs ? trusted : fastest;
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
