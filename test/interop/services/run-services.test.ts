/** Checks that `--with` of `local` and `dev` starts the real servers, and `storm-lab kafka` talks to the broker. */

import assert from "node:assert/strict";
import { readdir, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { commandTexts, devTexts, runServiceTexts } from "../../../src/cli/index.ts";
import { exitCodes } from "../../../src/platform/base/index.ts";
import { provideMirror } from "../../kit/conda.ts";
import { getStormLabCommand, runJson, textPattern, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { createServicesHome } from "./services-home.ts";

const topology = `import { BaseRichSpout, TopologyBuilder } from "storm-lab";
class Nothing extends BaseRichSpout {
  open(_conf, _context, collector) { this.collector = collector; }
  nextTuple() { this.collector.exhausted(); }
  declareOutputFields(declarer) { return declarer.declare(["word"]); }
}
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("nothing", new Nothing());
  return { name: "nothing", topology: builder.createTopology() };
};
`;

const client = ["mariadb", "-h127.0.0.1", "-uanybody", "-psecret", "--default-character-set=utf8mb4", "-N"];

const sql = `SET NAMES gbk; CREATE TABLE words (word varchar(20)) CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci;
INSERT INTO WORDS VALUES ('你好');
`;

it("dev keeps Kafka, Redis and MySQL on loopback, and they end even if it is killed", {
  skip: interopSkipped,
}, async () => {
  await using lab = await createServicesHome();
  await writeFile(lab.directory.join("topology.mjs"), topology);
  await writeFile(lab.directory.join("shop.sql"), sql);
  assert.match(await lab.run(["kafka", "topics"], exitCodes.noCluster), /SL-KAFKA-NONE/);
  await using dev = lab.start(["dev", "topology.mjs", "--with", "kafka,redis", "--sql", "shop.sql"]);
  await dev.waitForLine(textPattern(devTexts.watches), timeouts.cluster);
  const addresses = [2181, 3306, 6379, 9092].map((port) => `127.0.0.1:${port}`);
  assert.deepEqual(await lab.listListeners(), addresses);
  assert.equal(await lab.runProgram([...client, "-e", "SELECT * FROM shop.words"]), "你好\n");
  assert.equal(await lab.runProgram(["redis-cli", "AUTH", "classroom"]), "classroom\n");

  await using send = lab.start(["kafka", "send", "lines"], "a b\r\n\n你好");
  await send.assertExit(0, timeouts.command);
  await using follow = lab.start(["kafka", "read", "lines", "--follow"]);
  await follow.waitForLine(/^你好$/, timeouts.command);
  await writeFile(lab.directory.join("gbk.txt"), Buffer.from([0xd6, 0xd0, 0x0a]));
  assert.deepEqual(await runJson(lab, ["kafka", "send", "lines", "gbk.txt", "--rate", "100"]), {
    topic: "lines",
    records: 1,
  });
  await follow.waitForLine(/^中$/, timeouts.command);
  assert.equal(await lab.run(["kafka", "read", "lines"]), "a b\n你好\n中\n");
  assert.match(await lab.run(["kafka", "read", "line"], exitCodes.usage), /SL-KAFKA-\S+ .*\bline\b.*\n.*\blines$/m);
  const topics = JSON.parse(await lab.run(["kafka", "topics", "-o", "json"])) as unknown;
  assert.deepEqual(topics, [{ topic: "lines", partitions: 1, records: 3 }]);
  await lab.run(["kafka", "send", "a.b", "gbk.txt"]);
  assert.match(await lab.run(["kafka", "send", "a_b", "gbk.txt"], exitCodes.usage), /SL-\S+ .*topic a_b .* a\.b\b/);

  await using second = lab.start(["local", "topology.mjs", "--with", "kafka", "--with", "redis"]);
  for (const title of ["Kafka", "Redis"])
    await second.waitForLine(textPattern(runServiceTexts.found, { title }), timeouts.command);
  await second.assertExit(0, timeouts.command);
  assert.deepEqual(await lab.listListeners(), addresses);

  await dev.kill();
  await lab.waitUntilNothingListens();
  await lab.run(["local", "topology.mjs", "--with", "redis"]);
  assert.deepEqual(await readdir(`${lab.home}/services`), []);
  assert.deepEqual(await lab.listListeners(), []);
});

it("a machine without servers gets Redis and MySQL, and a cluster keeps the server that wrote its data", {
  skip: interopSkipped,
}, async () => {
  await using lab = await createServicesHome();
  await writeFile(lab.directory.join("topology.mjs"), topology);
  await writeFile(lab.directory.join("shop.sql"), sql);
  const hide =
    'for name in redis-server mariadbd mariadb; do mount --bind /dev/null "$(command -v $name)"; done; exec env "$@"';
  const mirror = `STORM_LAB_CONDA_MIRROR=${await provideMirror(["redis", "mysql"])}`;
  const runBare = async (line: string, exitCode = 0) => {
    await using child = lab.startProgram([
      "unshare",
      "--mount",
      "sh",
      "-c",
      hide,
      "sh",
      mirror,
      ...getStormLabCommand(),
      ...line.split(" "),
    ]);
    await child.assertExit(exitCode, timeouts.job);
    return child.stdout + child.stderr;
  };
  assert.match(
    await runBare("local topology.mjs --sql shop.sql"),
    textPattern(commandTexts.getServer, { title: /MySQL 5\.7\S*/ }),
  );
  const up = "up --zookeeper 1 --supervisors 0 --with redis,mysql --sql shop.sql";
  const { steps } = JSON.parse(/^.*"type":"up".*/m.exec(await runBare(`${up} -o json`))?.[0] ?? "");
  assert.deepEqual(
    (steps as { kind: string; subjects: string[] }[])
      .filter(({ kind }) => kind === "download" || kind === "packages")
      .map(({ kind, subjects }) => `${kind} ${subjects[0]?.split(" ")[0]}`),
    ["download Redis", "packages Redis"],
  );
  // The second time, the file is tried on a copy, where its view and its trigger exist already.
  const workbench = `up --sql ${import.meta.dirname}/like-mysql/workbench.sql`;
  await runBare(workbench);
  assert.match(await runBare(workbench, exitCodes.usage), /SL-SERVICE-STATEMENT/);
  await lab.run(["fault", "kill", "mysql"]);
  // After a reboot, another process may have the id of the killed server.
  await writeFile(`${lab.home}/clusters/classroom/node1/mysql/socket/server.sock.lock`, `${process.pid}\n`);
  // This command can also find MariaDB, but must start the server that wrote the data.
  await lab.run(["start", "mysql"]);
  await using flush = lab.startProgram([...client, "-e", "FLUSH PRIVILEGES"]);
  await flush.exit(timeouts.command);
  // Old drivers send SHOW VARIABLES, and many course projects use COUNT(*) without GROUP BY.
  await lab.runProgram([...client, "-e", "SHOW VARIABLES; SELECT word, COUNT(*) FROM shop.words"]);
  assert.match(await lab.runProgram([...client, "-e", "SELECT word, @@version FROM shop.words"]), /^你好\t5\.7/);
  assert.equal(await lab.runProgram(["redis-cli", "AUTH", "classroom"]), "classroom\n");
});

it("a run leaves the user's own MySQL unchanged", { skip: interopSkipped }, async () => {
  await using lab = await createServicesHome();
  await writeFile(lab.directory.join("topology.mjs"), topology);
  await writeFile(lab.directory.join("shop.sql"), sql);
  const data = [`--datadir=${lab.directory.path}`, "--socket=own.sock", "--innodb-log-file-size=8M"];
  await using own = lab.startProgram(["mariadbd", "--no-defaults", "--user=root", "--skip-grant-tables", ...data]);
  await own.waitForLine(/ready for connections/, timeouts.command);
  assert.match(await lab.run(["local", "topology.mjs", "--sql", "shop.sql"], exitCodes.usage), /SL-SERVICE-SQL/);
  assert.equal(await lab.runProgram(["mariadb", "-h127.0.0.1", "-Ne", "SHOW DATABASES LIKE 'shop'"]), "");
});
