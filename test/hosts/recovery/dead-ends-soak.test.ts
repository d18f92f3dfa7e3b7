/**
 * Follows the advice for mistakes in how a user names and reaches hosts, and for missing slots. The cluster's file uses
 * `user@host`, and its SSH configuration is Vagrant's. Each case ends with the right totals from a Java topology.
 * `test:all` has test/hosts/recovery/hosts.test.ts instead.
 */
import assert from "node:assert/strict";
import { readFile, rm, symlink, writeFile } from "node:fs/promises";
import { userInfo } from "node:os";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { must } from "../../../src/platform/base/index.ts";
import { repositoryRoot, timeouts, waitForOutput } from "../../kit/index.ts";
import { hostsHome, type NamedHosts, preinstallProgram, startNamedHosts, startStormLab } from "../control-machine.ts";
import { hostsSkipped } from "../hosts-skipped.ts";
import { useQuickJava } from "../quick-java.ts";
import { hostUser } from "../ssh-hosts.ts";
import { recover, runCommand, type StartCommand } from "./follow-advice.ts";
import { assertTotals, writeTotalsProject } from "./totals.ts";

describe("the advice leads out of dead ends on hosts", { skip: hostsSkipped }, () => {
  let lab: NamedHosts;
  let program: string[];
  const start: StartCommand = (...args) => startStormLab(lab, ...args);
  const run = (...args: string[]) => waitForOutput(start(...args), timeouts.largeCluster);
  const write = (file: string, text: string) => writeFile(join(lab.localHome, file), text);
  const writeHosts = (first: string) =>
    write(
      "cluster.yaml",
      `name: three\ntarget: ssh\nhome: ${hostsHome}\nzookeeper: { servers: 1 }\n` +
        `hosts: [${first}, ${hostUser.name}@node2, ${hostUser.name}@node3:22]\n`,
    );
  /** Submits a topology that has `workers` workers. */
  const takeSlots = (workers: number) =>
    run(
      ...["submit", join(repositoryRoot, "labs/five-minutes/starter/topology.ts")],
      ...["--name", "earlier", "-c", `topology.workers=${workers}`],
    );

  before(async () => {
    lab = await startNamedHosts(useQuickJava());
    await preinstallProgram(lab);
    await symlink(join(userInfo().homedir, ".m2"), join(lab.localHome, ".m2"));
    program = await writeTotalsProject(lab.localHome);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("when cluster.yaml names two users for one host", async () => {
    await writeHosts(`{ host: ${hostUser.name}@node1, user: other }`);
    const { output } = await runCommand(start, ["up", "--yes"]);
    assert.match(output, /cluster\.yaml:5 hosts\.0\.user .*\bother\b.*student/);
    await writeHosts(`${hostUser.name}@node1`);
    await run("up", "--yes");
    await run("submit", ...program);
    await assertTotals(start);
  });

  it("when the SSH configuration discards host keys", async () => {
    await rm(join(lab.localHome, ".ssh", "known_hosts"));
    const config = "Host node*\n  UserKnownHostsFile /dev/null\n";
    await write(".ssh/config", config);
    const { isOk, output } = await runCommand(start, ["up"]);
    assert.ok(!isOk, output);
    await write(".ssh/config", `${config}  ${must(/(StrictHostKeyChecking \w+)/.exec(output)?.[1], output)}\n`);
    await run("up");
    await run("status", "--exit-code");
    await assert.rejects(readFile(join(lab.localHome, ".ssh", "known_hosts")), { code: "ENOENT" });
    await assertTotals(start);
  });

  it("when a lab needs the slots of earlier topologies", async () => {
    const firstCommand = ["lab", "start", "6", "--in", "typescript"];
    const expected = /earlier\W+2 \D+totals\W+2 /;
    await recover(start, { cause: () => takeSlots(2), firstCommand, expected });
    await run(...firstCommand);
    await run("submit", ...program);
    await assertTotals(start);
  });

  it("when a topology gets no slot", async () => {
    const cause = async () => {
      await run("scale", "slots=1", "--yes");
      await run("kill", "totals", "-w", "0");
      await takeSlots(2);
      await run("submit", ...program, "--replace");
    };
    await recover(start, { cause, expected: /storm-lab kill earlier -w 0.*storm-lab scale slots=2/ });
    await assertTotals(start);
  });

  it("when the cluster has fewer slots than a lab needs", async () => {
    const firstCommand = ["lab", "start", "4", "--in", "typescript"];
    await recover(start, { cause: async () => {}, firstCommand, expected: /storm-lab scale slots=2 / });
    await assertTotals(start);
  });
});
