/** Renders a view at a given size: the top lines, the rows around the selection, and the bottom lines. */
import { findMax } from "../../platform/base/index.ts";
import { displayWidth, wrapText } from "../../platform/i18n/index.ts";
import { fit, type Line, type Span, span, toPlainText } from "../cells.ts";
import type { Column, Row, View } from "./view.ts";

/** The maximum number of lines for a wrapped row. */
const rowLinesMax = 6;
const wideMin = 6;
const roomyGap = 2;
const steadyStep = 12;

interface Layout {
  readonly widths: readonly number[];
  /** The space between columns. */
  readonly gap: string;
}

export interface TableSelection {
  /** The index of the selected row. */
  readonly chosen: number;
  /** The index of the sort column, if any. */
  readonly sortedBy?: number | undefined;
}

export function renderView(view: View, { chosen, sortedBy }: TableSelection, width: number, height: number): Line[] {
  const isHeaded = view.columns.some(({ title }) => title !== "");
  const { top = [], pinned = [], bottom = [], empty = "" } = view;
  const bodyHeight = Math.max(1, height - top.length - (isHeaded ? 1 : 0) - pinned.length);
  // The bottom lines get the space that the rows do not need, and at least half of the body.
  const left = Math.max(bodyHeight - view.rows.length, Math.floor(bodyHeight / 2));
  const below = bottom.length > 0 ? Math.min(bottom.length + 1, left) : 0;
  const layout = computeLayout(view, width, sortedBy);
  const header: Line = view.columns.map(({ title, align }, index) => {
    const mark = sortedBy === index ? "↓" : "";
    return span(`${index === 0 ? "  " : layout.gap}${fit(title + mark, layout.widths[index] ?? 0, align)}`, "heading");
  });
  const above = pinned.map(({ cells }) => renderRow(cells, null, view.columns, layout, "other"));
  const rows = renderRows(view, chosen, layout, Math.max(1, bodyHeight - below));
  const table =
    view.rows.length === 0
      ? wrapText(empty, width, { first: "  " }).map((text) => [span(text)])
      : [...(isHeaded ? [header] : []), ...above, ...rows];
  return [...top, ...table, ...(below > 0 ? [[], ...bottom.slice(0, below - 1)] : [])];
}

/** Returns the width at which nothing is cut off. */
export function computeNaturalWidth(view: View): number {
  const { top = [], bottom = [] } = view;
  const table = computeColumnWidths(view, undefined).reduce((sum, each) => sum + each + roomyGap, 2);
  return findMax(
    [...top, ...bottom].map((line) => displayWidth(toPlainText(line))),
    table,
  );
}

/** Renders as many rows as fit, always including the whole selected row. */
function renderRows({ rows, columns }: View, chosen: number, layout: Layout, bodyHeight: number): Line[] {
  const render = (index: number): Line[] => {
    const row = rows[index];
    if (row === undefined) return [];
    if (index === chosen || row.isWrapped === true)
      return renderWrappedRow(row, index, index === chosen, columns, layout);
    return [renderRow(row.cells, index, columns, layout, "other")];
  };
  const selectedLines = render(chosen).slice(0, bodyHeight);
  const others = Math.min(rows.length * rowLinesMax, bodyHeight - selectedLines.length);
  const renderRange = (from: number, to: number) =>
    Array.from({ length: to - from }, (_, index) => render(from + index)).flat();
  const above = renderRange(Math.max(0, chosen - others), chosen);
  const below = renderRange(chosen + 1, Math.min(rows.length, chosen + 1 + others));
  const aboveCount = Math.min(above.length, Math.max(Math.floor(others / 2), others - below.length));
  return [...above.slice(above.length - aboveCount), ...selectedLines, ...below.slice(0, others - aboveCount)];
}

/** Text that does not fit into its column continues in the next line. */
function renderWrappedRow(
  row: Row,
  index: number,
  isChosen: boolean,
  columns: readonly Column[],
  layout: Layout,
): Line[] {
  const parts = row.cells.map(({ text }, column) => {
    const width = layout.widths[column] ?? 0;
    return displayWidth(text) <= width || columns[column]?.isWide !== true ? [text] : wrapText(text, width);
  });
  const count = Math.min(rowLinesMax, findMax(parts.map((lines) => lines.length)));
  return Array.from({ length: count }, (_, part) => {
    const isCut = part === count - 1;
    const cells = row.cells.map(({ style }, column) => {
      const lines = parts[column] ?? [];
      return span((isCut ? lines.slice(part).join(" ") : lines[part]) ?? "", style);
    });
    const chosenKind = part === 0 ? "chosen" : "continued";
    return renderRow(cells, index, columns, layout, isChosen ? chosenKind : "other");
  });
}

function renderRow(
  cells: readonly Span[],
  row: number | null,
  columns: readonly Column[],
  { widths, gap }: Layout,
  kind: "chosen" | "continued" | "other",
): Line {
  return cells.map(({ text, style }, index) => {
    const marker = kind === "chosen" ? "▸ " : "  ";
    const lead = index > 0 ? gap : marker;
    const own = lead + fit(text, widths[index] ?? 0, columns[index]?.align);
    const shown = { text: own, style: kind === "other" ? style : "selected" } as const;
    return row === null ? shown : { ...shown, press: `row ${row}` };
  });
}

/**
 * Columns are as wide as their content. The wide column takes the remaining width, or becomes narrower.
 * The gap between columns grows if there is room.
 */
function computeLayout(view: View, width: number, sortedBy: number | undefined): Layout {
  const own = computeColumnWidths(view, sortedBy);
  const wide = view.columns.findIndex(({ isWide }) => isWide === true);
  const getRemainingWidth = (gap: number) =>
    width - 2 - own.reduce((sum, each, index) => (index === wide ? sum : sum + each), (own.length - 1) * gap);
  const gap = getRemainingWidth(roomyGap) >= (own[wide] ?? 0) ? roomyGap : 1;
  // Round the wide column's width up, so that the next columns do not shift with every change of its content.
  const steady = Math.ceil((own[wide] ?? 0) / steadyStep) * steadyStep;
  const most = wide === own.length - 1 ? Number.POSITIVE_INFINITY : steady;
  const widths = own.map((each, index) =>
    index === wide ? Math.min(most, Math.max(wideMin, getRemainingWidth(gap))) : each,
  );
  return { widths, gap: " ".repeat(gap) };
}

function computeColumnWidths(
  { columns, rows, pinned = [] }: Pick<View, "columns" | "rows" | "pinned">,
  sortedBy: number | undefined,
): number[] {
  return columns.map(({ title }, index) =>
    [...pinned, ...rows].reduce(
      (max, { cells }) => Math.max(max, displayWidth(cells[index]?.text ?? "")),
      displayWidth(title) + (sortedBy === index ? 1 : 0),
    ),
  );
}
