/**
 * Creates databases, and loads .sql files with the client of MariaDB or MySQL. It modifies only servers that storm-lab
 * has started.
 */
import { decodeText, verbatim } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { type Runtime, readBytesIfExists, stretchTimeout } from "../../runtime/index.ts";
import { serverMark } from "../endpoint.ts";
import { failedStatementError, sqlError } from "../errors.ts";
import { type Endpoint, formatEndpoint } from "../index.ts";
import { requireServiceProgram } from "../programs/programs.ts";
import { shortenCell } from "../tables/result-table.ts";
import { defaultCollation } from "./collations.ts";
import { createMysqlQuery, isMysqlRefusal } from "./query.ts";
import { normalizeSpaces } from "./sql-dialect.ts";
import { formatCreateDatabase, prepareSql, type SqlFile } from "./sql-text.ts";
import { quoteMysqlName } from "./tables.ts";

export interface DatabaseInfo {
  /** The name, which the server keeps in lower case. */
  readonly name: string;
  /** True if it has no table, view, procedure or function. */
  readonly isEmpty: boolean;
  /** The statement that creates it. */
  readonly definition: string;
}

const clientTimeoutMs = 300_000;
const linesMax = 100;
/** How much of a failed statement is quoted. */
const quotedLength = 100;

/** Reads the .sql files at `paths`. Throws SL-SERVICE-SQL. */
export function readSqlFiles({ fs }: Runtime, paths: readonly string[]): Promise<SqlFile[]> {
  const read = async (path: string) => {
    const bytes = (await fs.stat(path))?.kind === "directory" ? null : await readBytesIfExists(fs, path);
    if (bytes !== null) return { path, text: normalizeSpaces(decodeText(bytes, path)) };
    throw sqlError({
      what: { en: `cannot read file ${path}`, zh: `无法读取文件 ${path}` },
      why: { en: "--sql requires a file that contains SQL statements", zh: "--sql 需要一个写有 SQL 语句的文件" },
      hint: { en: "correct the path, which is relative to the current folder", zh: "请更正路径（相对于当前文件夹）" },
    });
  };
  return Promise.all(paths.map(read));
}

/** Creates the missing databases, but only on a server that storm-lab started. Throws SL-SERVICE-QUERY. */
export async function createDatabases(runtime: Runtime, endpoint: Endpoint, names: readonly string[]): Promise<void> {
  if (names.length > 0 && (await isOwnMysql(runtime, endpoint)))
    await createMysqlQuery(runtime, endpoint)(names.map(formatCreateDatabase).join(""));
}

/** Checks case-insensitively whether a database exists. Returns false if login fails. Throws SL-SERVICE-QUERY. */
export function hasDatabase(runtime: Runtime, endpoint: Endpoint, name: string): Promise<boolean> {
  return answersWith(runtime, endpoint, "SHOW DATABASES", name.toLowerCase());
}

/** Lists the user's databases. Returns null if storm-lab has not started the server. Throws SL-SERVICE-QUERY. */
export async function listDatabases(runtime: Runtime, endpoint: Endpoint): Promise<DatabaseInfo[] | null> {
  if (!(await isOwnMysql(runtime, endpoint))) return null;
  const query = createMysqlQuery(runtime, endpoint);
  const used = (await query("SELECT table_schema FROM information_schema.tables; SELECT db FROM mysql.proc")).flat();
  const rows = await query(`SELECT schema_name, default_collation_name FROM information_schema.schemata
    WHERE schema_name NOT IN ('information_schema', 'performance_schema', 'mysql', 'sys')`);
  return rows.map(([name, collation]) => ({
    name: `${name}`,
    isEmpty: !used.includes(`${name}`),
    definition: `CREATE DATABASE ${quoteMysqlName(`${name}`)} COLLATE ${collation}`,
  }));
}

/** Throws SL-SERVICE-STATEMENT for the first of the `errors` that `loadSql` has returned. */
export function requireLoaded({ path, text }: SqlFile, errors: readonly string[]): void {
  const [first] = errors;
  if (first === undefined) return;
  const [, code, number, message] = /^(ERROR \d+).*? at line (\d+): (.*)/.exec(first) ?? [];
  if (number === undefined) throw sqlError({ what: describeNotLoaded(path), why: verbatim(first) });
  const line = Number(number);
  const statement = text
    .split("\n", line + quotedLength)
    .slice(line - 1)
    .join(" ")
    .replace(/;.*/s, "");
  throw failedStatementError({
    path,
    line,
    statement: shortenCell(statement.trim().replaceAll(/\s+/g, " "), quotedLength),
    message: `${code}: ${message}`,
  });
}

/**
 * Runs the file's statements, and returns the server's message for each that has failed. Statements before the first
 * USE run in `database` or, if that is null, in a database named after the file. Throws SL-SERVICE-SQL and
 * SL-SERVICE-MISSING.
 */
export async function loadSql(
  runtime: Runtime,
  endpoint: Endpoint,
  file: SqlFile,
  database: string | null,
): Promise<string[]> {
  if (!(await isOwnMysql(runtime, endpoint)))
    throw sqlError({
      what: describeNotLoaded(file.path),
      why: {
        en: `the MySQL at ${formatEndpoint(endpoint)} was not started by storm-lab, and the file could modify your data`,
        zh: `${formatEndpoint(endpoint)} 上的 MySQL 不是 storm-lab 启动的，而这个文件可能会改动你在那里的数据`,
      },
      hint: {
        en: "load the file with that server's client and omit --sql, or stop that server",
        zh: "请使用该服务器的客户端载入文件并去掉 --sql，或停止该服务器",
      },
    });
  return runClient(runtime, endpoint, prepareSql(file, database));
}

function describeNotLoaded(path: string): Text {
  return { en: `${path} was not loaded`, zh: `没有载入 ${path}` };
}

/** True if storm-lab has started this MySQL. Throws SL-SERVICE-QUERY. */
function isOwnMysql(runtime: Runtime, endpoint: Endpoint): Promise<boolean> {
  return answersWith(runtime, endpoint, "SELECT @@report_host", serverMark);
}

async function answersWith(runtime: Runtime, endpoint: Endpoint, sql: string, value: string): Promise<boolean> {
  try {
    return (await createMysqlQuery(runtime, endpoint)(sql)).some(([cell]) => cell?.toLowerCase() === value);
  } catch (error) {
    if (isMysqlRefusal(error)) return false;
    throw error;
  }
}

/** Runs SQL with the command-line client, which alone supports commands such as DELIMITER. Returns the errors. */
async function runClient(runtime: Runtime, { host, port }: Endpoint, sql: string): Promise<string[]> {
  const { processes, timers } = runtime;
  const args = [
    ...["--no-defaults", `--host=${host}`, `--port=${port}`, "--user=root", "--skip-ssl"],
    `--init-command=SET collation_connection = ${defaultCollation}`,
    // Binary mode prevents a .sql file from running shell commands.
    ...["--default-character-set=utf8mb4", "--batch", "--skip-column-names", "--binary-mode", "--force"],
  ];
  const child = await processes.spawn({
    program: await requireServiceProgram(runtime, "mysql", "clients"),
    args,
    output: "talk",
  });
  const errors: string[] = [];
  let lastLine = "";
  child.onOutput((_stream, line) => {
    lastLine = line;
    if (/^ERROR(?: \d+| at line|:)/.test(line) && errors.length < linesMax) errors.push(line);
  });
  child.pipe?.handle({ data: () => {}, close: () => {} });
  child.pipe?.write(Buffer.from(`${sql}\n`));
  child.pipe?.end();
  const timer = timers.after(stretchTimeout(timers, clientTimeoutMs), () => child.signal("SIGKILL"));
  const { code, signal } = await child.exited;
  timer.cancel();
  if (signal === null) return code === 0 || errors.length > 0 ? errors : [lastLine];
  throw sqlError({
    what: { en: "MySQL did not finish executing the statements in time", zh: "MySQL 没有及时执行完这些语句" },
    why: verbatim(errors.at(-1) ?? signal),
    hint: { en: "load a smaller file", zh: "请载入小一些的文件" },
  });
}
