/** Tries .sql files on a temporary copy of their databases, because MySQL cannot roll back DROP TABLE. */
import { createTemporaryFolder, type Runtime, Scope } from "../../runtime/index.ts";
import type { Endpoint } from "../service-definition.ts";
import { startPrivateServer } from "../start/private-servers.ts";
import { createMysqlQuery, isMysqlRefusal } from "./query.ts";
import { loadSql, requireLoaded } from "./sql-files.ts";
import { chooseDatabase, formatCreateDatabase, type SqlFile } from "./sql-text.ts";
import { listStoredPrograms, readStoredProgram, removeDefiner } from "./stored-programs.ts";
import { type MysqlQuery, quoteMysqlName, withoutChecks } from "./tables.ts";

export interface TrialLoad {
  readonly files: readonly SqlFile[];
  /** The program's databases, most likely first. */
  readonly databases: readonly string[];
  /** The existing databases that the files refer to. */
  readonly copied: readonly string[];
}

/** Only this many rows of a table are copied. The rows that a file inserts itself usually have the first keys. */
const rowsMax = 50_000;
/** The length of an INSERT, well below the server's max_allowed_packet. */
const insertLengthMax = 1_000_000;
const copyTimeoutMs = 120_000;
const binaryTypes = /binary|blob|geometry|point|linestring|polygon/;

interface CopiedTable {
  /** A name such as `shop.orders`. */
  readonly name: string;
  /** The statement that reads the copied columns. */
  readonly select: string;
}

/**
 * Returns the tables in which the files delete or change rows. Changes nothing at `endpoint`. Throws
 * SL-SERVICE-STATEMENT, SL-SERVICE-START and SL-SERVICE-QUERY.
 */
export async function trySql(runtime: Runtime, endpoint: Endpoint, trial: TrialLoad): Promise<string[]> {
  const { files, databases, copied } = trial;
  await using folder = await createTemporaryFolder(runtime, "storm-lab-sql-");
  await using scope = new Scope(runtime);
  const copy = await startPrivateServer(runtime, scope, { server: "mysql", folder: folder.path, signal: scope.signal });
  const from = createMysqlQuery(runtime, endpoint, copyTimeoutMs);
  const to = createMysqlQuery(runtime, copy, copyTimeoutMs);
  const before = new Map<CopiedTable, readonly string[]>();
  for (const table of await copyDatabases(from, to, copied)) before.set(table, await readRows(to, table));
  for (const name of databases) await to(formatCreateDatabase(name));
  for (const file of files) requireLoaded(file, await loadSql(runtime, copy, file, chooseDatabase(file, databases)));
  const overwritten: string[] = [];
  for (const [table, rows] of before) {
    const after = new Set(await readRows(to, table));
    if (!rows.every((row) => after.has(row))) overwritten.push(table.name);
  }
  return overwritten;
}

/** A table has no rows if it has been dropped, or has lost one of its columns. */
async function readRows(query: MysqlQuery, { select }: CopiedTable): Promise<string[]> {
  try {
    return (await query(select)).map((row) => row.join());
  } catch (error) {
    if (isMysqlRefusal(error)) return [];
    throw error;
  }
}

async function copyDatabases(from: MysqlQuery, to: MysqlQuery, names: readonly string[]): Promise<CopiedTable[]> {
  const tables: CopiedTable[] = [];
  const views: string[] = [];
  for (const name of names) {
    const database = quoteMysqlName(name);
    await to(await readDefinition(from, `DATABASE ${database}`));
    for (const [table, type] of await from(`SHOW FULL TABLES FROM ${database}`)) {
      const target = quoteMysqlName(name, `${table}`);
      const create = `USE ${database}; ${withoutChecks} ${await readDefinition(from, `TABLE ${target}`)}`;
      if (type === "VIEW") views.push(removeDefiner(create));
      else tables.push({ name: `${name}.${table}`, select: await to(create).then(() => copyRows(from, to, target)) });
    }
  }
  for (const program of await listStoredPrograms(from))
    if (names.includes(program.database)) await to(await readStoredProgram(from, program));
  await createViews(to, views);
  return tables;
}

async function readDefinition(query: MysqlQuery, target: string): Promise<string> {
  return `${(await query(`SHOW CREATE ${target}`))[0]?.[1]}`;
}

/** Takes several rounds, because a view may select from another. A view whose table is gone is left out. */
async function createViews(query: MysqlQuery, views: readonly string[]): Promise<void> {
  const failed: string[] = [];
  for (const view of views)
    await query(view).catch((error: unknown) => {
      if (!isMysqlRefusal(error)) throw error;
      failed.push(view);
    });
  if (failed.length < views.length) await createViews(query, failed);
}

/** Returns the SELECT that has read the rows, without its limit. */
async function copyRows(from: MysqlQuery, to: MysqlQuery, table: string): Promise<string> {
  const columns = (await from(`SHOW COLUMNS FROM ${table}`))
    .filter(([, , , , , extra]) => !/GENERATED/.test(`${extra}`))
    .map(([name, type]) => ({ name: quoteMysqlName(`${name}`), type: `${type}`.replace(/\(.*/s, "") }));
  const names = columns.map(({ name }) => name).join();
  let values = "";
  const flush = async () => {
    if (values !== "") await to(`${withoutChecks} INSERT IGNORE INTO ${table} (${names}) VALUES ${values.slice(1)}`);
    values = "";
  };
  const select = `SELECT ${columns.map(formatLiteral).join()} FROM ${table}`;
  for (const row of await from(`${select} LIMIT ${rowsMax}`)) {
    values += `,(${row.map((cell) => cell ?? "NULL").join()})`;
    if (values.length > insertLengthMax) await flush();
  }
  await flush();
  return select;
}

/** Returns an expression that makes the server write the column's value as SQL. */
function formatLiteral({ name, type }: { readonly name: string; readonly type: string }): string {
  if (type === "bit") return `${name} + 0`;
  return binaryTypes.test(type) ? `CONCAT("x'", HEX(${name}), "'")` : `QUOTE(CONVERT(${name} USING utf8mb4))`;
}
