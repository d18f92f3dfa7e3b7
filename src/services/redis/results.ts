/** Reads what a topology has stored in Redis. */
import type { ReadResults } from "../service-definition.ts";
import { groupRedisKeys } from "../tables/entries.ts";
import { limitRows } from "../tables/table.ts";
import { withRedis } from "./connection.ts";
import { readRedisTables } from "./tables.ts";

export const readRedisResults: ReadResults = async (runtime, endpoint, query) => {
  const { keys, stateKeyPattern, isTrident, limits, tablesMax } = query;
  const isWanted = (key: string) => !stateKeyPattern.test(key);
  const selection = { firstKeys: keys, isWanted, collectionsMax: tablesMax };
  const read = await withRedis(runtime, endpoint, (redis) => readRedisTables(redis, limits, selection));
  // Keys have become cells, so they are cut only now.
  const tables = groupRedisKeys(read, isTrident).map((table) => {
    const { rows, isTruncated } = limitRows(table.rows, limits);
    return { ...table, rows, isTruncated: isTruncated || table.isTruncated };
  });
  return { tables, isTruncated: read.isTruncated };
};
