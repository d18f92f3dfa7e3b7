/**
 * Windows over a stream of batches. Their tuples are kept in a state, so they survive a worker and count once. A window ends with the batch
 * that completes it. Source: WindowTridentProcessor of Storm 2.8.
 */
import { exitCodes, StormLabError } from "../../../platform/base/index.ts";
import type { Values } from "../../../storm/topology/index.ts";
import type { Duration } from "../../stateful/index.ts";

/** Both are numbers of tuples, or both are times. The slide is at most the length. */
export interface TridentWindow {
  readonly length: number | Duration;
  readonly slide: number | Duration;
}

/** Tuples that may belong to a later window. JSON data. */
export interface WindowContents {
  readonly rows: readonly Values[];
  /** When each tuple came; empty for windows by count. */
  readonly timesMs: readonly number[];
  /** The number of tuples since the last window, or the time when the next window ends. */
  readonly next: number;
  /** The windows that the last batch completed. If that batch is replayed, it completes them again. */
  readonly completed: readonly (readonly Values[])[];
}

/** Throws SL-WINDOW. */
export function checkWindow({ length, slide }: TridentWindow): void {
  const lengthValue = typeof length === "number" ? length : length.value;
  const slideValue = typeof slide === "number" ? slide : slide.value;
  const areWhole = Number.isSafeInteger(lengthValue) && Number.isSafeInteger(slideValue);
  if (typeof length === typeof slide && areWhole && slideValue > 0 && slideValue <= lengthValue) return;
  const format = (size: number | Duration) => (typeof size === "number" ? String(size) : `${size.value} ms`);
  throw new StormLabError({
    code: "SL-WINDOW",
    what: {
      en: `a Trident window cannot have the length ${format(length)} and the slide ${format(slide)}`,
      zh: `Trident 窗口的长度不能是 ${format(length)} 而滑动间隔是 ${format(slide)}`,
    },
    why: {
      en: "both must be numbers of tuples above 0, or both durations; as in Storm, the slide must not exceed the length",
      zh: "两者必须都是大于 0 的 tuple 个数，或都是时长；和 Storm 一样，滑动间隔不能超过长度",
    },
    hint: {
      en: "give the window a length and a slide such as { length: 10, slide: 5 }",
      zh: "给窗口一个长度和滑动间隔，例如 { length: 10, slide: 5 }",
    },
    exitCode: exitCodes.usage,
  });
}

/** Adds the tuples of a batch, and completes the windows that are full or whose time is over. */
export function slideWindow(
  { length, slide: step }: TridentWindow,
  stored: WindowContents | undefined,
  added: readonly Values[],
  nowMs: number,
): WindowContents {
  if (typeof length === "number" && typeof step === "number") return slideByCount(length, step, stored, added);
  return slideByTime((length as Duration).value, (step as Duration).value, stored, added, nowMs);
}

/** Completes the windows by time that are still open. Windows by count that are not full stay as they are. */
export function completeOpenWindows(window: TridentWindow, contents: WindowContents, nowMs: number): WindowContents {
  if (typeof window.length === "number") return contents;
  const { completed } = slideWindow(window, contents, [], nowMs + window.length.value);
  return { rows: [], timesMs: [], next: contents.next, completed: [...contents.completed, ...completed] };
}

function slideByCount(
  length: number,
  step: number,
  stored: WindowContents | undefined,
  added: readonly Values[],
): WindowContents {
  const rows = [...(stored?.rows ?? [])];
  const completed: Values[][] = [];
  let next = stored?.next ?? 0;
  for (const row of added) {
    rows.push(row);
    if (++next < step) continue;
    next = 0;
    completed.push(rows.slice(-length));
  }
  // The next window begins this many tuples ago.
  const kept = Math.max(0, Math.min(rows.length, length - step + next));
  return { rows: rows.slice(rows.length - kept), timesMs: [], next, completed };
}

function slideByTime(
  lengthMs: number,
  stepMs: number,
  stored: WindowContents | undefined,
  added: readonly Values[],
  nowMs: number,
): WindowContents {
  const rows = stored?.rows ?? [];
  const timesMs = stored?.timesMs ?? [];
  const completed: Values[][] = [];
  let next = stored?.next ?? endAfter(nowMs, stepMs);
  for (; next <= nowMs; next += stepMs) {
    const isIn = (_: unknown, index: number) => {
      const atMs = timesMs[index] as number;
      return atMs >= next - lengthMs && atMs < next;
    };
    const window = rows.filter(isIn);
    if (window.length > 0) completed.push(window);
    // The windows that follow would be empty, so skip to the one that is open now.
    else if ((timesMs.at(-1) ?? Number.NEGATIVE_INFINITY) < next) next = endAfter(nowMs, stepMs) - stepMs;
  }
  const isKept = (_: unknown, index: number) => (timesMs[index] as number) >= next - lengthMs;
  return {
    rows: [...rows.filter(isKept), ...added],
    timesMs: [...timesMs.filter(isKept), ...added.map(() => nowMs)],
    next,
    completed,
  };
}

/** Windows end at multiples of the slide since 1970. */
function endAfter(atMs: number, stepMs: number): number {
  return (Math.floor(atMs / stepMs) + 1) * stepMs;
}
