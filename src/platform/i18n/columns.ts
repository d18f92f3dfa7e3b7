/** Puts texts into columns, with the width that each character has on a terminal. */
import { displayWidth } from "./width.ts";

export type Row = readonly string[];

/** Formats a table with the first column left-aligned and the others right-aligned. */
export function formatTable(rows: readonly Row[]): string[] {
  const widths = measureColumns(rows);
  return rows.map((row) =>
    row
      .map((cell, column) => (column === 0 ? padEnd(cell, widths[column]) : padStart(cell, widths[column])))
      .join("  "),
  );
}

/** Formats a table with all columns left-aligned. */
export function formatLeftTable(rows: readonly Row[]): string[] {
  const widths = measureColumns(rows);
  return rows.map((row) =>
    row
      .map((cell, column) => padEnd(cell, widths[column]))
      .join("  ")
      .trimEnd(),
  );
}

function measureColumns(rows: readonly Row[]): number[] {
  return (rows[0] ?? []).map((_, column) =>
    rows.reduce((width, row) => Math.max(width, displayWidth(row[column] ?? "")), 0),
  );
}

/** Shortens a line that would wrap. */
export function truncateLine(line: string, columns: number): string {
  let kept = "";
  let used = 0;
  for (const character of line) {
    used += displayWidth(character);
    if (used > columns) return kept;
    kept += character;
  }
  return kept;
}

/** Pads a text with spaces to a width of `columns` terminal cells. */
export function padEnd(text: string, columns = 0): string {
  return text + " ".repeat(Math.max(0, columns - displayWidth(text)));
}

function padStart(text: string, columns = 0): string {
  return " ".repeat(Math.max(0, columns - displayWidth(text))) + text;
}
