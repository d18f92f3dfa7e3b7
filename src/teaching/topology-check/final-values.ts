/** Reduces a stream of running totals to the final values for each key. This code is pure. */
import type { ResultValue } from "../../storm/results/values.ts";
import type { Values } from "./analysis/entries.ts";

/**
 * The tolerance for rounding errors. Sums in `float`, `double` and `BigDecimal` differ by about a millionth. The lower
 * bound covers amounts that cancel each other out, and the upper bound keeps an error of one cent visible.
 */
const tolerance = { relative: 1e-6, min: 1e-4, max: 4e-3 } as const;

/**
 * Returns the last tuple for each key, which is the tuple's first `keyLength` fields. The types of the fields do not
 * matter: a numeric key becomes text, and a value such as "12.50" becomes a number.
 */
export function findFinalTuples(tuples: readonly Values[], keyLength: number): Map<string, Values> {
  return new Map(
    tuples.map((tuple) => {
      const key = tuple.slice(0, keyLength).map((field) => (typeof field === "number" ? String(field) : field));
      return [JSON.stringify(key), [...key, ...tuple.slice(keyLength).map(parseNumber)]];
    }),
  );
}

/** Returns `tuple` with the numbers of `expected` wherever the two differ only by a rounding error. */
export function removeRoundingErrors(tuple: Values, expected: Values = []): Values {
  return tuple.map((value, column) => {
    const right = expected[column];
    if (typeof value !== "number" || typeof right !== "number") return value;
    const allowed = Math.min(tolerance.max, Math.max(tolerance.min, tolerance.relative * Math.abs(right)));
    return Math.abs(value - right) < allowed ? right : value;
  });
}

function parseNumber(value: ResultValue): ResultValue {
  // A longer text of digits would lose precision as a number.
  return typeof value === "string" && /^-?\d{1,15}(\.\d+)?$/.test(value) ? Number(value) : value;
}
