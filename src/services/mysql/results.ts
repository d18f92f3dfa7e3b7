/** Reads what a topology has stored in MySQL. */
import type { ReadResults } from "../service-definition.ts";
import { createMysqlQuery } from "./query.ts";
import { readMysqlTables } from "./tables.ts";

export const readMysqlResults: ReadResults = async (runtime, endpoint, { databases, limits, tablesMax }) => {
  const isWanted = ({ database }: { database: string }) =>
    databases.length === 0 || databases.includes(database.toLowerCase());
  const read = await readMysqlTables(createMysqlQuery(runtime, endpoint), { ...limits, tables: tablesMax }, isWanted);
  const tables = read.tables.map((table) => ({ ...table, name: `${table.database}.${table.name} (MySQL)` }));
  return { tables, isTruncated: read.isTruncated };
};
