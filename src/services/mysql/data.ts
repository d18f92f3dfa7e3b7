/** Prepares the data folder of MariaDB or MySQL. Neither server can read the other's files. */

import { type Runtime, stretchTimeout } from "../../runtime/index.ts";
import { socketFolderName } from "../endpoint.ts";
import { mysqlDataError, serviceStartError } from "../errors.ts";
import { serviceTitles } from "../index.ts";
import { findServiceProgram } from "../programs/programs.ts";
import type { ServerOptions } from "../service-definition.ts";
import { chooseLastError } from "../start/last-error.ts";
import { isMariaDb, listMysqlArgs } from "./server-args.ts";

const bootstrapTimeoutMs = 60_000;

/**
 * Returns the path of the server that has written `data` in this folder, or null if there are no data yet.
 * Throws SL-SERVICE-DATA if that server is missing.
 */
export async function findDataServer(runtime: Runtime, folder: string): Promise<string | null> {
  const has = async (name: string) => (await runtime.fs.stat(`${folder}/data/${name}`)) !== null;
  if (!(await has("ibdata1"))) return null;
  // Only MariaDB has the storage engine Aria.
  const isOfMariaDb = await has("aria_log_control");
  const program = await findServiceProgram(runtime, "mysql", [isOfMariaDb ? "mariadbd" : "mysqld"]);
  if (program === null) throw mysqlDataError(`${folder}/data`, isOfMariaDb ? "MariaDB" : "MySQL 5.7");
  return program;
}

/** Prepares the `data` subfolder for a start. No server may be using it. Throws SL-SERVICE-START. */
export async function prepareMysqlData(runtime: Runtime, program: string, options: ServerOptions): Promise<void> {
  const { folder } = options;
  if ((await runtime.fs.stat(`${folder}/data`)) === null) await createData(runtime, program, options);
}

/**
 * Initializes the data in a separate server run, because InnoDB's files are crash-safe only after one clean shutdown.
 */
async function createData(
  { clock, fs, processes, timers }: Runtime,
  program: string,
  options: ServerOptions,
): Promise<void> {
  const { folder } = options;
  const work = `${folder}/new`;
  await fs.remove(work);
  await fs.makeDirectory(`${work}/data`);
  await fs.makeDirectory(`${work}/${socketFolderName}`, 0o700);
  const child = await processes.spawn({
    program,
    args: [
      ...listMysqlArgs(program, { ...options, folder: work }, clock.nowMs()),
      isMariaDb(program) ? "--bootstrap" : "--initialize-insecure",
    ],
    output: "talk",
  });
  let lastError = "";
  child.onOutput((_stream, line) => (lastError = chooseLastError(lastError, line)));
  child.pipe?.handle({ data: () => {}, close: () => {} });
  child.pipe?.end();
  const timer = timers.after(stretchTimeout(timers, bootstrapTimeoutMs), () => child.signal("SIGKILL"));
  const { code } = await child.exited;
  timer.cancel();
  if (code !== 0) throw serviceStartError(serviceTitles.mysql, code !== null, lastError);
  // Remove the user table, so that FLUSH PRIVILEGES in a .sql file cannot turn on password checks.
  for (const ending of ["frm", "MYD", "MYI"]) await fs.remove(`${work}/data/mysql/user.${ending}`);
  await fs.rename(`${work}/data`, `${folder}/data`);
  await fs.remove(work);
}
