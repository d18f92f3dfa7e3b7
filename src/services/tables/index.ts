/** Reads a bounded part of what Redis and MySQL hold, as tables of texts. It changes nothing there. */

export { readMysqlTables } from "../mysql/tables.ts";
export { readRedisTables } from "../redis/tables.ts";
export { type Entry, groupRedisKeys, splitStateKey, tabulateEntries } from "./entries.ts";
export {
  type ChartInput,
  limitRows,
  type ReadLimits,
  type StoredColumn,
  type StoredTable,
  type StoredTables,
} from "./table.ts";
export { formatTime, parseTime, splitAtTime } from "./times.ts";
