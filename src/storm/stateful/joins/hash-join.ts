/**
 * Joins the tuples of one window. Source of the rules: JoinBolt of Storm 2.8, and SQL for a left join with a null key.
 */
import { type MapKey, type Tuple, toMapKey } from "../../topology/index.ts";
import { type FieldSelector, readField } from "./field-selector.ts";

export interface JoinInput {
  /** The id of a component or of a stream. */
  readonly name: string;
  readonly key: FieldSelector;
  /** `prior` is the index of the input whose key must be equal. Null means that this is the first input. */
  readonly join: { readonly type: "inner" | "left"; readonly prior: number } | null;
}

/** One tuple for each input, in the order of the inputs. Null means that a left join found no match. */
export type JoinedRow = readonly (Tuple | null)[];

/**
 * `tuples` has a list for each input. Rows are in the order of the first input's tuples,
 * then of the second's, and so on.
 */
export function joinTuples(inputs: readonly JoinInput[], tuples: readonly (readonly Tuple[])[]): readonly JoinedRow[] {
  let rows: readonly JoinedRow[] = (tuples[0] ?? []).map((tuple) => [tuple]);
  for (const [index, { key, join }] of inputs.entries()) {
    if (join === null) continue;
    const byKey = Map.groupBy(tuples[index] ?? [], (tuple) => readKey(key, tuple));
    // Null equals nothing, as in SQL.
    byKey.delete(null);
    const priorKey = (inputs[join.prior] as JoinInput).key;
    const withoutPartner = join.type === "left" ? [null] : [];
    rows = rows.flatMap((row) => {
      const partners = byKey.get(readKey(priorKey, row[join.prior] ?? null)) ?? withoutPartner;
      return partners.map((partner) => [...row, partner]);
    });
  }
  return rows;
}

/** Returns the first non-null value among the tuples that the selector matches. */
export function selectValue(inputs: readonly JoinInput[], row: JoinedRow, selector: FieldSelector): unknown {
  for (const [index, tuple] of row.entries()) {
    if (tuple === null || (selector.input !== null && selector.input !== inputs[index]?.name)) continue;
    const value = readField(selector, tuple);
    if (value !== null) return value;
  }
  return null;
}

function readKey(key: FieldSelector, tuple: Tuple | null): MapKey | null {
  const value = tuple === null ? null : readField(key, tuple);
  return value === null ? null : toMapKey(value);
}
