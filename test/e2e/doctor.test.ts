/**
 * Breaks a real cluster in several ways, one after the other, and checks the doctor's findings.
 * A healthy cluster gives none.
 */

import assert from "node:assert/strict";
import { cp, readFile, rename, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { describe, it } from "node:test";
import { unzipSync } from "fflate";
import { doctorMessages } from "../../src/cli/index.ts";
import { eventually, textPattern, timeouts } from "../kit/index.ts";
import { type ClusterHome, createClusterHome } from "./cluster-processes.ts";
import { type ReportedFinding, readFindings } from "./doctor-findings.ts";
import { problemPattern } from "./output-patterns.ts";
import { ZooKeeperProcess } from "./zookeeper-process.ts";

describe("the doctor on a real cluster", () => {
  it("finds nothing on a healthy cluster, and reports each fault with its cause, location and fix", async () => {
    await using lab = await createClusterHome();
    await lab.up();
    await lab.waitUntilAllServe();
    assert.deepEqual(await readFindings(lab.start(["doctor", "-o", "json"]), 0), []);
    await breakFiles(lab);
    await breakDaemons(lab);
    await breakNetwork(lab);
    await loseMajority(lab);
    await misnameNimbus(lab);
    await report(lab);
  });
});

/** Damages configurations of running daemons, as an editor might. */
async function breakFiles(lab: ClusterHome): Promise<void> {
  const folder = lab.getFolder();
  await using _myid = await replaceTemporarily(`${folder}/zk-data/8002/data/myid`, () => "7\n");
  await using _yaml = await replaceTemporarily(
    `${folder}/node3/conf/storm.yaml`,
    (text) => `${text.replace(/^drpc.servers:.*$/m, "")}\nnimbus.seed: [a]\nstorm.zookeeper.root: /other\n`,
  );
  const state = "storm-local/supervisor/localstate";
  await rename(`${folder}/node3/${state}`, `${folder}/node3/${state}.own`);
  await cp(`${folder}/node2/${state}`, `${folder}/node3/${state}`, { recursive: true });
  const found = await fetchFindings(lab, 3);
  assert.deepEqual(listCodes(found), ["MYID", "STORM-YAML", "STORM-YAML", "SUPERVISOR-ID", "YAML-KEY"]);
  const myid = found.find(({ code }) => code === "SL-DOCTOR-MYID");
  assert.equal(myid?.where, `${folder}/zk-data/8002/data/myid`);
  assert.match(myid?.what ?? "", problemPattern("SL-DOCTOR-MYID", { file: /\S*myid/, found: 7, id: 2 }));
  await rm(`${folder}/node3/${state}`, { recursive: true });
  await rename(`${folder}/node3/${state}.own`, `${folder}/node3/${state}`);
}

async function breakDaemons(lab: ClusterHome): Promise<void> {
  process.kill(await lab.getPid("zookeeper3"), "SIGKILL");
  await lab.run(["stop", "supervisor1"]);
  await lab.run(["stop", "drpc1"]);
  await lab.run(["fault", "pause", "ui1"]);
  // A stale pid file of a daemon that is no longer in the cluster.
  await writeFile(`${lab.getFolder()}/run/ui9.pid`, "99999999\n");
  const [drpcPort = 0, , httpPort = 0] = (await lab.listProcesses()).find(({ id }) => id === "drpc1")?.ports ?? [];
  {
    await using _yaml = await replaceTemporarily(
      `${lab.getFolder()}/node2/conf/storm.yaml`,
      (text) => `${text}\nui.port:8080\n`,
    );
    await using starting = lab.start(["start", "supervisor1"]);
    await starting.exit(timeouts.cluster);
    const admin = ["admin.enableServer=true", "admin.serverAddress=127.0.0.1", `admin.serverPort=${httpPort}`];
    await using _other = await (await ZooKeeperProcess.prepare(lab.directory, admin)).waitUntilServing();
    await using _blocker = await listenOn(drpcPort);
    const found = await waitForFinding(lab, "PAUSED PORT ADMIN-PORT PID-FILE STOPPED STOPPED STOPPED YAML-BROKEN");
    const port = found.find(({ code }) => code === "SL-DOCTOR-PORT");
    assert.match(
      port?.what ?? "",
      problemPattern("SL-DOCTOR-PORT", {
        port: drpcPort,
        host: "127.0.0.1",
        holder: new RegExp(`${process.pid} .*`),
      }),
    );
    assert.match(found.find(({ what }) => what.includes("supervisor1"))?.what ?? "", /SL-CONF-FILE/);
    assert.ok(found.some(({ fix }) => fix === "storm-lab start supervisor1 --cluster classroom"));
  }
  assert.match(await lab.run(["doctor", "--fix"], 2), /SL-CONFIRM/);
  const repaired = await lab.run(["doctor", "--fix", "--yes"]);
  assert.match(repaired, problemPattern("SL-DOCTOR-STOPPED", { process: "drpc1" }));
  const start = textPattern(doctorMessages.start, { process: "zookeeper3", cluster: "classroom" });
  assert.match(repaired, new RegExp(`${start.source}\\W+${textPattern(doctorMessages.done).source}`));
  await waitForFinding(lab, "");
}

async function breakNetwork(lab: ClusterHome): Promise<void> {
  await lab.run(["fault", "partition", "node3"]);
  await waitForFinding(lab, "NETWORK-FAULT");
  await lab.run(["fault", "heal"]);
  await waitForFinding(lab, "");
}

async function loseMajority(lab: ClusterHome): Promise<void> {
  for (const id of ["zookeeper1", "zookeeper2"]) process.kill(await lab.getPid(id), "SIGKILL");
  const found = await waitForFinding(lab, "STOPPED STOPPED ZK-MAJORITY");
  assert.match(
    found.find(({ code }) => code === "SL-DOCTOR-ZK-MAJORITY")?.what ?? "",
    problemPattern("SL-DOCTOR-ZK-MAJORITY", { running: 1, servers: 3, needed: 2 }),
  );
  await lab.run(["doctor", "--fix", "--yes"], 3);
  await waitForFinding(lab, "");
}

/** Gives nimbus a host name that no other process can resolve. */
async function misnameNimbus(lab: ClusterHome): Promise<void> {
  const name = "n".repeat(70);
  await lab.run(["stop", "nimbus1"]);
  assert.deepEqual(listCodes(await fetchFindings(lab, 3)), ["STOPPED"]);
  await using _yaml = await replaceTemporarily(`${lab.getFolder()}/node1/conf/storm.yaml`, (text) =>
    text.replace(/^storm.local.hostname:.*$/m, `storm.local.hostname: ${name}`),
  );
  await lab.run(["start", "nimbus1"]);
  const found = await waitForFinding(lab, "NAME NIMBUS-NAME");
  assert.match(
    found.find(({ code }) => code === "SL-DOCTOR-NIMBUS-NAME")?.what ?? "",
    problemPattern("SL-DOCTOR-NIMBUS-NAME", { host: name, port: /\d+/ }),
  );
}

async function report(lab: ClusterHome): Promise<void> {
  await writeFile(`${lab.getFolder()}/node2/conf/storm.yaml`, "a.password: hunter2\n", { flag: "a" });
  await writeFile(`${lab.getFolder()}/node1/logs/nimbus.log`, "connected as anna with hunter2\n", { flag: "a" });
  await using child = lab.start(["doctor", "--report", "report.zip"]);
  await child.exit(timeouts.cluster);
  const files = unzipSync(await readFile(lab.directory.join("report.zip")));
  const names = Object.keys(files);
  for (const name of [
    "findings.json",
    "classroom/cluster.yaml",
    "classroom/node1/logs/nimbus.log",
    "classroom/zk-cluster/8001/conf/zoo.cfg",
  ])
    assert.ok(names.includes(name), `${name} among ${names}`);
  const all = Object.values(files)
    .map((bytes) => Buffer.from(bytes).toString("utf8"))
    .join("\n");
  assert.match(all, /a\.password: \*\*\*/);
  assert.match(all, /connected as anna with \*\*\*/);
  assert.ok(!all.includes("hunter2") && !all.includes(lab.home));
}

function fetchFindings(lab: ClusterHome, exitCode?: number): Promise<ReportedFinding[]> {
  return readFindings(lab.start(["doctor", "-o", "json"]), exitCode);
}

/** Returns the sorted codes without `SL-DOCTOR-`. */
function listCodes(found: readonly ReportedFinding[]): string[] {
  return found.map(({ code }) => code.replace("SL-DOCTOR-", "")).sort();
}

/** Waits until the doctor finds exactly these codes, in any order. */
async function waitForFinding(lab: ClusterHome, expected: string): Promise<ReportedFinding[]> {
  const list = expected.split(" ").sort().join(" ");
  let last = "";
  return eventually(
    async () => {
      const found = await fetchFindings(lab);
      last = listCodes(found).join(" ");
      return last === list ? found : undefined;
    },
    timeouts.cluster,
    `the doctor to find "${list}"`,
  ).catch((error: unknown) => assert.fail(`${String(error)}; it found "${last}"`));
}

/** Changes a file until the end of the scope. */
async function replaceTemporarily(file: string, change: (text: string) => string): Promise<AsyncDisposable> {
  const text = await readFile(file, "utf8");
  await writeFile(file, change(text));
  return { [Symbol.asyncDispose]: () => writeFile(file, text) };
}

async function listenOn(port: number): Promise<AsyncDisposable> {
  const server = createServer((socket) => socket.destroy());
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, "127.0.0.1", resolve);
  });
  return { [Symbol.asyncDispose]: () => new Promise((resolve) => server.close(() => resolve())) };
}
