/** Adds aggregations to a stream. Where an aggregator's results can be combined, each partition adds up its own tuples first. */
import { addOperation, copyForTask, type Flow, select, withRepartition } from "./flow.ts";
import { type AnyAggregator, type CombinerAggregator, isCombiner } from "./operations.ts";
import type { Repartition } from "./plan/node.ts";
import { AggregateStep } from "./steps/aggregate-step.ts";
import type { Aggregation } from "./steps/aggregation.ts";

/** One aggregator, the fields that it reads, and the names of its results. */
export interface AggregateSpec {
  readonly input: readonly string[];
  readonly aggregator: AnyAggregator;
  readonly output: readonly string[];
}

/** Aggregates each task's part of a batch. `groupedBy`: the fields of the groups, which come before the results. Null: no groups. */
export function aggregatePartitions(
  flow: Flow,
  specs: readonly AggregateSpec[],
  groupedBy: readonly string[] | null,
  isSingle = false,
): Flow {
  const inputs = specs.map(({ input }) => select(flow, input));
  const groups = groupedBy === null ? null : select(flow, groupedBy);
  const make = () => {
    const aggregations = specs.map(({ aggregator, output }, index): Aggregation => {
      const input = inputs[index] as Aggregation["input"];
      return { aggregator: copyForTask(aggregator), input, output };
    });
    return new AggregateStep({ aggregations, groupedBy: groups, isSingle });
  };
  return addOperation([flow], { fields: [...(groupedBy ?? []), ...specs.flatMap(({ output }) => output)], make });
}

/** Aggregates a whole batch, whichever tasks have its tuples. */
export function aggregateBatch(flow: Flow, specs: readonly AggregateSpec[], groupedBy: readonly string[] | null): Flow {
  const together: Repartition = groupedBy === null ? { type: "batch" } : { type: "fields", fields: groupedBy };
  const isSingle = groupedBy === null;
  if (!specs.every(({ aggregator }) => isCombiner(aggregator)))
    return aggregatePartitions(withRepartition(flow, together), specs, groupedBy, isSingle);
  const parts = aggregatePartitions(flow, specs, groupedBy);
  const merged = specs.map(({ aggregator, output }) => ({
    input: output,
    aggregator: toPartialCombiner(aggregator as CombinerAggregator<unknown>),
    output,
  }));
  return aggregatePartitions(withRepartition(parts, together), merged, groupedBy, isSingle);
}

/** Combines the results of partitions or batches. A null is no result, so the author's `combine` does not get it. */
export function toPartialCombiner<T>(aggregator: CombinerAggregator<T>): CombinerAggregator<T> {
  return {
    init: (tuple) => tuple.getValue(0) as T,
    combine: (first, second) => {
      if (first === null) return second;
      return second === null && aggregator.zero() === null ? first : aggregator.combine(first, second);
    },
    zero: () => aggregator.zero(),
  };
}
