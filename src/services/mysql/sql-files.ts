/**
 * Creates databases, and loads .sql files with the client of MariaDB or MySQL. It modifies only servers that storm-lab
 * has started.
 */
import { decodeText, verbatim } from "../../platform/base/index.ts";
import { type Runtime, readBytesIfExists, stretchTimeout } from "../../runtime/index.ts";
import { serverMark } from "../endpoint.ts";
import { sqlError } from "../errors.ts";
import { type Endpoint, formatEndpoint } from "../index.ts";
import { requireServiceProgram } from "../programs/programs.ts";
import { defaultCollation } from "./collations.ts";
import { createMysqlQuery, isMysqlRefusal } from "./query.ts";
import { formatCreateDatabase, prepareSql, type SqlFile } from "./sql-text.ts";

const clientTimeoutMs = 300_000;
const linesMax = 100;

/** Reads the .sql files at `paths`. Throws SL-SERVICE-SQL. */
export function readSqlFiles({ fs }: Runtime, paths: readonly string[]): Promise<SqlFile[]> {
  const read = async (path: string) => {
    const bytes = (await fs.stat(path))?.kind === "directory" ? null : await readBytesIfExists(fs, path);
    if (bytes !== null) return { path, text: decodeText(bytes, path) };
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

/** Like `hasDatabase`, but false for a database without tables. */
export function hasTables(runtime: Runtime, endpoint: Endpoint, database: string): Promise<boolean> {
  return answersWith(
    runtime,
    endpoint,
    "SELECT DISTINCT table_schema FROM information_schema.tables",
    database.toLowerCase(),
  );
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
      what: { en: `${file.path} was not loaded`, zh: `没有载入 ${file.path}` },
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
  child.onOutput((_stream, line) => line.startsWith("ERROR") && errors.length < linesMax && errors.push(line));
  child.pipe?.handle({ data: () => {}, close: () => {} });
  child.pipe?.write(Buffer.from(`${sql}\n`));
  child.pipe?.end();
  const timer = timers.after(stretchTimeout(timers, clientTimeoutMs), () => child.signal("SIGKILL"));
  const { signal } = await child.exited;
  timer.cancel();
  if (signal === null) return errors;
  throw sqlError({
    what: { en: "MySQL did not finish executing the statements in time", zh: "MySQL 没有及时执行完这些语句" },
    why: verbatim(errors.at(-1) ?? signal),
    hint: { en: "load a smaller file", zh: "请载入小一些的文件" },
  });
}
