/**
 * Creates databases, loads .sql files and runs queries, with the client of MariaDB or MySQL.
 * It changes no server but one that storm-lab has started.
 */
import { decodeText, getServiceAddress, serviceHost, servicePorts, verbatim } from "../../platform/base/index.ts";
import { createLineSplitter, type Runtime, readBytesIfExists, stretchTimeout } from "../../runtime/index.ts";
import { sqlError } from "../errors.ts";
import { mysqlClients, requireServiceProgram } from "../programs/programs.ts";
import { mysqlMark } from "./server-args.ts";
import { formatCreateDatabase, parseRow, prepareSql, type SqlFile } from "./sql-text.ts";
import type { MysqlQuery } from "./tables.ts";

const clientTimeoutMs = 300_000;
const queryTimeoutMs = 10_000;
const linesMax = 100;

/** Throws SL-SERVICE-SQL. */
export function readSqlFiles({ fs }: Runtime, paths: readonly string[]): Promise<SqlFile[]> {
  const read = async (path: string) => {
    const bytes = (await fs.stat(path))?.kind === "directory" ? null : await readBytesIfExists(fs, path);
    if (bytes !== null) return { path, text: decodeText(bytes) };
    throw sqlError({
      what: { en: `the file ${path} cannot be read`, zh: `无法读取文件 ${path}` },
      why: { en: "--sql needs a file with SQL statements", zh: "--sql 需要一个写有 SQL 语句的文件" },
      hint: { en: "correct the path; it counts from the current folder", zh: "改正路径；它从当前文件夹算起" },
    });
  };
  return Promise.all(paths.map(read));
}

/** Creates the missing ones, unless the server is not storm-lab's. Throws SL-SERVICE-MISSING. */
export async function createDatabases(runtime: Runtime, names: readonly string[]): Promise<void> {
  if (await isOwnMysql(runtime)) await runClient(runtime, names.map(formatCreateDatabase).join(""));
}

/** storm-lab's server keeps the names in small letters. Throws SL-SERVICE-MISSING. */
export async function hasDatabase(runtime: Runtime, name: string): Promise<boolean> {
  return (await runClient(runtime, "SHOW DATABASES;")).rows.includes(name.toLowerCase());
}

/**
 * Returns a function that asks the server at this port of loopback. The statements must limit their rows themselves.
 * The client prints the text "NULL" as it prints NULL. The function throws SL-SERVICE-SQL and SL-SERVICE-MISSING.
 */
export function createMysqlQuery(runtime: Runtime, port: number = servicePorts.mysql): MysqlQuery {
  return async (sql) => {
    const { rows, errors } = await runClient(runtime, sql, { port, timeoutMs: queryTimeoutMs, rowsMax: Infinity });
    if (errors.length === 0) return rows.map(parseRow);
    throw sqlError({
      what: { en: "MySQL has not answered a query", zh: "MySQL 没有回答一条查询" },
      why: verbatim(errors.join("; ")),
    });
  };
}

/**
 * Runs the file's statements, and returns the server's message for each that has failed. Those before the first USE
 * go to `database`; null means one with the file's name. Throws SL-SERVICE-SQL and SL-SERVICE-MISSING.
 */
export async function loadSql(
  runtime: Runtime,
  file: SqlFile,
  database: string | null,
  port: number = servicePorts.mysql,
): Promise<string[]> {
  if (!(await isOwnMysql(runtime, port)))
    throw sqlError({
      what: { en: `${file.path} was not loaded`, zh: `没有载入 ${file.path}` },
      why: {
        en: `storm-lab has not started the MySQL at ${getServiceAddress("mysql")}, and the file could change your data there`,
        zh: `${getServiceAddress("mysql")} 上的 MySQL 不是 storm-lab 启动的，而这个文件可能会改动你在那里的数据`,
      },
      hint: {
        en: "load the file with that server's own client, and leave --sql out; or stop that server",
        zh: "用那台服务器自己的客户端载入文件，并去掉 --sql；或者停止那台服务器",
      },
    });
  const { errors } = await runClient(runtime, prepareSql(file, database), { port });
  return errors;
}

/** True if storm-lab has started the MySQL of this machine. Throws SL-SERVICE-MISSING. */
export async function isOwnMysql(runtime: Runtime, port: number = servicePorts.mysql): Promise<boolean> {
  return (await runClient(runtime, "SELECT @@report_host;", { port })).rows.includes(mysqlMark);
}

async function runClient(
  runtime: Runtime,
  sql: string,
  { port = servicePorts.mysql as number, timeoutMs = clientTimeoutMs, rowsMax = linesMax } = {},
): Promise<{ rows: string[]; errors: string[] }> {
  const { processes, timers } = runtime;
  const args = [
    ...["--no-defaults", `--host=${serviceHost}`, `--port=${port}`, "--user=root", "--skip-ssl"],
    // In binary mode, a file cannot run commands of the shell.
    ...["--default-character-set=utf8mb4", "--batch", "--skip-column-names", "--binary-mode", "--force"],
  ];
  const child = await processes.spawn({
    program: await requireServiceProgram(runtime, "mysql", mysqlClients),
    args,
    output: "talk",
  });
  const rows: string[] = [];
  const errors: string[] = [];
  const splitter = createLineSplitter((line) => rows.length < rowsMax && rows.push(line), Infinity);
  child.onOutput((_stream, line) => line.startsWith("ERROR") && errors.length < linesMax && errors.push(line));
  child.pipe?.handle({ data: (bytes) => splitter.write(bytes), close: () => {} });
  child.pipe?.write(Buffer.from(`${sql}\n`));
  child.pipe?.end();
  const timer = timers.after(stretchTimeout(timers, timeoutMs), () => child.signal("SIGKILL"));
  const { signal } = await child.exited;
  timer.cancel();
  if (signal === null) return { rows, errors };
  throw sqlError({
    what: { en: "MySQL has not finished the statements in time", zh: "MySQL 没有及时执行完这些语句" },
    why: verbatim(errors.at(-1) ?? signal),
    hint: { en: "load a smaller file", zh: "请载入小一些的文件" },
  });
}
