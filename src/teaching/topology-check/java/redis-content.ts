/** Turns what Redis holds into a result. This code is pure. */
import type { StoredTable } from "../../../storm/results/stored/index.ts";
import type { ResultObject, ResultValue } from "../../../storm/results/values.ts";
import { toRedisValue } from "../redis-value.ts";

/** A key outside of the first database has that database's number in its name. A member of a set has the value true. */
export function toRedisContent(keys: readonly StoredTable[]): ResultObject {
  return Object.fromEntries(
    keys.map((key) => [key.database === "0" ? key.name : `${key.name} (db ${key.database})`, toValue(key)]),
  );
}

function toValue({ type, rows }: StoredTable): ResultValue {
  if (type === "list") return rows.map(([item]) => toRedisValue(item ?? ""));
  if (type === "set") return Object.fromEntries(rows.map(([member]) => [member, true]));
  if (type !== "hash" && type !== "zset") return toRedisValue(rows[0]?.[0] ?? "");
  return Object.fromEntries(rows.map(([name, value]) => [name, toRedisValue(value ?? "")]));
}
