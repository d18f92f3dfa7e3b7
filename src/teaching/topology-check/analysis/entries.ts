/** Flattens values into entries, and compares them. This code is pure. */
import { isObject, type ResultValue } from "../../../storm/results/values.ts";
import type { Values } from "./run-summary.ts";

/** A value by its path, such as `counts.storm`, or the number of a tuple's copies by its text. */
export type Entries = Map<string, number | string>;

export interface Difference {
  readonly key: string;
  /** Undefined: there is no such entry. */
  readonly expected: number | string | undefined;
  readonly actual: number | string | undefined;
}

/** Sums of fractions depend on their order in the last digits. */
const significantDigits = 9;

/** Returns JSON in which fractions are rounded. */
export function formatValue(value: ResultValue | Values): string {
  if (typeof value === "number") return String(round(value));
  return Array.isArray(value) ? `[${value.map(formatValue).join(", ")}]` : JSON.stringify(value);
}

/** The items of a list count in any order, since the lists of tasks are joined. */
export function flatten(value: ResultValue, path: string, entries: Entries = new Map()): Entries {
  if (isObject(value)) for (const [key, item] of Object.entries(value)) flatten(item, `${path}.${key}`, entries);
  else if (Array.isArray(value)) for (const item of value) increment(entries, `${path} ∋ ${formatValue(item)}`);
  else entries.set(path, typeof value === "number" ? round(value) : JSON.stringify(value));
  return entries;
}

/** Counts the copies of each tuple. */
export function countTuples(tuples: readonly Values[]): Entries {
  const entries: Entries = new Map();
  for (const values of tuples) increment(entries, formatValue(values));
  return entries;
}

export function compareEntries(expected: Entries, actual: Entries): Difference[] {
  const differences: Difference[] = [];
  for (const [key, value] of expected)
    if (actual.get(key) !== value) differences.push({ key, expected: value, actual: actual.get(key) });
  for (const [key, value] of actual)
    if (!expected.has(key)) differences.push({ key, expected: undefined, actual: value });
  return differences;
}

/** True: the entry is missing, or is a smaller number. */
export function isLower({ expected, actual }: Difference): boolean {
  return actual === undefined || (typeof actual === "number" && typeof expected === "number" && actual < expected);
}

export function round(value: number): number {
  return Number.isInteger(value) ? value : Number(value.toPrecision(significantDigits));
}

function increment(entries: Entries, key: string): void {
  entries.set(key, Number(entries.get(key) ?? 0) + 1);
}
