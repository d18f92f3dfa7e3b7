/** Checks that two accounts of one machine get their own services, and cannot use each other's. */
import assert from "node:assert/strict";
import { chmod, mkdir, stat, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { exitCodes } from "../../../src/platform/base/index.ts";
import {
  accountsSkipped,
  asAccount,
  assertEvery,
  createNetworkNamespace,
  createTemporaryDirectory,
  eventually,
  type NetworkNamespace,
  startProcess,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { linkKafka, ServicesHome } from "./services-home.ts";

/** Copies each record to Redis and MySQL. It names only the usual ports. */
const copier = `import * as storm from "storm-lab";
class Save extends storm.BaseBasicBolt {
  async execute(tuple, collector) {
    const mysql = await storm.MysqlConnection.open();
    await mysql.update("CREATE DATABASE IF NOT EXISTS " + tuple.getStringByField("value"));
    mysql.close();
    collector.emit([tuple.getStringByField("value")]);
  }
  declareOutputFields(declarer) { declarer.declare(["name"]); }
}
const mapper = {
  getDataTypeDescription: () => new storm.RedisDataTypeDescription("STRING"),
  getKeyFromTuple: (tuple) => tuple.getStringByField("name"),
  getValueFromTuple: () => "1",
};
export default () => {
  const builder = new storm.TopologyBuilder();
  builder.setSpout("names", new storm.KafkaSpout({ bootstrapServers: "localhost:9092", topics: ["names"], groupId: "g" }));
  builder.setBolt("save", new Save()).shuffleGrouping("names");
  builder.setBolt("store", new storm.RedisStoreBolt("redis://localhost:6379", mapper)).shuffleGrouping("save");
  return { name: "copier", topology: builder.createTopology() };
};
`;

class StudentHome extends ServicesHome {
  /** Too long for the path of a Unix socket, and unreadable for Java in a locale that is not installed. */
  override get home(): string {
    return this.directory.join("学生".repeat(17));
  }

  protected override get env() {
    return { ...super.env, LC_ALL: undefined, LANG: "xx_YY.UTF-8" };
  }
}

async function createStudent(network: NetworkNamespace, uid: number, name: string): Promise<ServicesHome> {
  const shared = { enter: [...network.enter, ...asAccount(uid)] as const, [Symbol.asyncDispose]: async () => {} };
  const lab = new StudentHome(await createTemporaryDirectory(), shared);
  await mkdir(lab.home);
  await linkKafka(lab.home);
  await writeFile(lab.directory.join("copier.mjs"), copier);
  await writeFile(lab.directory.join("name.txt"), `${name}\n`);
  await chmod(lab.directory.path, 0o755);
  await waitForOutput(startProcess("chown", ["-R", `${uid}:${uid}`, lab.directory.path]), timeouts.command);
  return lab;
}

/** Sends the student's name, and checks that it is all that the servers at the ports in `output` get. */
async function assertOwnPipeline(lab: ServicesHome, name: string, output: string): Promise<void> {
  const findPort = (title: string) =>
    new RegExp(`^(?=.*${title}).*?127\\.0\\.0\\.1:(\\d+)`, "m").exec(output)?.[1] ?? "";
  await lab.run(["kafka", "send", "names", "name.txt"]);
  assert.equal(await lab.run(["kafka", "read", "names"]), `${name}\n`);
  const listKeys = async () => (await lab.runProgram(["redis-cli", "-p", findPort("Redis"), "--scan"])) || undefined;
  assert.equal(await eventually(listKeys, timeouts.cluster, "the key in Redis"), `${name}\n`);
  const mysql = ["mariadb", "-h127.0.0.1", `-P${findPort("MySQL")}`, "-Ne", "SHOW DATABASES LIKE 'student%'"];
  assert.equal(await lab.runProgram(mysql), `${name}\n`);
}

it("each account has its own Kafka, Redis and MySQL", { skip: interopSkipped || accountsSkipped }, async () => {
  await using network = await createNetworkNamespace();
  await using ann = await createStudent(network, 61_001, "student_ann");
  await using bob = await createStudent(network, 61_002, "student_bob");
  const services = ["--with", "kafka,redis,mysql"];
  const small = ["--zookeeper", "1", "--supervisors", "1"];

  // Bob's run takes the usual ports of the services, and leaves the classic ports to Ann's cluster.
  await ann.run(["up", ...small]);
  await using run = bob.start(["local", "copier.mjs", ...services]);
  await run.waitForLine(/kafka send names/, timeouts.cluster);
  await assertOwnPipeline(bob, "student_bob", run.stderr);

  for (const command of ["kafka send names name.txt", "check copier.mjs --with kafka"])
    assert.match(
      await ann.run(command.split(" "), exitCodes.conflict),
      /SL-SERVICE-ACCOUNT .*127\.0\.0\.1:9092.*\b61002\b/,
    );
  const tryClient = (command: string) => ann.runProgram(["sh", "-c", `${command} 2>&1 || true`]);
  for (const command of ["redis-cli PING", "mariadb -h127.0.0.1 -e 'SELECT 1'"])
    assert.match(await tryClient(command), /\b61002\b/);

  const moved = await ann.run(["up", ...services]);
  assert.match(moved, /nimbus +127.0.0.1:6627/);
  await ann.run(["submit", "copier.mjs"]);
  await assertOwnPipeline(ann, "student_ann", moved);
  assert.match(await ann.run(["results", "copier"]), /student_ann/);

  // The proxy is the only way in, even if Ann opens her cluster's folder.
  for (const service of ["redis", "mysql"])
    assert.equal((await stat(`${ann.getFolder()}/node1/${service}/socket`)).mode & 0o777, 0o700);
  const sockets = await ann.runProgram(["ss", "-Hlpxt"]);
  assertEvery(
    sockets.split("\n").filter((line) => /redis-server|mariadbd/.test(line)),
    (line) => line.includes(" ../socket/server.sock "),
  );
  await run.kill();

  // Bob's cluster gets a block of ports, and his local run without --with finds its services there.
  const inBlock = await bob.run(["up", ...small, ...services]);
  await using guest = bob.start(["local", "copier.mjs"]);
  await assertOwnPipeline(bob, "student_bob", inBlock);
  await guest.kill();
});
