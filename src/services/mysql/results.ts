/** Reads what a topology has stored in MySQL, and the views beside it. */
import { getErrorMessage } from "../../platform/base/index.ts";
import { stretchTimeout } from "../../runtime/index.ts";
import type { ReadResults } from "../service-definition.ts";
import type { ResultTable } from "../tables/result-table.ts";
import { createMysqlQuery, isMysqlRefusal } from "./query.ts";
import { readResultTable } from "./result-table.ts";
import { listOutlines, type MysqlQuery } from "./tables.ts";

/** A server-side timeout, shorter than the client's, so that no abandoned statement keeps running. */
const statementMsMax = 4000;

const example = "CREATE VIEW chart AS SELECT word, MAX(n) AS n FROM counts GROUP BY word;";
const viewAdvice = {
  en: `To chart a MySQL table, create a view with one key and one number, and a time column for curves. For example:\n${example}`,
  zh: `要把 MySQL 的表画成图，请建一个只有一列 key 和一列数字的视图；再加一列时间就是曲线。例如：\n${example}`,
};

const noDatabaseNote = {
  en: "Your own MySQL is read only if the topology's address names a database, as in mysql://localhost/shop.",
  zh: "只有 topology 的地址里写了数据库（例如 mysql://localhost/shop），才会读取你自己的 MySQL。",
};

/** Reads views, then tables. An unreadable table is reported in a note, and the others are still read. */
export const readMysqlResults: ReadResults = async (runtime, endpoint, { databases, limits, isExternal }) => {
  if (isExternal && databases.length === 0) return { tables: [], notes: [noDatabaseNote], isTruncated: false };
  const query = restrictQuery(createMysqlQuery(runtime, endpoint), stretchTimeout(runtime.timers, statementMsMax));
  const wanted = (await listOutlines(query))
    .filter(({ database }) => databases.length === 0 || databases.includes(database.toLowerCase()))
    .sort((a, b) => Number(b.isView) - Number(a.isView));
  const tables: ResultTable[] = [];
  const notes = [];
  for (const outline of wanted.slice(0, limits.tables)) {
    const name = `${outline.database}.${outline.name} (MySQL)`;
    try {
      tables.push({ name, ...(await readResultTable(query, outline, limits)) });
    } catch (error) {
      if (!isMysqlRefusal(error)) throw error;
      const reason = getErrorMessage((error as Error).cause);
      notes.push({ en: `${name} cannot be read: ${reason}`, zh: `无法读取 ${name}：${reason}` });
    }
  }
  const hasPlainTable = tables.some(({ order, size }) => size > 1 && !("valueAt" in order));
  if (hasPlainTable && !wanted.some(({ isView }) => isView)) notes.push(viewAdvice);
  return { tables, notes, isTruncated: wanted.length > limits.tables };
};

/** Wraps `query` in a read-only snapshot with a timeout. Each server skips the versioned comments not meant for it. */
function restrictQuery(query: MysqlQuery, limitMs: number): MysqlQuery {
  const limit = `/*M!100102 , max_statement_time = ${limitMs / 1000} */ /*!50708 , max_execution_time = ${limitMs} */`;
  return (sql) => query(`SET autocommit = 0 ${limit}; START TRANSACTION /*!50605 READ ONLY */; ${sql}`);
}
