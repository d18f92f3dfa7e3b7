/**
 * Makes typical setup mistakes on real Storm 1.1.1 and ZooKeeper 3.4.14 daemons, and runs the doctor on the machines.
 * Each test repairs its mistake, because they share one cluster.
 */

import assert from "node:assert/strict";
import { copyFile, readFile, stat, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { doctorMessages } from "../../../src/cli/index.ts";
import { must } from "../../../src/platform/base/index.ts";
import type { ReportedFinding } from "../../e2e/doctor-findings.ts";
import { problemPattern } from "../../e2e/output-patterns.ts";
import { eventually, inOrder, startProcess, textPattern, timeouts, waitForOutput } from "../../kit/index.ts";
import { type NodeName, nodeNames, studentHome, TutorialCluster } from "./tutorial-cluster.ts";

const stormYaml = "storm/conf/storm.yaml";

describe("the doctor on a hand-built Storm 1.1.1 cluster", () => {
  let cluster: TutorialCluster;

  /** Waits until the doctor on `node` reports exactly `codes`, and returns the findings. */
  async function expectFindings(node: NodeName, codes: readonly string[], args = ""): Promise<ReportedFinding[]> {
    let found: ReportedFinding[] = [];
    const listCodes = () => found.map(({ code }) => code.replace("SL-DOCTOR-", "")).sort();
    const check = async () => {
      const output = await cluster.runScript(node, `bin/storm-lab doctor ${args} -o json || :`);
      found = (JSON.parse(output) as { findings: ReportedFinding[] }).findings.filter((one) => one.severity !== "info");
      return listCodes().join() === codes.toSorted().join() || undefined;
    };
    await eventually(check, timeouts.largeCluster, `${codes} on ${node}`).catch((cause: unknown) => {
      throw new Error(`expected [${codes}] on ${node}, but found ${JSON.stringify(found, null, 2)}`, { cause });
    });
    return found;
  }

  /** Edits storm.yaml until the result is disposed. The file keeps its time, so no daemon counts as outdated. */
  async function editYaml(node: NodeName, from: RegExp, to: string): Promise<AsyncDisposable> {
    const file = cluster.getPath(node, stormYaml);
    const text = await readFile(file, "utf8");
    const { mtime } = await stat(file);
    const write = (content: string) => writeFile(file, content).then(() => utimes(file, mtime, mtime));
    assert.match(text, from);
    await write(text.replace(from, to));
    return { [Symbol.asyncDispose]: () => write(text) };
  }

  async function restartNimbus(script = ":"): Promise<void> {
    await cluster.killDaemon("node1", "nimbus");
    await cluster.runScript("node1", script);
    const earlier = (await cluster.readLog("node1", "nimbus")).length;
    await cluster.startDaemon("node1", "nimbus");
    // The new nimbus gets its turn only when the session of the old one has expired.
    const hasHadTurn = async () =>
      /(Accepting|giving up) leadership/.test((await cluster.readLog("node1", "nimbus")).slice(earlier)) || undefined;
    await eventually(hasHadTurn, timeouts.largeCluster, "the leader election");
  }

  /** The command or line that a fix ends with, after its first colon. */
  const getTextToCopy = (finding: ReportedFinding | undefined) =>
    must(/[:：] ?(.*)/s.exec(finding?.fix ?? "")?.[1], "a command or a line in the fix");
  /** Runs the command at the end of a finding's advice. */
  const follow = (node: NodeName, finding: ReportedFinding | undefined) =>
    cluster.runScript(node, `PATH=$PWD/bin:$PATH; ${getTextToCopy(finding)}`);

  before(async () => {
    cluster = await TutorialCluster.start();
    for (const node of nodeNames) await cluster.installStormLab(node);
    await copyFile(join(import.meta.dirname, "programs/Echo.java"), cluster.getPath("node1", "Echo.java"));
    await cluster.runScript("node1", "javac -cp 'storm/lib/*' Echo.java && jar cf echo.jar Echo*.class");
  });
  after(() => cluster?.[Symbol.asyncDispose]());

  it("finds nothing wrong with the healthy cluster, with or without arguments", async () => {
    await expectFindings("node1", []);
    await expectFindings("node2", [], `${stormYaml} zookeeper/conf/zoo.cfg`);
    const output = await waitForOutput(
      cluster.startOnLaptop("doctor", join(cluster.lab.localHome, "storm.yaml")),
      timeouts.command,
    );
    assert.match(
      output,
      inOrder(textPattern(doctorMessages.starts, { program: "Apache Storm 1.1.1" }), textPattern(doctorMessages.well)),
    );
  });

  it("names the real nimbus if a seed is wrong", async () => {
    await using _edit = await editYaml("node2", /nimbus.seeds: .*/, 'nimbus.seeds: ["node3"]');
    const [finding] = await expectFindings("node2", ["WRONG-SERVER"]);
    const setting = /nimbus\.seeds .*\["node3"\]/;
    assert.match(
      finding?.what ?? "",
      problemPattern("SL-DOCTOR-WRONG-SERVER", { setting, daemon: "nimbus", place: "node1:6627" }),
    );
  });

  it("names a setting that differs from that of nimbus", async () => {
    await using _edit = await editYaml("node2", /^/, "storm.zookeeper.port: 2182\n");
    const [finding] = await expectFindings("node2", ["NIMBUS-SETTING"]);
    assert.match(
      finding?.what ?? "",
      problemPattern("SL-DOCTOR-NIMBUS-SETTING", {
        key: "storm.zookeeper.port",
        own: 2182,
        host: "node1",
        other: 2181,
      }),
    );
  });

  it("names a firewall", async () => {
    const iptables = (...args: string[]) =>
      waitForOutput(must(cluster.lab.hosts[0], "node1").startInside("iptables", args), timeouts.command);
    await using stack = new AsyncDisposableStack();
    await iptables("-A", "INPUT", "-i", "eth0", "-p", "tcp", "--dport", "6627", "-j", "DROP");
    stack.defer(async () => void (await iptables("-F")));
    const [finding] = await expectFindings("node2", ["HOST-FIREWALL"]);
    assert.match(finding?.what ?? "", inOrder(/^node1\W/, problemPattern("SL-DOCTOR-HOST-FIREWALL", { ports: 6627 })));
  });

  it("names the myid of a cloned machine, and points to that machine from the others", async () => {
    const restart = "zookeeper/bin/zkServer.sh stop; zookeeper/bin/zkServer.sh start";
    await cluster.runScript("node3", `echo 2 >zookeeper/data/myid; ${restart}`);
    const [finding] = await expectFindings("node3", ["MYID-CLONED"], "zookeeper/conf/zoo.cfg");
    assert.match(finding?.what ?? "", problemPattern("SL-DOCTOR-MYID-CLONED", { found: 2, host: "node2", id: 3 }));
    const [remote] = await expectFindings("node1", ["ZK-ELECTION"], "zookeeper");
    assert.match(remote?.fix ?? "", /^(?=.*doctor`).*node3/);
    await follow("node3", finding);
    await cluster.runScript("node3", restart);
    await expectFindings("node3", []);
  });

  it("names a missing drpc.servers when a DRPC topology fails, with advice that works", async () => {
    await using stack = new AsyncDisposableStack();
    for (const node of nodeNames) stack.use(await editYaml(node, /drpc.servers:\n.*\n/, ""));
    await restartNimbus();
    await expectFindings("node1", ["DRPC-UNSET"]);
    await cluster.runScript("node1", "storm/bin/storm jar echo.jar Echo");
    const isError = async () => (await expectFindings("node1", ["DRPC-UNSET"]))[0]?.severity === "error" || undefined;
    await eventually(isError, timeouts.largeCluster, "the spout's failure");

    const [finding] = await expectFindings("node1", ["DRPC-UNSET"]);
    const line = getTextToCopy(finding);
    for (const node of nodeNames) stack.use(await editYaml(node, /$/, `${line}\n`));
    await restartNimbus();
    const config = `--config ${stormYaml}`;
    await cluster.runScript("node1", `bin/storm-lab submit echo.jar Echo --replace ${config}`);
    assert.equal(
      await cluster.runScript("node1", `bin/storm-lab drpc call echo hello --timeout 120 ${config}`),
      "hello\n",
    );
  });

  it("names the local folder that nimbus has lost, with advice that works", async () => {
    await restartNimbus("rm -r storm/data");
    const [finding] = await expectFindings("node1", ["CODE-LOST"]);
    assert.match(finding?.what ?? "", problemPattern("SL-DOCTOR-CODE-LOST", { topology: /echo-\d+-\d+/ }));
    await follow("node1", finding);
    await restartNimbus();
    await expectFindings("node1", []);
  });

  it("names supervisors that share an id", async () => {
    await cluster.killDaemon("node3", "supervisor");
    const [source, target] = (["node2", "node3"] as const).map((node) =>
      cluster.getPath(node, "storm/data/supervisor"),
    );
    await waitForOutput(
      startProcess("sh", ["-ec", 'rm -r "$2"; cp -a "$1" "$2"', "sh", `${source}`, `${target}`]),
      timeouts.command,
    );
    await cluster.startDaemon("node3", "supervisor");
    const [finding] = await expectFindings("node1", ["SUPERVISOR-ID"]);
    assert.match(finding?.what ?? "", problemPattern("SL-DOCTOR-SUPERVISOR-ID", { name: "node2", other: "node3" }));
  });

  it("reads from the log why a daemon has failed", async () => {
    await using _edit = await editYaml("node1", /storm.local.dir: .*/, 'storm.local.dir: "/export/data"');
    await cluster.killDaemon("node1", "nimbus");
    await cluster.launchDaemon("node1", "nimbus");
    const findings = await expectFindings("node1", ["FOLDER-DENIED", "FAILED", "SUPERVISOR-ID"]);
    assert.match(findings.find(({ code }) => code === "SL-DOCTOR-FAILED")?.what ?? "", /nimbus .*\/export\/data/);
  });
});

describe("the doctor on a hand-built Storm 1.1.1 on one machine", () => {
  it("finds nothing wrong", async () => {
    await using cluster = await TutorialCluster.install();
    await cluster.installStormLab("node1");
    await writeFile(
      cluster.getPath("node1", "zookeeper/conf/zoo.cfg"),
      `dataDir=${studentHome}/zookeeper/data\nclientPort=2181\n`,
    );
    await writeFile(cluster.getPath("node1", stormYaml), 'storm.zookeeper.servers: ["node1"]\n');
    await cluster.startEnsemble(["node1"]);
    await Promise.all([cluster.startDaemon("node1", "nimbus"), cluster.startDaemon("node1", "supervisor")]);
    assert.match(await cluster.runScript("node1", "bin/storm-lab doctor"), textPattern(doctorMessages.well));
  });
});
