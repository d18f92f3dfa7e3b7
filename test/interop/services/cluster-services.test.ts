/** Checks that `up --with` runs Kafka, Redis and MySQL as cluster daemons whose data survives a kill. */
import assert from "node:assert/strict";
import { access, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { exitCodes } from "../../../src/platform/base/index.ts";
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
  for (let run = 0; run < 2; run++)
    assert.match(await lab.run(["local", "reader.mjs", "--with", "kafka", "--until", "idle"]), /\blines\b.* 2\b/);
  await lab.runProgram(["redis-cli", "SET", "word", "kept"]);
  assert.match(await lab.run(["status"]), /✓ Kafka: 127\.0\.0\.1:9092\n✓ Redis: .*\n✓ MySQL: /);
  assert.match(await lab.run(["logs", "kafka", "--grep", "started"]), /KafkaServer id=0\] started/);
  assert.match(await lab.run(["fault", "delay", "node1", "1"]), /fault heal 1/);

  await lab.listProcesses();
  for (const service of ["kafka", "redis", "mysql"]) await lab.run(["fault", "kill", service]);
  assert.match(await lab.run(["status"]), /✗ kafka1 on node1 is not running\n {2}storm-lab start kafka/);
  const refusal = await lab.run(["local", "topology.mjs", "--with", "kafka"], exitCodes.conflict);
  assert.match(refusal, /SL-SERVICE-ZOOKEEPER/);
  assert.match(await lab.run(["down", "--dry-run"]), /Redis will lose all its keys \(not listed/);
  await lab.run(["fault", "heal"]);
  assert.equal(await lab.run(["kafka", "read", "lines"]), "one\ntwo\n");
  assert.equal(await lab.runProgram(["redis-cli", "GET", "word"]), "kept\n");
  assert.equal(await lab.runProgram(["mariadb", "-h127.0.0.1", "-Ne", "SELECT * FROM shop.words"]), "kept\n");

  await lab.listProcesses();
  await lab.runProgram(["redis-cli", "-n", "2", "HSET", "counts", "a", "1"]);
  await lab.run(["submit", "reader.mjs", "--no-wait"]);
  const removal = await lab.run(["down", "--yes"]);
  assert.match(removal, /Kafka will lose 1 topic \(lines\); it is used by reader$/m);
  assert.match(removal, /Redis will lose 2 keys \(counts \(db2\), word\)$/m);
  assert.match(removal, /MySQL will lose 1 table \(shop\.words\)$/m);
  assert.deepEqual(await lab.listListeners(), []);
});
