/** Makes the tuples that windows, sessions and joins emit. This code is pure. */
import type { MapKey, Values } from "../../../storm/topology/index.ts";
import { fromTableKey } from "../state/state-key.ts";

export function toWindowRow(key: MapKey, startMs: number, endMs: number, value: unknown): Values {
  return typeof key === "number" ? [key, startMs, endMs, value] : [...fromTableKey(key), startMs, endMs, value];
}

export function toJoinedRow(key: MapKey, left: Values, right: Values): Values {
  const row: unknown[] = typeof key === "number" ? [key] : [...fromTableKey(key)];
  for (let i = 0; i < left.length; i++) row.push(left[i]);
  for (let i = 0; i < right.length; i++) row.push(right[i]);
  return row;
}
