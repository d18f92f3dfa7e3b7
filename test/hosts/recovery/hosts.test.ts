/**
 * Breaks a cluster on three hosts in everyday ways, and follows only the printed advice. Each case must end with the
 * right totals from a Java topology. The cases share one cluster, as the lessons of a term do.
 */
import { rm, symlink } from "node:fs/promises";
import { userInfo } from "node:os";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { timeouts, waitForOutput } from "../../kit/index.ts";
import { preinstallProgram, startNamedHosts, startStormLab } from "../control-machine.ts";
import { hostsSkipped } from "../hosts-skipped.ts";
import { useQuickJava } from "../quick-java.ts";
import { recover, type Situation, type StartCommand } from "./follow-advice.ts";
import { Machines } from "./machines.ts";
import { assertTotals, writeTotalsProject } from "./totals.ts";

const all = ["node1", "node2", "node3"];

describe("following the advice repairs a cluster on hosts", { skip: hostsSkipped }, () => {
  let machines: Machines;
  /** The arguments of `submit` for the Java topology. */
  let program: string[];
  const start: StartCommand = (...args) => startStormLab(machines.lab, ...args);
  const run = (...args: string[]) => waitForOutput(start(...args), timeouts.largeCluster);

  before(async () => {
    const lab = await startNamedHosts(useQuickJava(), "pace: classroom\n");
    machines = new Machines(lab);
    await preinstallProgram(lab);
    await symlink(join(userInfo().homedir, ".m2"), join(lab.localHome, ".m2"));
    program = await writeTotalsProject(lab.localHome);
    await run("up", "--yes");
    await run("submit", ...program);
    await assertTotals(start);
  });
  after(() => machines?.lab[Symbol.asyncDispose]());

  const situations: Record<string, Situation> = {
    "all machines were rebooted": {
      cause: () => machines.reboot(all),
      expected: /^cluster three\n✗ the cluster is stopped\n {2}\S*storm-lab up --cluster three\n$/,
    },
    "a host is powered off": {
      cause: () => machines.get("node3").powerOff(),
      expected: /^cluster three\n✗ cannot reach node3 at [\d.]+: no response .*\n {2}Power on or resume node3\..*\n\n/,
      applyByHand: () => machines.get("node3").powerOn(),
    },
    "a host is suspended": {
      cause: async () => machines.signalAll("node2", "STOP"),
      expected: /^cluster three\n✗ cannot reach node2 at [\d.]+: .* SSH does not respond\n {2}Resume node2 .*\n\n/,
      applyByHand: async () => machines.signalAll("node2", "CONT"),
    },
    "one host's own hosts file has its old address": {
      cause: () =>
        machines.reboot(["node2"], () => machines.keepHostsFiles(["node2"], machines.get("node2").changeAddress)),
      firstCommand: ["up"],
      expected:
        /^✗ SL-DOCTOR-HOSTS-FILE \/etc\/hosts on node2 must be corrected: node2 points to [\d.]+, but its address is/,
      applyByHand: (advice) => machines.applyHostsAdvice(advice),
    },
    "only the laptop's hosts file is stale": {
      cause: () =>
        machines.reboot(["node3"], () => machines.keepHostsFiles(["laptop"], machines.get("node3").changeAddress)),
      firstCommand: ["doctor"],
      expected:
        /^✗ SL-DOCTOR-HOSTS-FILE \/etc\/hosts on this machine must be corrected: node3 points to .*(\n {2}.*){3}\n[^✗]*$/,
      applyByHand: (advice) => machines.applyHostsAdvice(advice),
    },
    "two hosts have swapped addresses": {
      cause: () =>
        machines.reboot(all, () =>
          machines.keepHostsFiles(["laptop", ...all], () => machines.get("node2").swapAddress(machines.get("node3"))),
        ),
      firstCommand: ["up"],
      expected:
        /on this machine, node1, node2 and node3 must be corrected: node2 and node3 have swapped addresses(?!.*ssh-keygen)/s,
      applyByHand: (advice) => machines.applyHostsAdvice(advice),
    },
    "a host was reverted to a snapshot from before the installation": {
      cause: () => machines.reboot(["node3"], () => rm(machines.getClusterFolder("node3"), { recursive: true })),
      expected: /^cluster three\n✗ the node's files are missing on node3\n {2}\S*storm-lab up --cluster three\n\n/,
    },
  };

  for (const [title, situation] of Object.entries(situations))
    it(`when ${title}`, async () => {
      await recover(start, situation);
      await assertTotals(start);
    });

  it("when all hosts have new addresses, and the student types inside node1", async () => {
    const startInside = await machines.installInsideNode1();
    await waitForOutput(startInside("status"), timeouts.largeCluster);
    const changeAll = () => {
      for (const name of all) machines.get(name).changeAddress();
    };
    await recover(startInside, {
      cause: () => machines.reboot(all, () => machines.keepHostsFiles(all, changeAll)),
      firstCommand: ["up"],
      expected: /\/etc\/hosts on node1 \(this machine\) must be corrected: node1 points to [\d.]+, but its address is/,
      applyByHand: async (advice) => {
        await machines.applyHostsAdvice(advice);
        // The student looks the addresses up on the machines, and corrects only the file that the advice names.
        const lines = ["node2", "node3"].map((name) => `${machines.get(name).address} ${name}`);
        if (/cannot reach node2 .* node3 .*"ip address"/s.test(advice)) await machines.editHostsFile("node1", lines);
      },
    });
    await assertTotals(startInside);
  });
});
