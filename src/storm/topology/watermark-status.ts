/** Tells how far an operation in event time has come. This file imports nothing, so a browser can load it. */

export interface WatermarkStatus {
  /** Null means that there is no watermark yet. */
  readonly atMs: number | null;
  /** The partition or the input whose time the watermark follows. It is empty if that has no name. */
  readonly heldBy: string;
  /** The ends of the open windows, ascending, and at most `windowEndsMax`. Absent means that they are unknown. */
  readonly endsMs?: readonly number[] | undefined;
  /** True means that its task has got a tuple. Default: if it has open windows. */
  readonly hasTuples?: boolean | undefined;
  /** Only for session windows: the open ones of all keys. */
  readonly sessions?: number | undefined;
  /** The tuples that its component has dropped. Null means that this is unknown. Default: its counter has them. */
  readonly late?: number | null;
}

/** What a task tells about its progress, besides Storm's counters. */
export interface TaskProgress {
  /**
   * One for each of its operations in event time.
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

/** Lists the ends of all windows in these ranges. Each begins at the end of a window, and includes its own end. */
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

/** Java counts the late tuples of all windowed bolts together. Returns those of one, or null if that is unknown. */
export function attributeLateTuples(total: number, isOnlyBolt: boolean): number | null {
  return total === 0 || isOnlyBolt ? total : null;
}

function mergeTwo(a: WatermarkStatus, b: WatermarkStatus): WatermarkStatus {
  // A task that has got no tuple holds nothing back.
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
