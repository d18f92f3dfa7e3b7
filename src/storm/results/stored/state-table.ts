/** Reads a state that has a row for each key, from Redis or from SQLite. */
import { type Database, parseDatabaseAddress, type Runtime } from "../../../runtime/index.ts";
import {
  EntryCollector,
  type ReadLimits,
  type ResultTable,
  type Scan,
  type Scans,
} from "../../../services/tables/index.ts";
import { resolveHome } from "../../stateful/identity/index.ts";
import type { StateSource } from "./sources.ts";

/** Matches the keys under which storm-lab stores states and their metadata. */
export const stateKeyPattern =
  /:\[.*\]$|:fence:|#\d+\/|\/(transaction|epoch|changelog|(__)?identity|partitions|__generation)(\/|$)/;

/** Returns a title such as `counts (Redis)`. */
export function formatStateTitle({ name, database }: StateSource): string {
  return `${name} (${database.startsWith("sqlite:") ? "SQLite" : "Redis"})`;
}

/**
 * Returns the committed entries, or null if there is no database or no complete scan yet.
 * Call it on the host of the state's task. Throws the errors of `Databases`.
 */
export async function readStateTable(
  runtime: Runtime,
  state: StateSource,
  limits: ReadLimits,
  scans: Scans,
): Promise<ResultTable | null> {
  const address = resolveHome(runtime, state.database);
  const parsed = parseDatabaseAddress(address);
  // Check first, because opening a missing SQLite file would create it.
  if (parsed.kind === "sqlite" && (await runtime.fs.stat(parsed.path)) === null) return null;
  const database = await runtime.databases.open(address);
  try {
    const prefix = await findPrefix(database, state);
    return await scans.advance(prefix, database, () => startScan(state, prefix, limits));
  } finally {
    await database.close();
  }
}

/** Returns the prefix of the state's keys. It must match Trident's `toRowsPrefix`, and `findState` for bolts. */
async function findPrefix(database: Database, { kind, name, topologyName }: StateSource): Promise<string> {
  if (kind === "trident") return `${name}:`;
  const [generation] = await database.get([`${topologyName}/__generation`]);
  return `${topologyName}/${Number(generation ?? 0) === 0 ? "" : `__${generation}/`}${name}#`;
}

function startScan(state: StateSource, prefix: string, limits: ReadLimits): Scan<ResultTable> {
  const rest = state.kind === "bolt" ? /^\d+\/value\/(.*)/s : /^(\[.*\])$/s;
  const collector = new EntryCollector(limits);
  let cursor: string | null = null;
  return async (database) => {
    const page = await database.scanPage(prefix, cursor);
    for (const [name, text] of page.texts) {
      const key = rest.exec(name.slice(prefix.length))?.[1];
      if (key !== undefined) collector.add(name, text, splitStateKey(key));
    }
    cursor = page.cursor;
    if (cursor !== null) return null;
    const table = collector.finish(formatStateTitle(state));
    if (table.order.kind !== "ranking") return table;
    // Draw no bars if a key occurs in several rows, which happens when several tasks each have a value for it.
    const keys = new Set(table.rows.map((row) => JSON.stringify(row.slice(0, -1))));
    return keys.size < table.rows.length
      ? { ...table, order: { kind: "unknown" } }
      : { ...table, total: collector.total };
  };
}

/** The key of a state is JSON: one value, or a list of them. */
function splitStateKey(key: string): string[] {
  try {
    return [JSON.parse(key) as unknown].flat().map((part) => (typeof part === "string" ? part : JSON.stringify(part)));
  } catch {
    // The key is not JSON, so another program wrote it.
    return [key];
  }
}
