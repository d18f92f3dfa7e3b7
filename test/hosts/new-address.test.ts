/** Tests a host that keeps its name but gets a new address while a cluster runs, as with DHCP. */

import assert from "node:assert/strict";
import { chmod, mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { isSettled, readSteps, waitForStatus } from "../e2e/cluster-reports.ts";
import { problemPattern } from "../e2e/output-patterns.ts";
import { buildRecordedWordCountJar } from "../interop/word-count-jar.ts";
import {
  createTemporaryDirectory,
  eventually,
  inOrder,
  repositoryRoot,
  textPattern,
  timeouts,
  waitForOutput,
} from "../kit/index.ts";
import { Acked } from "../kit/recorded-word-count/acked.ts";
import {
  type NamedHosts,
  preinstallProgram,
  smallWordCount,
  startNamedHosts,
  startStormLab,
} from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { useQuickJava } from "./quick-java.ts";

const topology = join(repositoryRoot, "test", "kit", "recorded-word-count", "topology.ts");
const sentencesPerSecond = 100;

describe("a cluster whose hosts get new addresses", { skip: hostsSkipped }, () => {
  let lab: NamedHosts;
  const run = (...args: string[]) => waitForOutput(startStormLab(lab, ...args), timeouts.largeCluster);
  const getHost = (number: number) => must(lab.hosts[number - 1], `node${number}`);
  const listPids = async () => (JSON.parse(await run("ps", "-o", "json")) as { pid: number }[]).map(({ pid }) => pid);

  before(async () => {
    lab = await startNamedHosts(useQuickJava(), "pace: classroom\n");
    await preinstallProgram(lab);
    await run("up", "--yes");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  async function waitUntilHealthy(): Promise<void> {
    await waitForStatus(run, isSettled);
  }

  async function waitUntilNoWorkerRuns(): Promise<void> {
    await eventually(async () => !/^ *worker/m.test(await run("ps")) || undefined, timeouts.cluster, "no workers");
  }

  it("moves its ports and connections to the new address of nimbus, and restarts nothing", async () => {
    await run("submit", ...smallWordCount);
    await waitUntilHealthy();
    await run("kill", "word-count", "-w", "0");
    await waitUntilNoWorkerRuns();
    const pids = await listPids();
    const oldAddress = getHost(1).address;
    getHost(1).changeAddress();
    await waitUntilHealthy();
    assert.equal(await readSteps(run, "up"), "");
    assert.match(await run("ssh", "node1", "ss -Hltn"), new RegExp(`${getHost(1).address}:3888 `));
    for (const node of ["node1", "node2", "node3"]) {
      const filter = node === "node1" ? `src ${oldAddress}` : `dst ${oldAddress}:6627 or dst ${oldAddress}:2181`;
      const listSockets = () =>
        run("ssh", node, `ss -Htn state established state listening ${filter} | grep -v :22 || :`);
      await eventually(
        async () => (await listSockets()) === "" || undefined,
        timeouts.command,
        `no dead socket on ${node}`,
      );
    }
    assert.deepEqual(await listPids(), pids);
  });

  /** `program` holds the arguments of `submit`. The workers are on node2 and node3. */
  async function assertAllAcked(program: readonly string[], movedHost: number): Promise<void> {
    const folder = join(lab.shared, `records-${movedHost}`);
    await mkdir(folder);
    await chmod(folder, 0o777);
    const sentences = 15 * sentencesPerSecond;
    await run(
      "submit",
      ...program,
      "--folder",
      folder,
      "--sentences",
      `${sentences}`,
      "--rate",
      `${sentencesPerSecond}`,
    );
    const acked = new Acked(folder);
    await acked.reach(sentencesPerSecond, "the first sentences to be acked");
    getHost(movedHost).changeAddress();
    await acked.reach(sentences, "all sentences to be acked");
    await run("kill", "recorded-word-count", "-w", "0");
    await waitUntilNoWorkerRuns();
  }

  it("acks every sentence when the host of a worker gets a new address", () => assertAllAcked([topology], 2));

  it("acks every sentence in Java, though the worker of Storm 2.8.3 resolves a name only once", async () => {
    await using folder = await createTemporaryDirectory();
    await assertAllAcked([await buildRecordedWordCountJar(folder.path), "RecordedWordCount"], 3);
  });

  it("is reported by the doctor while a host resolves its own name to its old address", async () => {
    const file = join(getHost(3).disk, "..", "etc", "hosts");
    const outdated = await readFile(file, "utf8");
    const oldAddress = getHost(3).address;
    getHost(3).changeAddress();
    const current = await readFile(file, "utf8");
    await writeFile(file, outdated);
    await using doctor = startStormLab(lab, "doctor");
    await doctor.assertExit(3, timeouts.largeCluster);
    const details = new RegExp(`node3 .*${oldAddress}\\b.*${getHost(3).address}`);
    const problem = problemPattern("SL-DOCTOR-HOSTS-FILE", { files: /\D*node3\D*?/, details });
    assert.match(doctor.stdout, inOrder("✗ SL-DOCTOR-HOSTS-FILE", problem));
    await writeFile(file, current);
    await waitUntilHealthy();
  });

  it("makes up fail when a ZooKeeper server is running but not serving", async () => {
    await run("fault", "pause", "zookeeper2");
    await using up = startStormLab(lab, "up");
    await up.assertExit(6, timeouts.largeCluster);
    assert.match(up.stderr, /SL-UP-DEADLINE .*node2:2181.+storm-lab doctor --cluster three/s);
    assert.doesNotMatch(up.stdout, textPattern(commandTexts.isUp));
    assert.match(
      `${up.stdout}${up.stderr}`,
      textPattern(commandTexts.waitingForStep, { seconds: /\d+/, what: /.*ZooKeeper/ }),
      "a pipe shows progress",
    );
  });
});
