/** Describes the progress of event-time operations. This file imports nothing, so a browser can load it. */

export interface WatermarkStatus {
  /** Null if there is no watermark yet. */
  readonly atMs: number | null;
  /** The partition or input that is holding back the watermark. Empty if it has no name. */
  readonly heldBy: string;
  /** The ends of the open windows, ascending, and at most `windowEndsMax`. Absent means that they are unknown. */
  readonly endsMs?: readonly number[] | undefined;
  /** True if the task has received a tuple. Defaults to whether it has open windows. */
  readonly hasTuples?: boolean | undefined;
  /** Only for session windows: the number of open sessions across all keys. */
  readonly sessions?: number | undefined;
  /** The number of late tuples dropped, or null if unknown. If absent, use the component's `late-tuples` counter. */
  readonly late?: number | null;
}

/** The progress that a task reports in addition to Storm's counters. */
export interface TaskProgress {
  /**
   * The status of each of the task's event-time operations.
   *
   * @internal
   */
  readonly watermarks?: readonly WatermarkStatus[] | undefined;
  /**
   * For each stream that carries partial results: the number of records that went into them.
   *
   * @internal
   */
  readonly recordsByStream?: Readonly<Record<string, number>> | undefined;
}

export const windowEndsMax = 1000;

/** Lists the window end times, `slideMs` apart, in these inclusive ranges. Each `firstMs` must be a window's end. */
export function listWindowEnds(
  ranges: Iterable<readonly [firstMs: number, lastMs: number]>,
  slideMs: number,
): number[] {
  const endsMs: number[] = [];
  for (const [firstMs, lastMs] of [...ranges].sort(([a], [b]) => a - b)) {
    const fromMs = Math.max(firstMs, (endsMs.at(-1) ?? Number.NEGATIVE_INFINITY) + slideMs);
    for (let endMs = fromMs; endMs <= lastMs && endsMs.length < windowEndsMax; endMs += slideMs) endsMs.push(endMs);
  }
  return endsMs;
}

/** Returns a status for each operation of one component: the slowest task's watermark, and the windows of all. */
export function mergeWatermarks(tasks: readonly TaskProgress[]): WatermarkStatus[] {
  const merged: WatermarkStatus[] = [];
  for (const { watermarks = [] } of tasks)
    for (const [index, status] of watermarks.entries()) {
      const before = merged[index];
      merged[index] = before === undefined ? status : mergeTwo(before, status);
    }
  return merged;
}

/**
 * Returns one Java bolt's number of late tuples, or null if it is unknown. Java reports only the total over all
 * windowed bolts, which is conclusive only if it is 0 or there is just one such bolt.
 */
export function attributeLateTuples(total: number, isOnlyBolt: boolean): number | null {
  return total === 0 || isOnlyBolt ? total : null;
}

function mergeTwo(a: WatermarkStatus, b: WatermarkStatus): WatermarkStatus {
  // A task that has received no tuples does not hold back the watermark.
  const rank = ({ atMs, endsMs, hasTuples = Boolean(endsMs?.length) }: WatermarkStatus) =>
    atMs ?? (hasTuples ? -Number.MAX_VALUE : Number.MAX_VALUE);
  const { atMs, heldBy, hasTuples } = rank(a) <= rank(b) ? a : b;
  const endsMs = a.endsMs && b.endsMs && [...new Set([...a.endsMs, ...b.endsMs])].sort((x, y) => x - y);
  return {
    atMs,
    heldBy,
    ...(hasTuples !== undefined && { hasTuples }),
    ...(endsMs && { endsMs: endsMs.slice(0, windowEndsMax) }),
    ...(a.sessions !== undefined && b.sessions !== undefined && { sessions: a.sessions + b.sessions }),
  };
}
