/** Keeps the values that the board has received, for a result that has no times of its own. This code is pure. */

export interface LineSeries {
  readonly name: string;
  /** Oldest first. `x` is in Unix ms. */
  readonly points: readonly { readonly x: number; readonly y: number }[];
}

interface Reading {
  readonly entries: readonly { readonly label: string; readonly value: number }[];
  /** When the values arrived. */
  readonly updatedMs: number;
  /** True if the values lack those of a worker. */
  readonly lacksWorkers: boolean;
}

const historyMs = 5 * 60_000;

/**
 * Adds a point for each entry. A partial total would stay in the chart as a drop that never happened. An entry that is
 * missing keeps its points, because it may return.
 */
export function extendHistory(history: readonly LineSeries[], reading: Reading): readonly LineSeries[] {
  const { entries, updatedMs, lacksWorkers } = reading;
  if (lacksWorkers || entries.length === 0) return history;
  const kept = new Map(history.map(({ name, points }) => [name, points.filter(({ x }) => x > updatedMs - historyMs)]));
  for (const { label, value } of entries) kept.set(label, [...(kept.get(label) ?? []), { x: updatedMs, y: value }]);
  return [...kept]
    .flatMap(([name, points]) => (points.length > 0 ? { name, points } : []))
    .sort((a, b) => a.name.localeCompare(b.name));
}

/** Returns the series of the entries in the newest reading. */
export function listCurrentSeries(history: readonly LineSeries[]): LineSeries[] {
  const getEndMs = ({ points }: LineSeries) => points.at(-1)?.x ?? 0;
  const newestMs = Math.max(...history.map(getEndMs));
  return history.filter((series) => getEndMs(series) === newestMs);
}
