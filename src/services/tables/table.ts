/** The form in which a key of Redis and a table of MySQL are read. It can be sent as JSON. */

export interface StoredColumn {
  readonly name: string;
  /** What the database says. Redis keeps numbers and times as texts, except for scores. */
  readonly type: "number" | "time" | "text";
  /** True means that it is part of the primary key. */
  readonly isKey: boolean;
  /** True means that the database fills it by default, with a serial number or the time of day. */
  readonly isGenerated: boolean;
}

export interface StoredTable {
  /** The name of a database of MySQL, or the number of one of Redis. */
  readonly database: string;
  /** The name of the table, or the key. */
  readonly name: string;
  /** `table` is MySQL's. A HyperLogLog and a stream have one row, with their count. */
  readonly type: "table" | "string" | "hash" | "list" | "set" | "zset" | "hyperloglog" | "stream";
  readonly columns: readonly StoredColumn[];
  /** Null is SQL's NULL. */
  readonly rows: readonly (readonly (string | null)[])[];
  /** True means that rows are missing, or the end of a cell. */
  readonly isTruncated: boolean;
}

export interface StoredTables {
  /** Sorted by database and name, unless some keys were wanted first. */
  readonly tables: readonly StoredTable[];
  /** How many tables or keys the server has, read or not. */
  readonly count: number;
  /** True means that wanted tables or keys may be missing. */
  readonly isTruncated: boolean;
}

/** Each is a whole number above 0. */
export interface ReadLimits {
  /** The most tables or keys. */
  readonly tables: number;
  /** The most rows of each. */
  readonly rows: number;
  /** The most characters of a cell. */
  readonly cellLength: number;
}

export function limitRows(rows: StoredTable["rows"], limits: ReadLimits): Pick<StoredTable, "rows" | "isTruncated"> {
  const isLong = (cell: string | null) => cell !== null && cell.length > limits.cellLength;
  return {
    rows: rows.slice(0, limits.rows).map((row) => row.map((cell) => cell?.slice(0, limits.cellLength) ?? null)),
    isTruncated: rows.length > limits.rows || rows.some((row) => row.some(isLong)),
  };
}
