/** Tests three hosts that this machine can reach only through a fourth one. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { openSshHost } from "../../provision/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { eventually, timeouts, waitForOutput } from "../kit/index.ts";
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
    const status = await run("status", "--exit-code");
    assert.match(status, /ZooKeeper: 3 of 3 up/);
    assert.match(status, /UI: http:/);
    assert.match(status, /word-count/);
    const hasResults = async () => /^counts: [1-9][\d,]* total/m.test(await run("results", "word-count")) || undefined;
    await eventually(hasResults, timeouts.largeCluster, "the counts");
    assert.match(await run("zk", "ls", "/storm"), /^storms$/m);
    assert.match(await run("doctor"), /^✓ No problems found\.$/m);
  });

  it("is shown by the dashboard, as plain lines and on a terminal", async () => {
    await using lines = startStormLab(lab, "dashboard");
    await lines.waitForLine(/nimbus: \S+ is the leader/, timeouts.largeCluster);
    lines.signal("SIGINT");
    await lines.assertExit(130, timeouts.largeCluster);
    const env = { HOME: lab.localHome, STORM_LAB_HOME: "", STORM_LAB_CLUSTER: "", LC_ALL: "C.UTF-8", CI: "" };
    await using screen = new TestTerminal([program, "dashboard"], env, { columns: 120, rows: 40 }, lab.localHome);
    await screen.waitFor(/● live[\s\S]*word-count +● ACTIVE +2\/2/);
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
    assert.match(ps.stdout, /^nimbus1 +node1 +running/m);
    assert.match(ps.stdout, /^supervisor2 +node3 +host unreachable/m);
    await using logs = startStormLab(lab, "logs", "nimbus");
    await logs.assertExit(0, soonMs);
    assert.match(logs.stderr, /node3 is unreachable/);
    await eventually(
      async () => /ZooKeeper: 2 of 3 up/.test(await run("status")) || undefined,
      timeouts.largeCluster,
      "the others to go on",
    );
    await using status = startStormLab(lab, "status");
    await status.assertExit(0, soonMs);
  });
});
