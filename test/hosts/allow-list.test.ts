/** Tests the allow lists of two student groups that share a network and a login. This machine is on neither list. */

import assert from "node:assert/strict";
import { mkdir, readFile, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { doctorMessages } from "../../src/cli/index.ts";
import { exitCodes, must } from "../../src/platform/base/index.ts";
import { findPart, readSteps, waitForStatus } from "../e2e/cluster-reports.ts";
import { readFindings } from "../e2e/doctor-findings.ts";
import { problemPattern } from "../e2e/output-patterns.ts";
import { eventually, inOrder, textPattern, timeouts, waitForOutput } from "../kit/index.ts";
import {
  preinstallProgram,
  smallWordCount,
  startKnownHosts,
  startStormLab,
  writeClusterFile,
} from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { hostUser, type SshHosts } from "./ssh-hosts.ts";

/** The note on who may connect ends with these commands. */
const accessNote = /^ +\S*storm-lab open --cluster three .*\n +\S*storm-lab allow ADDRESS --cluster three /m;
const small = "zookeeper: { servers: 1 }\n";

describe("the allow list of a cluster on hosts", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  /** The other group's laptop. */
  let other: SshHosts;
  const getAddress = (number: number) => must(lab.hosts[number - 1], "a host").address;
  const getPage = () => fetch(`http://${getAddress(1)}:8080/`, { headers: { connection: "close" } });
  const run = (...args: string[]): Promise<string> => waitForOutput(startStormLab(lab, ...args), timeouts.largeCluster);
  const isReported = async (code: string, ...values: string[]) =>
    (await readFindings(startStormLab(lab, "doctor", "-o", "json"), 0)).some(
      (each) => each.code === code && values.every((value) => each.what.includes(value)),
    );
  const listPids = async () => (JSON.parse(await run("ps", "-o", "json")) as { pid: number }[]).map(({ pid }) => pid);

  async function runFailing(from: SshHosts, exitCode: number, ...args: string[]): Promise<string> {
    await using command = startStormLab(from, ...args);
    await command.assertExit(exitCode, timeouts.largeCluster);
    return command.stderr;
  }

  before(async () => {
    lab = await startKnownHosts({}, 4);
    await preinstallProgram(lab);
    other = { ...lab, localHome: join(lab.localHome, "other") };
    await mkdir(other.localHome);
    await symlink(join(lab.localHome, ".ssh"), join(other.localHome, ".ssh"));
    await writeClusterFile(lab, small, [getAddress(1), getAddress(2)]);
    assert.match(await run("up", "--yes"), accessNote);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("lets the owner submit and inspect topologies, and forwards the web page", async () => {
    await run("submit", ...smallWordCount);
    assert.match(await run("status", "--exit-code"), /word-count/);
    assert.match(await run("zk", "ls", "/storm"), /^storms$/m);
    assert.match(await run("doctor"), textPattern(doctorMessages.well));
    await using open = startStormLab(lab, "open");
    const [url = ""] = await open.waitForLine(/^http:\/\/127\.0\.0\.1:\d+\/$/, timeouts.command);
    assert.match(await (await fetch(`${url}api/v1/topology/summary`)).text(), /"name":"word-count"/);
    open.signal("SIGINT");
    await open.assertExit(130, timeouts.command);
  });

  it("changes nothing when the other group mistypes a host", async () => {
    await writeClusterFile(other, small, [getAddress(3), getAddress(4)]);
    await waitForOutput(startStormLab(other, "up", "--yes"), timeouts.largeCluster);
    const pids = await listPids();
    const files = await run("ssh", "node2", "cat clusters/three/conf/*");
    const seeds = ["-c", `nimbus.seeds=["${getAddress(1)}"]`];
    const hint = new RegExp(`storm-lab allow ${lab.ownAddress} --service (?:nimbus|zookeeper) --cluster three`);
    assert.match(await runFailing(other, exitCodes.access, "kill", "word-count", "-w", "0", ...seeds), hint);
    assert.match(await runFailing(other, exitCodes.access, "submit", ...seeds, "--replace", ...smallWordCount), hint);
    assert.match(
      await runFailing(other, exitCodes.access, "zk", "create", "/x", "--server", `${getAddress(1)}:2181`),
      hint,
    );
    await writeClusterFile(other, small, [getAddress(3), getAddress(2)]);
    const foreign = new RegExp(`SL-CLUSTER-FOREIGN ${getAddress(2)} `);
    assert.match(await runFailing(other, exitCodes.conflict, "up", "--yes"), foreign);
    assert.deepEqual([await listPids(), await run("ssh", "node2", "cat clusters/three/conf/*")], [pids, files]);
    assert.match(await run("list"), /word-count +ACTIVE/);
    await waitForOutput(startStormLab(other, "down", "--yes"), timeouts.largeCluster);
    assert.deepEqual(await listPids(), pids);
  });

  it("admits the client named in a refusal, and revokes its access, without a restart", async () => {
    const pids = await listPids();
    const refusal = await getPage();
    assert.equal(refusal.status, 403);
    const [, command = ""] = /storm-lab (allow .+)/.exec(await refusal.text()) ?? [];
    assert.ok(await isReported("SL-DOCTOR-REFUSED", lab.ownAddress, "8080"));
    assert.match(await run(...command.split(" ")), new RegExp(`^  ${lab.ownAddress} +ui$`, "m"));
    assert.equal((await getPage()).status, 200);
    assert.match(await readFile(join(lab.localHome, "cluster.yaml"), "utf8"), /^allow:/m);
    assert.equal(await readSteps(run, "up", "--yes"), "");
    assert.doesNotMatch(await run("up", "--yes"), /storm-lab allow |\b6627\b.*\b8080\b/);
    await run("allow", lab.ownAddress, "--remove");
    assert.equal((await getPage()).status, 403);
    assert.deepEqual(await listPids(), pids);
  });

  it("asks before an outdated file allows a removed address again", async () => {
    await writeClusterFile(lab, `${small}allow: [${lab.ownAddress}]\n`, [getAddress(1), getAddress(2)]);
    assert.match(await runFailing(lab, exitCodes.usage, "up"), inOrder("SL-CONFIRM", lab.ownAddress));
    assert.equal((await getPage()).status, 403);
    await run("up", "--yes");
    assert.equal((await getPage()).status, 200);
  });

  it("applies a removal to the reachable hosts at once, and to an offline host when it is back", async () => {
    const second = must(lab.hosts[1], "node2");
    second.unplug();
    const error = await runFailing(lab, exitCodes.partlyDone, "allow", lab.ownAddress, "--remove").finally(() =>
      second.plug(),
    );
    assert.match(error, new RegExp(`^✗ .*${second.address}.*${lab.ownAddress}`, "m"));
    assert.equal((await getPage()).status, 403);
    const [, command = ""] = /`\S*storm-lab (.+?)`/.exec(error) ?? [];
    const isLax = () => isReported("SL-DOCTOR-OLD-ALLOW-LIST", second.address, lab.ownAddress);
    await waitForStatus(run, (status) => findPart(status, "supervisor")?.severity === null);
    assert.ok(await isLax());
    await run(...command.split(" "));
    assert.ok(!(await isLax()));
  });

  it("reports what a command did while a host is off, and explains an unknown log in plain words", async () => {
    assert.match(
      await runFailing(lab, exitCodes.usage, "logs", "nosuch"),
      /^✗ SL-CLUSTER-TARGET [^{}\n]*nosuch[^{}\n]*$/m,
    );
    const second = must(lab.hosts[1], "node2");
    await run("stop", "nimbus");
    second.unplug();
    const error = await runFailing(lab, exitCodes.partlyDone, "start").finally(() => second.plug());
    assert.match(error, /^✗ .*nimbus1.*node2/m);
    await run("up", "--yes");
  });

  it("connects directly if SSH does not forward, and the refusal's hint lets the owner in", async () => {
    const keys = join(must(lab.hosts[0], "node1").disk, "home", hostUser.name, ".ssh", "authorized_keys");
    const key = await readFile(keys, "utf8");
    await writeFile(keys, `no-port-forwarding ${key}`);
    try {
      const error = await runFailing(lab, exitCodes.access, "list");
      assert.match(error, /node1 .*SSH.*SL-NOT-ALLOWED/s);
      const [, command = ""] = /`\S*storm-lab (allow .+?)`/.exec(error) ?? [];
      await run(...command.split(" "));
      assert.match(await run("list"), /word-count +ACTIVE/);
      await run("allow", lab.ownAddress, "--remove");
    } finally {
      await writeFile(keys, key);
    }
  });

  it("names a host that connects from a second address, and the hint repairs the cluster", async () => {
    const second = getAddress(4).replace(/\d+$/, "104");
    must(lab.hosts[3], "node4").sendFrom(second);
    await writeClusterFile(other, small, [getAddress(3), getAddress(4)]);
    const error = await runFailing(other, exitCodes.preflight, "up", "--yes");
    assert.match(error, problemPattern("SL-DOCTOR-HOST-REFUSED", { node: "node2", address: second }));
    const [, command = ""] = /storm-lab (allow [^`\n]+)/.exec(error) ?? [];
    for (const args of [command.split(" "), ["up", "--yes"]])
      await waitForOutput(startStormLab(other, ...args), timeouts.largeCluster);
  });

  it("resolves a name again when an unknown address connects", async () => {
    await run("allow", "teacher", "--service", "ui");
    assert.equal((await getPage()).status, 403);
    await writeFile(join(must(lab.hosts[0], "node1").disk, "../etc/hosts"), `${lab.ownAddress} teacher\n`, {
      flag: "a",
    });
    await eventually(
      async () => (await getPage()).ok || undefined,
      timeouts.command,
      "the name's new address to count",
    );
  });
});
