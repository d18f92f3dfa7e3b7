/** Starts MariaDB or MySQL, and checks whether it is ready. */
import { isGreeting } from "../probe.ts";
import { requireServiceProgram } from "../programs/programs.ts";
import type { ServerDriver } from "../service-definition.ts";
import { findDataServer, prepareMysqlData } from "./data.ts";
import { buildInitSql } from "./init-sql.ts";
import { createMysqlQuery } from "./query.ts";
import { listMysqlArgs } from "./server-args.ts";
import { readMysqlTables } from "./tables.ts";

/** The server sends the first packet: a four-byte header, then protocol version 10 (a newline byte). */
const greeting = { request: "", response: /^.{4}\n/s };

export const mysqlServer: ServerDriver = {
  requireProgram: (runtime) => requireServiceProgram(runtime, "mysql", "servers"),
  prepare: async (runtime, options) => {
    const program = (await findDataServer(runtime, options.folder)) ?? (await mysqlServer.requireProgram(runtime));
    if (options.isDurable) await prepareMysqlData(runtime, program, options);
    const initFile = `${options.folder}/init.sql`;
    await runtime.fs.writeFile(initFile, Buffer.from(await buildInitSql(runtime.fs, program)));
    return { program, args: [...listMysqlArgs(program, options, runtime.clock.nowMs()), `--init-file=${initFile}`] };
  },
  isServing: (runtime, endpoint) => isGreeting(runtime, endpoint, greeting),
  canLogIn: (runtime, endpoint) =>
    createMysqlQuery(
      runtime,
      endpoint,
    )("SELECT 1").then(
      () => true,
      () => false,
    ),
  listContents: async (runtime, endpoint, namesMax) => {
    const limits = { tables: namesMax, rows: 1, cellLength: 1 };
    const { count, tables } = await readMysqlTables(createMysqlQuery(runtime, endpoint), limits);
    return { count, names: tables.map(({ database, name }) => `${database}.${name}`) };
  },
};
