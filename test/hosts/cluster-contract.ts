/** The contract for clusters on any kind of node. The same commands run on the control machine. */

import assert from "node:assert/strict";
import { join } from "node:path";
import { it } from "node:test";
import { commandTexts, doctorMessages } from "../../src/cli/index.ts";
import { countUp, findPart, isSettled, readSteps, waitForCounts, waitForStatus } from "../e2e/cluster-reports.ts";
import { problemPattern } from "../e2e/output-patterns.ts";
import { buildWordCountJar } from "../interop/word-count-jar.ts";
import {
  createTemporaryDirectory,
  eventually,
  inOrder,
  isSoak,
  type RunningProcess,
  repositoryRoot,
  textPattern,
  timeouts,
  waitForOutput,
} from "../kit/index.ts";
import { smallWordCount } from "./control-machine.ts";

export interface Steering {
  /** Runs the executable non-interactively. */
  stormLab(...args: string[]): RunningProcess;
  /** The nodes that have Java. */
  readonly javaNodes: readonly string[];
  /** Lists what the cluster has left behind on all hosts, or only on `node`. */
  listLeftovers(node?: string): Promise<readonly string[]>;
}

const javaLines = 50;

interface Row {
  readonly id: string;
  readonly node: string;
  readonly state: string;
  readonly isJava?: boolean;
}

/**
 * `changeProgram` gives node1 another version of the program. It is null if all nodes are processes of this machine.
 * `describeOwnCases` registers the target's own cases, which run while the cluster has the topology `word-count`.
 * `hasJavaCase` is false if another file runs Java on this target.
 */
export function describeClusterContract(
  steering: () => Steering,
  changeProgram: (() => Promise<void>) | null,
  describeOwnCases?: () => void,
  { hasJavaCase = true } = {},
): void {
  const isHere = changeProgram === null;
  /** Returns the node prefix of a step in a plan. A cluster of local processes has no such prefix. */
  const on = (node: string) => (isHere ? "" : `${node} `);
  /** Some cases run the same code on every target, so only a soak repeats them on hosts and in containers. */
  const hasCommonCases = isHere || isSoak;
  const run = (...args: string[]): Promise<string> =>
    waitForOutput(steering().stormLab(...args), timeouts.largeCluster);
  const listRows = async () => JSON.parse(await run("ps", "-o", "json")) as Row[];

  it("prints its plan with up --dry-run, and creates nothing", async () => {
    assert.match(
      await readSteps(run, "up", "--dry-run"),
      new RegExp(`^${on("node3")}start .*zookeeper3 .*supervisor2`, "m"),
    );
    assert.equal(await run("clusters", "-o", "json"), "[]\n");
  });

  it("starts on all hosts, and a second up does nothing", async () => {
    assert.match(await run("up", "--yes"), textPattern(commandTexts.isUp, { name: "three" }));
    const before = await listRows();
    assert.deepEqual(
      before.map(({ id, node, state }) => `${node} ${id} ${state}`).sort(),
      [
        ...["zookeeper1", "nimbus1", "drpc1", "ui1"].map((id) => `node1 ${id} running`),
        ...["zookeeper2", "supervisor1"].map((id) => `node2 ${id} running`),
        ...["zookeeper3", "supervisor2"].map((id) => `node3 ${id} running`),
      ].sort(),
    );
    assert.equal(await readSteps(run, "up", "--yes"), "");
    assert.deepEqual(await listRows(), before);
  });

  it("passes the doctor's checks", async () => {
    assert.match(await run("doctor"), textPattern(doctorMessages.well));
  });

  it("runs a topology, and its logs and results can be read from this machine", async () => {
    await run("submit", ...smallWordCount);
    assert.match(await run("list"), /word-count +ACTIVE/);
    assert.match(await run("logs", "nimbus"), /Activating word-count/);
    await waitForCounts(run, "word-count");
  });

  if (!isHere)
    it("runs a command on a node with storm-lab ssh", async () => {
      const [name, table = ""] = (await run("ssh", "node2", "hostname && storm-lab ps -o json")).split("\n");
      assert.equal(name, "node2");
      assert.equal((JSON.parse(table) as Row[]).find(({ id }) => id === "zookeeper2")?.state, "running");
      assert.doesNotMatch(table, /nimbus/);
    });

  if (!isHere && hasJavaCase)
    it("runs a Java topology on the nodes that have Java, and receives Apache Storm's jars once", async () => {
      const { javaNodes } = steering();
      await using folder = await createTemporaryDirectory();
      const args = [await buildWordCountJar(folder.path), "WordCount", "java-words", "/tmp", `${javaLines}`, "100"];
      await using submit = steering().stormLab("submit", "-c", "topology.workers=2", ...args);
      await submit.assertExit(0, timeouts.largeCluster);
      assert.match(submit.stderr, textPattern(commandTexts.givesStorm, { version: /[\d.]+/, megabytes: 69 }));
      const readReports = () =>
        Promise.all(javaNodes.map((node) => run("ssh", node, "cat /tmp/spout 2>/dev/null || :")));
      const areAcked = async () =>
        (await readReports()).some((report) => report.split(" ")[1] === `${javaLines}`) || undefined;
      await eventually(areAcked, timeouts.largeCluster, "all lines to be acked").catch(async (error: Error) => {
        const targets = ["nimbus", "supervisor1", "supervisor2", "java-words"];
        const logs = await Promise.all(targets.map((target) => run("logs", target, "-n", "30").catch(String)));
        throw new Error([error.message, ...(await readReports()), ...logs].join("\n"), { cause: error });
      });
      const workers = (await listRows()).filter(({ isJava }) => isJava);
      assert.equal(workers.length, 2);
      assert.deepEqual([...new Set(workers.map(({ node }) => node))].sort(), javaNodes);
      for (const node of javaNodes)
        assert.match(await run("ssh", node, "readlink /proc/[0-9]*/fd/* || :"), /rewritten-worker/);
      await run("kill", "java-words", "-w", "0");
    });

  it("stops a process on request, which the doctor reports and up restarts", async () => {
    assert.deepEqual(JSON.parse(await run("stop", "supervisor2", "-o", "json")), { stopped: ["supervisor2"] });
    assert.equal((await listRows()).find(({ id }) => id === "supervisor2")?.state, "stopped");
    await using doctor = steering().stormLab("doctor");
    await doctor.assertExit(3, timeouts.largeCluster);
    assert.match(
      doctor.stdout,
      inOrder(
        "✗ SL-DOCTOR-STOPPED",
        problemPattern("SL-DOCTOR-STOPPED", { process: "supervisor2", node: "node3", error: /$/ }),
      ),
    );
    assert.match(await readSteps(run, "up", "--yes"), new RegExp(`^${on("node3")}start supervisor2$`, "m"));
  });

  it("loses a supervisor in a partition, and regains it after fault heal", async () => {
    await run("fault", "partition", "node3");
    await waitForStatus(run, (status) => countUp(status, "supervisor") === "1/2");
    await run("fault", "heal");
    await waitForStatus(run, (status) => countUp(status, "supervisor") === "2/2");
  });

  if (!isHere)
    it("reinstalls storm-lab on a host with another version, and restarts only that host's processes", async () => {
      await changeProgram();
      const text = await readSteps(run, "up", "--yes");
      assert.match(text, /^node1 install /m);
      assert.match(text, /^node1 stop nimbus1 program$/m);
      assert.doesNotMatch(text, /node2/);
      assert.match(await run("list"), /word-count +ACTIVE/);
    });

  describeOwnCases?.();

  if (hasCommonCases)
    it("makes a running function available on a new DRPC server", async () => {
      await run("submit", "-c", "topology.workers=1", join(repositoryRoot, "test/kit/shout-topology.ts"));
      assert.equal(await run("drpc", "call", "shout", "a"), "A!\n");
      const plan = await readSteps(run, "scale", "drpc=2", "--yes");
      assert.equal(plan.match(/stop worker \S+ outdated/g)?.length, 1, plan);
      const isAvailable = async () => /^shout +shout +node1, node2$/m.test(await run("status")) || undefined;
      await eventually(isAvailable, timeouts.cluster, "the function on both servers");
      await run("kill", "shout", "-w", "0");
    });

  it("scales down its slots and nodes, and leaves nothing on a removed node", async () => {
    if (hasCommonCases) {
      await run("scale", "slots=2", "--yes");
      await waitForStatus(run, (status) => isSettled(status) && findPart(status, "supervisor")?.slots === 4);
    }
    await run("scale", "supervisor=-1", "zookeeper=1", "--yes");
    assert.deepEqual(
      (await listRows()).filter(({ node }) => node === "node3"),
      [],
    );
    assert.deepEqual(await steering().listLeftovers("node3"), []);
  });

  it("is removed by down, and leaves nothing behind", async () => {
    assert.match(
      await run("down", "--yes"),
      new RegExp(`${textPattern(commandTexts.isGone, { name: "three" }).source}\\n$`),
    );
    assert.deepEqual(await steering().listLeftovers(), []);
  });
}
