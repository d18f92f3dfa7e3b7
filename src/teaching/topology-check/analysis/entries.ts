/** Flattens values into entries, and compares them. This code is pure. */
import { isObject, type ResultValue } from "../../../storm/results/values.ts";

export type Values = readonly ResultValue[];

/** The location of one entry in a result. */
export interface Place {
  /** The key path, such as `["counts", "storm"]`. */
  readonly path: readonly string[];
  /** A list item, tuple or line under `path`. The entry's value is then the number of occurrences. */
  readonly item?: ResultValue | Values;
}

export interface Entry extends Place {
  /** A number, or the JSON text of any other value. */
  readonly value: number | string;
}

/** The entries of a result, by an opaque key that identifies their location. */
export type Entries = Map<string, Entry>;

export interface Difference extends Place {
  readonly key: string;
  /** Undefined means that there is no such entry. */
  readonly expected: number | string | undefined;
  readonly actual: number | string | undefined;
}

/** The precision of comparisons, because the last digits of a floating-point sum depend on the order of addition. */
const significantDigits = 9;

/** Returns JSON in which fractions are rounded. */
export function formatValue(value: ResultValue | Values): string {
  if (typeof value === "number") return String(round(value));
  if (Array.isArray(value)) return `[${value.map(formatValue).join(", ")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const members = Object.entries(value).map(([key, item]) => `${JSON.stringify(key)}:${formatValue(item)}`);
  return `{${members.sort().join(",")}}`;
}

/** Flattens a value into entries. List order is ignored, because the lists of several tasks are concatenated. */
export function flatten(value: ResultValue, path: readonly string[], entries: Entries = new Map()): Entries {
  if (isObject(value)) for (const [key, item] of Object.entries(value)) flatten(item, [...path, key], entries);
  else if (Array.isArray(value)) countItems(value, path, entries);
  else setEntry(entries, path, typeof value === "number" ? round(value) : JSON.stringify(value));
  return entries;
}

export function setEntry(entries: Entries, path: readonly string[], value: number | string): void {
  entries.set(JSON.stringify(path), { path, value });
}

/** Counts the occurrences of each tuple, line or other item. */
export function countItems(
  items: readonly (ResultValue | Values)[],
  path: readonly string[] = [],
  entries: Entries = new Map(),
): Entries {
  const prefix = JSON.stringify(path);
  for (const item of items) {
    const key = prefix + formatValue(item);
    entries.set(key, { path, item, value: Number(entries.get(key)?.value ?? 0) + 1 });
  }
  return entries;
}

export function compareEntries(expected: Entries, actual: Entries): Difference[] {
  const differences: Difference[] = [];
  for (const [key, entry] of expected) {
    const found = actual.get(key)?.value;
    if (found !== entry.value) differences.push({ ...toPlace(entry), key, expected: entry.value, actual: found });
  }
  for (const [key, entry] of actual)
    if (!expected.has(key)) differences.push({ ...toPlace(entry), key, expected: undefined, actual: entry.value });
  return differences;
}

export function areEqual(a: Entries, b: Entries): boolean {
  return a.size === b.size && [...a].every(([key, { value }]) => b.get(key)?.value === value);
}

/** Returns true if the entry is absent, or occurs less often than expected. */
export function isMissing({ item, expected, actual }: Difference): boolean {
  return actual === undefined || (item !== undefined && Number(actual) < Number(expected ?? 0));
}

/** Returns true if the entry occurs more often than expected. */
export function isRepeated({ item, expected, actual }: Difference): boolean {
  return item !== undefined && expected !== undefined && Number(actual ?? 0) > Number(expected);
}

export function round(value: number): number {
  return Number.isInteger(value) ? value : Number(value.toPrecision(significantDigits));
}

function toPlace({ path, item }: Place): Place {
  return item === undefined ? { path } : { path, item };
}
