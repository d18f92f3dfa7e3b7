/** Checks that hosts with systemd start their part of a cluster again when they are switched on. */

import assert from "node:assert/strict";
import { readdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import type { ProcessRow } from "../../provision/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { listProcessStates, readSteps } from "../e2e/cluster-reports.ts";
import { eventually, timeouts, waitForOutput } from "../kit/index.ts";
import { hostsHome, preinstallProgram, startKnownHosts, startStormLab } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import type { SshHosts } from "./ssh-hosts.ts";

const unit = "storm-lab-three.service";

describe("a cluster on hosts with systemd", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  before(async () => {
    lab = await startKnownHosts({ init: "systemd" });
    await preinstallProgram(lab);
    const hosts = lab.hosts.map(({ address }) => `  - { host: ${address}, user: root }\n`).join("");
    const text = `name: three\ntarget: ssh\nhome: ${hostsHome}\nhosts:\n${hosts}`;
    await writeFile(join(lab.localHome, "cluster.yaml"), text);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const run = (...args: string[]): Promise<string> => waitForOutput(startStormLab(lab, ...args), timeouts.largeCluster);
  const waitForRow = (row: RegExp) =>
    eventually(
      async () => row.test(await listProcessStates(run)) || undefined,
      timeouts.largeCluster,
      `ps to show ${row}`,
    );

  it("installs a unit on each host", async () => {
    const steps = await readSteps(run, "up", "--yes");
    for (const node of ["node1", "node2", "node3"]) assert.match(steps, new RegExp(`^${node} service ${unit}$`, "m"));
    assert.equal(await readSteps(run, "up", "--yes"), "");
  });

  it("restarts a host's daemons automatically when the host boots", async () => {
    const node2 = must(lab.hosts[1], "node2");
    await node2.powerOff();
    assert.match(await listProcessStates(run), /^supervisor1 node2 lost$/m);
    await node2.powerOn();
    await waitForRow(/^supervisor1 +node2 +running$/m);
    assert.match(await run("ssh", "node2", `systemctl status ${unit}`), /Active: active \(running\).+ supervisor /s);
  });

  it("restarts a crashed daemon, but not one that was killed by fault kill", async () => {
    await run("fault", "kill", "supervisor2");
    const pidFile = `${hostsHome}/clusters/three/zk-data/8003/data/zookeeper_server.pid`;
    const before = (await run("ssh", "node3", `cat ${pidFile}`)).trim();
    await run("ssh", "node3", `kill -9 ${before}`);
    const isBack = async () => {
      const rows: ProcessRow[] = JSON.parse(await run("ps", "-o", "json"));
      return rows.find(({ id, state, pid }) => id === "zookeeper3" && state === "running" && `${pid}` !== before);
    };
    await eventually(isBack, timeouts.largeCluster, "another zookeeper3");
    assert.match(await listProcessStates(run), /^supervisor2 node3 stopped$/m);
    await run("start");
  });

  it("is stopped and started by systemctl, too", async () => {
    await run("ssh", "node3", `systemctl stop ${unit}`);
    assert.match(await listProcessStates(run), /^supervisor2 node3 stopped$/m);
    await run("ssh", "node3", `systemctl start ${unit}`);
    await waitForRow(/^supervisor2 +node3 +running$/m);
  });

  it("is set up again by up after a host has lost storm-lab's folder", async () => {
    await rm(join(must(lab.hosts[2], "node3").disk, hostsHome), { recursive: true, maxRetries: 5 });
    assert.match(await readSteps(run, "up"), /^node3 stop zookeeper3 deleted$/m);
    assert.match(
      await run("ssh", "node3", `systemctl is-active ${unit}; pgrep -fc '^bash .*keep-running[.]sh$'`),
      /^active\n1\n/,
    );
  });

  it("removes its units on down", async () => {
    assert.match(await readSteps(run, "down", "--yes"), new RegExp(`^node1 service ${unit}$`, "m"));
    for (const { disk } of lab.hosts) {
      const left = await readdir(join(disk, "home"), { recursive: true });
      assert.deepEqual(
        left.filter((name) => name.includes("storm-lab")),
        [],
      );
    }
  });
});
