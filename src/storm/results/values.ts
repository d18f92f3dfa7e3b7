/** Merges published values, and truncates them to a size that can be sent. This code is pure. */
import type { TaskProgress } from "../client/ui-snapshot.ts";

/** A value that JSON can hold; maps have become objects. */
export type ResultValue = null | boolean | number | string | ResultValue[] | { [key: string]: ResultValue };

export type ResultObject = { [key: string]: ResultValue };

/** Published values by their name, with one value for each task. */
export type ValuesByTask = Readonly<Record<string, readonly ResultValue[]>>;

/** For each truncated value, by name: the number of omitted entries, counted once per task, and their numeric sum. */
export type Omissions = Readonly<Record<string, { readonly entries: number; readonly sum: number }>>;

type ComponentTask = TaskProgress & { readonly componentId: string };

export interface PublishedValues {
  /** The merged value of each published name. */
  readonly values: Readonly<Record<string, ResultValue>>;
  readonly omitted: Omissions;
  /** Includes only the tasks that report progress. */
  readonly progress?: readonly (ComponentTask & { readonly late: number })[];
}

/** The results that a worker has collected from its tasks. */
export interface SavedReport {
  readonly results: ValuesByTask;
  readonly omitted?: Omissions;
  readonly tasks?: readonly (ComponentTask & { readonly counters?: Readonly<Record<string, number>> })[];
}

/** The approximate limit on the JSON length of one worker's values. */
const charactersMax = 256 * 1024;

/** Returns a copy that JSON can hold. */
export function toResultValue(value: unknown): ResultValue {
  if (value instanceof Map) {
    const object = copyObject({});
    for (const [key, item] of value) object[key] = toResultValue(item);
    return object;
  }
  if (Array.isArray(value)) return value.map(toResultValue);
  if (value instanceof Set) return Array.from(value, toResultValue);
  if (value instanceof Date) return value.toJSON();
  if (typeof value === "bigint") return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
  if (typeof value === "number") return Number.isFinite(value) ? value : String(value);
  if (typeof value === "string" || typeof value === "boolean") return value;
  // A value that JSON cannot hold becomes null, as JSON.stringify does in lists.
  if (typeof value !== "object" || value === null) return null;
  const object = copyObject({});
  for (const [key, item] of Object.entries(value)) object[key] = toResultValue(item);
  return object;
}

/** Returns one value for each name. */
export function mergeByName(sources: readonly ValuesByTask[]): ResultObject {
  const merged = copyObject({});
  const copies = new Set<ResultObject>();
  for (const source of sources)
    for (const [name, values] of Object.entries(source))
      for (const value of values) mergeInto(merged, name, value, copies);
  return merged;
}

export function mergeOmissions(sources: readonly { readonly omitted?: Omissions }[]): Omissions {
  const merged = copyObject({});
  for (const { omitted = {} } of sources)
    for (const [name, own] of Object.entries(omitted)) mergeInto(merged, name, own, new Set());
  return { ...merged } as Omissions;
}

export function mergeSaved(reports: readonly SavedReport[]): PublishedValues {
  const progress = reports
    .flatMap(({ tasks = [] }) => tasks)
    .filter(({ watermarks, recordsByStream }) => watermarks ?? recordsByStream)
    .map(({ componentId, watermarks, recordsByStream, counters }) => ({
      componentId,
      watermarks,
      recordsByStream,
      late: counters?.["late-tuples"] ?? 0,
    }));
  const values = mergeByName(reports.map(({ results }) => results));
  return { values, omitted: mergeOmissions(reports), ...(progress.length > 0 && { progress }) };
}

export function countOmittedEntries(omitted: Omissions): number {
  return Object.values(omitted).reduce((sum, { entries }) => sum + entries, 0);
}

/** Truncates large values to share the space that small values leave. A map of numbers keeps its largest entries. */
export function limitValues({ values, omitted: earlier, ...rest }: PublishedValues): PublishedValues {
  const sized = Object.entries(values).map(([name, value]) => ({ name, value, size: measure(value) }));
  const kept = copyObject(values);
  const omissions = [{ omitted: earlier }];
  let left = charactersMax;
  for (const [index, { name, value, size }] of sized.sort((a, b) => a.size - b.size).entries()) {
    const room = Math.floor(left / (sized.length - index));
    left -= Math.min(size, room);
    if (size <= room) continue;
    const part = cut(value, room);
    kept[name] = part;
    const omission = { entries: countEntries(value) - countEntries(part), sum: sumEntries(value) - sumEntries(part) };
    omissions.push({ omitted: { [name]: omission } });
  }
  return { ...rest, values: kept, omitted: mergeOmissions(omissions) };
}

/** Returns null if the value is not a map of numbers. */
export function toNumberEntries(value: ResultValue): Array<[string, number]> | null {
  if (!isObject(value)) return null;
  const entries: Array<[string, number]> = [];
  // For an object with many keys, `Object.keys` is several times faster than `Object.entries`.
  for (const key of Object.keys(value)) {
    const item = value[key];
    if (typeof item !== "number") return null;
    entries.push([key, item]);
  }
  return entries;
}

/** The copy has no prototype, so words such as "constructor" and "__proto__" are ordinary keys. */
export function copyObject(object: ResultObject): ResultObject {
  const copy = Object.create(null) as ResultObject;
  for (const key of Object.keys(object)) copy[key] = object[key] as ResultValue;
  return copy;
}

export function isObject(value: ResultValue): value is ResultObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** `copies` holds the objects that this merge has created. They are changed in place, so each is copied only once. */
function mergeInto(object: ResultObject, key: string, value: ResultValue, copies: Set<ResultObject>): void {
  object[key] = Object.hasOwn(object, key) ? mergeValues(object[key] as ResultValue, value, copies) : value;
}

/** Includes the numbers that `toResultValue` spells out, so that one task's NaN spoils the total. */
function isNumber(value: ResultValue): boolean {
  return typeof value === "number" || value === "NaN" || value === "Infinity" || value === "-Infinity";
}

/** Adds numbers, joins lists, and merges objects key by key. For everything else the later value wins. */
function mergeValues(a: ResultValue, b: ResultValue, copies: Set<ResultObject>): ResultValue {
  if (isNumber(a) && isNumber(b)) return toResultValue(Number(a) + Number(b));
  if (Array.isArray(a) && Array.isArray(b)) return [...a, ...b];
  if (!isObject(a) || !isObject(b)) return b;
  const merged = copies.has(a) ? a : copyObject(a);
  copies.add(merged);
  for (const key of Object.keys(b)) mergeInto(merged, key, b[key] as ResultValue, copies);
  return merged;
}

function cut(value: ResultValue, room: number): ResultValue {
  if (typeof value === "string") return value.slice(0, Math.max(0, room));
  if (typeof value !== "object" || value === null) return value;
  const entries = toNumberEntries(value)?.sort((a, b) => b[1] - a[1]) ?? Object.entries(value);
  const kept: Array<[string, ResultValue]> = [];
  let left = room;
  for (const [key, item] of entries) {
    // A key has two quotes, a colon and a comma.
    left -= key.length + 4;
    const size = measure(item);
    if (size > left && left > 0 && kept.length === 0) kept.push([key, cut(item, left)]);
    if (size > left) break;
    kept.push([key, item]);
    left -= size;
  }
  return Array.isArray(value) ? kept.map(([, item]) => item) : Object.fromEntries(kept);
}

function countEntries(value: ResultValue): number {
  return typeof value === "object" && value !== null ? Object.keys(value).length : 0;
}

function sumEntries(value: ResultValue): number {
  return (toNumberEntries(value) ?? []).reduce((sum, [, number]) => sum + number, 0);
}

function measure(value: ResultValue): number {
  return JSON.stringify(value).length;
}
