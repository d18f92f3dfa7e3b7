/** Converts between the shapes of a result: a map, pairs, and rows with or without column names. This code is pure. */
import { isObject, type ResultObject, type ResultValue } from "../../storm/results/values.ts";

type Row = ResultValue[] | ResultObject;

/**
 * Returns the values of `actual` in the shape of `expected`. It returns `actual` itself if a conversion would drop
 * something, as when two rows have the same key.
 */
export function convertShape(actual: ResultValue, expected: ResultValue): ResultValue {
  if (!isRow(actual) || !isRow(expected)) return actual;
  if (Object.keys(actual).length === 0) return Array.isArray(expected) ? [] : {};
  const [sample] = Object.values(expected);
  if (sample === undefined) return actual;
  if (!Array.isArray(expected)) {
    const sharesKeys = isObject(actual) && Object.keys(actual).some((key) => Object.hasOwn(expected, key));
    return sharesKeys ? actual : (toMap(actual, expected, sample) ?? actual);
  }
  if (!isRow(sample) || !expected.every(isObject(sample) ? isObject : Array.isArray)) return actual;
  if (Array.isArray(actual)) return actual.map((row) => (isRow(row) ? convertRow(row, sample) : row));
  const columns = Object.values(sample);
  const fits = (rows: ResultValue[][]) =>
    rows.length === expected.length && rows.every(({ length }) => length === columns.length);
  const paths = listPaths(actual);
  const rows = fits(paths) ? paths : listRecords(actual);
  // The keys of a map are texts, even if they were numbers.
  const restore = (cell: ResultValue, at: number) =>
    typeof columns[at] === "number" && String(Number(cell)) === cell ? Number(cell) : cell;
  return rows.map((row) => convertRow(row.map(restore), sample));
}

function toMap(actual: Row, expected: ResultObject, sample: ResultValue): ResultObject | null {
  const rows = Array.isArray(actual) ? actual : listPaths(actual, !isRow(sample));
  const keys = new Map(Object.keys(expected).map((key) => [joinKey([key]), key]));
  const entries = new Map<string, ResultValue>();
  for (const row of rows) {
    if (!isRow(row)) return null;
    const { key, value } = splitRow(Object.values(row), sample);
    // Columns with names have no order, so a key of two columns may be reversed.
    const known = keys.get(joinKey(key)) ?? (isObject(row) ? keys.get(joinKey(key.toReversed())) : undefined);
    entries.set(known ?? joinKey(key), value);
  }
  return entries.size === rows.length ? Object.fromEntries(entries) : null;
}

/** Splits a row into its key, and a value like `sample`. */
function splitRow(cells: ResultValue[], sample: ResultValue): { key: ResultValue[]; value: ResultValue } {
  const last = cells.at(-1) ?? null;
  if (!isRow(sample)) {
    const at = cells.findLastIndex((cell) => typeof cell === typeof sample);
    return { key: cells.toSpliced(at, 1), value: cells.at(at) ?? null };
  }
  if (isRow(last)) return { key: cells.slice(0, -1), value: last };
  const keyLength = Math.max(1, cells.length - Object.keys(sample).length);
  return { key: cells.slice(0, keyLength), value: convertRow(cells.slice(keyLength), sample) };
}

/** Adds the column names of `sample` to a row without any, or removes them if `sample` has none. */
function convertRow(row: Row, sample: Row): Row {
  if (Array.isArray(sample)) return Object.values(row);
  const names = Object.keys(sample);
  if (!Array.isArray(row) || row.length !== names.length) return row;
  return Object.fromEntries(names.map((name, at) => [name, row[at] ?? null]));
}

/** Returns rows of a key's fields and its value. If `isDeep`, the keys of nested maps are fields too. */
function listPaths(map: ResultObject, isDeep = true): ResultValue[][] {
  return Object.entries(map).flatMap(([key, value]) => {
    const rests = isDeep && isObject(value) ? listPaths(value) : [[value]];
    return rests.map((rest) => [...parseKey(key), ...rest]);
  });
}

/** Returns a row for each key of a map whose values are the other columns. */
function listRecords(map: ResultObject): ResultValue[][] {
  return Object.entries(map).map(([key, value]) => [
    ...parseKey(key),
    ...(isRow(value) ? Object.values(value) : [value]),
  ]);
}

function joinKey(fields: readonly ResultValue[]): string {
  const all = fields.flatMap((field) => (typeof field === "string" ? parseKey(field) : field));
  return all.map((field) => (typeof field === "string" ? field : JSON.stringify(field))).join(" ");
}

/** Trident writes a key of several fields as a JSON list. */
function parseKey(key: string): ResultValue[] {
  try {
    return key.startsWith("[") ? JSON.parse(key) : [key];
  } catch {
    return [key];
  }
}

function isRow(value: ResultValue): value is Row {
  return typeof value === "object" && value !== null;
}
