/** Reads one hash of Redis, or the keys with one prefix, for the checks of labs. */
import type { Database } from "../../runtime/index.ts";
import { readRedisTables } from "./tables.ts";

export interface RedisEntries {
  /** True if the entries are the fields of a hash, and false if they are the keys with the given prefix. */
  readonly isHash: boolean;
  readonly entries: readonly (readonly [name: string, value: string])[];
}

const redisLimits = { tables: 100_000, rows: 100_000, cellLength: 200 } as const;

export async function readRedisKey(redis: Database, key: string): Promise<RedisEntries> {
  const { tables } = await readRedisTables(redis, redisLimits, { prefix: key, databases: [0], collectionsMax: 1 });
  const hash = tables.find(({ name, type }) => name === key && type === "hash");
  const rows = hash?.rows ?? tables.flatMap((each) => (each.type === "string" ? [[each.name, each.rows[0]?.[0]]] : []));
  return { isHash: hash !== undefined, entries: rows.map(([name, value]) => [name ?? "", value ?? ""]) };
}
