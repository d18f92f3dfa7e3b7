/**
 * These operations are useful in nearly every Trident topology.
 * Source: org.apache.storm.trident.operation.builtin of Storm 2.8.
 */
import type { CombinerAggregator, Filter, TridentCollector } from "./operations.ts";
import type { ReadOnlyMapState } from "./state/state.ts";
import type { TridentTuple } from "./trident-tuple.ts";

/**
 * Counts tuples.
 *
 * @example
 * new TridentTopology().newStream("lines", new FileBatchSpout("texts")).aggregate(["line"], new Count(), ["count"]);
 */
export class Count implements CombinerAggregator<number> {
  /** Returns 1 for each tuple. */
  init(): number {
    return 1;
  }
  /** Adds two partial results. */
  combine(first: number, second: number): number {
    return first + second;
  }
  zero(): number {
    return 0;
  }
}

/**
 * Adds up the first input field, which holds numbers.
 *
 * @example
 * const numbers = new FixedBatchSpout(["number"], 2, [1], [2], [3]);
 * new TridentTopology().newStream("numbers", numbers).aggregate(["number"], new Sum(), ["sum"]);
 */
export class Sum extends Count {
  /** Returns the tuple's first value. Throws SL-TUPLE-TYPE if it is not a number. */
  override init(tuple?: TridentTuple): number {
    return tuple?.getNumber(0) ?? 0;
  }
}

/**
 * Keeps tuples none of whose input fields is null.
 *
 * @example
 * new TridentTopology().newStream("lines", new FileBatchSpout("texts")).each(["line"], new FilterNull());
 */
export class FilterNull implements Filter {
  /** Returns false if any input field is null. */
  isKeep(tuple: TridentTuple): boolean {
    return tuple.values.every((value) => value !== null);
  }
}

/**
 * Returns the state's value for the key in the input fields, or null when there is none. Use it in `stateQuery`.
 *
 * @example
 * const topology = new TridentTopology();
 * const counts = topology.newStaticState(new DatabaseMapStateFactory<number>("sqlite:/data/counts.db", "counts"));
 * topology.newDRPCStream("count-of").stateQuery(counts, ["args"], new MapGet(), ["count"]).project(["count"]);
 */
export class MapGet {
  /** Looks up all keys of a batch at once. The input fields of a tuple are its key. */
  async batchRetrieve(state: ReadOnlyMapState<unknown>, tuples: readonly TridentTuple[]): Promise<readonly unknown[]> {
    return state.multiGet(tuples.map(({ values }) => values));
  }
  /** Emits the value that was found, or null. */
  execute(_tuple: TridentTuple, value: unknown, collector: TridentCollector): void {
    collector.emit([value ?? null]);
  }
}
