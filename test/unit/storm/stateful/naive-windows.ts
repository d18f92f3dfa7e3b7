/**
 * Computes windows by their definition, each from all tuples so far.
 * This is slow, but it shares no code with the windows that it is compared with.
 */
import { Count, type Duration } from "../../../../src/storm/stateful/windowing/window-length.ts";
import type { WindowContents, WindowShape } from "../../../../src/storm/stateful/windowing/windows.ts";

export interface Came {
  readonly item: number;
  readonly atMs: number;
}

/** Returns all windows of a finished stream, in the order of time. Windows by time end at multiples of their slide. */
export function computeWindowsNaively({ length, slide }: WindowShape, all: readonly Came[]): WindowContents<number>[] {
  const ends = slide instanceof Count ? listEndsByCount(all, slide.value) : listEndsByTime(all, length, slide);
  const windows: WindowContents<number>[] = [];
  const gone = new Set<number>();
  let before: readonly number[] = [];
  for (const { endMs, came, missing } of ends) {
    const within =
      length instanceof Count
        ? came.slice(Math.max(0, came.length + missing - length.value))
        : came.filter(isWithin(endMs, length));
    const items = within.map(({ item }) => item);
    if (items.length === 0) continue;
    const expired = came.map(({ item }) => item).filter((item) => !items.includes(item) && !gone.has(item));
    for (const item of expired) gone.add(item);
    const startMs = length instanceof Count ? null : endMs - length.value;
    windows.push({ items, fresh: items.filter((item) => !before.includes(item)), expired, startMs, endMs });
    before = items;
  }
  return windows;
}

interface End {
  readonly endMs: number;
  /** All tuples up to this time. */
  readonly came: readonly Came[];
  /** The number of tuples that are missing for a full slide. */
  readonly missing: number;
}

/** Ends a window after every `count` tuples, and once more for any remainder. */
function listEndsByCount(all: readonly Came[], count: number): End[] {
  return all.flatMap(({ atMs }, index) => {
    const came = all.slice(0, index + 1);
    const missing = (count - (came.length % count)) % count;
    return missing === 0 || came.length === all.length ? [{ endMs: atMs, came, missing }] : [];
  });
}

function listEndsByTime(all: readonly Came[], length: Count | Duration, slide: Duration): End[] {
  const lastMs = (all.at(-1)?.atMs ?? 0) + (length instanceof Count ? 0 : length.value) + slide.value;
  const firstMs = Math.floor((all[0]?.atMs ?? 0) / slide.value) * slide.value;
  const ends: End[] = [];
  let before = 0;
  for (let endMs = firstMs; endMs <= lastMs; endMs += slide.value) {
    const came = all.filter(({ atMs }) => atMs <= endMs);
    // A window by count is not evaluated again if no tuple has come.
    if (length instanceof Count && came.length === before) continue;
    before = came.length;
    ends.push({ endMs, came, missing: 0 });
  }
  return ends;
}

function isWithin(endMs: number, length: Duration): (came: Came) => boolean {
  return ({ atMs }) => atMs > endMs - length.value;
}
