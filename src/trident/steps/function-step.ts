/** Runs functions and filters, and every operation that takes one tuple at a time. */
import { emitValuesError, type MaybeAsync, type StormLabError, writeJson } from "../../platform/base/index.ts";
import type { Values } from "../../storm/topology/index.ts";
import type { Filter, TridentCollector, TridentFunction } from "../operations.ts";
import type { Selection } from "../trident-tuple.ts";
import { type Batch, Step, type StepContext } from "./step.ts";

export interface FunctionStepOptions {
  readonly operation: TridentFunction;
  readonly input: Selection;
  /** The names of the emitted values. */
  readonly output: readonly string[];
  /** Whether emitted values are appended to the input tuple's values, rather than replacing them. */
  readonly isAdded: boolean;
}

export class FunctionStep extends Step {
  readonly options: FunctionStepOptions;
  private collected: FunctionCollector | null = null;

  constructor(options: FunctionStepOptions) {
    super();
    this.options = options;
  }

  override async open(step: StepContext): Promise<void> {
    await super.open(step);
    await this.options.operation.prepare?.(step.conf, step.context);
  }

  execute(batch: Batch, values: Values): void {
    const { operation, input } = this.options;
    // The collector is reused for all tuples, unless the function returns a promise and may still emit.
    this.collected ??= new FunctionCollector(this.options, this.step);
    const emits = this.collected;
    emits.batch = batch;
    emits.values = values;
    const promise = operation.execute(input.toTuple(values), emits);
    if (promise === undefined) return;
    this.collected = null;
    // Avoid an unhandled rejection: the promise is awaited only at the end of the batch.
    promise.catch(() => {});
    this.getBatchState<Promise<void>[]>(batch, () => []).push(promise);
  }

  override async finish(batch: Batch): Promise<void> {
    await Promise.all(this.getBatchState<Promise<void>[]>(batch, () => []));
  }

  override close(): MaybeAsync {
    return this.options.operation.cleanup?.();
  }
}

/** Runs a filter, and forwards the accepted tuples unchanged. */
export class FilterStep extends Step {
  private readonly filter: Filter;
  private readonly input: Selection;

  constructor(filter: Filter, input: Selection) {
    super();
    this.filter = filter;
    this.input = input;
  }

  override async open(step: StepContext): Promise<void> {
    await super.open(step);
    await this.filter.prepare?.(step.conf, step.context);
  }

  execute(batch: Batch, values: Values): void {
    if (this.filter.isKeep(this.input.toTuple(values))) this.step.next(batch, values);
  }

  override close(): MaybeAsync {
    return this.filter.cleanup?.();
  }
}

class FunctionCollector implements TridentCollector {
  batch!: Batch;
  values!: Values;
  private readonly options: FunctionStepOptions;
  private readonly step: StepContext;

  constructor(options: FunctionStepOptions, step: StepContext) {
    this.options = options;
    this.step = step;
  }

  /** An arrow function, because user code may pass `emit` around unbound. */
  readonly emit = (values: Values): void => {
    const { output, isAdded } = this.options;
    if (!Array.isArray(values) || values.length !== output.length) throw wrongValuesError(output, values);
    if (!isAdded) this.step.next(this.batch, values);
    else this.step.next(this.batch, output.length === 0 ? this.values : concatValues(this.values, values));
  };

  readonly reportError = (error: Error): void => this.step.report(error);
}

/** Concatenates two short arrays, several times faster than Array.concat. */
function concatValues(values: Values, more: Values): Values {
  if (values.length === 1 && more.length === 1) return [values[0], more[0]];
  const all = new Array<unknown>(values.length + more.length);
  for (let i = 0; i < values.length; i++) all[i] = values[i];
  for (let i = 0; i < more.length; i++) all[values.length + i] = more[i];
  return all;
}

export function wrongValuesError(fields: readonly string[], values: unknown): StormLabError {
  return emitValuesError({
    what: {
      en: `a Trident stream operation emitted ${writeJson(values)}`,
      zh: `Trident stream 的某个操作发出了 ${writeJson(values)}`,
    },
    why: {
      en: `it must emit a list with one value for each of its fields: ${fields.join(", ") || "none"}`,
      zh: `该操作必须发出一个列表，每个字段对应一个值。字段为：${fields.join(", ") || "无"}`,
    },
    hint: {
      en: "correct the emit call, or the list of output fields that follows the function, for example in each(…)",
      zh: "请更正 emit 调用，或函数之后的输出字段列表（例如 each(…) 中的列表）",
    },
  });
}
