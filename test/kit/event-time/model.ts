/**
 * A brute-force model that computes the expected output of event-time windows, sessions and joins for each batch. It
 * shares no code with the implementation.
 */

/** `side` is 0 unless there is a join. `id` is unique. */
export type Event = readonly [key: unknown, time: number, partition: number, side: number, id: number];

/** The model does not cover idle partitions. The default of `idleMs` is a day. */
export type Query = { readonly latenessMs: number; readonly idleMs?: number; readonly rewindTo?: string } & (
  | { readonly kind: "windows"; readonly lengthMs: number; readonly offsetMs?: number; readonly slideMs: number }
  | { readonly kind: "sessions"; readonly gapMs: number }
  | { readonly kind: "window-join"; readonly lengthMs: number; readonly offsetMs?: number }
  | { readonly kind: "interval-join"; readonly timeToLiveMs: number }
  | { readonly kind: "endless-join" }
);

/** A row is `[key, start, end, ids]`, `[key, left id, right id]` or `["late", id]`, as JSON. */
export type Rows = readonly string[];

export function isJoin({ kind }: Query): boolean {
  return kind.endsWith("join");
}

/**
 * Returns the sorted output rows of each batch, followed by one more list with the rows emitted when the input ends.
 */
export function computeRows(query: Query, batches: readonly (readonly Event[])[]): Rows[] {
  const accepted: Event[] = [];
  const emitted = new Set<string>();
  let watermarkMs = Number.NEGATIVE_INFINITY;
  return [...batches, null].map((batch, index) => {
    const late = (batch ?? []).filter(([, time]) => isLate(query, time, watermarkMs));
    for (const event of batch ?? []) if (!late.includes(event)) accepted.push(event);
    const reachedMs = batch === null ? Number.POSITIVE_INFINITY : findWatermarkMs(query, batches.slice(0, index + 1));
    watermarkMs = Math.max(watermarkMs, reachedMs);
    const rows = listCompleteRows(query, accepted, watermarkMs).filter((row) => !emitted.has(row));
    for (const row of rows) emitted.add(row);
    return [...rows, ...late.map(([, , , , id]) => JSON.stringify(["late", id]))].sort();
  });
}

/** Returns the output rows that are complete at `watermarkMs`, assuming that no event is late. */
export function listCompleteRows(query: Query, events: readonly Event[], watermarkMs: number): string[] {
  return [...Map.groupBy(events, ([key]) => JSON.stringify(key)).values()].flatMap((own) =>
    listRowsOfKey(query, own, watermarkMs).map((row) => JSON.stringify([own[0]?.[0], ...row])),
  );
}

function listRowsOfKey(query: Query, events: readonly Event[], watermarkMs: number): unknown[][] {
  const toRow = (startMs: number, endMs: number) => {
    const inside = events.filter(([, time]) => time >= startMs && time < endMs);
    return [startMs, endMs, inside.map(([, , , , id]) => id).sort((a, b) => a - b)];
  };
  const times = [...new Set(events.map(([, time]) => time))].sort((a, b) => a - b);
  if (query.kind === "windows") {
    const starts = new Set(times.flatMap((time) => listWindowStarts(time, query)));
    const closed = [...starts].filter((startMs) => startMs + query.lengthMs <= watermarkMs);
    return closed.map((startMs) => toRow(startMs, startMs + query.lengthMs));
  }
  if (query.kind === "sessions") {
    const firsts = times.filter((time, index) => index === 0 || time - (times[index - 1] as number) > query.gapMs);
    const lasts = times.filter((time, index) => (times[index + 1] ?? Number.POSITIVE_INFINITY) - time > query.gapMs);
    const sessions = firsts.map((time, index) => [time, (lasts[index] as number) + query.gapMs] as const);
    const closed = sessions.filter(([, endMs]) => endMs < roundToStep(watermarkMs, query.gapMs));
    return closed.map(([startMs, endMs]) => toRow(startMs, endMs));
  }
  const [lefts = [], rights = []] = [0, 1].map((wanted) => events.filter(([, , , side]) => side === wanted));
  return lefts.flatMap((left) =>
    rights.filter((right) => areJoined(query, left[1], right[1])).map((right) => [left[4], right[4]]),
  );
}

function areJoined(query: Query, leftMs: number, rightMs: number): boolean {
  if (query.kind === "interval-join") return Math.abs(leftMs - rightMs) <= query.timeToLiveMs;
  return query.kind !== "window-join" || listWindowStarts(leftMs, query)[0] === listWindowStarts(rightMs, query)[0];
}

function isLate(query: Query, time: number, watermarkMs: number): boolean {
  if (query.kind === "endless-join") return false;
  if (query.kind === "interval-join") return time < watermarkMs;
  if (query.kind === "sessions") return time < roundToStep(watermarkMs, query.gapMs);
  const starts = listWindowStarts(time, query);
  return starts.some((startMs) => startMs + query.lengthMs <= watermarkMs);
}

function listWindowStarts(time: number, windows: { lengthMs: number; slideMs?: number; offsetMs?: number }): number[] {
  const { lengthMs, slideMs = lengthMs, offsetMs = 0 } = windows;
  const starts: number[] = [];
  for (
    let startMs = time - ((((time - offsetMs) % slideMs) + slideMs) % slideMs);
    startMs + lengthMs > time;
    startMs -= slideMs
  )
    starts.push(startMs);
  return starts;
}

function roundToStep(watermarkMs: number, gapMs: number): number {
  const stepMs = Math.min(Math.ceil(gapMs / 4), 5000);
  return Math.floor(watermarkMs / stepMs) * stepMs;
}

function findWatermarkMs(query: Query, batches: readonly (readonly Event[])[]): number {
  const events = batches.flat();
  if (new Set(events.map(([, , , side]) => side)).size < (isJoin(query) ? 2 : 1)) return Number.NEGATIVE_INFINITY;
  // The only timestamp so far could be an outlier.
  if (new Set(events.map(([, time, partition, side]) => `${side} ${partition} ${time}`)).size < 2) return -Infinity;
  const partitions = [...Map.groupBy(events, ([, , partition, side]) => `${side} ${partition}`).values()];
  return Math.min(...partitions.map((own) => Math.max(...listTimes(own)))) - query.latenessMs;
}

function listTimes(events: readonly Event[]): number[] {
  return events.map(([, time]) => time);
}
