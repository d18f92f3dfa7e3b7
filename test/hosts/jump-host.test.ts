/** Tests three hosts that this machine can reach only through a fourth one. */

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { openSshHost } from "../../provision/index.ts";
import { commandTexts, doctorMessages } from "../../src/cli/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { dashboardMessages } from "../../src/tui/dashboard/index.ts";
import { countUp, findPart, readStatus, waitForCounts, waitForStatus } from "../e2e/cluster-reports.ts";
import { inOrder, textPattern, timeouts, waitForOutput } from "../kit/index.ts";
import { TestTerminal } from "../tui/terminal.ts";
import { hostsHome, preinstallProgram, program, smallWordCount, startStormLab } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { hostUser, type SshHostMachine, type SshHosts, startSshHosts } from "./ssh-hosts.ts";

/** The longest that an offline host may delay a command. This is below the ten seconds that `up` waits for a host. */
const offMs = 9000;

describe("a cluster behind a jump host", { skip: hostsSkipped }, () => {
  const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
  let lab: SshHosts;
  let nodes: readonly SshHostMachine[];

  before(async () => {
    lab = await startSshHosts(4);
    nodes = lab.hosts.slice(0, 3);
    await preinstallProgram({ ...lab, hosts: nodes });
    const jump = `${hostUser.name}@${must(lab.hosts[3], "the jump host").address}`;
    const known = lab.hosts.map(({ address, hostKey }) => `${address} ${hostKey}\n`).join("");
    await writeFile(join(lab.localHome, ".ssh", "known_hosts"), known);
    for (const { name, address } of nodes) {
      const localUser = { name: "me", home: lab.localHome };
      await using host = await openSshHost({ runtime, name, address, user: "root", jump, localUser });
      // Packets from this machine arrive, but are never answered.
      const { code, stderr } = await host.run(["ip", "route", "add", "blackhole", address.replace(/\d+$/, "254/32")]);
      assert.equal(code, 0, stderr);
    }
    const hosts = nodes.map(
      ({ address }) => `  - { host: ${address}, user: ${hostUser.name}, proxyJump: "${jump}" }\n`,
    );
    const text = `name: far\ntarget: ssh\nhome: ${hostsHome}\npace: classroom\nhosts:\n${hosts.join("")}`;
    await writeFile(join(lab.localHome, "cluster.yaml"), text);
    await run("up", "--yes");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const run = (...args: string[]): Promise<string> => waitForOutput(startStormLab(lab, ...args), timeouts.largeCluster);

  it("cannot be reached directly", async () => {
    for (const port of [22, 6627]) {
      const straight = runtime.net.connect({ host: must(nodes[0], "node1").address, port, timeoutMs: 1000 });
      await assert.rejects(straight, { code: "ETIMEDOUT" });
    }
  });

  it("accepts a topology, and responds to list, status, zk and doctor", async () => {
    await run("submit", ...smallWordCount);
    assert.match(await run("list"), /word-count +ACTIVE/);
    const status = await readStatus(run, "--exit-code");
    assert.equal(countUp(status, "zookeeper"), "3/3");
    assert.equal(findPart(status, "ui")?.severity, null);
    assert.equal(status.topologies[0]?.name, "word-count");
    await waitForCounts(run, "word-count");
    assert.match(await run("zk", "ls", "/storm"), /^storms$/m);
    assert.match(await run("doctor"), textPattern(doctorMessages.well));
  });

  it("is shown by the dashboard, as plain lines and on a terminal", async () => {
    await using lines = startStormLab(lab, "dashboard");
    await lines.waitForLine(/^✓ nimbus\W.*leader/, timeouts.largeCluster);
    lines.signal("SIGINT");
    await lines.assertExit(130, timeouts.largeCluster);
    const env = { HOME: lab.localHome, STORM_LAB_HOME: "", STORM_LAB_CLUSTER: "", LC_ALL: "C.UTF-8", CI: "" };
    await using screen = new TestTerminal([program, "dashboard"], env, { columns: 120, rows: 40 }, lab.localHome);
    await screen.waitFor(inOrder("● ", textPattern(dashboardMessages.live), /word-count +● ACTIVE +2\/2/));
    screen.type("q");
    assert.equal(await screen.exit(), 0);
  });

  it("reports quickly which host is off, and the state of the others", async () => {
    const startMs = runtime.clock.monotonicMs();
    await run("ps");
    const soonMs = runtime.clock.monotonicMs() - startMs + offMs;
    await must(nodes[2], "node3").powerOff();
    await using ps = startStormLab(lab, "ps");
    await ps.assertExit(0, soonMs);
    assert.match(ps.stdout, new RegExp(`^nimbus1 +node1 +${textPattern(commandTexts.running).source}`, "m"));
    assert.match(ps.stdout, new RegExp(`^supervisor2 +node3 +${textPattern(commandTexts.isLost).source}`, "m"));
    await using logs = startStormLab(lab, "logs", "nimbus");
    await logs.assertExit(0, soonMs);
    assert.match(logs.stderr, textPattern(commandTexts.logsLost, { node: "node3" }));
    await waitForStatus(run, (status) => countUp(status, "zookeeper") === "2/3");
    await using status = startStormLab(lab, "status");
    await status.assertExit(0, soonMs);
  });
});
