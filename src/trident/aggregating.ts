/** Adds aggregations to a stream. If partial results can be combined, each partition aggregates locally first. */
import { requireSync } from "../platform/base/index.ts";
import { addOperation, addPassThrough, copyForTask, type Flow, select, withFields, withRepartition } from "./flow.ts";
import { type AnyAggregator, type CombinerAggregator, isCombiner } from "./operations.ts";
import type { Repartition } from "./plan/node.ts";
import { AggregateStep } from "./steps/aggregate-step.ts";
import type { Aggregation } from "./steps/aggregation.ts";
import { CombineStep } from "./steps/combine-step.ts";

/** One aggregator, the fields that it reads, and the names of its results. */
export interface AggregateSpec {
  readonly input: readonly string[];
  readonly aggregator: AnyAggregator;
  readonly output: readonly string[];
}

/** Aggregates each task's part of a batch. */
export function aggregatePartitions(flow: Flow, spec: AggregateSpec): Flow {
  return addAggregation(addCombinerInits(flow, [spec]), [spec], null, false);
}

/** Adds Storm's operations for each combiner's `init`. They append the result field, so its name must be unused. */
function addCombinerInits(flow: Flow, specs: readonly AggregateSpec[]): Flow {
  const combiners = specs.filter(({ aggregator }) => isCombiner(aggregator));
  withFields(
    flow,
    combiners.flatMap(({ output }) => output),
  );
  return combiners.reduce(addPassThrough, flow);
}

/** `groupedBy`: the fields of the groups, which come before the results. Null means no groups. */
function addAggregation(
  flow: Flow,
  specs: readonly AggregateSpec[],
  groupedBy: readonly string[] | null,
  isSingle: boolean,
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
  const initialized = addCombinerInits(flow, specs);
  if (!specs.every(({ aggregator }) => isCombiner(aggregator)))
    return addAggregation(withRepartition(initialized, together), specs, groupedBy, isSingle);
  const parts = addAggregation(initialized, specs, groupedBy, false);
  parts.node.isPartial = true;
  return addAggregation(withRepartition(parts, together), specs.map(toPartialSpec), groupedBy, isSingle);
}

/**
 * Combines each task's part of a batch by key, and sends the results to the tasks that have the keys.
 * A `CombinePersistStep` must follow, which also does the work of Storm's second aggregation.
 * `groupedBy` has at least one field.
 */
export function combinePartitions(flow: Flow, spec: AggregateSpec, groupedBy: readonly string[]): Flow {
  const initialized = addCombinerInits(flow, [spec]);
  const input = select(initialized, spec.input);
  const groups = select(initialized, groupedBy);
  const make = () => new CombineStep({ aggregator: copyForTask(spec.aggregator), input, output: spec.output }, groups);
  const parts = addOperation([initialized], { fields: [...groupedBy, ...spec.output], make, isPartial: true });
  return addPassThrough(withRepartition(parts, { type: "fields", fields: groupedBy }));
}

/** Combines each batch in the first task, which keeps a total. An empty batch gives the combiner's zero. */
export function combineGlobally(flow: Flow, spec: AggregateSpec): Flow {
  const parts = withRepartition(aggregatePartitions(flow, spec), { type: "global" });
  parts.node.isPartial = true;
  // Group by no fields, so that tasks without tuples have no group and emit nothing.
  return addAggregation(parts, [toPartialSpec(spec)], [], false);
}

function toPartialSpec({ aggregator, output }: AggregateSpec): AggregateSpec {
  return { input: output, aggregator: toPartialCombiner(aggregator as CombinerAggregator<unknown>), output };
}

/**
 * Combines the results of partitions or batches. Null results are skipped, and never passed to the user's `combine`.
 */
export function toPartialCombiner<T>(aggregator: CombinerAggregator<T>): CombinerAggregator<T> {
  return {
    init: (tuple) => tuple.getValue(0) as T,
    combine: (first, second) => {
      if (first === null) return second;
      if (second === null && aggregator.zero() === null) return first;
      return requireSync(aggregator.combine(first, second), "CombinerAggregator.combine");
    },
    zero: () => aggregator.zero(),
  };
}
