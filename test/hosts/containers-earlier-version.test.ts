/** Upgrades the containers of an earlier commit, whose image has the executable and this machine's MariaDB. */
import assert from "node:assert/strict";
import { appendFile } from "node:fs/promises";
import { it } from "node:test";
import { buildExecutable, exportCommit } from "../../bench/regression/baseline.ts";
import { timeouts, waitForOutput } from "../kit/index.ts";
import { startContainerLab } from "./container-lab.ts";
import { program } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";

it("containers from commit eb3eacc05 keep their tables when upgraded and recreated", {
  skip: hostsSkipped,
}, async () => {
  const earlier = buildExecutable(exportCommit("eb3eacc05"));
  await using lab = await startContainerLab();
  const keys = ["zookeeper: { servers: 1 }", "supervisors: { count: 0 }", "drpc: { count: 0 }", "services: [mysql]"];
  await appendFile(lab.folder.join("cluster.yaml"), `${keys.join("\n")}\n`);
  const run = (...argv: string[]) => waitForOutput(lab.start(argv), timeouts.job);
  const query = (sql: string) => lab.docker("exec", "storm-lab-three-node1", "mariadb", "-Nh127.0.0.1", "-e", sql);
  await run(earlier, "up", "--yes");
  await query("CREATE DATABASE shop; CREATE TABLE shop.tea SELECT 7 AS cups");
  const containers = await lab.docker("ps", "--quiet");

  assert.match(await run(program, "up", "--yes"), /^upgrade the cluster three/);
  assert.deepEqual(await lab.docker("ps", "--quiet"), containers);
  assert.deepEqual(await query("SELECT cups FROM shop.tea"), ["7"]);

  await run(program, "down", "--yes", "--keep-data");
  await run(program, "up", "--yes");
  assert.deepEqual(await query("SELECT cups FROM shop.tea"), ["7"]);
  await run(program, "down", "--yes", "--accept-state-loss");
  assert.deepEqual(await lab.docker("images", "--all", "--quiet"), []);
});
