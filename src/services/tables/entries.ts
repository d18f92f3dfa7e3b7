/** Makes tables for charts from the keys and values of Redis and of states. This code is pure. */
import type { ChartInput, StoredColumn, StoredTable, StoredTables } from "./table.ts";
import { parseTime, splitAtTime } from "./times.ts";

export type Entry = readonly [key: string, value: string];

const valueColumn: StoredColumn = { name: "", type: "text", isKey: false, isGenerated: false };
/** `[txid, value]` or `[txid, value, previous]`. Source: the JSON serializers of Trident in Storm 2.8. */
const tridentValue = /^\[\d+,(-?[\d.E-]+)(?:,(?:null|-?[\d.E-]+))?\]$/;

/** `split` returns the parts of a key. Each becomes a column, if all keys have as many. */
export function tabulateEntries(
  entries: readonly Entry[],
  split: (key: string) => string[],
): Pick<ChartInput, "columns" | "rows"> {
  const parts = entries.map(([key]) => split(key));
  const isEven = parts.every(({ length }) => length === parts[0]?.length);
  const keys = isEven ? parts : parts.map((own) => [own.join(" ")]);
  return {
    columns: [...(keys[0] ?? []).map(() => ({ ...valueColumn, isKey: true })), valueColumn],
    rows: entries.map(([, value], at) => [...(keys[at] ?? []), value]),
  };
}

/** The key of a state is JSON: one value, or a list of them. */
export function splitStateKey(key: string): string[] {
  try {
    return [JSON.parse(key) as unknown].flat().map((part) => (typeof part === "string" ? part : JSON.stringify(part)));
  } catch {
    // It was cut, or another program has written it.
    return [key];
  }
}

/**
 * Returns a table for each collection, and one for all single values whose keys are alike up to the first colon.
 * `isTrident`: a value may have its transaction around it.
 */
export function groupRedisKeys({ tables, isTruncated }: StoredTables, isTrident: boolean): ChartInput[] {
  const isSingle = ({ type }: StoredTable) => type === "string" || type === "hyperloglog";
  const getPrefix = ({ name }: StoredTable) => (parseTime(name) === null ? (/^\D[^:]*:/.exec(name)?.[0] ?? "") : "");
  const getTitle = (table: StoredTable, name: string) =>
    `${name} (Redis${table.database === "0" ? "" : ` ${table.database}`})`;
  const toEntry = ([key, text]: readonly (string | null | undefined)[]): Entry => [
    key ?? "",
    (isTrident ? text?.replace(tridentValue, "$1") : text) ?? "",
  ];
  const groups = Map.groupBy(tables, (table) => (isSingle(table) ? getTitle(table, `${getPrefix(table)}*`) : table));
  return [...groups].map(([group, own]): ChartInput => {
    if (typeof group === "string") {
      const entries = own.map((each) => toEntry([each.name.slice(getPrefix(each).length), each.rows[0]?.[0]]));
      const isCut = isTruncated || own.some((each) => each.isTruncated);
      return { name: group, isTruncated: isCut, ...tabulateEntries(entries, splitAtTime) };
    }
    const table = { ...group, name: getTitle(group, group.name) };
    return group.columns.length === 1 ? table : { ...table, ...tabulateEntries(group.rows.map(toEntry), splitAtTime) };
  });
}
