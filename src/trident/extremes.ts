/** Finds the tuple with the smallest or the largest value. Source: ComparisonAggregator, Min and Max of Storm 2.8. */
import { type StormLabError, tupleTypeError } from "../platform/base/index.ts";
import type { Values } from "../storm/topology/index.ts";
import type { Aggregator } from "./operations.ts";

interface Best {
  values: Values | null;
}

/**
 * Skips tuples whose `field` is null, and keeps the last of several equal values. Emits nothing if no tuple is left.
 */
export function createExtremeAggregator(extreme: "min" | "max", field: string, index: number): Aggregator<Best> {
  const sign = extreme === "min" ? 1 : -1;
  return {
    init: () => ({ values: null }),
    aggregate: (best, { values }) => {
      const value = values[index];
      if (value === null) return;
      if (best.values === null || sign * compare(value, best.values[index], field) <= 0) best.values = values;
    },
    complete: ({ values }, collector) => {
      if (values !== null) collector.emit(values);
    },
  };
}

/** Orders values like Java's `compareTo`, for which NaN is larger than every number. */
function compare(first: unknown, second: unknown, field: string): number {
  const type = getComparableType(first);
  if (type === null || type !== getComparableType(second)) throw notComparableError(field);
  if ((first as number) < (second as number)) return -1;
  if ((first as number) > (second as number)) return 1;
  return Number(Number.isNaN(first)) - Number(Number.isNaN(second));
}

/** Returns null if values of this type have no order. */
function getComparableType(value: unknown): string | null {
  if (typeof value === "object") return value instanceof Date ? "date" : null;
  return typeof value === "bigint" ? "number" : typeof value;
}

function notComparableError(field: string): StormLabError {
  return tupleTypeError({
    what: {
      en: `minBy or maxBy cannot compare two values of field "${field}"`,
      zh: `minBy 或 maxBy 无法比较字段“${field}”的两个值`,
    },
    why: {
      en: "the values must be all numbers, all strings, all booleans or all dates",
      zh: "这些值必须全是数字、全是文本、全是布尔值或全是日期",
    },
    hint: {
      en: "use each(…) to add a field of one of these types, and compare by that field",
      zh: "用 each(…) 添加一个这种类型的字段，再按它比较",
    },
  });
}
