/** Tests that no redirection reaches the user's own servers, or takes a connection away from them. */

import assert from "node:assert/strict";
import { mkdir, mkdtemp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { programServiceTexts } from "../../../src/cli/index.ts";
import { failureReasons } from "../../../src/java/index.ts";
import { problemPattern } from "../../e2e/output-patterns.ts";
import { getStormLabCommand, textPattern, timeouts } from "../../kit/index.ts";
import { TestTerminal } from "../../tui/terminal.ts";
import { interopSkipped } from "../interop.ts";
import { devRunEnd, redirectPattern } from "../output-patterns.ts";
import { prepareJavaProjects } from "./java-projects.ts";
import { createServicesHome, type ServicesHome } from "./services-home.ts";

const path = join(import.meta.dirname, "projects", "writes");
const authorsUrls = ["redis://cache.invalid:7001", "redis://cache.invalid:7002", "mysql://db.invalid/shop"];
const sharingWarning = /cache\.invalid:7001 \S+ cache\.invalid:7002 .*Redis/;

const notRedirected = textPattern(failureReasons.foreignServer);

describe("the user's own Redis and MySQL", { skip: interopSkipped }, () => {
  let lab: ServicesHome;
  before(async () => {
    lab = await createServicesHome();
    await prepareJavaProjects(lab, [path]);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  async function startRedis(servers: AsyncDisposableStack, port = 6379, ...args: string[]): Promise<void> {
    const redis = servers.use(lab.startProgram(["redis-server", "--port", `${port}`, "--save", "", ...args]));
    await redis.waitForLine(/Ready to accept/, timeouts.process);
  }

  /** The server accepts any login, and has the empty database `shop`. */
  async function startMysql(servers: AsyncDisposableStack, port = 3306): Promise<void> {
    const folder = await mkdtemp(lab.directory.join("mysql-"));
    await mkdir(`${folder}/shop`);
    const args = [`--datadir=${folder}`, `--port=${port}`, "--socket=own.sock", "--innodb-log-file-size=8M"];
    const mysql = servers.use(
      lab.startProgram(["mariadbd", "--no-defaults", "--user=root", "--skip-grant-tables", ...args]),
    );
    await mysql.waitForLine(/ready for connections/, timeouts.command);
  }

  const query = (sql: string, port = 3306) => lab.runProgram(["mariadb", "-h127.0.0.1", `-P${port}`, "-Ne", sql]);

  async function assertNoRedisWrite(): Promise<void> {
    assert.match(await lab.runProgram(["redis-cli", "INFO", "persistence"]), /rdb_changes_since_last_save:0\b/);
  }

  async function assertNoWrite(): Promise<void> {
    await assertNoRedisWrite();
    const counters = "Variable_name RLIKE '^Com_(create|drop|alter|insert|update|delete|replace)' AND Value > 0";
    assert.equal(await query(`SHOW GLOBAL STATUS WHERE ${counters}`), "");
  }

  async function runProgram(command: string, ...args: string[]): Promise<string> {
    await using run = lab.start([command, path, ...args]);
    if (command === "dev") {
      await run.waitForLine(devRunEnd, timeouts.largeCluster);
      run.signal("SIGINT");
    }
    await run.exit(timeouts.largeCluster);
    return run.stdout + run.stderr;
  }

  it("get no write when the user agrees to start another service", async () => {
    await using servers = new AsyncDisposableStack();
    await startRedis(servers);
    const command = [...lab.enter, ...getStormLabCommand(), "local", path, ...authorsUrls];
    const env = { STORM_LAB_HOME: lab.home, CI: "" };
    await using terminal = new TestTerminal(command, env, { columns: 200, rows: 100 });
    await terminal.waitFor(textPattern(programServiceTexts.offer, { titles: "MySQL" }), timeouts.largeCluster);
    terminal.type("\r");
    await terminal.waitFor(/missed redis:[\s\S]*wrote mysql:/, timeouts.largeCluster);
    await terminal.exit();
    await assertNoRedisWrite();
  });

  it("get no write from local, dev or check", async () => {
    await using servers = new AsyncDisposableStack();
    await Promise.all([startRedis(servers), startMysql(servers)]);
    for (const command of ["local", "dev"]) {
      const output = await runProgram(command, "--with", "redis,mysql", ...authorsUrls);
      assert.equal(output.match(new RegExp(`${notRedirected.source}\\S$`, "gm"))?.length, 3, output);
      await assertNoWrite();
    }
    assert.match(await runProgram("check", "--yes", "--seed", "0", ...authorsUrls), sharingWarning);
    await assertNoWrite();
  });

  it("keep their connections and passwords at other ports, also under a name from the hosts file", async () => {
    await using servers = new AsyncDisposableStack();
    await Promise.all([startRedis(servers, 6380, "--requirepass", "tulip"), startMysql(servers, 3307)]);
    await writeFile(lab.directory.join("hosts"), "127.0.0.1 localhost mine.invalid\n");
    const urls = ["redis://:tulip@localhost:6380", "mysql://mine.invalid:3307/shop", "mysql://localhost:3307/absent"];
    await using run = lab.startProgram([
      ...["env", `JAVA_TOOL_OPTIONS=-Djdk.net.hosts.file=${lab.directory.join("hosts")}`, ...getStormLabCommand()],
      ...["local", path, "--with", "redis,mysql", ...urls, ...authorsUrls],
    ]);
    await run.assertExit(0, timeouts.largeCluster);
    assert.match(run.stdout + run.stderr, sharingWarning);
    assert.equal(await lab.runProgram(["redis-cli", "-p", "6380", "-a", "tulip", "GET", "written"]), "1\n");
    assert.equal(await query("SHOW TABLES IN shop; SHOW DATABASES LIKE 'absent'", 3307), "written\n");
  });

  it("get no write from submit or a worker after they take the ports of a cluster's services", async () => {
    await lab.run(["up", "--zookeeper", "1", "--supervisors", "1", "--with", "redis,mysql"]);
    const output = await runProgram("submit", "-c", "topology.tick.tuple.freq.secs=1", ...authorsUrls);
    assert.match(output, redirectPattern("Redis", "cache.invalid:7001", "127.0.0.1:6379"));
    await lab.runUntilMatch(
      ["status"],
      problemPattern("SL-DOCTOR-REDIRECTED", {
        topology: "writes",
        title: "MySQL",
        address: "db.invalid:3306",
        service: "127.0.0.1:3306",
      }),
    );
    assert.match(await lab.run(["status", "--exit-code"]), sharingWarning);

    for (const daemon of ["redis", "mysql", "proxy"]) await lab.run(["fault", "kill", daemon]);
    await using servers = new AsyncDisposableStack();
    await Promise.all([startRedis(servers), startMysql(servers)]);
    await lab.runUntilMatch(["logs", "writes", "--lines", "1000"], /foreignServer[\s\S]*foreignServer/);
    assert.match(await runProgram("submit", "--replace", "--no-wait", ...authorsUrls), notRedirected);
    await assertNoWrite();
  });
});

it("`kafka send` prefers a Kafka on this machine only if it has storm-lab's mark", {
  skip: interopSkipped,
}, async () => {
  await using lab = await createServicesHome();
  const send = () => lab.run(["kafka", "send", "lines", "lines.txt"]);
  await writeFile(lab.directory.join("lines.txt"), "rain\n");
  await lab.run(["up", "--zookeeper", "1", "--supervisors", "0", "--with", "kafka"]);
  const services = 'services: [{ name: kafka, address: "127.0.0.1:9092" }]';
  await writeFile(
    lab.directory.join("other.yaml"),
    `name: other\nports: 21000\nzookeeper: { servers: 1 }\n${services}\n`,
  );
  await lab.run(["up", "--file", "other.yaml"]);
  await send();
  const config = `${lab.getFolder()}/node1/kafka/server.properties`;
  await lab.run(["stop", "kafka", "--cluster", "classroom"]);
  await writeFile(config, (await readFile(config, "utf8")).replace(/^broker\.rack=.*/m, ""));
  await lab.run(["start", "kafka", "--cluster", "classroom"]);
  await assert.rejects(send(), /SL-CLUSTER-WHICH/);
});
