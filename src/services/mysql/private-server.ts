/**
 * A MySQL that belongs to one check of a Java program. Its JDBC driver reaches no other, and each run begins with what
 * the .sql files and `main` have written.
 */

import type { Text } from "../../platform/i18n/index.ts";
import type { Runtime, Scope } from "../../runtime/index.ts";
import type { ResultObject } from "../../storm/results/values.ts";
import { toMysqlContent } from "../../teaching/topology-check/java/stored-content.ts";
import { storedLimits } from "../../teaching/topology-check/limits.ts";
import { noteSqlFile } from "../../teaching/topology-check/reasons.ts";
import { createMysqlQuery, formatCreateDatabase, loadSql, type SqlFile, startPrivateServer } from "../servers.ts";
import { type MysqlQuery, quoteMysqlName, readMysqlTables } from "./tables.ts";

export interface PrivateMysqlOptions {
  readonly folder: string;
  readonly signal: AbortSignal;
  /** Those that the program names. */
  readonly databases: readonly string[];
  readonly files: readonly SqlFile[];
}

/** This database keeps a copy of each table. */
const copies = "storm_lab_copies";
/** The agent reads the statements on their way. Many programs open a connection for each tuple, and close none. */
const args = ["--skip-ssl", "--max-connections=2000"];
/** The rows are then copied as they are, in any order of the tables. */
const withoutChecks = "SET foreign_key_checks = 0, sql_mode = 'NO_AUTO_VALUE_ON_ZERO';";

export class PrivateMysql {
  readonly port: number;
  /** What a report says about the loaded files. */
  readonly notes: Text[] = [];
  readonly #query: MysqlQuery;
  /** The quoted name of each copy, by that of its table. */
  readonly #saved = new Map<string, string>();

  private constructor(runtime: Runtime, port: number) {
    this.port = port;
    this.#query = createMysqlQuery(runtime, port);
  }

  /** The server ends with `scope`. Throws SL-SERVICE-MISSING, SL-SERVICE-START and SL-SERVICE-SQL. */
  static async start(runtime: Runtime, scope: Scope, options: PrivateMysqlOptions): Promise<PrivateMysql> {
    const { folder, signal, databases, files } = options;
    const port = await startPrivateServer(runtime, scope, { server: "mysql", folder: `${folder}/mysql`, args, signal });
    const mysql = new PrivateMysql(runtime, port);
    await mysql.#query([copies, ...databases].map(formatCreateDatabase).join(""));
    for (const file of files) {
      const [error] = await loadSql(runtime, file, databases[0] ?? null, port);
      mysql.notes.push(noteSqlFile(file.path, error));
    }
    return mysql;
  }

  /** Call it after `main`. */
  async save(): Promise<void> {
    for (const [at, table] of (await this.#listTables()).entries())
      this.#saved.set(table, quoteMysqlName(copies, `${at}`));
    await this.#query([withoutChecks, ...[...this.#saved].map(([table, copy]) => formatCopy(table, copy))].join("\n"));
  }

  /** Call it before each run. */
  async restore(): Promise<void> {
    const drops = (await this.#listTables())
      .filter((table) => !this.#saved.has(table))
      .map((table) => `DROP TABLE ${table};`);
    await this.#query(
      [withoutChecks, ...drops, ...[...this.#saved].map(([table, copy]) => formatCopy(copy, table))].join("\n"),
    );
  }

  /** Returns the tables and columns that `isWanted` accepts. Null means that they are too large. */
  async read(isWanted: (name: string) => boolean): Promise<ResultObject | null> {
    const read = await readMysqlTables(
      this.#query,
      storedLimits,
      ({ database, name }) => database !== copies && isWanted(name),
    );
    return toMysqlContent(read, isWanted);
  }

  async #listTables(): Promise<string[]> {
    const rows = await this.#query(`SELECT table_schema, table_name FROM information_schema.tables
      WHERE table_type = 'BASE TABLE' AND table_schema NOT IN ('performance_schema', 'mysql', 'sys', '${copies}');`);
    return rows.map((row) => quoteMysqlName(...row.map(String)));
  }
}

function formatCopy(from: string, to: string): string {
  return `CREATE TABLE IF NOT EXISTS ${to} LIKE ${from}; TRUNCATE ${to}; INSERT INTO ${to} SELECT * FROM ${from};`;
}
