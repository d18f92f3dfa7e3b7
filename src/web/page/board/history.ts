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

/** Returns a series for each entry. A partial total would stay in the chart as a drop that never happened. */
export function extendHistory(history: readonly LineSeries[], reading: Reading): readonly LineSeries[] {
  const { entries, updatedMs, lacksWorkers } = reading;
  if (lacksWorkers || entries.length === 0) return history;
  return entries
    .map(({ label: name, value }) => {
      const earlier = history.find((each) => each.name === name)?.points ?? [];
      return { name, points: [...earlier.filter(({ x }) => x > updatedMs - historyMs), { x: updatedMs, y: value }] };
    })
    .sort((a, b) => a.name.localeCompare(b.name));
}
