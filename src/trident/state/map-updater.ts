/** Updates a state with a combiner, over all batches. Source: MapCombinerAggStateUpdater of Storm 2.8. */
import type { CombinerAggregator } from "../operations.ts";
import type { MapState, StateUpdater } from "./state.ts";

/** Maintains a single total under the empty key. Each tuple is a batch's combined value. */
export function createCombiningUpdater<T>(aggregator: CombinerAggregator<T>): StateUpdater<MapState<T>> {
  return {
    updateState: async (state, tuples, collector) => {
      const keys = tuples.map(() => []);
      const additions = tuples.map(({ values }) => values[0] as T);
      const combine = (stored: T | undefined, addition: T) =>
        stored === undefined ? addition : aggregator.combine(stored, addition);
      for (const value of await state.multiUpdate(keys, additions, combine)) collector.emit([value]);
    },
  };
}
