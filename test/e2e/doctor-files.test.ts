/** Runs the doctor on configurations with typical mistakes, and on real servers started from them. */

import assert from "node:assert/strict";
import { mkdir, readFile, rename, truncate, writeFile } from "node:fs/promises";
import { connect, type Socket } from "node:net";
import { describe, it } from "node:test";
import type { FileVerdict } from "../../provision/doctor/index.ts";
import { doctorMessages } from "../../src/cli/index.ts";
import { problemTexts } from "../../src/storm/health/index.ts";
import {
  createTemporaryDirectory,
  eventually,
  findFreePorts,
  inOrder,
  startStormLab,
  textPattern,
  timeouts,
} from "../kit/index.ts";
import { fetchFindingCodes, type ReportedFinding, readFindings } from "./doctor-findings.ts";
import { problemPattern } from "./output-patterns.ts";
import { runtime, ZooKeeperProcess } from "./zookeeper-process.ts";

/**
 * Writes the tutorial's configuration of three servers on one machine, without myid files. Server N uses the Nth client
 * port.
 */
async function writeEnsemble(root: string, ports: readonly number[]): Promise<string[]> {
  const lines = [1, 2, 3].map((id) => `server.${id}=127.0.0.1:${ports[id + 2]}:${ports[id + 5]}`);
  return Promise.all(
    [1, 2, 3].map(async (id) => {
      const name = String(ports[id + 2]);
      const data = `${root}/zk-data/${name}/data`;
      await mkdir(data, { recursive: true });
      await mkdir(`${root}/zk-cluster/${name}/conf`, { recursive: true });
      const own = ["tickTime=500", "initLimit=10", "syncLimit=5", `dataDir=${data}`, `clientPort=${ports[id - 1]}`];
      const file = `${root}/zk-cluster/${name}/conf/zoo.cfg`;
      await writeFile(file, [...own, ...lines].join("\n"));
      return file;
    }),
  );
}

async function edit(file: string, from: string | RegExp, to: string): Promise<void> {
  const text = await readFile(file, "utf8");
  assert.notEqual(text.replace(from, to), text, `${file} has ${from}`);
  await writeFile(file, text.replace(from, to));
}

async function fix(path: string, exitCode: number): Promise<string> {
  await using child = startStormLab(["doctor", path, "--fix", "--yes"], { env: { NO_COLOR: "1" } });
  await child.assertExit(exitCode, timeouts.process);
  return child.stdout;
}

/** Source: ConnectRequest of ZooKeeper's protocol: version, last zxid, timeout, session, password. */
function connectRequest(timeoutMs: number): Buffer {
  const request = Buffer.alloc(48);
  request.writeInt32BE(44, 0);
  request.writeInt32BE(timeoutMs, 16);
  request.writeInt32BE(16, 28);
  return request;
}

/** Source: RequestHeader of ZooKeeper's protocol, with the xid and the type of a ping. */
const ping = Buffer.from("00000008fffffffe0000000b", "hex");

/** Opens a session that stays alive while the socket is open, and expires a second after it closes. */
async function openSession(port: number): Promise<Socket> {
  const socket = connect(port, "127.0.0.1");
  socket.on("error", () => {});
  const answered = new Promise((resolve) => socket.once("data", resolve).once("close", resolve));
  socket.write(connectRequest(1000));
  await answered;
  const pinging = runtime.timers.every(100, () => void socket.write(ping));
  socket.once("close", () => pinging.cancel());
  if (socket.destroyed) pinging.cancel();
  return socket;
}

describe("the doctor's checks of configuration files", () => {
  it("detect and create a missing zoo.cfg, and find nothing once its server runs", async () => {
    await using directory = await createTemporaryDirectory();
    const zooKeeper = await ZooKeeperProcess.prepare(directory, ["maxClientCnxns=20", "4lw.commands.whitelist=*"]);
    await rename(zooKeeper.config, directory.join("zoo_sample.cfg"));
    assert.deepEqual(await fetchFindingCodes(directory.path), ["ZOO-SAMPLE"]);
    assert.match(
      await fix(zooKeeper.config, 0),
      inOrder(
        textPattern(doctorMessages["copy-file"], { from: /\S*zoo_sample\.cfg/, path: /\S*zoo\.cfg/ }),
        textPattern(doctorMessages.done),
      ),
    );
    assert.deepEqual(await fetchFindingCodes(zooKeeper.config), ["SILENT"]);

    await using _server = await zooKeeper.waitUntilServing();
    assert.deepEqual(await fetchFindingCodes(zooKeeper.config), []);

    const sockets = await Promise.all(Array.from({ length: 25 }, () => openSession(zooKeeper.clientPort)));
    assert.deepEqual(await fetchFindingCodes(zooKeeper.config), ["ZK-CONNECTIONS"]);
    for (const socket of sockets) socket.destroy();
    await mkdir(directory.join("data", "version-2"), { recursive: true });
    await writeFile(directory.join("data", "version-2", "snapshot.old"), "");
    await truncate(directory.join("data", "version-2", "snapshot.old"), 2 * 1024 ** 3);
    // Clients that were killed do not count as lost sessions.
    const expected = ["ZK-PURGE", "ZK-REFUSED"];
    await eventually(
      async () => ((await fetchFindingCodes(zooKeeper.config)).sort().join() === expected.join() ? true : undefined),
      timeouts.process,
      `the server to tell of ${expected}`,
    );
  });

  it("detect myid and zoo.cfg mistakes of three servers on one machine, and write the missing myid files", async () => {
    await using directory = await createTemporaryDirectory();
    const root = directory.path;
    const ports = await findFreePorts(9);
    const [first = "", second = "", third = ""] = await writeEnsemble(root, ports);
    assert.deepEqual(await fetchFindingCodes(root), ["MYID-MISSING", "MYID-MISSING", "MYID-MISSING", "ZK-MAJORITY"]);
    await fix(root, 3);
    assert.deepEqual(await fetchFindingCodes(root), ["ZK-MAJORITY"]);
    assert.equal(await readFile(`${root}/zk-data/${ports[4]}/data/myid`, "utf8"), "2\n");

    await writeFile(`${root}/zk-data/${ports[4]}/data/myid`, "3");
    assert.deepEqual(await fetchFindingCodes(root), ["MYID-TWICE", "ZK-MAJORITY"]);
    await writeFile(`${root}/zk-data/${ports[4]}/data/myid`, "5");
    assert.deepEqual(await fetchFindingCodes(root), ["MYID", "ZK-MAJORITY"]);
    await writeFile(`${root}/zk-data/${ports[4]}/data/myid`, "2");

    await edit(second, `clientPort=${ports[1]}`, `clientPort=${ports[0]}`);
    await edit(third, /server\.1=.*/, "server.1=127.0.0.1:1:2");
    assert.deepEqual(await fetchFindingCodes(root), ["ZOO-CFG", "ZK-SHARED", "ZK-MAJORITY"]);
    await edit(third, "tickTime=500", "tickTime=fast");
    assert.ok((await fetchFindingCodes(third)).includes("ZOO-CFG-BROKEN"));

    await edit(first, "server.3=127.0.0.1", "server.3=0.0.0.0");
    assert.deepEqual((await fetchFindingCodes(first)).sort(), ["SILENT", "SILENT", "ZK-WILDCARD"]);
  });

  it("give each of zoo1.cfg to zoo3.cfg a verdict, and refuse a Compose file", async () => {
    await using directory = await createTemporaryDirectory();
    const ports = await findFreePorts(9);
    const servers = [1, 2, 3].map((id) => `server.${id}=127.0.0.1:${ports[id + 2]}:${ports[id + 5]}`);
    for (const id of [1, 2, 3]) {
      await mkdir(directory.join(`data${id}`, "version-2"), { recursive: true });
      const own = [`dataDir=${directory.join(`data${id}`)}`, `clientPort=${ports[id - 1]}`, "audit.enable=true"];
      await writeFile(directory.join(`zoo${id}.cfg`), ["initLimit=10", "syncLimit=5", ...own, ...servers].join("\n"));
    }
    await writeFile(directory.join("zoo_sample.cfg"), "");
    for (const id of [1, 3]) await writeFile(directory.join(`data${id}`, "myid"), `${id}\n`);
    // ZooKeeper 3.4.14 leaves such a folder.
    await writeFile(directory.join("data3", "version-2", "log.100000001"), "");
    await using child = startStormLab(["doctor", directory.path, "-o", "json"]);
    await child.assertExit(3, timeouts.command);
    const { files } = JSON.parse(child.stdout) as { files: FileVerdict[] };
    assert.deepEqual(
      files.map(({ apache, stormLab, causes }) => [apache, stormLab, ...causes.map(({ id }) => id)].join(" ")),
      ["starts refuses", "starts-if refuses myid", "fails refuses no-snapshot"],
    );
    assert.match(child.stdout, problemPattern("SL-DOCTOR-MYID-MISSING", { file: /\S*myid/, id: 2 }));
    assert.doesNotMatch(child.stdout, /ZOO-SAMPLE/);

    await writeFile(directory.join("docker-compose.yml"), "services:\n  nimbus:\n    image: storm\n");
    await using compose = startStormLab(["doctor", directory.join("docker-compose.yml")]);
    await compose.assertExit(2, timeouts.command);
    assert.match(compose.stderr, /SL-DOCTOR-NO-FILE/);
  });

  it("report a missing ZooKeeper as an error only if the cluster is in use", async () => {
    await using directory = await createTemporaryDirectory();
    const [zooKeeper, nimbus] = await findFreePorts(2);
    const file = directory.join("storm.yaml");
    const ports = `storm.zookeeper.port: ${zooKeeper}\nnimbus.thrift.port: ${nimbus}`;
    await writeFile(file, `${ports}\nstorm.local.dir: ${directory.path}\nnimbus.host: localhost`);
    const list = async (exitCode: number) => {
      const found = await readFindings(startStormLab(["doctor", file, "-o", "json"]), exitCode);
      return found.map(({ severity, code }) => `${severity} ${code}`);
    };
    const listSilent = (severity: string) => Array<string>(2).fill(`${severity} SL-DOCTOR-SILENT`);
    assert.deepEqual(await list(0), ["warning SL-DOCTOR-FILE-MISTAKE", ...listSilent("warning")]);
    await mkdir(directory.join("nimbus"));
    assert.deepEqual(await list(3), ["warning SL-DOCTOR-FILE-MISTAKE", ...listSilent("error")]);
    await using status = startStormLab(["status", "--config", file, "-o", "json"]);
    await status.exit(timeouts.command);
    const { problems } = JSON.parse(status.stdout) as { problems: ReportedFinding[] };
    assert.deepEqual(
      problems.map(({ severity, code }) => `${severity} ${code}`),
      listSilent("unknown"),
    );
  });

  it("mention a precondition or a template placeholder in the verdict, and give each finding its own reason", async () => {
    await using directory = await createTemporaryDirectory();
    const [port] = await findFreePorts(1);
    await writeFile(directory.join("zoo.cfg"), `dataDir=/no/such/folder\nclientPort=${port}\nserver.1=127.0.0.1:1:2`);
    await writeFile(directory.join("storm.yaml"), 'nimbus.host: a\nstorm.zookeeper.servers: ["%zk%"]');
    await using child = startStormLab(["doctor", directory.path], { env: { NO_COLOR: "1" } });
    await child.assertExit(3, timeouts.command);
    const conditions = textPattern(doctorMessages["if-folder"], { value: "/no/such/folder" });
    assert.match(child.stdout, textPattern(doctorMessages["starts-if"], { file: "zoo.cfg", conditions }));
    assert.match(child.stdout, textPattern(doctorMessages.template, { file: "storm.yaml" }));
    const harmless = new RegExp(textPattern(problemTexts["SL-DOCTOR-FILE-MISTAKE"].why), "g");
    assert.equal(child.stdout.match(harmless)?.length, 2, child.stdout);
  });

  it("report an unreadable cluster.yaml, and continue with the other checks", async () => {
    await using directory = await createTemporaryDirectory();
    await mkdir(directory.join("clusters", "bad"), { recursive: true });
    await writeFile(directory.join("clusters", "bad", "cluster.yaml"), "supervisors: many\n");
    const env = {
      NO_COLOR: "1",
      STORM_LAB_HOME: directory.path,
      STORM_LAB_CLUSTER: undefined,
      TMPDIR: "/no/such/folder",
    };
    const found = await readFindings(startStormLab(["doctor", "-o", "json"], { env }), 3);
    const getMessage = (code: string) => found.find((one) => one.code === `SL-DOCTOR-${code}`)?.what;
    assert.match(
      getMessage("CLUSTER-FILE") ?? "",
      problemPattern("SL-DOCTOR-CLUSTER-FILE", { cluster: "bad", problem: /.*supervisors/ }),
    );
    assert.match(getMessage("TEMP") ?? "", /\/no\/such\/folder/);
  });

  it("validate a storm.yaml, and query the ZooKeeper that it names", async () => {
    await using directory = await createTemporaryDirectory();
    const zooKeeper = await ZooKeeperProcess.prepare(directory);
    const file = directory.join("storm.yaml");
    const write = (...lines: string[]) =>
      writeFile(file, [`storm.zookeeper.port: ${zooKeeper.clientPort}`, ...lines].join("\n"));
    await write("storm.zookeeper.servers:", "  -127.0.0.1");
    assert.deepEqual(await fetchFindingCodes(file), ["YAML-BROKEN"]);
    const lost = "n".repeat(70);
    const [nimbus] = await findFreePorts(1);
    const usual = ['storm.zookeeper.servers: ["127.0.0.1"]', `nimbus.thrift.port: ${nimbus}`];
    await write(...usual, "storm.local.hostname: 192.0.2.7", `drpc.servers: [${lost}]`, "nimbus.seed: [a]");
    assert.deepEqual((await fetchFindingCodes(file)).sort(), [
      "LOOPBACK",
      "LOOPBACK-DEFAULT",
      "NAME",
      "SILENT",
      "SILENT",
      "YAML-KEY",
    ]);

    await using _server = await zooKeeper.waitUntilServing();
    await write(...usual, "drpc.request.timeout.secs: 10");
    assert.deepEqual((await fetchFindingCodes(file)).sort(), ["DRPC-TIMEOUT", "SILENT", "ZK-ROOT"]);
    await using client = zooKeeper.createClient();
    const readOnly = [{ perms: 1, scheme: "world", id: "anyone" }];
    await client.create("/storm", null, { acl: readOnly });
    await write(...usual);
    assert.deepEqual(await fetchFindingCodes(file), ["ZK-ROOT-REFUSED", "SILENT"]);
  });
});
