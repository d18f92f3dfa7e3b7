/**
 * Windows over a stream of batches. Their tuples are kept in a state, so they survive a worker crash and count once. A
 * window ends with the batch that completes it. Source: WindowTridentProcessor of Storm 2.8.
 */
import { windowError } from "../../platform/base/index.ts";
import type { Duration } from "../../storm/stateful/index.ts";
import type { Values } from "../../storm/topology/index.ts";

/** A window's length and slide: both tuple counts, or both durations. The slide is at most the length. */
export interface TridentWindow {
  readonly length: number | Duration;
  readonly slide: number | Duration;
}

/** The tuples of one batch. A part is written once, and never changes. */
export interface WindowPart {
  readonly rows: readonly Values[];
  /** The arrival time of the tuples; 0 in count windows. */
  readonly atMs: number;
}

/** The properties of a batch that determine which windows end. */
export interface WindowBatch extends WindowPosition {
  /** The number of tuples in the batch. */
  readonly size: number;
  /** The arrival time of the batch; 0 in count windows. */
  readonly atMs: number;
  /** Whether the batch also completes all open time windows. Incomplete count windows stay open. */
  readonly isLast: boolean;
}

/** The position of a batch among the windows. */
export interface WindowPosition {
  /** The number of tuples between the end of the last window and the batch; 0 in time windows. */
  readonly tuplesSinceWindow: number;
  /** The end of the first window that was still open before the batch; 0 in count windows. */
  readonly nextEndMs: number;
  /** The slide with which the batch was processed, in tuples or milliseconds. Default: the current slide. */
  readonly slide?: number;
}

export interface CompletedWindows {
  readonly windows: readonly (readonly Values[])[];
  /** The number of leading parts that no later window needs. */
  readonly expiredParts: number;
}

/** Validates a window's length and slide. Throws SL-WINDOW. */
export function checkWindow({ length, slide }: TridentWindow): void {
  const lengthValue = typeof length === "number" ? length : length.value;
  const slideValue = typeof slide === "number" ? slide : slide.value;
  const areWhole = Number.isSafeInteger(lengthValue) && Number.isSafeInteger(slideValue);
  if (typeof length === typeof slide && areWhole && slideValue > 0 && slideValue <= lengthValue) return;
  const format = (size: number | Duration) => (typeof size === "number" ? String(size) : `${size.value} ms`);
  throw windowError({
    what: {
      en: `invalid Trident window: length ${format(length)}, slide ${format(slide)}`,
      zh: `Trident 窗口无效：长度为 ${format(length)}，滑动间隔为 ${format(slide)}`,
    },
    why: {
      en: "both must be positive tuple counts or both must be durations; as in Storm, the slide must not exceed the length",
      zh: "两者必须都是大于 0 的 tuple 个数，或都是时长；和 Storm 一样，滑动间隔不能超过长度",
    },
    hint: {
      en: "specify a length and a slide, such as { length: 10, slide: 5 }",
      zh: "请指定窗口长度和滑动间隔，例如 { length: 10, slide: 5 }",
    },
  });
}

/**
 * Returns the position of the batch after `last`. If `last` is null, that is the first, and arrives at `nowMs`. If the
 * slide has changed, the new windows continue from the end of the last one that was completed.
 */
export function computePosition(window: TridentWindow, last: WindowBatch | null, nowMs: number): WindowPosition {
  const slide = typeof window.slide === "number" ? window.slide : window.slide.value;
  const lastSlide = last?.slide ?? slide;
  if (typeof window.slide === "number") {
    const tuplesSinceWindow = last === null ? 0 : (last.tuplesSinceWindow + last.size) % lastSlide;
    return { tuplesSinceWindow, nextEndMs: 0, slide };
  }
  const completedMs = last === null ? nowMs : Math.max(last.nextEndMs, endAfter(last.atMs, lastSlide)) - lastSlide;
  return { tuplesSinceWindow: 0, nextEndMs: endAfter(completedMs, slide), slide };
}

/** Returns true if the window slides with this batch, so that a result may be due and old tuples may expire. */
export function isWindowDue({ slide }: TridentWindow, batch: WindowBatch): boolean {
  return typeof slide === "number"
    ? batch.tuplesSinceWindow + batch.size >= slide
    : batch.isLast || batch.nextEndMs <= batch.atMs;
}

/** Returns the windows that are full or whose time is over. `parts`: all unexpired parts, including this batch's. */
export function completeWindows(
  { length, slide }: TridentWindow,
  parts: readonly WindowPart[],
  batch: WindowBatch,
): CompletedWindows {
  if (typeof length === "number" && typeof slide === "number") return completeByCount(length, slide, parts, batch);
  return completeByTime((length as Duration).value, (slide as Duration).value, parts, batch);
}

function completeByCount(
  length: number,
  slide: number,
  parts: readonly WindowPart[],
  { size, tuplesSinceWindow }: WindowBatch,
): CompletedWindows {
  const rows = joinRows(parts);
  const windows: Values[][] = [];
  let end = rows.length - size + slide - tuplesSinceWindow;
  for (; end <= rows.length; end += slide) windows.push(rows.slice(Math.max(0, end - length), end));
  let expiredRows = end - length;
  let expiredParts = 0;
  for (const part of parts) {
    expiredRows -= part.rows.length;
    if (expiredRows < 0) break;
    expiredParts++;
  }
  return { windows, expiredParts };
}

function completeByTime(
  lengthMs: number,
  slideMs: number,
  parts: readonly WindowPart[],
  batch: WindowBatch,
): CompletedWindows {
  const untilMs = batch.isLast ? batch.atMs + lengthMs : batch.atMs;
  const windows: Values[][] = [];
  let endMs = batch.nextEndMs;
  while (endMs <= untilMs) {
    const inside = parts.filter(({ atMs }) => atMs >= endMs - lengthMs && atMs < endMs);
    if (inside.length > 0) {
      windows.push(joinRows(inside));
      endMs += slideMs;
    } else {
      // This window is empty. Skip ahead to the first window that may contain tuples.
      const laterMs = parts.find(({ atMs }) => atMs >= endMs)?.atMs ?? untilMs;
      endMs = endAfter(Math.min(laterMs, untilMs), slideMs);
    }
  }
  const firstKept = batch.isLast ? -1 : parts.findIndex(({ atMs }) => atMs >= endMs - lengthMs);
  return { windows, expiredParts: firstKept === -1 ? parts.length : firstKept };
}

function joinRows(parts: readonly WindowPart[]): Values[] {
  const rows: Values[] = [];
  for (const part of parts) for (const row of part.rows) rows.push(row);
  return rows;
}

/** Returns the first window end after `atMs`. Windows end at multiples of the slide since the Unix epoch. */
function endAfter(atMs: number, slideMs: number): number {
  return (Math.floor(atMs / slideMs) + 1) * slideMs;
}
