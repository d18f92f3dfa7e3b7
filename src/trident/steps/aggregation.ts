/** Gives all kinds of aggregators the same interface. */
import { Fields, type Values } from "../../storm/topology/index.ts";
import { copyValue } from "../copy-value.ts";
import { type Aggregator, type AnyAggregator, isCombiner, type TridentCollector } from "../operations.ts";
import { type Selection, TridentTuple } from "../trident-tuple.ts";
import { wrongValuesError } from "./function-step.ts";

export interface Aggregation {
  /** The user's aggregator, unwrapped so that each kind can use its own fast path. */
  readonly aggregator: AnyAggregator;
  readonly input: Selection;
  readonly output: readonly string[];
}

/** A running aggregation: it takes a state and a tuple and returns the next state. */
export interface AggregationRunner {
  init(txid: number): unknown;
  add(state: unknown, values: Values): unknown;
  /** Returns what the aggregation has emitted for a group. */
  complete(state: unknown): readonly Values[];
}

/** `report` gets the errors that an aggregator reports. */
export function createRunner(
  { aggregator, input, output }: Aggregation,
  report: (error: Error) => void,
): AggregationRunner {
  if (isCombiner(aggregator)) {
    // Skip creating the tuple for an aggregator that ignores it, such as `Count`.
    const ignoresTuple = aggregator.init.length === 0;
    const nothing = new TridentTuple([], new Fields());
    return {
      init: () => copyValue(aggregator.zero()),
      add: (value, values) => {
        const added = aggregator.init(ignoresTuple ? nothing : input.toTuple(values));
        return value === null ? copyValue(added) : aggregator.combine(value, added);
      },
      complete: (value) => [[value]],
    };
  }
  if ("reduce" in aggregator)
    return {
      init: () => copyValue(aggregator.init()),
      add: (value, values) => aggregator.reduce(value, input.toTuple(values)),
      complete: (value) => [[value]],
    };
  return createGeneralRunner(aggregator, input, output, report);
}

/** Runs a general `Aggregator`, which may emit at any time. Its emits are buffered until the end of the batch. */
function createGeneralRunner(
  aggregator: Aggregator<unknown>,
  input: Selection,
  output: readonly string[],
  report: (error: Error) => void,
): AggregationRunner {
  interface State {
    readonly own: unknown;
    readonly emitted: Values[];
    readonly collector: TridentCollector;
  }
  return {
    init: (txid): State => {
      const emitted: Values[] = [];
      const emit = (values: Values) => {
        if (values.length !== output.length) throw wrongValuesError(output, values);
        emitted.push(values);
      };
      const collector = { emit, reportError: report };
      return { own: aggregator.init(txid, collector), emitted, collector };
    },
    add: (state, values) => {
      const { own, collector } = state as State;
      aggregator.aggregate(own, input.toTuple(values), collector);
      return state;
    },
    complete: (state) => {
      const { own, emitted, collector } = state as State;
      aggregator.complete(own, collector);
      return emitted;
    },
  };
}
