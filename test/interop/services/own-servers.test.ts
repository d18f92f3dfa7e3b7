/** Checks that a cluster on this machine uses the user's own Redis and MySQL, which have a password. */

import assert from "node:assert/strict";
import { mkdir, readFile, stat, writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { wizardTexts } from "../../../src/tui/wizard/index.ts";
import { problemPattern } from "../../e2e/output-patterns.ts";
import { questionPattern } from "../../hosts/wizard-questions.ts";
import { assertFails, eventually, getStormLabCommand, inOrder, textPattern, timeouts } from "../../kit/index.ts";
import { TestTerminal } from "../../tui/terminal.ts";
import { interopSkipped } from "../interop.ts";
import { shareStorm } from "../shared-storm.ts";
import { createServicesHome, type ServicesHome } from "./services-home.ts";

const password = "tulip4711";
const sql = `CREATE DATABASE Shop; CREATE TABLE Shop.tea (cups INT); INSERT INTO Shop.tea VALUES (7);
CREATE USER mei@'127.0.0.1' IDENTIFIED BY '${password}'; GRANT SELECT ON Shop.* TO mei@'127.0.0.1';\n`;
const topology = `import { BaseRichSpout, TopologyBuilder } from "storm-lab";
class Idle extends BaseRichSpout {
  open() {}
  nextTuple() {}
  declareOutputFields(declarer) { declarer.declare(["word"]); }
}
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("idle", new Idle());
  return { name: "idle", conf: { url: "mysql://localhost:3310/Shop" }, topology: builder.createTopology() };
};`;
const program = `public class Port {
  public static void main(String[] args) throws Exception {
    System.out.println("reached " + new java.net.Socket("localhost", 3306).getPort());
  }
}`;

describe("the user's own servers on this machine", { skip: interopSkipped }, () => {
  const resources = new AsyncDisposableStack();
  let lab: ServicesHome;
  const getPath = (name: string) => lab.directory.join(name);
  before(async () => {
    lab = resources.use(await createServicesHome());
    const redis = resources.use(lab.startProgram(["redis-server", "--requirepass", password, "--save", ""]));
    const options = ["--no-defaults", "--user=root", `--datadir=${getPath("mysql")}`, "--skip-name-resolve"];
    await lab.runProgram(["mariadb-install-db", ...options]);
    await writeFile(getPath("shop.sql"), sql.replaceAll("; ", ";\n"));
    const serving = ["--port=3310", "--socket=mysql.sock", `--init-file=${getPath("shop.sql")}`];
    const mysql = resources.use(lab.startProgram(["/usr/sbin/mariadbd", ...options, ...serving]));
    await redis.waitForLine(/Ready to accept/, timeouts.process);
    await mysql.waitForLine(/ready for connections/, timeouts.process);
  });
  after(() => resources.disposeAsync());

  it("are offered by the wizard, which never shows the password", async () => {
    const sizes = ["--zookeeper", "1", "--nimbus", "1", "--supervisors", "1", "--slots", "1"];
    const flags = [
      "--target",
      "processes",
      "--name",
      "classroom",
      "--pace",
      "classroom",
      "--ports",
      "classic",
      ...sizes,
    ];
    const command = [...lab.enter, ...getStormLabCommand(), "init", "--file", getPath("cluster.yaml"), ...flags];
    const env = { STORM_LAB_HOME: lab.home, LC_ALL: "C.UTF-8", CI: "" };
    await using terminal = new TestTerminal(command, env, { columns: 160, rows: 60 });
    const second = "\u001b[B\r";
    for (const [question, keys] of [
      [questionPattern("extrasAsk"), second],
      [textPattern(wizardTexts.serverAsk, { title: "Redis", address: "127.0.0.1:6379" }), second],
      [textPattern(wizardTexts.serverPassword, { title: "Redis" }), `${password}\r`],
      [inOrder(questionPattern("endingAsk"), 'password: "*****"'), second],
    ] as const) {
      await terminal.waitFor(question);
      assert.doesNotMatch(terminal.text, /tulip/);
      terminal.type(keys);
    }
    assert.equal(await terminal.exit(), 0);
    assert.match(await readFile(getPath("cluster.yaml"), "utf8"), /address: 127.0.0.1:6379\n +password: tulip4711/);
    assert.equal((await stat(getPath("cluster.yaml"))).mode & 0o777, 0o600);
  });

  it("have their data shown by `results`, and are never sent a .sql file", async () => {
    const entry = `  - { name: mysql, address: "127.0.0.1:3310", user: mei, password: ${password} }\n`;
    const text = await readFile(getPath("cluster.yaml"), "utf8");
    await writeFile(getPath("cluster.yaml"), text.replace(/^services:\n/m, `$&${entry}`));
    await lab.run(["up"]);
    await writeFile(getPath("idle.mjs"), topology);
    const { hints } = await assertFails(lab, ["submit", "idle.mjs", "--sql", "shop.sql"], "SL-USAGE");
    // The advice is to use a client, instead of a command that would add a second MySQL.
    assert.deepEqual(
      hints.map(({ text, commands }) => [/MySQL.*--sql/.test(text), commands]),
      [[true, []]],
    );
    await lab.run(["submit", "idle.mjs"]);
    const table = /^Shop\.tea\W+MySQL\W[\s\S]*\b7$/m;
    await eventually(async () => table.exec(await lab.run(["results", "idle"]))?.[0], timeouts.cluster, "the table");
    assert.match(await lab.run(["status"]), /MySQL\W+127\.0\.0\.1:3310 ?\p{Ps}/u);
  });

  it("are reported by `status` if they refuse the login", async () => {
    await lab.runProgram(["redis-cli", "-a", password, "CONFIG", "SET", "requirepass", "rose"]);
    await assert.rejects(
      lab.run(["status", "--exit-code"]),
      problemPattern("SL-DOCTOR-OWN-SERVER", { title: "Redis", address: "127.0.0.1:6379" }),
    );
  });

  it("are reached by a Java program at their usual ports", async () => {
    await shareStorm(lab.home);
    await mkdir(getPath("port"));
    await writeFile(getPath("port/Port.java"), program);
    await using submit = lab.start(["submit", "port", "Port"]);
    await submit.exit(timeouts.largeCluster);
    assert.match(submit.stdout + submit.stderr, /reached 3310/);
  });
});
