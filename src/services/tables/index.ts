/** Reads a limited amount of data from Redis and MySQL as tables of strings, without changing it. */

export { readMysqlTables } from "../mysql/tables.ts";
export { readRedisTables } from "../redis/tables.ts";
export { EntryCollector } from "./entry-collector.ts";
export { parseNumber, type ResultTable, type RowOrder } from "./result-table.ts";
export { type Scan, type ScanProgress, Scans } from "./scans.ts";
export type { ReadLimits, StoredColumn, StoredTable, StoredTables } from "./table.ts";
export { parseTime } from "./times.ts";
