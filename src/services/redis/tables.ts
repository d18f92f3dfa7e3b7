/** Reads Redis keys as tables. The load on the server depends on the limits, not on the amount of stored data. */
import { isStormLabError } from "../../platform/base/index.ts";
import type { Database, Statement } from "../../runtime/index.ts";
import { limitRows, type ReadLimits, type StoredColumn, type StoredTable, type StoredTables } from "../tables/table.ts";

export interface RedisSelection {
  /** Only keys that have this prefix are read. Default: all. */
  readonly prefix?: string;
  /** Filters the keys to read. Default: all keys. */
  readonly isWanted?: (key: string) => boolean;
  /** The numbers of the databases. Default: all. */
  readonly databases?: readonly number[];
  /** The approximate number of keys to scan per database. Default: ten times the table limit. */
  readonly scannedKeysMax?: number;
  /** The maximum number of non-string keys. Default: the table limit. */
  readonly collectionsMax?: number;
}

export type Run = (commands: readonly Statement[]) => Promise<readonly unknown[]>;
export type Page = readonly [cursor: string, texts: string[]];
type RedisType = Exclude<StoredTable["type"], "table">;
export type Key = { readonly type: RedisType; readonly name: string };

export const pageSize = 1000;
const collectionBytesMax = 4 * 1024 * 1024;
export const lengthCommands: Partial<Record<RedisType, string>> = {
  list: "LLEN",
  hash: "HLEN",
  set: "SCARD",
  zset: "ZCARD",
};
const bytesPerCharacterMax = 4;
/** The magic word, the encoding, and three unused bytes. Source: hyperloglog.c of Redis. */
const hyperLogLogHeaders = ["HYLL\0\0\0\0", "HYLL\u0001\0\0\0"];

const value: StoredColumn = { name: "value", type: "text", isKey: false, isGenerated: false };
const member: StoredColumn = { ...value, name: "member", isKey: true };
const count: StoredColumn = { ...value, name: "count", type: "number" };
const columnsByType: Readonly<Record<RedisType, readonly StoredColumn[]>> = {
  string: [value],
  list: [value],
  hash: [{ ...member, name: "field" }, value],
  set: [member],
  zset: [member, { ...count, name: "score" }],
  hyperloglog: [count],
  stream: [count],
};

/**
 * Returns one table for each key. A long list keeps its first items, and a sorted set its highest scores.
 * The connection is in database 0 afterwards. Throws SL-DATABASE-UNREACHABLE and SL-DATABASE-REFUSED.
 *
 * @example
 * await readRedisTables(redis, { tables: 20, rows: 100, cellLength: 200 }, { prefix: "sales:" });
 */
export async function readRedisTables(
  redis: Pick<Database, "run">,
  limits: ReadLimits,
  selection: RedisSelection = {},
): Promise<StoredTables> {
  const read = { tables: [] as StoredTable[], count: 0, isTruncated: false };
  let collectionsLeft = selection.collectionsMax ?? limits.tables;
  for (const { database, size } of await listDatabases(redis)) {
    read.count += size;
    if (selection.databases?.includes(Number(database)) === false) continue;
    const run = selectDatabase(redis, database);
    const { keys, isTruncated } = await scanKeys(run, limits.tables - read.tables.length, selection);
    read.isTruncated ||= isTruncated;
    for (let at = 0; at < keys.length; at += pageSize) {
      const typed = await readTypes(run, keys.slice(at, at + pageSize));
      const kept = typed.filter(({ type }) => type === "string" || collectionsLeft-- > 0);
      read.isTruncated ||= kept.length < typed.length;
      for (const table of await readKeys(run, kept, limits)) read.tables.push({ database, ...table });
    }
  }
  return read;
}

/** Returns the number of each database that has keys, and how many it has. */
export async function listDatabases(redis: Pick<Database, "run">): Promise<{ database: string; size: number }[]> {
  const [keyspace] = await redis.run([["INFO", "keyspace"]]);
  return [...String(keyspace).matchAll(/^db(\d+):keys=(\d+)/gm)].map(([, database = "0", size]) => ({
    database,
    size: Number(size),
  }));
}

/** The returned function runs commands in that database, and leaves the connection in database 0. */
export function selectDatabase(redis: Pick<Database, "run">, database: string): Run {
  return async (commands) =>
    commands.length === 0 ? [] : (await redis.run([["SELECT", database], ...commands, ["SELECT", "0"]])).slice(1, -1);
}

async function scanKeys(run: Run, keysMax: number, selection: RedisSelection) {
  const { prefix = "", isWanted = () => true, scannedKeysMax = 10 * (keysMax + 1) } = selection;
  const pattern = `${prefix.replaceAll(/[\\*?[\]]/g, "\\$&")}*`;
  const step = Math.min(pageSize, scannedKeysMax);
  // Look up the key that equals the prefix directly, as the scan may stop early. The set drops SCAN's duplicates.
  const named = [prefix].filter((key) => key !== "" && isWanted(key));
  const first = (await readTypes(run, named)).map(({ name }) => name);
  const found = new Set(first);
  let cursor = "0";
  let scanned = 0;
  do {
    const [[next, keys]] = (await run([["SCAN", cursor, "MATCH", pattern, "COUNT", step]])) as [Page];
    for (const key of keys) if (isWanted(key)) found.add(key);
    cursor = next;
    scanned += step;
  } while (cursor !== "0" && found.size <= keysMax && scanned < scannedKeysMax);
  const ordered = new Set([...first, ...[...found].sort()]);
  return { keys: [...ordered].slice(0, keysMax), isTruncated: cursor !== "0" || found.size > keysMax };
}

export async function readTypes(run: Run, names: readonly string[]): Promise<Key[]> {
  const types = (await run(names.map((name) => ["TYPE", name]))) as RedisType[];
  // A key that is gone has the type "none".
  return types.flatMap((type, at) => (type in columnsByType ? [{ type, name: names[at] ?? "" }] : []));
}

export async function readKeys(
  run: Run,
  keys: readonly Key[],
  asked: ReadLimits,
): Promise<Omit<StoredTable, "database">[]> {
  const getLimits = await limitBytes(run, keys, asked);
  const replies = await run(keys.map((key) => toCommand(key.type, key.name, getLimits(key))));
  const tables = [];
  for (const [at, key] of keys.entries()) {
    const { name } = key;
    const limits = getLimits(key);
    let reply = replies[at];
    const isSketch = key.type === "string" && hyperLogLogHeaders.some((header) => String(reply).startsWith(header));
    const type = isSketch ? "hyperloglog" : key.type;
    if (isSketch) [reply] = await run([toCommand(type, name, limits)]);
    const isScanned = type === "hash" || type === "set";
    const rows = isScanned ? await finishScan(run, key, reply as Page, limits) : toRows(type, reply);
    tables.push({ name, type, columns: columnsByType[type], ...limitRows(rows, limits) });
  }
  return tables;
}

/** Lowers the row limit for collections with large items, because Redis cannot truncate an item. */
export async function limitBytes(
  run: Run,
  keys: readonly Key[],
  limits: ReadLimits,
): Promise<(key: Key) => ReadLimits> {
  const collections = keys.filter(({ type }) => type in lengthCommands);
  const commands = collections.flatMap(({ type, name }): Statement[] => [
    [lengthCommands[type] ?? "", name],
    ["MEMORY", "USAGE", name],
  ]);
  const replies = await run(commands).catch((error: unknown) => {
    // Redis before 4.0 has no MEMORY command. Only the row limit applies then.
    if (isStormLabError(error, "SL-DATABASE-REFUSED")) return [];
    throw error;
  });
  const sizes = replies.map(Number);
  return (key) => {
    const at = collections.indexOf(key);
    const [length = 0, bytes = 0] = at < 0 ? [] : sizes.slice(2 * at, 2 * at + 2);
    if (bytes <= collectionBytesMax) return limits;
    return { ...limits, rows: Math.min(limits.rows, Math.ceil((length * collectionBytesMax) / bytes)) };
  };
}

async function finishScan(run: Run, key: Key, first: Page, limits: ReadLimits) {
  const rows = new Map<string | undefined, string[]>();
  let [cursor, texts] = first;
  for (;;) {
    for (const row of toRows(key.type, texts)) rows.set(row[0], row);
    if (cursor === "0" || rows.size > limits.rows) return [...rows.values()];
    [[cursor, texts]] = (await run([toCommand(key.type, key.name, limits, cursor)])) as [Page];
  }
}

/** Returns a command that fetches slightly more than the limit, to detect truncation. */
function toCommand(type: RedisType, key: string, { rows, cellLength }: ReadLimits, cursor = "0"): Statement {
  if (type === "string") return ["GETRANGE", key, 0, (cellLength + 1) * bytesPerCharacterMax];
  if (type === "list") return ["LRANGE", key, 0, rows];
  if (type === "zset") return ["ZREVRANGE", key, 0, rows, "WITHSCORES"];
  if (type === "hyperloglog") return ["PFCOUNT", key];
  if (type === "stream") return ["XLEN", key];
  return [type === "hash" ? "HSCAN" : "SSCAN", key, cursor, "COUNT", Math.min(pageSize, rows + 1)];
}

function toRows(type: RedisType, reply: unknown): string[][] {
  const texts = [reply].flat(2).map(String);
  const width = columnsByType[type].length;
  return Array.from({ length: texts.length / width }, (_, row) => texts.slice(row * width, (row + 1) * width));
}
