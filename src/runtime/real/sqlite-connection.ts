/** Speaks to SQLite by Node's own library. Each call blocks until it is done, and throws SQLite's error. */

import type { DatabaseSync, SQLInputValue, StatementSync } from "node:sqlite";
import type { Statement } from "../runtime.ts";

/** A journal beside the file lets others read while one writes; FULL syncs it at each commit. */
const beginning = `
  PRAGMA journal_mode = WAL;
  PRAGMA synchronous = FULL;
  CREATE TABLE IF NOT EXISTS entries (key TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;
`;

export class SqliteConnection {
  readonly #database: DatabaseSync;
  readonly #get: StatementSync;
  readonly #set: StatementSync;
  readonly #remove: StatementSync;
  readonly #from: StatementSync;

  /** `:memory:` opens a database that only this connection sees. */
  constructor(path: string) {
    const { DatabaseSync } = loadSqliteQuietly();
    const database = new DatabaseSync(path, { timeout: 0 });
    this.#database = database;
    try {
      database.exec(beginning);
      // Texts are read as bytes: the first releases of Node 24 cut them at a character 0.
      this.#get = database.prepare("SELECT CAST(value AS BLOB) AS value FROM entries WHERE key = ?");
      this.#set = database.prepare(
        "INSERT INTO entries VALUES (?, ?) ON CONFLICT DO UPDATE SET value = excluded.value",
      );
      this.#remove = database.prepare("DELETE FROM entries WHERE key = ?");
      this.#from = database.prepare(
        "SELECT CAST(key AS BLOB) AS key, CAST(value AS BLOB) AS value FROM entries WHERE key >= ? ORDER BY entries.key",
      );
    } catch (error) {
      database.close();
      throw error;
    }
  }

  get(keys: readonly string[]): readonly (string | undefined)[] {
    return this.#transaction("DEFERRED", () => keys.map((key) => toText(this.#get.get(key)?.value)));
  }

  write(changes: ReadonlyMap<string, string | undefined>): void {
    this.#transaction("IMMEDIATE", () => {
      for (const [key, value] of changes) {
        if (value === undefined) this.#remove.run(key);
        else this.#set.run(key, value);
      }
    });
  }

  scan(prefix: string): ReadonlyMap<string, string> {
    const found = new Map<string, string>();
    for (const row of this.#from.iterate(prefix)) {
      const key = toText(row.key) ?? "";
      if (!key.startsWith(prefix)) break;
      found.set(key, toText(row.value) ?? "");
    }
    return found;
  }

  run(statements: readonly Statement[]): readonly unknown[] {
    return this.#transaction("IMMEDIATE", () => {
      const prepared = new Map<string, StatementSync>();
      return statements.map(([text, ...values]) => {
        const statement = prepared.get(text) ?? this.#database.prepare(text);
        prepared.set(text, statement);
        return statement.all(...(values as SQLInputValue[]));
      });
    });
  }

  close(): void {
    this.#database.close();
  }

  /** Use `IMMEDIATE` for a transaction that writes. All reads of a transaction see the same moment. */
  #transaction<T>(kind: "DEFERRED" | "IMMEDIATE", work: () => T): T {
    this.#database.exec(`BEGIN ${kind}`);
    try {
      const result = work();
      this.#database.exec("COMMIT");
      return result;
    } catch (error) {
      // Some errors have ended the transaction already.
      if (this.#database.isTransaction) this.#database.exec("ROLLBACK");
      throw error;
    }
  }
}

function toText(value: unknown): string | undefined {
  return value instanceof Uint8Array ? Buffer.from(value).toString() : undefined;
}

/** Hides a warning: the first releases of Node 24 print that the module is experimental. */
export function loadSqliteQuietly(): typeof import("node:sqlite") {
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    return process.getBuiltinModule("node:sqlite");
  } finally {
    process.emitWarning = emitWarning;
  }
}
