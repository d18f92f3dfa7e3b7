/** Runs statements on MySQL or MariaDB, with the package mysql2. */
import { defineError, getErrorMessage, suggest, verbatim } from "../../platform/base/index.ts";
import { type Runtime, stretchTimeout } from "../../runtime/index.ts";
import { formatEndpoint } from "../endpoint.ts";
import type { Endpoint } from "../service-definition.ts";
import type { MysqlQuery } from "./tables.ts";

const queryTimeoutMs = 10_000;

const queryError = defineError({
  code: "SL-SERVICE-QUERY",
  meaning: { en: "MySQL has refused a query, or has not answered it.", zh: "MySQL 拒绝了一条查询，或者没有应答。" },
  hint: suggest({ en: "{0}   shows whether MySQL is running", zh: "{0}   显示 MySQL 是否正常" }, "storm-lab status"),
  describe: (address: string, cause: unknown) => ({
    what: { en: `a query to MySQL at ${address} has failed`, zh: `对 ${address} 上 MySQL 的查询失败了` },
    why: verbatim(getErrorMessage(cause)),
    cause,
  }),
});

/** Returns true if the error came from the server, such as for a wrong password, and not from the connection. */
export function isMysqlRefusal(error: unknown): boolean {
  return queryError.is(error) && (error.cause as { readonly sqlMessage?: string }).sqlMessage !== undefined;
}

/**
 * Creates a query function that opens a connection per call, as root by default, and returns cells as text. Statements
 * must limit their own rows. The function throws SL-SERVICE-QUERY.
 */
export function createMysqlQuery({ timers }: Pick<Runtime, "timers">, endpoint: Endpoint): MysqlQuery {
  const { host, port, user = "root", password = "" } = endpoint;
  return async (sql) => {
    const { default: mysql } = await import("mysql2");
    const timeoutMs = stretchTimeout(timers, queryTimeoutMs);
    const connection = mysql.createConnection({
      ...{ host, port, user, password, charset: "utf8mb4_general_ci", connectTimeout: timeoutMs },
      ...{ multipleStatements: true, rowsAsArray: true, typeCast: false, flags: ["-LOCAL_FILES", "-IGNORE_SPACE"] },
    });
    const rows: (string | null)[][] = [];
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const timer = timers.after(timeoutMs, () => reject(new Error("ETIMEDOUT")));
    connection.on("error", reject);
    const query = connection.query(sql).on("error", reject).on("end", resolve);
    // Skip the summary object that a statement without rows returns.
    query.on("result", (row) => Array.isArray(row) && rows.push(row.map((cell) => cell?.toString() ?? null)));
    try {
      await promise;
      connection.end();
      return rows;
    } catch (error) {
      // The package's `destroy` only half closes the socket, and a frozen server would keep it open.
      (connection as unknown as { readonly stream: { destroy(): void } }).stream.destroy();
      throw queryError(formatEndpoint(endpoint), error);
    } finally {
      timer.cancel();
    }
  };
}
