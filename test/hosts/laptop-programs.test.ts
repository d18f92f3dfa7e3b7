/** Tests the owner's stock clients on a laptop that logs in with a typed password. The third host lends its network. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFile, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { fetchKafka } from "../../scripts/interop/apache-kafka-jars.ts";
import { fetchStormCommandJars, fetchStormJars } from "../../scripts/interop/apache-storm-jars.ts";
import { fetchZooKeeperJars } from "../../scripts/interop/apache-zookeeper-jars.ts";
import { commandTexts } from "../../src/cli/index.ts";
import { must, quoteShellArg } from "../../src/platform/base/index.ts";
import { getDebuggerPort } from "../../src/storm/conf/index.ts";
import { errorLabels } from "../e2e/output-patterns.ts";
import { shareStorm } from "../interop/shared-storm.ts";
import { asAccount } from "../kit/accounts.ts";
import { eventually, startProcess, textPattern, timeouts, waitForOutput } from "../kit/index.ts";
import { preinstallProgram, program, smallWordCount, startKnownHosts, writeClusterFile } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { listSockets } from "./other-accounts.ts";
import { useQuickJava } from "./quick-java.ts";
import { fewDaemons, shareKafka } from "./services-contract.ts";
import { hostUser, type SshHosts } from "./ssh-hosts.ts";

/** Sends a record, and reads it as a member of a group. Both steps follow addresses that the broker advertises. */
const kafkaClient = `import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.*;

public class Orders {
  public static void main(String[] args) throws Exception {
    Map<String, Object> conf = Map.of("bootstrap.servers", args[0], "group.id", "g", "auto.offset.reset", "earliest");
    try (var producer = new KafkaProducer<>(conf, new StringSerializer(), new StringSerializer());
        var consumer = new KafkaConsumer<>(conf, new StringDeserializer(), new StringDeserializer())) {
      producer.send(new ProducerRecord<>("orders", "tea")).get();
      consumer.subscribe(List.of("orders"));
      System.out.println(consumer.poll(java.time.Duration.ofMinutes(1)).iterator().next().value());
    }
  }
}`;

/** Prints Redis's response to a PING. */
const redisClient = `public class Board {
  public static void main(String[] args) throws Exception {
    try (java.net.Socket redis = new java.net.Socket(args[0], 6379)) {
      redis.getOutputStream().write("PING\\r\\n".getBytes());
      String reply = new java.util.Scanner(redis.getInputStream()).nextLine();
      System.out.println(reply);
    }
  }
}`;

const localWriter = `import { connect } from "node:net";
import { BaseBasicBolt, FileSpout, TopologyBuilder } from "storm-lab";

class Writer extends BaseBasicBolt {
  execute() {
    return new Promise((resolve) => {
      const redis = connect(6379, "127.0.0.1").on("data", () => resolve(void redis.destroy()));
      redis.write("SET drink coffee\\r\\n");
    });
  }
}

export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("lines", new FileSpout("cluster.yaml"));
  builder.setBolt("writer", new Writer()).shuffleGrouping("lines");
  return { name: "writer", topology: builder.createTopology() };
};`;

const storeProgram = `import { Count, DatabaseMapStateFactory, FixedBatchSpout, TridentTopology } from "storm-lab/trident";

export default ([address]) => {
  const topology = new TridentTopology();
  const words = topology.newStream("words", new FixedBatchSpout(["word"], 1, ["tea"])).groupBy(["word"]);
  words.persistentAggregate(new DatabaseMapStateFactory(address, "counts", "opaque"), ["word"], new Count(), ["n"]);
  return { name: "store", topology: topology.build() };
};`;

const passwordVariable = `STORM_LAB_SSH_PASSWORD=${hostUser.password}`;

describe("the owner's programs on a laptop", { skip: hostsSkipped }, () => {
  const stack = new AsyncDisposableStack();
  let lab: SshHosts;
  let addresses: Record<string, string>;
  const getHost = (number: number) => must(lab.hosts[number - 1], `host ${number}`);
  const getFolder = () => join(lab.localHome, ".storm-lab/clusters/three");

  function start(...argv: string[]) {
    const env = { HOME: lab.localHome, STORM_LAB_HOME: undefined, STORM_LAB_CLUSTER: undefined, NO_COLOR: "1" };
    const args = ["--net", "--target", `${getHost(3).pid}`, ...argv];
    return startProcess("nsenter", args, { cwd: lab.localHome, env, isInteractive: true });
  }
  const run = (...argv: string[]) => waitForOutput(start(...argv), timeouts.largeCluster);
  const runScripted = (...args: string[]) => run("env", passwordVariable, program, ...args);
  const runRedis = (...args: string[]) => run("sh", "-c", 'redis-cli "$@" 2>&1; :', "sh", ...args);
  const waitForRedis = (pattern: RegExp) =>
    eventually(async () => pattern.exec(await runRedis("get", "drink"))?.[0], timeouts.cluster, `${pattern}`);
  const readPid = async () => Number(await readFile(join(getFolder(), "forwarder/forwarder.pid"), "utf8"));
  const listPorts = async (): Promise<string[]> =>
    (await run("ss", "-Hltn", "src", "127.0.0.1")).match(/(?<=127\.0\.0\.1:)\d+/g) ?? [];

  async function killForwarder(): Promise<void> {
    process.kill(await readPid(), "SIGKILL");
    await eventually(async () => !(await listPorts()).includes("6379") || undefined, timeouts.reaction, "its end");
  }

  before(async () => {
    lab = stack.use(await startKnownHosts(useQuickJava(), 3));
    await preinstallProgram({ ...lab, hosts: [getHost(1), getHost(2)] });
    await writeClusterFile(lab, `${fewDaemons}supervisors: { count: 1 }\n`, [getHost(1).address, getHost(2).address]);
    await rm(join(lab.localHome, ".ssh", "id_ed25519"));
    await shareKafka(lab.localHome);
    // Another program has Kafka's usual port on the laptop.
    const script = "net.createServer((s) => s.destroy()).listen(9092, () => console.log('ready'))";
    await stack.use(start(process.execPath, "-e", script)).waitForLine(/^ready$/, timeouts.process);
  });
  after(() => stack.disposeAsync());

  it("get their addresses from `up` and `status`", async () => {
    const output = await runScripted("up", "--with", "kafka,redis,mysql");
    addresses = JSON.parse(await runScripted("status", "-o", "json")).forwarded;
    assert.deepEqual(Object.keys(addresses), ["kafka", "redis", "mysql", "nimbus", "zookeeper"]);
    assert.deepEqual([addresses.redis, addresses.mysql], ["127.0.0.1:6379", "127.0.0.1:3306"]);
    assert.notEqual(addresses.kafka, "127.0.0.1:9092");
    const status = await runScripted("status");
    for (const address of Object.values(addresses)) assert.ok(output.includes(address) && status.includes(address));
  });

  it("reach Redis, MySQL, Kafka, nimbus and ZooKeeper", async () => {
    assert.equal(await runRedis("set", "drink", "tea"), "OK\n");
    assert.equal(await run("mysql", "--no-defaults", "-N", "-h", "127.0.0.1", "-e", "SELECT 6 * 7"), "42\n");
    await writeFile(join(lab.localHome, "Orders.java"), kafkaClient);
    assert.equal(await run("java", "-cp", `${await fetchKafka()}/lib/*`, "Orders.java", `${addresses.kafka}`), "tea\n");
    assert.equal(await runScripted("kafka", "read", "orders"), "tea\n");
    const storm = ["-cp", `${await fetchStormJars()}/*:${await fetchStormCommandJars()}/*`];
    const port = `-Dstorm.options=nimbus.thrift.port=${addresses.nimbus?.split(":")[1]}`;
    assert.match(await run("java", ...storm, port, "org.apache.storm.command.ListTopologies"), /No topologies running/);
    const zkCli = ["-cp", (await fetchZooKeeperJars()).classPath, "org.apache.zookeeper.ZooKeeperMain"];
    assert.match(await run("java", ...zkCli, "-server", `${addresses.zookeeper}`, "ls", "/"), /^\[.*\bstorm\b/m);
  });

  it("may name the host if storm-lab starts them in Java, and are otherwise told where to connect", async () => {
    await writeFile(join(lab.localHome, "Board.java"), redisClient);
    await shareStorm(join(lab.localHome, ".storm-lab"));
    assert.equal(await run(program, "run", "Board.java", getHost(1).address), "+PONG\n");
    await using submit = start("env", passwordVariable, program, "submit", "Board.java", getHost(1).address);
    await submit.waitForLine(/\+PONG$/, timeouts.largeCluster);
    await submit.exit(timeouts.command);
    await writeFile(join(lab.localHome, "store.mjs"), storeProgram);
    await using local = start(program, "local", "store.mjs", `redis://${getHost(1).address}:6379/0`);
    await local.waitForLine(new RegExp(`${errorLabels.why} +storm-lab `), timeouts.command);
  });

  it("are the only ones, because another account is refused at every port", async () => {
    const refused = await run(...asAccount(65_534), "redis-cli", "get", "drink");
    assert.match(refused, /^ERR storm-lab refused .*"nobody"/);
    const script = 'net.connect(process.argv[1], "127.0.0.1").resume().on("error", () => {})';
    for (const port of Object.values(addresses).map((address) => Number(address.split(":")[1]))) {
      await run(...asAccount(65_534), "node", "-e", script, `${port}`);
      const log = await readFile(join(getFolder(), "forwarder/forwarder.log"), "utf8");
      assert.match(log, new RegExp(`WARN .*"nobody" .* ${port}\\b`));
    }
  });

  it("attach to a worker's debugger, which refuses other accounts on the laptop and on its host", async () => {
    const printed = await runScripted("submit", ...smallWordCount, "--debugger", "-c", "topology.workers=1");
    const [, slot, port] = must(/^worker \S+:(\d+) .* 127\.0\.0\.1:(\d+)/m.exec(printed), "a port");
    const list = (at: unknown) => ["sh", "-c", `curl -s 127.0.0.1:${at}/json/list; :`];
    const findTarget = async () => /"(ws:[^"]+)"/.exec(await run(...list(port)))?.[1];
    const url = await eventually(findTarget, timeouts.cluster, "the target");
    const script = "new WebSocket(process.argv[1]).onopen = () => process.exit(0); process.exitCode = 1";
    await run(process.execPath, "-e", script, url);
    assert.equal(await run(...asAccount(65_534), ...list(port)), "");
    const [setpriv, ...account] = asAccount(65_534);
    const onHost = getHost(2).startInside(setpriv, [...account, ...list(getDebuggerPort(Number(slot)))]);
    assert.equal(await waitForOutput(onHost, timeouts.process), "");
    await runScripted("kill", "word-count", "-w", "0");
  });

  it("leave a local run with its own Redis alone", async () => {
    await writeFile(join(lab.localHome, "writer.mjs"), localWriter);
    await run(program, "local", "writer.mjs", "--with", "redis");
    assert.equal(await runRedis("get", "drink"), "tea\n");
  });

  it("are told when the password is missing after a reboot, and work again once a command has asked for it", async () => {
    await killForwarder();
    await writeFile(join(lab.localHome, "empty.mjs"), "");
    await run(program, "run", "empty.mjs");
    await waitForRedis(/^ERR storm-lab cannot reach .* storm-lab status --cluster three/);
    await using list = start("script", "-qec", [program, "list"].map(quoteShellArg).join(" "), "/dev/null");
    await list.waitForLine(textPattern(commandTexts.password), timeouts.command);
    list.typeLine(hostUser.password);
    await list.assertExit(0, timeouts.command);
    assert.equal(await runRedis("get", "drink"), "tea\n");
    const entry = `/proc/${await readPid()}`;
    const places = [`${entry}/cmdline`, `${entry}/environ`, join(getFolder(), "forwarder")];
    assert.throws(() => execFileSync("grep", ["-rqw", hostUser.password, ...places]), { status: 1 });
  });

  it("keep working after a lost link and a host's reboot, without any command", async () => {
    const pid = await readPid();
    getHost(3).unplug();
    await waitForRedis(/^ERR storm-lab cannot reach/);
    getHost(3).plug();
    await waitForRedis(/^tea$/m);
    await getHost(1).powerOff();
    await getHost(1).powerOn();
    // These hosts have no service manager that would start the daemons.
    await runScripted("start");
    await waitForRedis(/^tea$/m);
    assert.equal(await readPid(), pid);
  });

  it("lose their ports with `stop` and `down`, and get the same ones from `start`", async () => {
    await runScripted("stop");
    await runScripted("status");
    assert.deepEqual(await listPorts(), []);
    await runScripted("start");
    assert.deepEqual(JSON.parse(await runScripted("status", "-o", "json")).forwarded, addresses);
    await runScripted("down", "--yes");
    assert.deepEqual(await listPorts(), []);
  });

  it("follow a service to its new port", async () => {
    await runScripted("up", "--with", "redis");
    await appendFile(join(lab.localHome, "cluster.yaml"), "servicePorts: { redis: 6390 }\n");
    await runScripted("up", "--with", "redis", "--yes");
    assert.equal(await runRedis("-p", "6390", "ping"), "PONG\n");
  });

  it("lose their ports with `stop` even if a host is off, and so does the other host", async () => {
    await getHost(2).powerOff();
    await using stop = start("env", passwordVariable, program, "stop", "--accept-state-loss");
    await stop.exit(timeouts.largeCluster);
    assert.deepEqual(await listPorts(), []);
    const sockets = await listSockets(getHost(1));
    assert.deepEqual(new Set(sockets.map(({ port }) => port)), new Set([22]));
  });
});
