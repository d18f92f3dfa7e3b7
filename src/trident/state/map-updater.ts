/**
 * Updates a state with an aggregator, over all batches.
 * Source: MapCombinerAggStateUpdater and MapReducerAggStateUpdater of Storm 2.8.
 */
import { Fields, type MapKey, toMapKey, type Values } from "../../storm/topology/index.ts";
import { copyValue } from "../copy-value.ts";
import type { CombinerAggregator, ReducerAggregator, TridentCollector } from "../operations.ts";
import { TridentTuple } from "../trident-tuple.ts";
import type { MapState, StateUpdater } from "./state.ts";

/** Maintains a single total under the empty key. Each tuple is a batch's combined value. */
export function createCombiningUpdater<T>(aggregator: CombinerAggregator<T>): StateUpdater<MapState<T>> {
  return {
    updateState: async (state, tuples, collector) => {
      const keys = tuples.map(() => []);
      const additions = tuples.map(({ values }) => values[0] as T);
      const combine = (stored: T | undefined, addition: T) =>
        stored === undefined ? addition : aggregator.combine(stored, addition);
      emitNewValues(collector, keys, await state.multiUpdate(keys, additions, combine));
    },
  };
}

/** Each tuple is a key of `keyLength` values, followed by the fields `input`. */
export function createReducingUpdater<T>(
  aggregator: ReducerAggregator<T>,
  keyLength: number,
  input: readonly string[],
): StateUpdater<MapState<T>> {
  const fields = new Fields(...input);
  return {
    updateState: async (state, tuples, collector) => {
      const groups = new Map<MapKey, { readonly key: Values; readonly rows: Values[] }>();
      for (const { values } of tuples) {
        const key = values.slice(0, keyLength);
        const mapKey = toMapKey(keyLength === 1 ? key[0] : key);
        const group = groups.get(mapKey) ?? { key, rows: [] };
        groups.set(mapKey, group);
        group.rows.push(values.slice(keyLength));
      }
      const keys = [...groups.values()].map(({ key }) => key);
      const additions = [...groups.values()].map(({ rows }) => rows);
      const reduce = (stored: T | undefined, rows: readonly Values[]) =>
        rows.reduce<T>(
          (value, row) => aggregator.reduce(value, new TridentTuple(row, fields)),
          stored ?? copyValue(aggregator.init()),
        );
      emitNewValues(collector, keys, await state.multiUpdate(keys, additions, reduce));
    },
  };
}

function emitNewValues(collector: TridentCollector, keys: readonly Values[], values: readonly unknown[]): void {
  for (const [index, key] of keys.entries()) collector.emit([...key, values[index]]);
}
