/** Writes tuples into an SQLite table, which needs no server. Source: JdbcInsertBolt of storm-jdbc 2.8. */
import { writeJson } from "../platform/base/index.ts";
import type { Statement } from "../runtime/index.ts";
import type { Tuple } from "../storm/topology/index.ts";
import { DatabaseWriterBolt } from "./writer-bolt.ts";

/**
 * Inserts a row for each tuple into an SQLite file. A replayed tuple is inserted again, unless the query prevents that.
 *
 * @example
 * new SqliteInsertBolt("sqlite:/data/counts.db").withTableName("counts");
 * new SqliteInsertBolt("sqlite:/data/counts.db").withInsertQuery("INSERT OR REPLACE INTO counts VALUES (?, ?)");
 */
export class SqliteInsertBolt extends DatabaseWriterBolt {
  private tableName = "tuples";
  private insertQuery: string | null = null;

  /**
   * Sets the table, whose columns are the tuple's fields. A missing table is created, without types. Default `tuples`.
   */
  withTableName(tableName: string): this {
    this.tableName = tableName;
    return this;
  }

  /** Sets SQL with a question mark for each value of the tuple, instead of a table's name. The table must exist. */
  withInsertQuery(insertQuery: string): this {
    this.insertQuery = insertQuery;
    return this;
  }

  protected override convert(tuple: Tuple): readonly Statement[] {
    const values = tuple.getValues().map(toColumn);
    if (this.insertQuery !== null) return [[this.insertQuery, ...values]];
    const table = quoteIdentifier(this.tableName);
    const columns = tuple.getFields().names.map(quoteIdentifier).join(", ");
    return [
      [`CREATE TABLE IF NOT EXISTS ${table} (${columns})`],
      [`INSERT INTO ${table} (${columns}) VALUES (${values.map(() => "?").join(", ")})`, ...values],
    ];
  }
}

/** SQLite has no booleans, dates, lists and objects. They become 0 or 1, ISO 8601 text and JSON. */
function toColumn(value: unknown): Statement[number] {
  if (typeof value === "boolean") return value ? 1 : 0;
  if (value === null || typeof value === "string" || typeof value === "number" || typeof value === "bigint")
    return value;
  if (value instanceof Date) return value.toISOString();
  return value instanceof Uint8Array ? value : writeJson(value);
}

function quoteIdentifier(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}
