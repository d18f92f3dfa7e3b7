/** The JSON-serializable table format for Redis keys and MySQL tables. */

export interface StoredColumn {
  readonly name: string;
  /** The type that the database declares. In Redis, everything except scores is text. */
  readonly type: "number" | "time" | "text";
  /** Whether the column is part of the primary key. */
  readonly isKey: boolean;
  /** Whether the database generates the column's default, as a serial number or a timestamp. */
  readonly isGenerated: boolean;
}

export interface StoredTable {
  /** The MySQL database name, or the Redis database number. */
  readonly database: string;
  /** The name of the table, or the key. */
  readonly name: string;
  /** `table` for MySQL, or else the Redis type. A HyperLogLog or a stream has one row with its count. */
  readonly type: "table" | "string" | "hash" | "list" | "set" | "zset" | "hyperloglog" | "stream";
  readonly columns: readonly StoredColumn[];
  /** The rows, in which null represents SQL's NULL. */
  readonly rows: readonly (readonly (string | null)[])[];
  /** Whether any rows were omitted, or any cell was shortened. */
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

/** The limits of one read. Each is a positive integer. */
export interface ReadLimits {
  /** The maximum number of tables or keys. */
  readonly tables: number;
  /** The maximum number of rows per table. */
  readonly rows: number;
  /** The maximum number of characters per cell. */
  readonly cellLength: number;
}

export function limitRows(rows: StoredTable["rows"], limits: ReadLimits): Pick<StoredTable, "rows" | "isTruncated"> {
  const isLong = (cell: string | null) => cell !== null && cell.length > limits.cellLength;
  return {
    rows: rows.slice(0, limits.rows).map((row) => row.map((cell) => cell?.slice(0, limits.cellLength) ?? null)),
    isTruncated: rows.length > limits.rows || rows.some((row) => row.some(isLong)),
  };
}
