/** Hides secrets in the tables of all stores: a course's database often has its users beside its results. */
import { hiddenText, isPasswordName, isSecretName, redactSecrets } from "../../../platform/base/index.ts";
import { parseNumber, type ResultTable } from "../../../services/tables/index.ts";

/**
 * Hides a cell if its column or its key names a secret, and secrets within a text such as JSON. A cell's keys are the
 * cells before it; for the last cell, also the table's name. A chart's number is hidden by its key only if
 * that names a password, so a word count keeps "secret" and "pass".
 * Call it before drawing, since a bar would reveal a number.
 */
export function hideSecrets({ total, ...table }: ResultTable): ResultTable {
  const { name, head, order } = table;
  const isSecretColumn = head.map(isSecretName);
  const rows = table.rows.map((row) => {
    // A sentence in a column is no key.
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
  // Hidden keys look alike, and their points would join into one curve.
  const hasHiddenKey =
    order.kind === "timeline" && rows.some((row) => order.keysAt.some((at) => row[at]?.includes(hiddenText)));
  return {
    ...table,
    rows,
    order: hasHiddenKey ? { kind: "newest" } : order,
    ...(total !== undefined && !hasHiddenValue && { total }),
  };
}
