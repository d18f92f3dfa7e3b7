/**
 * Checks that course projects with their authors' host names hard-coded run unchanged, and carry a record from Kafka to
 * their last bolt.
 */

import assert from "node:assert/strict";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { submitServiceTexts, waitingTexts } from "../../../src/cli/index.ts";
import { buildJavaSources, findImpliedLibraries } from "../../../src/java/build/index.ts";
import { failureReasons } from "../../../src/java/index.ts";
import { exitCodes } from "../../../src/platform/base/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { eventually, type RunningProcess, textPattern, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { redirectPattern } from "../output-patterns.ts";
import { warmHome } from "../warm-home.ts";
import { waitForLastingErrors } from "./lasting-errors.ts";
import { createServicesHome, type ServicesHome } from "./services-home.ts";

const storm0 = join(import.meta.dirname, "projects", "storm-0");
const storm1 = join(import.meta.dirname, "projects", "storm-1");
const topology = `import { KafkaTridentSpoutOpaque, TridentTopology } from "storm-lab/trident";
export default () => {
  const trident = new TridentTopology();
  const spout = new KafkaTridentSpoutOpaque({ bootstrapServers: "localhost:9092", topics: ["typed"] });
  trident.newStream("typed", spout).peek((tuple) => console.log("got " + tuple.getValue(4)));
  return { name: "typed", topology: trident.build() };
};
`;

describe("a course project", { skip: interopSkipped }, () => {
  let lab: ServicesHome;
  before(async () => {
    lab = await createServicesHome();
    await warmHome(lab.home);
    // Build the projects first, because nothing can be downloaded inside the network namespace.
    for (const path of [storm0, storm1]) await build(path);
    await lab.run(["up", "--zookeeper", "1", "--supervisors", "1", "--with", "kafka,redis,mysql"]);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  function createContext() {
    const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
    return { runtime, labHome: lab.home, onEvent: () => {} };
  }

  const build = (path: string) => buildJavaSources(createContext(), { command: "local", path, argv: [] });

  async function send(topic: string, line: string): Promise<void> {
    await using sender = lab.start(["kafka", "send", topic], line);
    await sender.assertExit(0, timeouts.command);
  }

  const waitFor = (run: RunningProcess, line: RegExp) => run.waitForLine(line, timeouts.largeCluster);

  it("has its required services reported, and is not redirected without --with", async () => {
    await using run = lab.start(["local", storm0, "orders"]);
    await waitFor(run, /node1\.invalid.* --with kafka /);
    const unknown = textPattern(failureReasons.unknownHost).source;
    assert.match(run.stdout, new RegExp(`^(?=.*ZooKeeper)(?!.*--with).*node1\\.invalid.*${unknown}`, "m"));
  });

  it("runs with storm-kafka 0.9, and keeps running although its main tries to exit", async () => {
    await using run = lab.start(["local", storm0, "--with", "kafka,redis,mysql", "orders"]);
    await waitFor(run, textPattern(waitingTexts.held));
    await waitFor(run, /kafka send orders$/);
    await send("orders", "tea");
    await waitFor(run, /^stored TEA 1 in shop$/);
    const mapped = { MySQL: "db.invalid:3307", Redis: "192.0.2.5:6380", ZooKeeper: "node1.invalid:2183" };
    for (const [title, address] of Object.entries(mapped)) assert.match(run.stdout, redirectPattern(title, address));
    assert.equal(run.stdout.match(/^.*[\w.]+:\d+\b.* 127\.0\.0\.1:\d+.$/gm)?.length, 3, run.stdout);
    run.signal("SIGINT");
    await run.assertExit(exitCodes.interrupted, timeouts.command);
    assert.doesNotMatch(run.stderr, /\[(INFO|WARN)\]/);
  });

  it("reads Kafka in each of the usual ways", async () => {
    const topics = ["client", "high-level", "own", "opaque", "transactional"];
    await using run = lab.start(["local", storm1, "--with", "kafka"]);
    await run.waitForLine(textPattern(waitingTexts.waits), timeouts.cluster);
    for (const topic of topics) await send(topic, `for ${topic}`);
    for (const topic of topics) await waitFor(run, new RegExp(`^got for ${topic}$`));
  });

  it("keeps running in TypeScript too, unless it is told to exit when idle", async () => {
    await writeFile(lab.directory.join("typed.mjs"), topology);
    await using run = lab.start(["local", "typed.mjs", "--with", "kafka"]);
    await waitFor(run, /kafka send typed$/);
    await send("typed", "milk");
    await waitFor(run, /^got milk$/);
    assert.match(await lab.run(["local", "typed.mjs", "--until", "idle"]), /^got milk$/m);
  });

  // This comes before any other submit: while a supervisor has a topology's code, `dev` starts a MySQL of its own.
  it("gets the tables of --sql in its own database, once with `dev`, and again only if the file names it", async () => {
    const query = (sql: string) => lab.runProgram(["mariadb", "-h127.0.0.1", "-Ne", sql]);
    const tables = "CREATE TABLE IF NOT EXISTS loads (one int); INSERT INTO loads VALUES (1);";
    await writeFile(lab.directory.join("tables.sql"), tables);
    await query("DROP DATABASE IF EXISTS shop");
    for (let run = 0; run < 2; run++) {
      await using dev = lab.start(["dev", storm0, "--sql", "tables.sql", "orders"]);
      await waitFor(dev, /^(?=.*ZooKeeper).*node1\.invalid:2183/);
      dev.signal("SIGINT");
      await dev.exit(timeouts.command);
      assert.equal(await query("SELECT COUNT(*) FROM shop.loads"), "1\n");
    }
    const refusal = await lab.run(["submit", storm0, "--sql", "tables.sql", "orders"], exitCodes.conflict);
    await writeFile(lab.directory.join("tables.sql"), `${/USE .*;/.exec(refusal)?.[0]}\n${tables}`);
    await using submit = lab.start(["submit", storm0, "--sql", "tables.sql", "--no-wait", "orders"]);
    await submit.assertExit(0, timeouts.largeCluster);
    assert.equal(await query("SELECT COUNT(*) FROM shop.loads"), "2\n");
    await lab.run(["kill", "orders", "-w", "0"]);
  });

  it("gets its topics created by `submit` if it is in TypeScript", async () => {
    await writeFile(lab.directory.join("submitted.mjs"), topology.replaceAll('"typed"', '"submitted"'));
    await lab.run(["submit", "submitted.mjs", "--no-wait"]);
    assert.match(await lab.run(["kafka", "topics"]), /^submitted /m);
    await lab.run(["kill", "submitted", "-w", "0"]);
  });

  it("gets json-simple for storm-kafka 0.9 even as a prebuilt jar", async () => {
    const { jar, jars } = await build(storm0);
    const own = jars.filter((path) => !path.includes("json-simple"));
    assert.equal(own.length, jars.length - 1);
    // Download the implied library outside the namespace.
    await findImpliedLibraries(createContext(), [jar, ...own]);
    await using submit = lab.start(["submit", jar, "Orders", "packed", "--jars", own.join(",")]);
    await submit.assertExit(0, timeouts.largeCluster);
    await using logs = lab.start(["logs", "orders", "--follow"]);
    // This spout begins at the end of its topic.
    await waitFor(logs, /Starting Kafka .* from offset/);
    await send("packed", "rice");
    await waitFor(logs, /stored RICE \d+ in shop$/);
    await lab.run(["kill", "orders", "-w", "0"]);
  });

  it("reaches the cluster's services from its workers", async () => {
    await using submit = lab.start(["submit", storm1]);
    await submit.assertExit(0, timeouts.largeCluster);
    assert.match(submit.stderr, textPattern(submitServiceTexts.mapped, { titles: "Kafka" }));
    // This spout reads its topic from the start.
    await send("opaque", "in a worker");
    await using logs = lab.start(["logs", "batches", "--follow"]);
    await waitFor(logs, /got in a worker$/);
    assert.match(
      await lab.run(["logs", "batches", "--lines", "5000"]),
      /connection to \S+ \((kafka|zookeeper)\) by \S+: mapped/,
    );
  });

  it("has the offset resets of its old Kafka clients reported", async () => {
    await lab.run(["kill", "batches", "-w", "0"]);
    await lab.run(["submit", storm0, "--replace", "lost"]);
    const topics = { plain: "own", orders: "lost" };
    for (const [name, topic] of Object.entries(topics)) {
      await using logs = lab.start(["logs", name, "--follow"]);
      // Keep sending, because these spouts begin at the end of their topics.
      const isRead = () => send(topic, "barley").then(() => /barley/i.test(logs.stdout) || undefined);
      await eventually(isRead, timeouts.cluster, `${name} to read a record`);
    }
    // While the broker is away, storm-kafka 0.9 forgets every offset that it has not yet committed.
    const readCommit = () => lab.run(["zk", "get", "/offsets/orders/partition_0"]).catch(() => "");
    await eventually(
      async () => /"topic": ?"lost"/.test(await readCommit()) || undefined,
      timeouts.command,
      "a commit",
    );
    await lab.run(["stop", "kafka"]);
    for (const topic of Object.values(topics))
      await rm(`${lab.getFolder()}/node1/kafka/data/${topic}-0`, { recursive: true });
    await lab.run(["start"]);
    for (const name of Object.keys(topics)) await waitForLastingErrors(lab, [[name, "SL-KAFKA-RESET"]]);
  });
});
