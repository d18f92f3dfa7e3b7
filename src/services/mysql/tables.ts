/** Reads the user's tables of MySQL, with two queries. */
import { limitRows, type ReadLimits, type StoredColumn, type StoredTable, type StoredTables } from "../tables/table.ts";

/** Runs statements, and returns the rows of all of them. Null is SQL's NULL. It throws if one of them fails. */
export type MysqlQuery = (sql: string) => Promise<StoredTable["rows"]>;

type Outline = Pick<StoredTable, "database" | "name" | "columns">;

const columnsSql = `SELECT table_schema, table_name, column_name, data_type, column_key, extra, column_default
  FROM information_schema.columns
  WHERE table_schema NOT IN ('information_schema', 'performance_schema', 'mysql', 'sys')
    AND (table_schema, table_name) NOT IN (SELECT table_schema, table_name FROM information_schema.views)
  ORDER BY table_schema, table_name, ordinal_position;`;

/**
 * Returns the tables that `isWanted` accepts; by default, all. Rows come in the order of the primary key, and a long
 * table keeps its last ones. Without such a key it keeps its first ones. Throws what `query` throws.
 *
 * @example
 * await readMysqlTables(query, { tables: 20, rows: 100, cellLength: 200 }, ({ database }) => database === "shop");
 */
export async function readMysqlTables(
  query: MysqlQuery,
  limits: ReadLimits,
  isWanted: (table: Pick<StoredTable, "database" | "name">) => boolean = () => true,
): Promise<StoredTables> {
  const columnsByTable = Map.groupBy(await query(columnsSql), (row) => JSON.stringify(row.slice(0, 2)));
  const wanted = [...columnsByTable.values()].map(toOutline).filter(isWanted);
  const outlines = wanted.slice(0, limits.tables);
  const selects = outlines.map((outline, index) => formatSelect(outline, index, limits));
  const rowsByTable = Map.groupBy(selects.length === 0 ? [] : await query(selects.join("\n")), ([at]) => Number(at));
  const tables = outlines.map((outline, index): StoredTable => {
    const cells = (rowsByTable.get(index) ?? []).map((row) => row.slice(1));
    const { rows, isTruncated } = limitRows(cells, limits);
    const hasKey = outline.columns.some(({ isKey }) => isKey);
    return { ...outline, type: "table", rows: hasKey ? rows.toReversed() : rows, isTruncated };
  });
  return { tables, count: columnsByTable.size, isTruncated: wanted.length > tables.length };
}

/** Quotes a name, or the parts of one such as `shop`.`orders`. */
export function quoteMysqlName(...parts: readonly string[]): string {
  return parts.map((part) => `\`${part.replaceAll("`", "``")}\``).join(".");
}

function toOutline(rows: StoredTable["rows"]): Outline {
  const columns = rows.map(([, , name, type, key, extra, fallback]) => ({
    name: name ?? "",
    type: toColumnType(type ?? ""),
    isKey: key === "PRI",
    isGenerated: /auto_increment|current_timestamp/i.test(`${extra} ${fallback}`),
  }));
  return { database: rows[0]?.[0] ?? "", name: rows[0]?.[1] ?? "", columns };
}

function toColumnType(type: string): StoredColumn["type"] {
  if (/^((tiny|small|medium|big)?int|decimal|float|double)$/.test(type)) return "number";
  return /^(date|time)/.test(type) ? "time" : "text";
}

/** It asks for a little more than the limits, which shows whether there is more. */
function formatSelect({ database, name, columns }: Outline, index: number, limits: ReadLimits): string {
  const cells = columns.map((column) => `LEFT(${quoteMysqlName(column.name)}, ${limits.cellLength + 1})`);
  const keys = columns.filter(({ isKey }) => isKey).map((column) => `${quoteMysqlName(column.name)} DESC`);
  const order = keys.length === 0 ? "" : ` ORDER BY ${keys.join(", ")}`;
  return `SELECT ${index}, ${cells.join(", ")} FROM ${quoteMysqlName(database, name)}${order} LIMIT ${limits.rows + 1};`;
}
