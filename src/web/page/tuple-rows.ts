/** Turns the tree of a traced tuple into rows, with each child below its anchor. This code is pure. */
import type { UiTreeTuple, UiTupleTree } from "../../storm/client/index.ts";

export interface TupleRow {
  readonly tuple: UiTreeTuple;
  /** The depth in the tree; 0 for the spout's tuple. */
  readonly depth: number;
  /** True if the tuple has several anchors. It is shown below the first. */
  readonly isJoined: boolean;
}

/** Flattens the tree into rows. A tuple whose anchor was lost to log rotation is shown at the top level. */
export function buildRows({ tuples }: UiTupleTree): TupleRow[] {
  const known = new Set(tuples.map(({ id }) => id));
  const below = new Map<string, UiTreeTuple[]>();
  for (const tuple of tuples) {
    const anchor = tuple.anchors.find((each) => known.has(each)) ?? "";
    below.set(anchor, [...(below.get(anchor) ?? []), tuple]);
  }
  const rows: TupleRow[] = [];
  const shown = new Set<string>();
  const add = (anchor: string, depth: number): void => {
    for (const tuple of below.get(anchor) ?? []) {
      if (shown.has(tuple.id)) continue;
      shown.add(tuple.id);
      rows.push({ tuple, depth, isJoined: tuple.anchors.length > 1 });
      add(tuple.id, depth + 1);
    }
  };
  add("", 0);
  return rows;
}

/** Formats the time since the spout's emit, such as `+0.42 ms`. Null gives a dash. */
export function formatSinceStart({ startMs }: UiTupleTree, timeMs: number | null): string {
  return timeMs === null ? "–" : `+${Math.max(0, timeMs - startMs).toFixed(2)} ms`;
}
