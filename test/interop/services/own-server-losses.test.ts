/** Reverts the user's own Redis and MySQL to an earlier copy of their data, as a snapshot of their machine would. */

import assert from "node:assert/strict";
import { cp, mkdir, rm, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { dataLossError } from "../../../provision/index.ts";
import { eventually, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { waitForLastingErrors } from "./lasting-errors.ts";
import { createServicesHome } from "./services-home.ts";

const clusterFile = `services:
  - { name: redis, address: "127.0.0.1:6379" }
  - { name: mysql, address: "127.0.0.1:3306" }
`;
/** Its checkpoints keep writing to Redis. */
const source = `import { BaseRichSpout, BaseStatefulBolt, TopologyBuilder } from "storm-lab";
class Idle extends BaseRichSpout {
  open() {}
  nextTuple() {}
  declareOutputFields(declarer) { declarer.declare(["word"]); }
}
class Count extends BaseStatefulBolt {
  initState() {}
  execute() {}
}
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("idle", new Idle());
  builder.setBolt("count", new Count()).shuffleGrouping("idle");
  const conf = { url: "mysql://localhost:3306/shop", "topology.state.provider": "redis" };
  return { name: "count", conf, topology: builder.createTopology() };
};`;
const mariaDb = ["mariadbd", "--no-defaults", "--user=root", "--skip-grant-tables", "--innodb-log-file-size=8M"];

it("a revert of your own Redis and MySQL is reported, but a restart is not", { skip: interopSkipped }, async () => {
  await using lab = await createServicesHome();
  const data = lab.directory.join("data");
  const snapshot = lab.directory.join("snapshot");
  await mkdir(data);
  await writeFile(lab.directory.join("cluster.yaml"), clusterFile);
  await writeFile(lab.directory.join("count.mjs"), source);

  async function withServers(use: () => Promise<void>): Promise<void> {
    await using redis = lab.startProgram(["redis-server", "--dir", data]);
    await using mysql = lab.startProgram([...mariaDb, `--datadir=${data}`, "--socket=mysql.sock"]);
    for (const server of [redis, mysql])
      await server.waitForLine(/ready (to accept|for) connections/i, timeouts.command);
    await use();
    for (const server of [redis, mysql]) server.signal("SIGTERM");
    for (const server of [redis, mysql]) await server.exit(timeouts.command);
  }

  /** Nimbus raises the counter in Redis once for each check. */
  async function waitForChecks(): Promise<void> {
    const read = async () => Number(await lab.runProgram(["redis-cli", "-n", "15", "GET", "storm-lab:counter"]));
    const first = await read();
    await eventually(async () => (await read()) >= first + 3 || undefined, timeouts.cluster, "three checks");
  }

  await withServers(async () => {
    await lab.run(["up", "--zookeeper", "1", "--supervisors", "1"]);
    await lab.run(["submit", "count.mjs"]);
    await waitForChecks();
  });
  await cp(data, snapshot, { recursive: true });
  await withServers(async () => {
    await lab.runProgram(["mariadb", "-h127.0.0.1", "-e", "CREATE DATABASE shop; CREATE TABLE shop.t SELECT UUID()"]);
    await waitForChecks();
    assert.doesNotMatch(await lab.run(["status", "-o", "json"]), /SL-DOCTOR-RESULTS/);
  });
  await rm(data, { recursive: true });
  await cp(snapshot, data, { recursive: true });
  await withServers(async () => {
    await waitForLastingErrors(lab, [
      ["count", dataLossError.code, dataLossError("Redis", "reverted").message],
      ["count", dataLossError.code, dataLossError("MySQL", "reverted").message],
      ["count", "SL-STATEFUL-REVERTED"],
    ]);
  });
});
