/** Predicts the join of one window by nested loops, for model.ts. */
import { type EncodedValue, formatValue } from "../values.ts";
import type { Join, JoinClause } from "./description.ts";
import type { Switches } from "./switches.ts";
import type { NamedRow } from "./window-model.ts";

interface JoinResult {
  readonly anchors: readonly NamedRow[];
  readonly values: readonly EncodedValue[];
}

export function predictJoin(join: Join, window: readonly NamedRow[], switches: Switches): readonly JoinResult[] {
  const readKey = (row: NamedRow | undefined) => {
    const field = join.clauses.find(({ input }) => input === row?.input)?.field ?? join.field;
    const key = row === undefined ? null : readValue(row, field);
    return key === null ? null : formatValue(key);
  };
  const extend = (rows: readonly NamedRow[], { type, input, prior }: JoinClause) => {
    const key = readKey(rows.find((row) => row.input === prior));
    const partners = window.filter((row) => row.input === input && key !== null && readKey(row) === key);
    const isKept = type === "leftJoin" && (key !== null || !switches.has("left-join-null-key"));
    return partners.length === 0 && isKept ? [rows] : partners.map((partner) => [...rows, partner]);
  };
  let joined: readonly (readonly NamedRow[])[] = window.filter(({ input }) => input === "a").map((row) => [row]);
  for (const clause of join.clauses) joined = joined.flatMap((rows) => extend(rows, clause));
  const selected = join.select.split(",");
  return joined.map((rows) => ({ anchors: rows, values: selected.map((text) => select(rows, text, switches)) }));
}

function select(rows: readonly NamedRow[], text: string, switches: Switches): EncodedValue {
  const [field = "", input] = text.split(":").reverse();
  if (input !== undefined && field !== field.trim() && switches.has("join-select-blank")) return null;
  const meant = rows.filter((row) => input === undefined || row.input === input.trim());
  return meant.map((row) => readValue(row, field.trim())).find((value) => value !== null) ?? null;
}

function readValue({ name, input, time, key, isFlat }: NamedRow, field: string): EncodedValue {
  const nested: Record<string, EncodedValue> = isFlat ? {} : { nested: { map: [["id", key]] }, "nested.id": key };
  const values: Record<string, EncodedValue> = { name, time, key, [input]: name, ...nested };
  return values[field] ?? null;
}
