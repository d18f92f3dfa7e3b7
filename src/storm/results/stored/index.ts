/** Reads a bounded part of what Redis and MySQL hold, as tables of texts. It changes nothing there. */
export { type MysqlQuery, quoteMysqlName, readMysqlTables } from "./mysql-tables.ts";
export { type RedisSelection, readRedisTables } from "./redis-tables.ts";
export type { ReadLimits, StoredColumn, StoredTable, StoredTables } from "./table.ts";
