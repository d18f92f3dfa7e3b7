/** Reads what a topology has stored in Redis. */

import { compareText } from "../../platform/base/index.ts";
import type { Database } from "../../runtime/index.ts";
import type { ReadResults, ServiceResults } from "../service-definition.ts";
import type { ResultTable } from "../tables/result-table.ts";
import { withRedis } from "./connection.ts";
import { readCollection, type Selection, startHashScan, startKeyScan } from "./result-scans.ts";
import { type Key, listDatabases, readTypes, selectDatabase } from "./tables.ts";

/** The fraction of a read's time budget for scanning keys. The rest is for scanning the hashes found. */
const keyScanShare = 0.5;

export const readRedisResults: ReadResults = (runtime, endpoint, query) =>
  withRedis(runtime, endpoint, async (redis) => {
    const named = query.databases.length === 0 ? ["0"] : query.databases;
    const databases = (await listDatabases(redis)).filter(
      ({ database }) => !query.isExternal || named.includes(database),
    );
    const all = await Promise.all(databases.map(({ database }) => readDatabase(redis, { ...query, database })));
    return { tables: all.flatMap(({ tables }) => tables), isTruncated: all.some(({ isTruncated }) => isTruncated) };
  });

/** Reads one database. Collections that the topology refers to are read first, without waiting for the key scan. */
async function readDatabase(redis: Database, selection: Selection): Promise<ServiceResults> {
  const { database, keys, scans, stateKeyPattern, limits } = selection;
  const run = selectDatabase(redis, database);
  const readOne = (key: Key, share: number) =>
    key.type === "hash"
      ? scans.advance(`${database} ${key.name}`, redis, () => startHashScan(key, selection), share)
      : readCollection(run, key, selection);
  const readAll = async (names: readonly string[], share = 1): Promise<ResultTable[]> => {
    const collections = (await readTypes(run, names)).filter(({ type }) => type !== "string");
    // Read one more table than is shown, to detect truncation.
    const tables = await Promise.all(collections.slice(0, limits.tables + 1).map((key) => readOne(key, share)));
    return tables.filter((table) => table !== null);
  };
  const [named, found] = await Promise.all([
    readAll(
      keys.filter((key) => !stateKeyPattern.test(key)),
      keyScanShare,
    ),
    scans.advance(database, redis, () => startKeyScan(selection), keyScanShare),
  ]);
  if (found === null) return { tables: named, isTruncated: false };
  const others = [...found.otherGroups, ...(await readAll(found.collections))];
  others.sort((a, b) => compareText(a.name, b.name));
  return { tables: [...named, ...found.namedGroups, ...others], isTruncated: found.isTruncated };
}
