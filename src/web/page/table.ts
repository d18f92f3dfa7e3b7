/** Draws a table that can be sorted by a column. */

import { findLatencyMs, formatLatency, latencyFields } from "../../storm/client/ui-snapshot.ts";
import type { MessageKey, Translate } from "./messages.ts";
import { h, memo, mount, useGrowing, useState, type View } from "./view.ts";
import { count } from "./widgets.ts";

export interface Column<T> {
  readonly title: string;
  readonly cell: (row: T) => View;
  /** True means that the column is right-aligned. */
  readonly isNumber?: boolean;
  /** The sort key. If set, the column's title is a sort button. */
  readonly sortBy?: (row: T) => string | number;
}

/** Creates numeric columns. Each field name is also the message key of its title. */
export function createNumberColumns(t: Translate, fields: readonly MessageKey[], isSorted = false): Column<object>[] {
  return fields.map((field) => {
    const getNumber = (row: object) => (row as Readonly<Record<string, number | string | undefined>>)[field];
    const latencyField = latencyFields.find((each) => each === field);
    const renderCell = (row: object) => {
      if (latencyField !== undefined) return formatLatency(findLatencyMs(row, latencyField));
      const value = getNumber(row) ?? "";
      return typeof value === "number" ? count(value) : value;
    };
    const sortBy = (row: object) => Number(getNumber(row) ?? 0);
    return { title: t(field), cell: renderCell, isNumber: true, ...(isSorted ? { sortBy } : {}) };
  });
}

interface TableProps<T> {
  readonly caption: string;
  /** Keep this array's identity stable, so that unchanged rows are not re-rendered. */
  readonly columns: readonly Column<T>[];
  readonly rows: readonly T[];
  readonly getKey: (row: T) => string;
}

interface SortOrder {
  readonly column: number;
  readonly isDown: boolean;
}

export function renderTable<T>(
  caption: string,
  columns: readonly Column<T>[],
  rows: readonly T[],
  getKey: (row: T) => string,
): View {
  return mount<TableProps<T>>(TableView, { caption, columns, rows, getKey });
}

/** Natural sort order: node2 comes before node10. */
export const inOrder = new Intl.Collator("en", { numeric: true }).compare;

function TableView<T>({ caption, columns, rows, getKey }: TableProps<T>): View {
  const [order, setOrder] = useState<SortOrder | null>(null);
  const drawn = useGrowing(rows.length);
  const ordered = sortRows(rows, columns, order);
  return h(
    "div",
    { class: "table", tabindex: 0, role: "region", "aria-label": caption },
    h(
      "table",
      null,
      h("caption", null, caption),
      h(
        "thead",
        null,
        h("tr", null, ...columns.map((each, column) => renderColumnTitle(each, column, order, setOrder))),
      ),
      h(
        "tbody",
        null,
        ordered.slice(0, drawn).map((row) => mount(tableRow, { columns: columns as never, row }, getKey(row))),
      ),
    ),
  );
}

/** The keys are the values of `aria-sort`. */
const orderMarks = { none: "", descending: " ▼", ascending: " ▲" } as const;

function renderColumnTitle<T>(
  { title: text, isNumber, sortBy }: Column<T>,
  column: number,
  order: SortOrder | null,
  setOrder: (order: SortOrder) => void,
): View {
  const attributes = { scope: "col", class: isNumber === true ? "number" : "" };
  if (sortBy === undefined) return h("th", attributes, text);
  const isDown = order?.column === column ? order.isDown : null;
  // For numbers, people usually want the largest first.
  const onClick = (): void => setOrder({ column, isDown: isDown === null ? isNumber === true : !isDown });
  const sort = describeOrder(isDown);
  const mark = orderMarks[sort];
  return h(
    "th",
    { ...attributes, "aria-sort": sort },
    h("button", { type: "button", class: "sort", onClick }, text, h("span", { "aria-hidden": "true" }, mark)),
  );
}

function describeOrder(isDown: boolean | null): keyof typeof orderMarks {
  if (isDown === null) return "none";
  return isDown ? "descending" : "ascending";
}

function sortRows<T>(rows: readonly T[], columns: readonly Column<T>[], order: SortOrder | null): readonly T[] {
  const sortBy = order === null ? undefined : columns[order.column]?.sortBy;
  if (order === null || sortBy === undefined) return rows;
  const sign = order.isDown ? -1 : 1;
  return [...rows].sort((a, b) => sign * compare(sortBy(a), sortBy(b)));
}

function compare(a: string | number, b: string | number): number {
  return typeof a === "number" && typeof b === "number" ? a - b : inOrder(`${a}`, `${b}`);
}

const tableRow = memo(
  ({ columns, row }: { readonly columns: readonly Column<unknown>[]; readonly row: unknown }) =>
    h("tr", null, ...columns.map((each) => h("td", { class: each.isNumber === true ? "number" : "" }, each.cell(row)))),
  ["row"],
);
