/**
 * Redacts secrets in stored tables, because a course project's database often holds user accounts next to its results.
 */
import { hiddenText, isPasswordName, isSecretName, redactSecrets } from "../../../platform/base/index.ts";
import { parseNumber, type ResultTable } from "../../../services/tables/index.ts";

/**
 * Redacts secrets in a table. A cell is hidden if its column name or its key suggests a secret. A cell's key consists
 * of the cells to its left, plus the table name for the last cell. Secrets inside text such as JSON are hidden too.
 *
 * A charted number is hidden by key only if the key means "password", so that a word count still shows the counts of
 * "secret" and "pass". Call this before charting, because the length of a bar would reveal a hidden number.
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
