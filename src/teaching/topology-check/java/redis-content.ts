/** Turns what Redis holds into a result. This code is pure. */
import type { ResultObject, ResultValue } from "../../../storm/results/values.ts";
import { toRedisValue } from "../redis-value.ts";

/** `type` is what Redis's command TYPE says. A hash and a sorted set have names and values in turns. */
export type RedisEntry = readonly [database: number, key: string, type: string, texts: readonly string[]];

/** A key outside of the first database has that database's number in its name. A member of a set has the value true. */
export function toRedisContent(entries: readonly RedisEntry[]): ResultObject {
  return Object.fromEntries(
    entries.map(([database, key, type, texts]) => [
      database === 0 ? key : `${key} (db ${database})`,
      toValue(type, texts),
    ]),
  );
}

function toValue(type: string, texts: readonly string[]): ResultValue {
  if (type === "list") return texts.map(toRedisValue);
  if (type === "set") return Object.fromEntries(texts.map((member) => [member, true]));
  if (type !== "hash" && type !== "zset") return toRedisValue(texts[0]);
  return Object.fromEntries(texts.flatMap((name, at) => (at % 2 === 0 ? [[name, toRedisValue(texts[at + 1])]] : [])));
}
