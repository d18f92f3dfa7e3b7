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

/** Changes nothing at `endpoint`. Throws SL-SERVICE-STATEMENT, SL-SERVICE-START and SL-SERVICE-QUERY. */
export async function trySql(runtime: Runtime, endpoint: Endpoint, trial: TrialLoad): Promise<void> {
  const { files, databases, copied } = trial;
  await using folder = await createTemporaryFolder(runtime, "storm-lab-sql-");
  await using scope = new Scope(runtime);
  const copy = await startPrivateServer(runtime, scope, { server: "mysql", folder: folder.path, signal: scope.signal });
  const from = createMysqlQuery(runtime, endpoint, copyTimeoutMs);
  const to = createMysqlQuery(runtime, copy, copyTimeoutMs);
  await copyDatabases(from, to, copied);
  for (const name of databases) await to(formatCreateDatabase(name));
  for (const file of files) requireLoaded(file, await loadSql(runtime, copy, file, chooseDatabase(file, databases)));
}

async function copyDatabases(from: MysqlQuery, to: MysqlQuery, names: readonly string[]): Promise<void> {
  const views: string[] = [];
  for (const name of names) {
    const database = quoteMysqlName(name);
    await to(await readDefinition(from, `DATABASE ${database}`));
    for (const [table, type] of await from(`SHOW FULL TABLES FROM ${database}`)) {
      const target = quoteMysqlName(name, `${table}`);
      const create = `USE ${database}; ${withoutChecks} ${await readDefinition(from, `TABLE ${target}`)}`;
      if (type === "VIEW") views.push(removeDefiner(create));
      else await to(create).then(() => copyRows(from, to, target));
    }
  }
  for (const program of await listStoredPrograms(from))
    if (names.includes(program.database)) await to(await readStoredProgram(from, program));
  await createViews(to, views);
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

async function copyRows(from: MysqlQuery, to: MysqlQuery, table: string): Promise<void> {
  const columns = (await from(`SHOW COLUMNS FROM ${table}`))
    .filter(([, , , , , extra]) => !/GENERATED/.test(`${extra}`))
    .map(([name, type]) => ({ name: quoteMysqlName(`${name}`), type: `${type}`.replace(/\(.*/s, "") }));
  const names = columns.map(({ name }) => name).join();
  let values = "";
  const flush = async () => {
    if (values !== "") await to(`${withoutChecks} INSERT IGNORE INTO ${table} (${names}) VALUES ${values.slice(1)}`);
    values = "";
  };
  for (const row of await from(`SELECT ${columns.map(formatLiteral).join()} FROM ${table} LIMIT ${rowsMax}`)) {
    values += `,(${row.map((cell) => cell ?? "NULL").join()})`;
    if (values.length > insertLengthMax) await flush();
  }
  await flush();
}

/** Returns an expression that makes the server write the column's value as SQL. */
function formatLiteral({ name, type }: { readonly name: string; readonly type: string }): string {
  if (type === "bit") return `${name} + 0`;
  return binaryTypes.test(type) ? `CONCAT("x'", HEX(${name}), "'")` : `QUOTE(CONVERT(${name} USING utf8mb4))`;
}
