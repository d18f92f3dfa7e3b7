/** Reads a state that has a row for each key, from Redis or from SQLite. */
import { type Database, parseDatabaseAddress, type Runtime } from "../../../runtime/index.ts";
import type { ChartInput } from "../../../services/tables/index.ts";
import {
  type Entry,
  limitRows,
  type ReadLimits,
  readRedisTables,
  splitStateKey,
  tabulateEntries,
} from "../../../services/tables/index.ts";
import { resolveHome } from "../../stateful/identity/index.ts";
import type { StateSource } from "./sources.ts";

/** The keys under which storm-lab keeps states, and what belongs to them. */
export const stateKeyPattern =
  /:\[.*\]$|:fence:|#\d+\/|\/(transaction|epoch|changelog|(__)?identity|partitions|__generation)(\/|$)/;

/** Returns the committed entries. Call it on the host of the state's task. Throws the errors of `Databases`. */
export async function readStateTable(
  runtime: Runtime,
  state: StateSource,
  limits: ReadLimits,
): Promise<Omit<ChartInput, "name">> {
  const address = resolveHome(runtime, state.database);
  const parsed = parseDatabaseAddress(address);
  // Opening would create the file.
  if (parsed.kind === "sqlite" && (await runtime.fs.stat(parsed.path)) === null)
    return { columns: [], rows: [], isTruncated: false };
  const database = await runtime.databases.open(address);
  try {
    const prefix = await findPrefix(database, state);
    const { texts, hasMore } = await (parsed.kind === "redis"
      ? scanRedis(database, parsed.index, prefix, limits)
      : scanSqlite(database, prefix));
    const rest = state.kind === "bolt" ? /^\d+\/value\/(.*)/s : /^(\[.*\])$/s;
    const entries = texts.flatMap(([name, text]): Entry[] => {
      const key = rest.exec(name.slice(prefix.length))?.[1];
      return key === undefined ? [] : [[key, text]];
    });
    const { columns, rows } = tabulateEntries(entries, splitStateKey);
    const limited = limitRows(rows, limits);
    return { columns, rows: limited.rows, isTruncated: hasMore || limited.isTruncated };
  } finally {
    await database.close();
  }
}

/** See `toRowsPrefix` of Trident, and `findState` of stateful bolts. */
async function findPrefix(database: Database, { kind, name, topologyName }: StateSource): Promise<string> {
  if (kind === "trident") return `${name}:`;
  const [generation] = await database.get([`${topologyName}/__generation`]);
  return `${topologyName}/${Number(generation ?? 0) === 0 ? "" : `__${generation}/`}${name}#`;
}

async function scanRedis(redis: Database, index: number, prefix: string, limits: ReadLimits) {
  // One more character shows whether a value is cut.
  const wider = { ...limits, cellLength: limits.cellLength + 1 };
  const read = await readRedisTables(redis, wider, { prefix, databases: [index], collectionsMax: 0 });
  return { texts: read.tables.map(({ name, rows }): Entry => [name, rows[0]?.[0] ?? ""]), hasMore: read.isTruncated };
}

async function scanSqlite(database: Database, prefix: string) {
  const { texts, cursor } = await database.scanPage(prefix, null);
  return { texts: [...texts], hasMore: cursor !== null };
}
