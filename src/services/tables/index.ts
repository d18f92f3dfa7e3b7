/** Reads a bounded part of what Redis and MySQL hold, as tables of texts. It changes nothing there. */

export { readMysqlTables } from "../mysql/tables.ts";
export { readRedisTables } from "../redis/tables.ts";
export { EntryCollector } from "./entry-collector.ts";
export { parseNumber, type ResultTable, type RowOrder } from "./result-table.ts";
export { type Scan, type ScanProgress, Scans } from "./scans.ts";
export type { ReadLimits, StoredColumn, StoredTable, StoredTables } from "./table.ts";
export { parseTime } from "./times.ts";
