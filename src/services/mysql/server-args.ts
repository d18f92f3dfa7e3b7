/** Builds the command-line arguments of the MariaDB and MySQL servers. This code is pure. */
import { basename, dirname } from "../../platform/base/paths.ts";
import { getSocketPath, serverMark, serviceHost } from "../endpoint.ts";
import type { ServerOptions } from "../service-definition.ts";

/**
 * MySQL 8's mode without ONLY_FULL_GROUP_BY, which changes no result. On MariaDB it would refuse queries that MySQL 8
 * accepts, such as one that groups by the primary key.
 */
const sqlMode = "STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION";

/** The other defaults of MySQL 8.4 that affect results, and that MySQL 5.7 or a release of MariaDB doesn't share. */
const mysql8Defaults = [
  // Otherwise every update of a row overwrites its first TIMESTAMP column, and NULL is stored as the current time.
  "--explicit-defaults-for-timestamp=ON",
  // A string function returns NULL in place of a longer result.
  "--max-allowed-packet=64M",
  "--group-concat-max-len=1024",
  "--max-error-count=1024",
];

const mariaDbArgs = [
  // Report version 5.7.19. With MariaDB 10's default of 5.5.5, Connector/J drops milliseconds. From 5.7.20 on, it
  // queries `transaction_isolation`, which MariaDB 10 lacks.
  "--version=5.7.19-MariaDB",
  // Round fractional seconds as MySQL does. By default, MariaDB truncates them.
  `--sql-mode=${sqlMode},TIME_ROUND_FRACTIONAL`,
  // From 11.6 on, MariaDB would refuse to update a row that has changed since the transaction's first read.
  "--loose-innodb-snapshot-isolation=OFF",
  // These caches default to 128 MB each, and InnoDB tables do not use them.
  ...["--key-buffer-size=8M", "--aria-pagecache-buffer-size=8M"],
];

/** Returns true if the server executable at the path `program` is MariaDB. */
export function isMariaDb(program: string): boolean {
  return basename(program).startsWith("mariadb");
}

export function listMysqlArgs(program: string, options: ServerOptions, nowMs: number): string[] {
  const { folder, port, isProxied, isDurable } = options;
  const data = `${folder}/data`;
  return [
    "--no-defaults",
    `--datadir=${data}`,
    ...(isProxied ? ["--skip-networking"] : [`--bind-address=${serviceHost}`, `--port=${port}`]),
    // MySQL always has a socket, which is in /tmp by default.
    ...[`--socket=${getSocketPath("..")}`, "--pid-file=mysql.pid", "--console", `--report-host=${serverMark}`],
    // Lets the server start on an empty folder and accept any login, but restricts file access to the data folder.
    ...["--skip-grant-tables", `--secure-file-priv=${data}`],
    // MariaDB refuses to run as root without this, and ignores it for other users.
    "--user=root",
    // Most programs have Chinese data, and were written on Windows, where table names are case-insensitive.
    ...["--character-set-server=utf8mb4", "--lower-case-table-names=1"],
    // Use a numeric offset, because Connector/J before 8.0.23 mistakes China's "CST" for Chicago time.
    `--default-time-zone=${formatOffset(-new Date(nowMs).getTimezoneOffset())}`,
    ...["--innodb-buffer-pool-size=32M", "--innodb-log-file-size=8M"],
    ...(isDurable ? [] : ["--innodb-flush-log-at-trx-commit=0", "--sync-frm=0"]),
    ...mysql8Defaults,
    ...(isMariaDb(program) ? mariaDbArgs : listPinnedMysqlArgs(dirname(dirname(program)))),
  ];
}

function listPinnedMysqlArgs(home: string): string[] {
  const share = `${home}/share/mysql`;
  return [
    // Override the paths that were compiled into the server.
    ...[`--basedir=${home}`, `--lc-messages-dir=${share}`, `--character-sets-dir=${share}/charsets`],
    // Make SHOW VARIABLES work without the performance schema, because Connector/J before 5.1.36 sends it.
    ...["--performance-schema=OFF", "--show-compatibility-56=ON"],
    // Informational messages would push the cause of a failure out of the last lines of the log.
    "--log-error-verbosity=2",
    `--sql-mode=${sqlMode}`,
  ];
}

/** Returns a time zone such as `+08:00`. MariaDB supports no offset beyond 13 hours. */
function formatOffset(minutes: number): string {
  if (minutes > 13 * 60) return "SYSTEM";
  const parts = [Math.trunc(minutes / 60), minutes % 60].map((part) => String(Math.abs(part)).padStart(2, "0"));
  return `${minutes < 0 ? "-" : "+"}${parts.join(":")}`;
}
