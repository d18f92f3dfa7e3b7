/**
 * The key of a Trident state is a list of values. These functions say what a table keeps for it, and which task has it.
 */
import {
  chooseFieldsTask,
  fromMapKey,
  javaHashCode,
  type MapKey,
  toMapKey,
  type Values,
} from "../../../storm/topology/index.ts";

/**
 * The results for two keys are the same exactly if the keys are equal. One string or number stands for itself.
 * Throws SL-KEY-VALUE.
 */
export function toTableKey(key: Values): MapKey {
  const [only] = key;
  const isScalar = typeof only === "string" || typeof only === "number" || typeof only === "bigint";
  return toMapKey(key.length === 1 && isScalar ? only : key);
}

/** Returns a key that equals the one that `toTableKey` was given. */
export function fromTableKey(tableKey: MapKey): Values {
  const key = fromMapKey(tableKey);
  return Array.isArray(key) ? key : [key];
}

/** Returns the index of the task to which a fields grouping sends the key. */
export function choosePartition(key: Values, partitions: number): number {
  // A grouping by no fields sends everything to the first task.
  if (key.length === 0) return 0;
  const indexes = key.map((_, index) => index);
  return chooseFieldsTask(key, indexes, partitions);
}

/**
 * Tasks may share a database, so each has its own keys. A state expects that a fields grouping would send
 * them to the task. So a second value makes the key's hash the task's index.
 * It has no sign, since a negative number has another hash than its 32 bits.
 */
export function toTaskKey(taskIndex: number, name: string | number): Values {
  return [name, (taskIndex - javaHashCode([name, 0])) >>> 0];
}
