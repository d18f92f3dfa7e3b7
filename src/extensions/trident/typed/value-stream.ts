/**
 * Streams of plain values, without fields and operation objects: `lines.flatMap(…).keyBy(…).window(…).countByKey()`. Each call uses
 * Trident, so each value counts once. Source: the Streams API of Storm 2.8 (StreamBuilder, Stream, PairStream).
 */

import type { StormTopology, Values } from "../../../storm/topology/index.ts";
import type { Duration } from "../../stateful/index.ts";
import type { Aggregator } from "../operations.ts";
import { MemoryMapStateFactory } from "../state/memory-map-state.ts";
import type { MapState, StateFactory } from "../state/state.ts";
import type { TridentWindow, WindowContents } from "../state/windows.ts";
import type { Stream } from "../stream.ts";
import { type AnySource, TridentTopology } from "../trident-topology.ts";

type Pair<K, V> = readonly [key: K, value: V];

/**
 * Builds a topology over streams of plain values, as in Storm's Streams API. Each value counts once.
 *
 * @example
 * const builder = new StreamBuilder();
 * builder
 *   .newStream<[line: string, file: string]>("lines", new FileBatchSpout("texts"))
 *   .flatMap(([line]) => line.split(" "))
 *   .keyBy((word) => word)
 *   .countByKey();
 * export default () => ({ name: "word-count", topology: builder.build() });
 */
export class StreamBuilder {
  private readonly topology = new TridentTopology();

  /** Each value is the spout's one field, or the list of its fields. `streamId`: see `TridentTopology.newStream`. */
  newStream<T, M = unknown>(streamId: string, spout: AnySource<M>): ValueStream<T> {
    const stream = this.topology.newStream(streamId, spout);
    const toValue = ({ values }: { readonly values: Values }) => (values.length === 1 ? values[0] : values);
    return new ValueStream<T>(
      this.topology,
      stream.map((tuple) => [toValue(tuple)], ["value"]),
    );
  }

  /** Checks the streams and returns the topology, like `TridentTopology.build`. */
  build(): StormTopology {
    return this.topology.build();
  }
}

/** A stream of plain values. */
export class ValueStream<T> {
  /** The same stream in Trident, with one field. Use it for what only Trident has. */
  readonly stream: Stream<"value">;
  private readonly topology: TridentTopology;

  /** @internal */
  constructor(topology: TridentTopology, stream: Stream<"value">) {
    this.topology = topology;
    this.stream = stream;
  }

  /** Replaces each value with the result of `change`. */
  map<R>(change: (value: T) => R): ValueStream<R> {
    return this.flatMap((value) => [change(value)]);
  }

  /** Replaces each value with all values that `change` returns, which may be none. */
  flatMap<R>(change: (value: T) => Iterable<R>): ValueStream<R> {
    const changed = this.stream.flatMap((tuple) => Array.from(change(tuple.getValue(0) as T), (value) => [value]));
    return new ValueStream<R>(this.topology, changed);
  }

  /** Keeps the values for which `isKept` returns true. */
  filter(isKept: (value: T) => boolean): ValueStream<T> {
    return new ValueStream<T>(
      this.topology,
      this.stream.filter((tuple) => isKept(tuple.getValue(0) as T)),
    );
  }

  /** Calls `action` with each value and passes all of them on. */
  peek(action: (value: T) => void): ValueStream<T> {
    return new ValueStream<T>(
      this.topology,
      this.stream.peek((tuple) => action(tuple.getValue(0) as T)),
    );
  }

  /** Merges this stream with others of the same type. Duplicates stay. */
  union(...others: readonly ValueStream<T>[]): ValueStream<T> {
    return new ValueStream<T>(this.topology, this.topology.merge(this.stream, ...others.map(({ stream }) => stream)));
  }

  /** Turns each value into a pair `[key, value]`, for operations by key. */
  mapToPair<K, V>(toPair: (value: T) => Pair<K, V>): PairStream<K, V> {
    const pairs = this.stream.map((tuple) => toPair(tuple.getValue(0) as T), ["key", "value"]);
    return new PairStream<K, V>(this.topology, pairs);
  }

  /** Pairs each value with the key that `getKey` computes from it. */
  keyBy<K>(getKey: (value: T) => K): PairStream<K, T> {
    return this.mapToPair((value) => [getKey(value), value]);
  }

  /** `length` and `slide` are numbers of values, or times. Default: each value is in one window. */
  window(length: number | Duration, slide: number | Duration = length): WindowedStream<T> {
    return new WindowedStream<T>(this.topology, this.stream, { length, slide });
  }

  /** Combines the values of each batch into one; a batch without values gives none. `window` combines over more than a batch. */
  reduce(combine: (first: T, second: T) => T): ValueStream<T> {
    return new ValueStream<T>(
      this.topology,
      this.stream.batchGlobal().partitionAggregate(["value"], createReducer(combine), ["value"]),
    );
  }
}

/** A stream of keys with values. */
export class PairStream<K, V> {
  /** The same stream in Trident, with two fields. Use it for what only Trident has. */
  readonly stream: Stream<"key" | "value">;
  private readonly topology: TridentTopology;

  /** @internal */
  constructor(topology: TridentTopology, stream: Stream<"key" | "value">) {
    this.topology = topology;
    this.stream = stream;
  }

  /** Replaces each value with the result of `change`, and keeps its key. */
  mapValues<R>(change: (value: V) => R): PairStream<K, R> {
    return this.with((key, value) => [key, change(value)]);
  }

  /** Keeps the pairs for which `isKept` returns true. */
  filter(isKept: (key: K, value: V) => boolean): PairStream<K, V> {
    const kept = this.stream.filter(({ values: [key, value] }) => isKept(key as K, value as V));
    return new PairStream<K, V>(this.topology, kept);
  }

  /** Calls `action` with each pair, and passes all of them on. */
  peek(action: (key: K, value: V) => void): PairStream<K, V> {
    return this.filter((key, value) => {
      action(key, value);
      return true;
    });
  }

  /** Returns each pair as a value `[key, value]`. */
  pairs(): ValueStream<Pair<K, V>> {
    return new ValueStream<Pair<K, V>>(
      this.topology,
      this.stream.map(({ values }) => [values], ["value"]),
    );
  }

  /** Combines the values of each key into one for each batch. `updateStateByKey` combines over all batches. */
  reduceByKey(combine: (first: V, second: V) => V): PairStream<K, V> {
    const reduced = this.stream
      .partitionBy(["key"])
      .groupBy(["key"])
      .aggregate(["value"], createReducer(combine), ["value"]);
    return new PairStream<K, V>(this.topology, reduced);
  }

  /** Counts the pairs of each key in each batch. `updateStateByKey` can count over all batches. */
  countByKey(): PairStream<K, number> {
    return this.mapValues(() => 1).reduceByKey((first, second) => first + second);
  }

  /** Collects the values of each key for each batch. */
  groupByKey(): PairStream<K, readonly V[]> {
    return this.mapValues((value): readonly V[] => [value]).reduceByKey((first, second) => [...first, ...second]);
  }

  /**
   * Keeps a state for each key over all batches, and emits what each batch has changed. `state`: where it is kept. Default: in the worker's
   * memory; the topology's results show it as `name`.
   */
  updateStateByKey<S>(
    name: string,
    initial: S,
    update: (state: S, value: V) => S,
    state: StateFactory<MapState<S>> = new MemoryMapStateFactory<S>(name),
  ): PairStream<K, S> {
    const aggregator = {
      init: () => initial,
      reduce: (known: S, tuple: { getValue(index: number): unknown }) => update(known, tuple.getValue(0) as V),
    };
    const updated = this.stream.groupBy(["key"]).persistentAggregate(state, ["value"], aggregator, ["state"]);
    const values = updated.newValuesStream() as Stream<"key" | "state">;
    return new PairStream<K, S>(
      this.topology,
      values.map((tuple) => tuple.values, ["key", "value"]),
    );
  }

  /** Joins pairs with the same key within each batch. */
  join<R>(other: PairStream<K, R>): PairStream<K, readonly [V, R]> {
    return this.joinWith(other, "inner", "inner");
  }

  /** Joins like `join`, with null where the other stream has no pair. */
  leftOuterJoin<R>(other: PairStream<K, R>): PairStream<K, readonly [V, R | null]> {
    return this.joinWith(other, "inner", "outer");
  }

  /** Joins like `join`, with null where either stream has no pair. */
  fullOuterJoin<R>(other: PairStream<K, R>): PairStream<K, readonly [V | null, R | null]> {
    return this.joinWith(other, "outer", "outer");
  }

  /**
   * Collects the pairs in windows. `length` and `slide` are numbers of pairs, or durations. Default slide: `length`, so each pair is in
   * one window.
   */
  window(length: number | Duration, slide: number | Duration = length): WindowedPairStream<K, V> {
    return new WindowedPairStream<K, V>(this.topology, this.stream, { length, slide });
  }

  private with<L, R>(change: (key: K, value: V) => Pair<L, R>): PairStream<L, R> {
    return new PairStream<L, R>(
      this.topology,
      this.stream.map(({ values: [key, value] }) => change(key as K, value as V)),
    );
  }

  private joinWith<R, P>(other: PairStream<K, R>, own: "inner" | "outer", others: "inner" | "outer"): PairStream<K, P> {
    const sides = [
      { stream: this.stream, keyFields: ["key"], type: own },
      { stream: other.stream, keyFields: ["key"], type: others },
    ] as const;
    const joined = this.topology.join(sides, ["key", "first", "second"]);
    const pairs = joined.map(({ values: [key, first, second] }) => [key, [first, second]], ["key", "value"]);
    return new PairStream<K, P>(this.topology, pairs);
  }
}

/** Gives the results of whole windows. */
export class WindowedStream<T> {
  private readonly topology: TridentTopology;
  private readonly stream: Stream<"value">;
  private readonly window: TridentWindow;

  /** @internal */
  constructor(topology: TridentTopology, stream: Stream<"value">, window: TridentWindow) {
    this.topology = topology;
    this.stream = stream;
    this.window = window;
  }

  /** Combines the values of each window into one. */
  reduce(combine: (first: T, second: T) => T): ValueStream<T> {
    return this.toList().map((values) => values.reduce(combine));
  }

  /** Emits the number of values in each window. */
  count(): ValueStream<number> {
    return this.toList().map(({ length }) => length);
  }

  /** Emits the values of each window as one list. */
  toList(): ValueStream<readonly T[]> {
    const lists = this.stream.slidingWindow(this.window, openWindows(), ["value"], rowCollector, ["value"]);
    return new ValueStream<readonly (readonly [T])[]>(this.topology, lists).map((rows) => rows.map(([value]) => value));
  }
}

/** Gives the results of whole windows, for each key. */
export class WindowedPairStream<K, V> {
  private readonly topology: TridentTopology;
  private readonly stream: Stream<"key" | "value">;
  private readonly window: TridentWindow;

  /** @internal */
  constructor(topology: TridentTopology, stream: Stream<"key" | "value">, window: TridentWindow) {
    this.topology = topology;
    this.stream = stream;
    this.window = window;
  }

  /** Emits each key of a window with the list of its values. */
  groupByKey(): PairStream<K, readonly V[]> {
    const lists = this.stream.slidingWindow(this.window, openWindows(), ["key", "value"], rowCollector, ["value"]);
    return new ValueStream<readonly Pair<K, V>[]>(this.topology, lists)
      .flatMap((pairs) => Map.groupBy(pairs, ([key]) => key))
      .mapToPair(([key, pairs]) => [key, pairs.map(([, value]) => value)]);
  }

  /** Combines the values of each key in a window into one. */
  reduceByKey(combine: (first: V, second: V) => V): PairStream<K, V> {
    return this.groupByKey().mapValues((values) => values.reduce(combine));
  }

  /** Emits each key of a window with the number of its pairs. */
  countByKey(): PairStream<K, number> {
    return this.groupByKey().mapValues(({ length }) => length);
  }
}

/** All tuples of a window, as one value. */
const rowCollector: Aggregator<Values[]> = {
  init: () => [],
  aggregate: (rows, { values }) => void rows.push(values),
  complete: (rows, collector) => collector.emit([rows]),
};

function openWindows(): StateFactory<MapState<WindowContents>> {
  return new MemoryMapStateFactory<WindowContents>("windows");
}

/** Returns nothing when there was no value. */
function createReducer<T>(combine: (first: T, second: T) => T): Aggregator<{ value: T | undefined; isEmpty: boolean }> {
  return {
    init: () => ({ value: undefined, isEmpty: true }),
    aggregate: (state, tuple) => {
      const value = tuple.getValue(0) as T;
      state.value = state.isEmpty ? value : combine(state.value as T, value);
      state.isEmpty = false;
    },
    complete: ({ value, isEmpty }, collector) => {
      if (!isEmpty) collector.emit([value]);
    },
  };
}
