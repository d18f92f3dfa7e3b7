/**
 * Masks wall-clock times and random ids in a result. Times and ids from the input, such as the end of an event-time
 * window, are kept.
 */
import type { RunRecord } from "../runner.ts";
import type { RunSummary } from "./run-summary.ts";
import type { Variations } from "./view.ts";

export type Mask = (text: string) => string;

/** UUIDs, times of day with or without a date, and long numbers. */
export const timeOrId = new RegExp(
  [
    String.raw`\b[\da-f]{8}(?:-?[\da-f]{4}){3}-?[\da-f]{12}\b`,
    String.raw`(?<!\d)(?:\d{4}[-/]\d\d?[-/]\d\d?[T ])?\d\d?[:时点]\d\d(?:[:分]\d\d(?:\.\d+)?)?(?!\d)`,
    String.raw`(?<![\d.])\d{10,}`,
  ].join("|"),
  "g",
);

const minuteMs = 60_000;
/** The tolerance for timestamps that were rounded to a window boundary. */
const roundingMs = 10 * minuteMs;

/**
 * Returns a mask that replaces values that vary between fault-free runs with "…". `read` returns a run's result text.
 */
export function createClockMask(
  reference: RunSummary,
  { chance, time }: Variations,
  read: (run: RunSummary) => string,
): Mask {
  const list = (run: RunSummary) => new Set(read(run).match(timeOrId));
  const own = list(reference);
  const others = own.size === 0 ? [] : [chance, time].map(list);
  const { interval } = reference.record;
  const isKept = (text: string) => others.every((each) => each.has(text)) && !(interval && isWithin(text, interval));
  const kept = new Set([...own].filter(isKept));
  const forms = new Set([...own].filter((text) => !kept.has(text)).map(toForm));
  if (forms.size === 0) return (text) => text;
  return (text) => text.replaceAll(timeOrId, (each) => (forms.has(toForm(each)) && !kept.has(each) ? "…" : each));
}

function toForm(text: string): string {
  if (/[:时点]/.test(text)) return text.replace(/\.\d+$/, "").replaceAll(/\d+/g, "0");
  return text.length <= "yyyyMMddHHmmss".length ? `${text.length} digits` : "id";
}

/**
 * Returns true if `text` is a wall-clock time within the run. Comparing runs would not reveal a time such as "14:05",
 * because all runs may happen in the same minute.
 */
function isWithin(text: string, { startMs, endMs }: NonNullable<RunRecord["interval"]>): boolean {
  if ([Number(text), 1000 * Number(text)].some((ms) => ms > startMs - roundingMs && ms < endMs + roundingMs))
    return true;
  const parts = text.replace(/([:时点]\d\d)[:分].*/, "$1").match(/\d+/g) ?? [];
  const digits = parts.map((part) => part.padStart(2, "0")).join("");
  for (let ms = startMs - roundingMs; ms < endMs + roundingMs + minuteMs; ms += minuteMs)
    for (const offset of [0, new Date(ms).getTimezoneOffset()]) {
      const minute = new Date(ms - offset * minuteMs).toISOString().slice(0, 16).replaceAll(/\D/g, "");
      if (minute.endsWith(digits) || minute.startsWith(digits) || digits.startsWith(minute)) return true;
    }
  return false;
}
