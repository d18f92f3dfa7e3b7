/** Reads a bounded part of what Redis and MySQL hold, as tables of texts. It changes nothing there. */
export { type MysqlQuery, quoteMysqlName, readMysqlTables } from "./mysql-tables.ts";
export { readRedisTables } from "./redis-tables.ts";
export type { StoredColumn, StoredTable, StoredTables } from "./table.ts";
