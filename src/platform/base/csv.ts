/** Writes and reads comma-separated values. Source: RFC 4180. */

export function formatCsv(rows: readonly (readonly (string | number)[])[]): string {
  return rows.map((row) => `${row.map(formatCell).join(",")}\r\n`).join("");
}

/**
 * Parses rows of cells. The separator is the most frequent of comma, tab and semicolon, as spreadsheets use all three.
 */
export function parseCsv(text: string): string[][] {
  const unquoted = text.replaceAll(/"[^"]*"/g, "");
  const [separator] = ["\t", ";", ","].sort((a, b) => unquoted.split(b).length - unquoted.split(a).length);
  const cell = new RegExp(`(?:"((?:[^"]|"")*)"|([^${separator}\r\n]*))(${separator}|\r?\n|\r)`, "g");
  const rows: string[][] = [[]];
  for (const [, quoted, plain = "", end] of (/[\r\n]$/.test(text) ? text : `${text}\n`).matchAll(cell)) {
    rows.at(-1)?.push(quoted?.replaceAll('""', '"') ?? plain);
    if (end !== separator) rows.push([]);
  }
  return rows.slice(0, -1);
}

/** Formats a cell, escaping text that a spreadsheet would execute as a formula. */
function formatCell(value: string | number): string {
  const text = String(value);
  const safe = typeof value === "string" && /^[=+\-@\t]/.test(text) ? `'${text}` : text;
  return /[",\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
