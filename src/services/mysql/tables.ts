/** Reads the user's tables of MySQL, with two queries. */
import { limitRows, type ReadLimits, type StoredColumn, type StoredTable, type StoredTables } from "../tables/table.ts";

/** Runs statements, and returns the rows of all of them. Null is SQL's NULL. It throws if one of them fails. */
export type MysqlQuery = (sql: string) => Promise<StoredTable["rows"]>;

export interface Outline extends Pick<StoredTable, "database" | "name" | "columns"> {
  readonly isView: boolean;
}

const ofUser = "table_schema NOT IN ('information_schema', 'performance_schema', 'mysql', 'sys')";
/** Lists all columns. An extra row for each view ensures that a view is listed even if its base table was dropped. */
const outlinesSql = `SELECT table_schema, table_name, column_name, data_type, column_key, extra, column_default
  FROM information_schema.columns WHERE ${ofUser} ORDER BY table_schema, table_name, ordinal_position;
  SELECT table_schema, table_name FROM information_schema.views WHERE ${ofUser};`;

/**
 * Reads the user's tables, with rows sorted by primary key. A long table is truncated to its last rows, or to its first
 * rows if it has no primary key.
 */
export async function readMysqlTables(
  query: MysqlQuery,
  limits: ReadLimits,
  isWanted: (table: Pick<StoredTable, "database" | "name">) => boolean = () => true,
): Promise<StoredTables> {
  const all = (await listOutlines(query)).filter(({ isView }) => !isView);
  const wanted = all.filter(isWanted);
  const outlines = wanted.slice(0, limits.tables);
  const selects = outlines.map((outline, index) => formatSelect(outline, index, limits));
  const rowsByTable = Map.groupBy(selects.length === 0 ? [] : await query(selects.join("\n")), ([at]) => Number(at));
  const tables = outlines.map(({ database, name, columns }, index): StoredTable => {
    const cells = (rowsByTable.get(index) ?? []).map((row) => row.slice(1));
    const { rows, isTruncated } = limitRows(cells, limits);
    const hasKey = columns.some(({ isKey }) => isKey);
    return { database, name, columns, type: "table", rows: hasKey ? rows.toReversed() : rows, isTruncated };
  });
  return { tables, count: all.length, isTruncated: wanted.length > tables.length };
}

/** Returns the user's tables and views. Throws what `query` throws. */
export async function listOutlines(query: MysqlQuery): Promise<Outline[]> {
  return [...Map.groupBy(await query(outlinesSql), (row) => JSON.stringify(row.slice(0, 2))).values()].map(toOutline);
}

/** Returns a SELECT column list. It fetches one character more than the limit, to detect truncation. */
export function formatCells(columns: readonly StoredColumn[], { cellLength }: ReadLimits): string {
  return columns.map(({ name }) => `LEFT(${quoteMysqlName(name)}, ${cellLength + 1})`).join(", ");
}

/** Quotes a name, or the parts of one such as `shop`.`orders`. */
export function quoteMysqlName(...parts: readonly string[]): string {
  return parts.map((part) => `\`${part.replaceAll("`", "``")}\``).join(".");
}

function toOutline(rows: StoredTable["rows"]): Outline {
  const columns = rows
    .filter((row) => row.length > 2)
    .map(([, , name, type, key, extra, fallback]) => ({
      name: name ?? "",
      type: toColumnType(type ?? ""),
      isKey: key === "PRI",
      isGenerated: /auto_increment|current_timestamp/i.test(`${extra} ${fallback}`),
    }));
  return { database: rows[0]?.[0] ?? "", name: rows[0]?.[1] ?? "", columns, isView: columns.length < rows.length };
}

function toColumnType(type: string): StoredColumn["type"] {
  if (/^((tiny|small|medium|big)?int|decimal|float|double)$/.test(type)) return "number";
  return /^(date|time)/.test(type) ? "time" : "text";
}

/** Returns a SELECT that fetches slightly more than the limits, to detect truncation. */
function formatSelect({ database, name, columns }: Outline, index: number, limits: ReadLimits): string {
  const cells = formatCells(columns, limits);
  const keys = columns.filter(({ isKey }) => isKey).map((column) => `${quoteMysqlName(column.name)} DESC`);
  const order = keys.length === 0 ? "" : ` ORDER BY ${keys.join(", ")}`;
  return `SELECT ${index}, ${cells} FROM ${quoteMysqlName(database, name)}${order} LIMIT ${limits.rows + 1};`;
}

/** Disables checks so that rows are copied unchanged, in any table order. */
export const withoutChecks = "SET foreign_key_checks = 0, sql_mode = 'NO_AUTO_VALUE_ON_ZERO';";
