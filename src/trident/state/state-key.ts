/** Converts Trident state keys (lists of values) to table keys, and assigns them to tasks. */
import {
  chooseFieldsTask,
  fromMapKey,
  javaHashCode,
  type MapKey,
  toMapKey,
  type Values,
} from "../../storm/topology/index.ts";

/**
 * Encodes a key so that it can be compared with `===`. A single string or number is used as is. Throws SL-KEY-VALUE.
 */
export function toTableKey(key: Values): MapKey {
  const [only] = key;
  const isScalar = typeof only === "string" || typeof only === "number" || typeof only === "bigint";
  return toMapKey(key.length === 1 && isScalar ? only : key);
}

/** The inverse of `toTableKey`. */
export function fromTableKey(tableKey: MapKey): Values {
  const key = fromMapKey(tableKey);
  return Array.isArray(key) ? key : [key];
}

/** Returns true if the value survives a round trip through a table unchanged. */
export function isPlainValue(value: unknown): boolean {
  if (typeof value === "number") return !Object.is(value, -0);
  return typeof value === "string" || typeof value === "boolean" || value === null;
}

/** Returns the index of the task to which a fields grouping sends the key. */
export function choosePartition(key: Values, partitions: number): number {
  // A grouping by no fields sends everything to the first task.
  if (key.length === 0) return 0;
  const indexes = key.map((_, index) => index);
  return chooseFieldsTask(key, indexes, partitions);
}

/**
 * Returns a key that belongs to one task, for tasks that share a database. States require each key to hash to its task,
 * so the key's second value is chosen to make the hash equal `taskIndex`. The value is unsigned, because negative
 * numbers are hashed differently.
 */
export function toTaskKey(taskIndex: number, name: string | number): Values {
  return [name, (taskIndex - javaHashCode([name, 0])) >>> 0];
}
