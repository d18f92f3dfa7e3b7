/**
 * Checks that JDBC drivers and .sql files behave on storm-lab's MySQL service (MariaDB or MySQL 5.7) as they do on
 * MySQL 8.
 */
import assert from "node:assert/strict";
import { before, describe, it } from "node:test";
import { installJar, installMysql8 } from "../../../scripts/windows/install.ts";
import { must } from "../../../src/platform/base/index.ts";
import { createRealRuntime, getLabHome, type Runtime, Scope } from "../../../src/runtime/index.ts";
import {
  createMysqlQuery,
  loadSql,
  PrivateMysql,
  prepareServer,
  readSqlFiles,
  runServer,
} from "../../../src/services/servers.ts";
import { findPackageSet, installPackageSet } from "../../../src/software/conda/index.ts";
import { sharedLabHome } from "../../kit/conda.ts";
import { createTemporaryDirectory, findFreePort, startProcess, timeouts, waitForOutput } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

const real = createRealRuntime({ name: "like-mysql", self: { command: [] } });
const host = "127.0.0.1";
const { signal } = new AbortController();
const inputs = `${import.meta.dirname}/like-mysql`;
const files = await readSqlFiles(real, [`${inputs}/mysqldump.sql`, `${inputs}/course.sql`]);

const oldDriver = "mysql:mysql-connector-java:5.1.27";
const driver5 = "mysql:mysql-connector-java:5.1.47";
const drivers = [
  ...[oldDriver, driver5, "mysql:mysql-connector-java:8.0.16"],
  ...["com.mysql:mysql-connector-j:8.0.33", "com.mysql:mysql-connector-j:9.4.0"],
  "org.mariadb.jdbc:mariadb-java-client:3.3.3",
];

const readAll = `SELECT * FROM canteen.top ORDER BY HEX(word); SELECT canteen.twice(word) FROM canteen.log;
  USE shop; SELECT * FROM tags ORDER BY HEX(word);
  SELECT * FROM plain JOIN with_charset USING (word) JOIN canteen.words USING (word);
  SELECT routine_name, routine_type FROM information_schema.routines WHERE routine_schema <> 'sys' ORDER BY 1;`;

/** Statements whose results depend on the server's defaults, with the results on all three servers. */
const defaults = {
  [`USE shop; CREATE TEMPORARY TABLE views (minute TIMESTAMP PRIMARY KEY, seen TIMESTAMP, n INT);
    INSERT INTO views (minute, n) VALUES ('2026-12-01 08:00', 1), ('2026-12-01 08:00', 1), ('2026-12-01 08:00', 1)
      ON DUPLICATE KEY UPDATE n = n + 1;
    SELECT HOUR(minute), ISNULL(seen), n FROM views`]: "8,1,3",
  "SELECT ISNULL(STR_TO_DATE('2026-12', '%Y-%m')), ISNULL(CAST('0000-00-00' AS DATE))": "1,1",
  "SELECT LENGTH(REPEAT('x', 20000000)), LENGTH(GROUP_CONCAT(REPEAT('x', 2000)))": "20000000,1024",
};

/** The known differences (see docs/services.md), with the results on MySQL 8, MariaDB 10.11 and MySQL 5.7. */
const differences = {
  "SELECT COUNT(*) FROM canteen.words WHERE word = 'tea '": ["0", "1", "1"],
  "USE shop; CREATE TEMPORARY TABLE t (word CHAR(1)) CHARSET utf8mb4; SELECT COUNT(*) FROM t JOIN plain USING (word)": [
    "0",
    "error",
    "error",
  ],
  "SET NAMES utf8mb4; SET @w = 'tea'; SELECT n FROM canteen.words WHERE word = @w": ["2", "error", "error"],
  "SET NAMES utf8mb4; SELECT n FROM canteen.words WHERE word = CAST(1 AS CHAR)": ["", "error", "error"],
  "USE shop; SELECT RANK() OVER (ORDER BY word) FROM canteen.log": ["1", "1", "error"],
  "WITH t AS (SELECT 1) SELECT * FROM t": ["1", "1", "error"],
  "SELECT j->>'$[0]' FROM (SELECT '[1]' j) t": ["1", "error", "1"],
  "BEGIN; INSERT INTO shop.plain VALUES ('a') AS t ON DUPLICATE KEY UPDATE word = t.word": ["", "error", "error"],
  "SELECT word, COUNT(*) FROM canteen.log": ["error", "茶,1", "茶,1"],
  "SELECT * FROM canteen.LOG": ["error", "茶", "茶"],
  "USE shop; CREATE TEMPORARY TABLE c (n INT CHECK (n > 0)); INSERT INTO c VALUES (0)": ["error", "error", ""],
  "SELECT ISNULL(DATE('2026-00-10'))": ["1", "1", "0"],
  "SELECT @@event_scheduler = 'ON'": ["1", "0", "0"],
};

const query = (port: number, sql: string) => createMysqlQuery(real, { host, port })(sql);

async function assertDifferences(port: number, column: number): Promise<void> {
  for (const [sql, answer] of Object.entries(defaults)) assert.equal(String(await query(port, sql)), answer, sql);
  for (const [sql, answers] of Object.entries(differences))
    assert.equal(await query(port, sql).then(String, () => "error"), answers[column], sql);
}

async function runDrivers(port: number): Promise<Record<string, string | undefined>> {
  const java = startProcess("java", [`${inputs}/Drivers.java`, `${port}`, ...drivers.map(installJar)]);
  const lines = (await waitForOutput(java, timeouts.cluster)).split("\n");
  return Object.fromEntries(drivers.map((driver, at) => [driver, lines[at]]));
}

/** Kills the server after `use`. */
async function withServer(
  command: { program: string; args: readonly string[] },
  folder: string,
  port: number,
  use: () => Promise<unknown>,
) {
  await using scope = new Scope(real);
  await runServer(real, scope, { ...command, server: "mysql", folder, signal, endpoint: { host, port }, onEnd() {} });
  await use();
}

/** Returns a runtime whose search for programs finds the pinned MySQL, and no MariaDB. */
async function usePinnedMysql(): Promise<Runtime> {
  const set = must(findPackageSet("mysql", "linux-x64"), "the pinned MySQL");
  const folder = `${sharedLabHome}/like-mysql/packages/${set.folderName}`;
  await installPackageSet(real, sharedLabHome, set, folder);
  const spawn: Runtime["processes"]["spawn"] = (options) =>
    real.processes.spawn(
      options.args[1]?.startsWith("(packages=")
        ? {
            ...options,
            args: ["-c", `${options.args[1].replace(getLabHome(), `${sharedLabHome}/like-mysql`)} | grep -v mariadb`],
          }
        : options,
    );
  return { ...real, processes: { ...real.processes, spawn } };
}

describe("the service behaves like MySQL 8", { skip: interopSkipped }, () => {
  let expectedRows: unknown;
  let expectedLines: Record<string, string | undefined>;

  before(async () => {
    await using folder = await createTemporaryDirectory();
    const bin = installMysql8();
    const port = await findFreePort();
    const common = ["--no-defaults", "--user=root", `--port=${port}`];
    const args = [...common, `--datadir=${folder.join("data")}`, `--bind-address=${host}`, "--socket=s", "--mysqlx=0"];
    // Set Oracle's default character set and collation, which this build does not use.
    args.push("--character-set-server=utf8mb4", "--collation-server=utf8mb4_0900_ai_ci");
    const zone = new Date(real.clock.nowMs()).toTimeString().replace(/.*GMT(...)(..).*/, "$1:$2");
    args.push(`--default-time-zone=${zone}`);
    await waitForOutput(startProcess(`${bin}/mysqld`, [...args, "--initialize-insecure"]), timeouts.cluster);
    await withServer({ program: `${bin}/mysqld`, args }, folder.path, port, async () => {
      await query(port, "CREATE DATABASE shop");
      for (const { text: input } of files)
        await waitForOutput(
          startProcess(`${bin}/mysql`, [...common, `-h${host}`, "shop"], { input }),
          timeouts.command,
        );
      expectedRows = await query(port, readAll);
      const lines = await runDrivers(port);
      // The oldest driver cannot log in to MySQL 8.
      expectedLines = { ...lines, [oldDriver]: lines[driver5] };
      for (const line of Object.values(expectedLines)) assert.match(`${line}`, /^(.*23:59:59\.6, .*n:4){2}\]$/);
      await assertDifferences(port, 0);
    });
  });

  for (const [at, server] of ["MariaDB", "MySQL 5.7"].entries()) {
    const getRuntime = async () => (server === "MariaDB" ? real : usePinnedMysql());

    it(`with ${server}, started by a local run or a check`, async () => {
      await using folder = await createTemporaryDirectory();
      await using scope = new Scope(real);
      const options = { folder: folder.path, signal, databases: ["shop"], files };
      const mysql = await PrivateMysql.start(await getRuntime(), scope, options);
      assert.deepEqual(
        mysql.loaded.map(({ error }) => error),
        [undefined, undefined],
      );
      assert.deepEqual(await query(mysql.port, readAll), expectedRows);
      await assertDifferences(mysql.port, at + 1);
      await mysql.save();
      for (const run of [1, 2]) {
        await query(mysql.port, "CALL canteen.add_word('new', @n); CREATE PROCEDURE shop.of_bolt() SELECT 1");
        assert.deepEqual(await query(mysql.port, "SELECT COUNT(*) FROM canteen.log"), [["2"]]);
        await mysql.restore();
        assert.deepEqual(await query(mysql.port, readAll), expectedRows, `after run ${run}`);
      }
      assert.deepEqual(await runDrivers(mysql.port), expectedLines);
    });

    it(`with ${server}, started by a cluster on an earlier version's data and after kill -9`, async () => {
      await using folder = await createTemporaryDirectory();
      // Imitate a container image, which has no installation script next to the server.
      const runtime = { ...(await getRuntime()), fs: { ...real.fs, realPath: async () => folder.join("bin/server") } };
      const port = await findFreePort();
      const prepare = () => prepareServer(runtime, "mysql", { folder: folder.path, port, signal, isDurable: true });
      const { program, args } = await prepare();
      const earlier = {
        program,
        args: args.filter((arg) => !/^--(init-file|version|sql-mode|explicit-.*)=/.test(arg)),
      };
      await withServer(earlier, folder.path, port, () =>
        query(
          port,
          `CREATE DATABASE old; CREATE TABLE old.t SELECT 'kept' word; SET sql_mode = '';
          CREATE TABLE old.times (n INT, changed TIMESTAMP, seen TIMESTAMP NOT NULL DEFAULT 0)`,
        ),
      );
      await withServer(await prepare(), folder.path, port, async () => {
        for (const file of files) assert.deepEqual(await loadSql(runtime, { host, port }, file, "shop"), []);
      });
      await withServer(await prepare(), folder.path, port, async () => {
        assert.deepEqual(await query(port, "SELECT canteen.twice(word) FROM old.t"), [["keptkept"]]);
        assert.deepEqual(await query(port, "INSERT INTO old.times (n) VALUES (1); SELECT n FROM old.times"), [["1"]]);
        assert.deepEqual(await query(port, readAll), expectedRows);
        assert.deepEqual(await runDrivers(port), expectedLines);
      });
    });
  }
});
