/** The key of a Trident state is a list of values. These functions say what a table keeps for it, and which task has it. */
import { chooseFieldsTask, fromMapKey, type MapKey, toMapKey, type Values } from "../../../storm/topology/index.ts";

/** The results for two keys are the same exactly if the keys are equal. One string or number stands for itself. Throws SL-KEY-VALUE. */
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
