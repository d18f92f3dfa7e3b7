/**
 * Checks that another machine, or one that has lost its ~/.storm-lab, manages a running cluster with nothing but a
 * cluster.yaml.
 */

import assert from "node:assert/strict";
import { cp, readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { countUp, findProblem, readStatus, readSteps } from "../e2e/cluster-reports.ts";
import { textPattern, timeouts, waitForOutput } from "../kit/index.ts";
import { preinstallProgram, startKnownHosts, startStormLab, writeClusterFile } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { hostUser, type SshHosts } from "./ssh-hosts.ts";

describe("a cluster on hosts that another machine created", { skip: hostsSkipped }, () => {
  let first: SshHosts;
  let second: SshHosts;
  let processes: string;
  const run = (laptop: SshHosts, ...args: string[]) =>
    waitForOutput(startStormLab(laptop, ...args), timeouts.largeCluster);
  const on =
    (laptop: SshHosts) =>
    (...args: string[]) =>
      run(laptop, ...args);
  const listProcesses = () => run(first, "ps", "-o", "json");

  async function readPassword({ localHome }: SshHosts): Promise<string> {
    const yaml = await readFile(join(localHome, ".storm-lab/clusters/three/conf/storm.yaml"), "utf8");
    return must(/auth\.payload: (.+)/.exec(yaml)?.[1], "a password");
  }

  /** Leaves the second machine with only a cluster.yaml, which has the hosts in this order. */
  async function resetSecond(order = [1, 2, 3], more = ""): Promise<void> {
    await rm(join(second.localHome, ".storm-lab"), { recursive: true, force: true });
    const addresses = order.map((number) => must(first.hosts[number - 1], "a host").address);
    await writeClusterFile(second, more, addresses);
  }

  before(async () => {
    first = await startKnownHosts();
    await preinstallProgram(first);
    second = { ...first, localHome: join(first.localHome, "second") };
    await cp(join(first.localHome, ".ssh"), join(second.localHome, ".ssh"), { recursive: true });
    await run(first, "up", "--yes");
    processes = await listProcesses();
  });
  after(() => first?.[Symbol.asyncDispose]());

  it("keeps its password and its processes when either machine runs up", async () => {
    await resetSecond();
    assert.equal(await readSteps(on(second), "up"), "");
    assert.equal(await readPassword(second), await readPassword(first));
    assert.equal(await readSteps(on(first), "up"), "");
    assert.equal(await listProcesses(), processes);
  });

  it("keeps its password when init has generated another one on this machine", async () => {
    await resetSecond();
    const hosts = first.hosts.map(({ address }) => `${hostUser.name}@${address}`).join(",");
    await run(second, "init", "--hosts", hosts, "--name", "three", "--file", "other.yaml");
    assert.notEqual(await readPassword(second), await readPassword(first));
    await run(second, "up", "--file", "other.yaml");
    assert.equal(await readPassword(second), await readPassword(first));
    assert.equal(await listProcesses(), processes);
  });

  it("keeps each host's node when the file has the hosts in another order", async () => {
    await resetSecond([3, 1, 2]);
    for (const _time of ["first", "second"]) {
      await using up = startStormLab(second, "up", "--yes");
      await up.assertExit(0, timeouts.largeCluster);
      assert.match(up.stderr, new RegExp(first.hosts.map(({ address }) => address).join("\\W+")));
      assert.equal(await listProcesses(), processes);
    }
  });

  it("refuses a file that lacks the host of nimbus", async () => {
    await resetSecond([2, 3], "zookeeper: { servers: 1 }\n");
    await using up = startStormLab(second, "up", "--yes");
    await up.assertExit(5, timeouts.largeCluster);
    assert.match(up.stderr, /SL-CLUSTER-MOVED .*node2.*node1/);
    assert.equal(await listProcesses(), processes);
  });

  it("restarts nothing for a file with other settings unless the user agrees", async () => {
    await resetSecond([1, 2, 3], "pace: storm\n");
    await using up = startStormLab(second, "up");
    await up.assertExit(2, timeouts.largeCluster);
    assert.match(up.stderr, /SL-CONFIRM.+ nimbus1\W.+--yes/s);
    assert.equal(await listProcesses(), processes);
  });

  it("is shown by status, even while a host is off", async () => {
    await resetSecond([2, 3, 1]);
    assert.equal(countUp(await readStatus(on(second), "--exit-code"), "supervisor"), "2/2");
    await resetSecond([2, 3, 1]);
    const node3 = must(first.hosts[2], "node3");
    node3.unplug();
    try {
      const status = await readStatus(on(second), "--file", "cluster.yaml");
      assert.ok(findProblem(status, "SL-DOCTOR-HOST-DOWN", "node3", node3.address), JSON.stringify(status));
    } finally {
      node3.plug();
    }
  });

  it("is removed by down from all hosts, also from one that the file lacks", async () => {
    await resetSecond([2, 1], "zookeeper: { servers: 1 }\n");
    assert.match(
      await run(second, "down", "--yes"),
      new RegExp(`${textPattern(commandTexts.isGone, { name: "three" }).source}\\n$`),
    );
    await using status = startStormLab(second, "status");
    await status.assertExit(4, timeouts.largeCluster);
    for (const { disk } of first.hosts) assert.deepEqual(await readdir(join(disk, "home", hostUser.name)), [".ssh"]);
  });
});
