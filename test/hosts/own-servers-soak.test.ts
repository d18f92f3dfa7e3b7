/**
 * Runs lab 16 on hosts with the student's own Kafka and password-protected Redis. `test:all` has
 * test/interop/services/own-servers.test.ts instead.
 */

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { fetchKafka } from "../../scripts/interop/apache-kafka-jars.ts";
import { must } from "../../src/platform/base/index.ts";
import { readSteps } from "../e2e/cluster-reports.ts";
import { problemPattern } from "../e2e/output-patterns.ts";
import { eventually, startProcess, timeouts, waitForOutput } from "../kit/index.ts";
import { builtInLabs } from "../kit/labs.ts";
import { saveSolution } from "../tui/student-edits.ts";
import { preinstallProgram, program, startKnownHosts, startStormLab, writeClusterFile } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import type { SshHosts } from "./ssh-hosts.ts";

/**
 * The password has two alphanumeric halves. URL encoding does not change them, so a search for leaks finds the encoded
 * form too.
 */
const password = "tulip4711&@/orchid0815";
const passwordHalves = /tulip4711|orchid0815/;

describe("a cluster on hosts with the user's own Kafka and Redis", { skip: hostsSkipped }, () => {
  const resources = new AsyncDisposableStack();
  let lab: SshHosts;
  const getNode1 = () => must(lab.hosts[0], "node1");
  const runOnNode1 = (name: string, ...args: string[]) =>
    waitForOutput(getNode1().startInside(name, args), timeouts.command);
  const askRedis = (...command: string[]) => runOnNode1("redis-cli", "--no-auth-warning", "-a", password, ...command);

  /** Runs a command, and returns stdout and stderr, which must not contain the password. */
  const attempt = async (...args: readonly string[]) => {
    await using child = startStormLab(lab, ...args);
    const { code } = await child.exit(timeouts.largeCluster);
    const text = child.stdout + child.stderr;
    assert.doesNotMatch(text, passwordHalves, args.join(" "));
    return { code, text };
  };
  const run = async (...args: readonly string[]) => {
    const { code, text } = await attempt(...args);
    assert.equal(code, 0, text);
    return text;
  };
  const useServers = (redisPassword: string) => {
    const services = [
      { name: "kafka", address: `${getNode1().address}:9092` },
      { name: "redis", address: `${getNode1().address}:6379`, password: redisPassword },
    ];
    return writeClusterFile(
      lab,
      `zookeeper: { servers: 1 }\ndrpc: { count: 0 }\nservices: ${JSON.stringify(services)}\n`,
    );
  };

  before(async () => {
    lab = resources.use(await startKnownHosts({}, 2));
    await preinstallProgram(lab);
    await startServers(resources, lab);
    await askRedis("MSET", "diary", "monday", "marks:mei", "97");
  });
  after(() => resources.disposeAsync());

  it("is proposed by up when a port is in use", async () => {
    await writeClusterFile(lab, "zookeeper: { servers: 1 }\n");
    const { text } = await attempt("up", "--with", "redis", "--dry-run");
    assert.match(text, /SL-SERVICE-RUNS.*services: \[\{ name: redis, address: "\S+:6379"/s);
  });

  it("reports a wrong password, and takes the right one without a restart", async () => {
    await useServers("wrong");
    assert.match(await run("up"), new RegExp(`Kafka +${getNode1().address}:9092\\W`));
    const { code, text } = await attempt("status", "--exit-code");
    await useServers(password);
    assert.doesNotMatch(await readSteps(run, "up"), /\b(start|stop) .*(nimbus|supervisor)/);
    assert.match(text, problemPattern("SL-DOCTOR-OWN-SERVER", { title: "Redis", address: /\S+:6379/ }));
    assert.notEqual(code, 0);
    assert.match(await run("status", "--exit-code"), new RegExp(`✓ Redis\\W+${getNode1().address}:6379\\W`));
  });

  it("passes the pipeline lab without any address or password in the lab's files", async () => {
    const folder = join(lab.localHome, "lab");
    await writeFile(join(lab.localHome, "diary.txt"), "rain\nsun\n");
    await run("kafka", "send", "diary", "diary.txt");
    await run("lab", "start", "pipeline", "--manual", "--in", "typescript", "--folder", folder);
    const { steps } = must(
      builtInLabs.find(({ id }) => id === "pipeline"),
      "lab 16",
    );
    for (const step of steps) {
      const { id, test } = step;
      await saveSolution(folder, "pipeline", step);
      for (const action of [...(test?.starter ?? []), ...(test?.solution ?? [["lab", "predict", "3"]])])
        if (Array.isArray(action))
          await run(...action.map((word: string) => (/\.(ts|txt)$/.test(word) ? join(folder, word) : word)));
      const isDone = async () => test === undefined || (await attempt("lab", "check")).code === 0 || undefined;
      await eventually(isDone, timeouts.largeCluster, `the step ${id}`);
      if (id === "chart") assert.match(await run("results", "exact"), /^exact-1 ?\WRedis\W[\s\S]*Wuhan +\d+/m);
      await run("lab", "next");
    }
  });

  it("shows the lab's lag in the UI, and no password", async () => {
    const script = "fetch(process.argv[1]).then((answer) => answer.text()).then(console.log)";
    const get = (path: string) =>
      runOnNode1(process.execPath, "-e", script, `http://${getNode1().address}:8080/api/v1/${path}`);
    const [id] = must(/slowest-\d+-\d+/.exec(await get("topology/summary")), "the topology's id");
    assert.match(await get(`topology/${id}/lag`), /"deliveries".*"lag":\d+/);
    for (const path of ["cluster/configuration", `topology/${id}`])
      assert.doesNotMatch(await get(path), passwordHalves);
  });

  it("keeps the password out of reports, processes and all but its private files", async () => {
    await run("init", "--edit", "--yes", "--print");
    await run("status", "--output", "json");
    const shell = (line: string, ...args: string[]) =>
      waitForOutput(startProcess("sh", ["-c", line, "sh", ...args]), timeouts.command);
    await attempt("doctor", "--report", "report.zip");
    const report = await shell('unzip -p "$1"', join(lab.localHome, "report.zip"));
    assert.match(report, /name\W+redis/);
    assert.doesNotMatch(report, passwordHalves);
    assert.doesNotMatch(await shell("ps axeww"), passwordHalves);
    const homes = [lab.localHome, ...lab.hosts.map(({ disk }) => join(disk, "home"))];
    const files = await shell(`grep -rlE -D skip '${passwordHalves.source}' "$@" | xargs stat -c '%a %n'`, ...homes);
    for (const line of files.trim().split("\n"))
      assert.match(line, /^600 .*\/(cluster\.yaml|(node|servers|hosts)\.json)$/);
  });

  it("leaves the servers running, with their other topics and keys", async () => {
    await run("down", "--yes");
    assert.equal(await askRedis("MGET", "diary", "marks:mei"), "monday\n97\n");
    const others = (await askRedis("KEYS", "*"))
      .trim()
      .split("\n")
      .filter((key) => !/^(sales|exact|slowest)-1/.test(key));
    assert.deepEqual(others.sort(), ["diary", "marks:mei"]);
    const askKafka = (...args: string[]) =>
      runOnNode1("env", `STORM_LAB_HOME=${lab.shared}/empty`, program, "kafka", ...args);
    assert.deepEqual((await askKafka("topics")).match(/(?<=\n)\w+/g), ["deliveries", "diary", "orders"]);
    assert.equal(await askKafka("read", "diary"), "rain\nsun\n");
  });
});

/** Starts Redis, and Kafka with a ZooKeeper of its own, on all addresses of node1. */
async function startServers(resources: AsyncDisposableStack, { hosts, shared }: SshHosts): Promise<void> {
  const node1 = must(hosts[0], "node1");
  const start = async (file: string, lines: readonly string[], [name = "", ...args]: readonly string[]) => {
    await writeFile(join(shared, file), lines.join("\n"));
    return resources.use(node1.startInside(name, [...args, join(shared, file)]));
  };
  const redis = await start("redis.conf", [`requirepass "${password}"`, 'save ""'], ["redis-server"]);
  const zooCfg = [`dataDir=${shared}/zookeeper`, "clientPort=12181", "admin.enableServer=false"];
  await start("zoo.cfg", zooCfg, ["env", `STORM_LAB_HOME=${shared}/empty`, program, "zookeeper", "--config"]);
  const properties = [
    `advertised.listeners=PLAINTEXT://${node1.address}:9092`,
    "zookeeper.connect=127.0.0.1:12181",
    `zookeeper.connection.timeout.ms=${Math.round(timeouts.cluster)}`,
    `log.dirs=${shared}/kafka`,
    "offsets.topic.replication.factor=1",
    "offsets.topic.num.partitions=1",
  ];
  const java = ["java", "-Xmx384m", "-XX:TieredStopAtLevel=1", "-cp", `${await fetchKafka()}/lib/*`, "kafka.Kafka"];
  const kafka = await start("server.properties", properties, java);
  await redis.waitForLine(/Ready to accept/, timeouts.process);
  await kafka.waitForLine(/KafkaServer id=\d+\] started/, timeouts.largeCluster);
}
