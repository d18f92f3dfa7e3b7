/** The views of the data that a bolt stores in a database or state. */
import { copyObject, isObject, mergeByName, type ResultValue } from "../../../storm/results/values.ts";
import { createClockMask, type Mask } from "./clock-mask.ts";
import { type Entries, flatten, formatValue } from "./entries.ts";
import type { RunSummary } from "./run-summary.ts";
import { findStableColumns } from "./tuple-views.ts";
import type { Variations, View } from "./view.ts";

const idColumn = /(^|_)(id|ID)$|[a-z]Id$/;

/** Returns the names of the databases and states that the component writes. */
export function listStores(reference: RunSummary, component: string): string[] {
  const { targets, fileEvents } = reference.get(component);
  const names = new Set([...targets.keys(), ...fileEvents.map(({ event }) => event.text)]);
  return [...names].filter((name) => Object.hasOwn(reference.record.stored, name));
}

/** Returns the views of a store from `listStores`, most informative first. */
export function listStoredViews(
  reference: RunSummary,
  component: string,
  name: string,
  variations: Variations,
): View[] {
  const readOwn = (run: RunSummary) => selectOwn(run, component, name);
  const mask = createClockMask(reference, variations, (run) => JSON.stringify(readOwn(run)));
  const ignored = new Set<string>();
  const masked = maskValue(readOwn(reference), mask, (path) => ignored.add(namePlace(path)));
  const readMasked = (run: RunSummary) => (ignored.size === 0 ? readOwn(run) : maskValue(readOwn(run), mask));
  const random = findRandomColumns(masked, readMasked(variations.chance));
  for (const [table, columns] of random) for (const column of columns) ignored.add(`${table}.${column}`);
  const createView = (select: (rows: ResultValue[]) => ResultValue[]): View => {
    const read = (run: RunSummary): Entries => {
      const value = readMasked(run);
      const tables = listTables(value).map(([table, rows]) => [table, select(omitColumns(rows, random.get(table)))]);
      return flatten(isObject(value) ? { ...value, ...Object.fromEntries(tables) } : value, []);
    };
    return { component, kind: "stored", name, trend: 0, ignored: [...ignored], read };
  };
  return [createView((rows) => rows), ...(listTables(masked).length > 0 ? [createView(keepLastOfEachKey)] : [])];
}

/** Leaves out the keys and tables that only other components write. */
function selectOwn(run: RunSummary, component: string, name: string): ResultValue {
  const value = run.record.stored[name] ?? {};
  const writes = (id: string, key: string) => run.get(id).targets.get(name)?.has(key) === true;
  const isOwn = (key: string) => writes(component, key) || !run.nodes.some(({ id }) => writes(id, key));
  return isObject(value) ? Object.fromEntries(Object.entries(value).filter(([key]) => isOwn(key))) : value;
}

/**
 * Masks a stored value. If masking makes keys collide, counters are summed and other values are collected in a list.
 */
function maskValue(
  value: ResultValue,
  mask: Mask,
  onMask?: (path: string[]) => void,
  path: string[] = [],
): ResultValue {
  if (Array.isArray(value)) return value.map((item) => maskValue(item, mask, onMask, path));
  if (!isObject(value)) {
    const text = mask(String(value));
    if (text === String(value)) return value;
    onMask?.(path);
    return text;
  }
  const object = copyObject({});
  for (const [key, entries] of Map.groupBy(Object.entries(value), ([key]) => mask(key))) {
    const items = entries.map(([, item]) => maskValue(item, mask, onMask, [...path, key]));
    const isMasked = entries[0]?.[0] !== key;
    if (isMasked) onMask?.(path.length === 0 ? [key] : path);
    object[key] = !isMasked || items.every(isCounter) ? (mergeByName([{ items }]).items ?? null) : items.flat();
  }
  return object;
}

function isCounter(value: ResultValue): boolean {
  return typeof value === "number" || (isObject(value) && Object.values(value).every(isCounter));
}

/** Returns a name such as `table.column`, leaving out the row in the middle of the path. */
function namePlace(path: readonly string[]): string {
  return [...path.slice(0, 1), ...path.slice(1).slice(-1)].join(".");
}

/** Returns the lists of rows, by their names. */
function listTables(value: ResultValue): [string, ResultValue[]][] {
  return Object.entries(isObject(value) ? value : {}).filter(
    (entry): entry is [string, ResultValue[]] =>
      Array.isArray(entry[1]) && entry[1].some((row) => typeof row === "object"),
  );
}

/** Returns each table's columns that vary between runs, provided that the table also has stable columns. */
function findRandomColumns(value: ResultValue, other: ResultValue): Map<string, string[]> {
  const others = new Map(listTables(other));
  const toCells = (rows: ResultValue[] = []) => rows.map((row) => Object.values(row ?? {}));
  return new Map(
    listTables(value).map(([table, rows]) => {
      const isStable = findStableColumns(toCells(rows), toCells(others.get(table)));
      const unstable = Object.entries(rows[0] ?? {}).filter((_, at) => !isStable[at] && isStable.includes(true));
      // Keep comparing numeric columns other than ids, because they may be the actual result.
      return [table, unstable.flatMap(([name, cell]) => (typeof cell !== "number" || idColumn.test(name) ? name : []))];
    }),
  );
}

function omitColumns(rows: ResultValue[], columns: readonly string[] = []): ResultValue[] {
  if (columns.length === 0) return rows;
  return rows.map((row) => Object.entries(row ?? {}).flatMap(([name, cell]) => (columns.includes(name) ? [] : [cell])));
}

/** Keeps the last row per key, for tables that append running totals. The key is the row without its last number. */
function keepLastOfEachKey(rows: ResultValue[]): ResultValue[] {
  const toKey = (row: ResultValue) => {
    const cells = Object.values(row ?? {});
    const totalAt = cells.findLastIndex((cell) => typeof cell === "number");
    return formatValue(cells.filter((_, at) => at !== totalAt));
  };
  return [...new Map(rows.map((row) => [toKey(row), row])).values()];
}
