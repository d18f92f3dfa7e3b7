/**
 * Redacts secrets in stored tables, because a course project's database often holds user accounts next to its results.
 */
import { hiddenText, isPasswordName, isSecretName, redactSecrets } from "../../../platform/base/index.ts";
import { parseNumber, type ResultTable } from "../../../services/tables/index.ts";

/**
 * Redacts a cell if its column name or key looks like a secret's, and redacts secrets inside text such as JSON. A
 * cell's keys are the preceding cells, plus the table name for the last cell. A charted number is redacted by key only
 * if the key means a password, so that a word count keeps "secret" and "pass". Call this before charting, because a bar
 * would reveal the number.
 */
export function hideSecrets({ total, ...table }: ResultTable): ResultTable {
  const { name, head, order } = table;
  const isSecretColumn = head.map(isSecretName);
  const rows = table.rows.map((row) => {
    // A cell that contains whitespace is free text, not a key.
    const keys = row.map((cell) => (head.length > 0 && /\s/.test(cell ?? "") ? "" : cell));
    return row.map((cell, at) => {
      if (cell === null) return null;
      const key = [...keys.slice(0, at), at === row.length - 1 ? name : ""].join(" ");
      const isNumber = parseNumber(cell) !== null;
      if (isSecretColumn[at] || (isNumber && "valueAt" in order ? isPasswordName(key) : isSecretName(key)))
        return hiddenText;
      return isNumber ? cell : redactSecrets(cell);
    });
  });
  const hasHiddenValue = "valueAt" in order && rows.some((row) => row[order.valueAt] === hiddenText);
  // Redacted keys are identical, so their points would merge into one curve.
  const hasHiddenKey =
    order.kind === "timeline" && rows.some((row) => order.keysAt.some((at) => row[at]?.includes(hiddenText)));
  return {
    ...table,
    rows,
    order: hasHiddenKey ? { kind: "newest" } : order,
    ...(total !== undefined && !hasHiddenValue && { total }),
  };
}
