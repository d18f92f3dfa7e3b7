/** Checks that `up --with` runs Kafka, Redis and MySQL as cluster daemons whose data survives a kill. */

import assert from "node:assert/strict";
import { access, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { exitCodes } from "../../../src/platform/base/index.ts";
import { readLosses } from "../../e2e/cluster-reports.ts";
import { problemPattern } from "../../e2e/output-patterns.ts";
import { eventually, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";
import { createServicesHome } from "./services-home.ts";

const reader = `import { KafkaSpout, TopologyBuilder } from "storm-lab";
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("lines", new KafkaSpout({ bootstrapServers: "127.0.0.1:9092", topics: ["lines"], groupId: "reader" }));
  return { name: "reader", topology: builder.createTopology() };
};
`;

it("a cluster's services are shown, killed, started with their data, and removed", {
  skip: interopSkipped,
}, async () => {
  await using lab = await createServicesHome();
  await warmHome(lab.home);
  await writeFile(lab.directory.join("lines.txt"), "one\ntwo\n");
  await writeFile(lab.directory.join("shop.sql"), "CREATE TABLE words (word text); INSERT INTO words VALUES ('kept');");
  await writeFile(lab.directory.join("topology.mjs"), "export default () => { throw new Error('it has run'); };");
  await lab.run(["up", "--zookeeper", "1", "--supervisors", "0"]);

  await writeFile(lab.directory.join("reader.mjs"), reader);
  assert.match(await lab.run(["submit", "reader.mjs", "--sql", "shop.sql"], exitCodes.usage), /up --with mysql/);

  // The broker of `dev` shares the cluster's ZooKeeper. After a kill, its topic must not show in the cluster's broker.
  await using dev = lab.start(["dev", "topology.mjs", "--with", "kafka"]);
  await dev.waitForLine(/it has run/, timeouts.cluster);
  await lab.run(["kafka", "send", "guest", "lines.txt"]);
  assert.match(await lab.run(["up", "--with", "kafka"], exitCodes.conflict), /SL-SERVICE-RUNS/);
  await dev.kill();
  const isFree = async () => !(await lab.listListeners()).includes("127.0.0.1:9092") || undefined;
  await eventually(isFree, timeouts.command, "the end of the run's broker");

  assert.match(await lab.run(["up", "--with", "kafka,redis", "--sql", "shop.sql"]), /Kafka +127\.0\.0\.1:9092/);
  assert.equal(await lab.run(["kafka", "topics", "-o", "json"]), "[]\n");
  await lab.run(["kafka", "send", "lines", "lines.txt"]);
  // Running a spout makes the broker create its internal offsets topic, which clients do not list.
  await using local = lab.start(["local", "reader.mjs", "--with", "kafka"]);
  await local.waitForLine(/\blines\b.* 2\b/, timeouts.cluster);
  await local.kill();
  await access(`${lab.getFolder()}/node1/kafka/data/__consumer_offsets-0`);
  // A run that ends in order commits its offsets, which must not hide the records from the next reader.
  for (let round = 0; round < 2; round++)
    assert.match(await lab.run(["local", "reader.mjs", "--with", "kafka", "--until", "idle"]), /\blines\b.* 2\b/);
  await lab.runProgram(["redis-cli", "SET", "word", "kept"]);
  assert.match(await lab.run(["status"]), /✓ Kafka\W+127\.0\.0\.1:9092\n✓ Redis\W.*\n✓ MySQL\W/);
  assert.match(await lab.run(["logs", "kafka", "--grep", "started"]), /KafkaServer id=0\] started/);
  assert.match(await lab.run(["fault", "delay", "node1", "1"]), /fault heal 1/);

  await lab.listProcesses();
  for (const service of ["kafka", "redis", "mysql"]) await lab.run(["fault", "kill", service]);
  const stopped = problemPattern("SL-DOCTOR-STOPPED", { process: "kafka1", node: "node1", error: "" });
  assert.match(await lab.run(["status"]), new RegExp(`✗ ${stopped.source}\\n {2}storm-lab start kafka`));
  const refusal = await lab.run(["local", "topology.mjs", "--with", "kafka"], exitCodes.conflict);
  assert.match(refusal, /SL-SERVICE-ZOOKEEPER/);
  const run = (...args: string[]) => lab.run(args);
  assert.partialDeepStrictEqual(await readLosses(run, "down"), [
    { service: "redis", outcome: "deleted", contents: null },
  ]);
  await lab.run(["fault", "heal"]);
  assert.equal(await lab.run(["kafka", "read", "lines"]), "one\ntwo\n");
  assert.equal(await lab.runProgram(["redis-cli", "GET", "word"]), "kept\n");
  assert.equal(await lab.runProgram(["mariadb", "-h127.0.0.1", "-Ne", "SELECT * FROM shop.words"]), "kept\n");

  await lab.listProcesses();
  await lab.runProgram(["redis-cli", "-n", "2", "HSET", "counts", "a", "1"]);
  await lab.run(["submit", "reader.mjs", "--no-wait"]);
  assert.partialDeepStrictEqual(await readLosses(run, "down"), [
    { service: "kafka", outcome: "deleted", contents: { count: 1, names: ["lines"] }, usedBy: ["reader"] },
    { service: "redis", outcome: "deleted", contents: { count: 2, names: ["counts (db2)", "word"] } },
    { service: "mysql", outcome: "deleted", contents: { count: 1, names: ["shop.words"] } },
  ]);
  // Only Kafka's line goes on after its contents, with the topology that uses it.
  assert.match(
    await lab.run(["down", "--yes"]),
    /Kafka .*lines.*reader.*\n.*Redis .*counts \(db2\), word.\n.*MySQL .*shop\.words.$/m,
  );
  assert.deepEqual(await lab.listListeners(), []);
});
