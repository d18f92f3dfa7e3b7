/** Turns the functions of `map` and `flatMap` into operations of a `FunctionStep`. */
import { isPromise, type MaybeAsync } from "../platform/base/index.ts";
import type { Values } from "../storm/topology/index.ts";
import type { TridentCollector, TridentFunction } from "./operations.ts";
import type { FunctionStepOptions } from "./steps/function-step.ts";
import { specialize } from "./steps/specialize.ts";
import type { TridentTuple } from "./trident-tuple.ts";

export type Mapping = Pick<FunctionStepOptions, "operation" | "listResolved">;

type Mapper<T> = (tuple: TridentTuple) => MaybeAsync<T>;
/** Emits a mapper's result, or returns its promise, whose value the step emits at the end of the batch. */
type Execute = (tuple: TridentTuple, collector: TridentCollector) => unknown;

/** `owner` is that of `specialize`. */
export function createMap(mapper: Mapper<Values>, owner: object): Mapping {
  const execute = specialize(linkMap, owner)(mapper, isPromise);
  return { operation: { execute } as TridentFunction, listResolved: (values: Values) => [values] };
}

export function createFlatMap(mapper: Mapper<Iterable<Values>>, owner: object): Mapping {
  const execute = specialize(linkFlatMap, owner)(mapper, isPromise);
  return { operation: { execute } as TridentFunction, listResolved: (tuples: Iterable<Values>) => tuples };
}

function linkMap(mapper: Mapper<Values>, isAsync: typeof isPromise): Execute {
  return (tuple, collector) => {
    const values = mapper(tuple);
    return Array.isArray(values) || !isAsync(values) ? collector.emit(values) : values;
  };
}

function linkFlatMap(mapper: Mapper<Iterable<Values>>, isAsync: typeof isPromise): Execute {
  return (tuple, collector) => {
    const tuples = mapper(tuple);
    if (!Array.isArray(tuples) && isAsync(tuples)) return tuples;
    for (const values of tuples) collector.emit(values);
    return undefined;
  };
}
