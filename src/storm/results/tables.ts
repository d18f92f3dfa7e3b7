/** Chooses how to display a published value, based only on its type. */
import { findMax } from "../../platform/base/index.ts";
import type { UiResultTable } from "../client/index.ts";
import { formatNumber } from "./numbers.ts";
import { isObject, type PublishedValues, type ResultValue, toNumberEntries } from "./values.ts";

type NumberFormat = (value: number) => string;

const columnsMax = 8;

/**
 * A map of numbers gets bars, its largest entries first. Lists of records and other maps become tables.
 * All else is one line.
 */
export function tabulate(
  { values, omitted }: PublishedValues,
  rowsMax: number,
  format: NumberFormat = formatNumber,
): UiResultTable[] {
  return Object.entries(values).map(([name, value]) => {
    const isCut = Object.hasOwn(omitted, name);
    const omission = (isCut ? omitted[name] : undefined) ?? { entries: 0, sum: 0 };
    const empty = { name, isCut, text: null, total: null, size: 0, head: [], rows: [] };
    const numbers = toNumberEntries(value);
    if (numbers !== null) {
      const total = numbers.reduce((sum, [, number]) => sum + number, omission.sum);
      const top = numbers.sort((a, b) => b[1] - a[1]).slice(0, rowsMax);
      return {
        ...empty,
        total: format(total),
        size: numbers.length + omission.entries,
        rows: toRows(top, format),
        valueAt: 1,
      };
    }
    const table = toTable(value, rowsMax, format);
    if (table !== null) return { ...empty, ...table, size: table.size + omission.entries };
    return { ...empty, text: typeof value === "number" ? format(value) : JSON.stringify(value) };
  });
}

function toTable(
  value: ResultValue,
  rowsMax: number,
  format: NumberFormat,
): Pick<UiResultTable, "size" | "head" | "rows"> | null {
  if (isObject(value)) {
    const keys = Object.keys(value);
    const entries = keys.slice(0, rowsMax).map((key) => [key, value[key]]);
    return { size: keys.length, head: [], rows: toRows(entries, format) };
  }
  if (!Array.isArray(value) || value.length === 0) return null;
  const shown = value.slice(0, rowsMax);
  const isList = (item: ResultValue) => Array.isArray(item);
  if (shown.every(isList)) {
    const width = findMax(shown.map(({ length }) => length));
    const rows = toRows(
      shown.map((row) => Array.from({ length: width }, (_, column) => row[column])),
      format,
    );
    return width === 0 || width > columnsMax ? null : { size: value.length, head: [], rows };
  }
  if (!shown.every(isObject)) return null;
  const head = [...new Set(shown.flatMap((record) => Object.keys(record)))];
  const rows = toRows(
    shown.map((record) => head.map((key) => (Object.hasOwn(record, key) ? record[key] : undefined))),
    format,
  );
  return head.length === 0 || head.length > columnsMax ? null : { size: value.length, head, rows };
}

/** Rows get bars if the last column is the only numeric one and has no negative values. */
function toRows(rows: readonly (readonly (ResultValue | undefined)[])[], format: NumberFormat): UiResultTable["rows"] {
  const lengths = rows.map((row) =>
    row.findIndex((cell) => typeof cell === "number") === row.length - 1 ? row.at(-1) : -1,
  );
  const hasBars = lengths.every((length) => typeof length === "number" && length >= 0);
  const longest = hasBars ? findMax(lengths as number[]) : 0;
  return rows.map((row, index) => ({
    cells: row.map((cell) => formatCell(cell, format)),
    share: longest > 0 ? (lengths[index] as number) / longest : null,
  }));
}

function formatCell(value: ResultValue | undefined, format: NumberFormat): string {
  if (typeof value === "number") return format(value);
  return typeof value === "string" ? value : (JSON.stringify(value) ?? "");
}
