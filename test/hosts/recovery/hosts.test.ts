/**
 * Breaks a cluster on three hosts in everyday ways, and follows only the printed advice. Each case must end with the
 * right totals from a Java topology. The cases share one cluster, as the lessons of a term do.
 */

import assert from "node:assert/strict";
import { globSync } from "node:fs";
import { chmod, glob, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { userInfo } from "node:os";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import type { ProcessRow } from "../../../provision/index.ts";
import { commandTexts } from "../../../src/cli/index.ts";
import { fillStoredText, fillText, joinNames, type Text } from "../../../src/platform/i18n/index.ts";
import { addressPhrases, connectionFailures, tighten } from "../../../src/storm/health/index.ts";
import { readSteps } from "../../e2e/cluster-reports.ts";
import { problemPattern } from "../../e2e/output-patterns.ts";
import {
  eventually,
  inOrder,
  isSoak,
  pattern,
  readTextOrEmpty,
  testLanguage,
  textPattern,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";
import { hostsHome, preinstallProgram, startNamedHosts, startStormLab } from "../control-machine.ts";
import { hostsSkipped } from "../hosts-skipped.ts";
import { useQuickJava } from "../quick-java.ts";
import { onlyProblem, recover, runCommand, type Situation, type StartCommand, upAdvice } from "./follow-advice.ts";
import { Machines } from "./machines.ts";
import { assertTotals, writeTotalsProject } from "./totals.ts";

const all = ["node1", "node2", "node3"];

const address = /[\d.]+/;

const hostsFileOn = (machines: readonly (string | Text)[]) =>
  fillText(addressPhrases.fileOn, { file: "/etc/hosts", machines: joinNames(machines) });

/** Matches the problem of the hosts files on `machines`. */
function hostsFileProblem(machines: readonly (string | Text)[], details: RegExp): RegExp {
  const files = textPattern(tighten(hostsFileOn(machines)));
  return pattern`✗ SL-DOCTOR-HOSTS-FILE ${problemPattern("SL-DOCTOR-HOSTS-FILE", { files, details })}`;
}

const staleEntry = (host: string) => textPattern(addressPhrases.stale, { host, stale: address, real: address });

/** Matches a `status` whose only error is that `host` cannot be reached in this way. */
function hostDown(host: string, { reason, advice }: { reason: Text; advice: Text }): RegExp {
  const hosts = textPattern(addressPhrases.hostAt, { title: host, address });
  const problem = problemPattern("SL-DOCTOR-HOST-DOWN", { hosts, reason: textPattern(reason) });
  const file = hostsFileOn([addressPhrases.thisMachine]);
  return onlyProblem(problem, textPattern(tighten(fillStoredText(advice, { hosts: host, file }))));
}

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

  /** Makes a node's supervisor download the topology again. */
  async function deleteTopologyCopies(node: string): Promise<void> {
    await rm(join(machines.getClusterFolder(node), node, "storm-local/supervisor/stormdist"), { recursive: true });
  }

  const listWorkers = async (): Promise<string[]> => {
    const rows: ProcessRow[] = JSON.parse(await run("ps", "-o", "json"));
    return rows.flatMap(({ id, role, state, pid }) => (role === "worker" && state === "running" ? `${id} ${pid}` : []));
  };
  const getZooKeeperData = () => join(machines.getClusterFolder("node2"), "zk-data/8002/data/version-2");

  const situations: Record<string, Situation> = {
    "all machines were rebooted": {
      cause: () => machines.reboot(all),
      expected: onlyProblem(problemPattern("SL-DOCTOR-CLUSTER-STOPPED"), upAdvice),
    },
    "a host is powered off": {
      cause: () => machines.get("node3").powerOff(),
      expected: hostDown("node3", connectionFailures.silent),
      applyByHand: () => machines.get("node3").powerOn(),
    },
    "a host is suspended": {
      cause: async () => machines.signalAll("node2", "STOP"),
      expected: hostDown("node2", connectionFailures.frozen),
      applyByHand: async () => machines.signalAll("node2", "CONT"),
    },
    "one host's own hosts file has its old address": {
      cause: () =>
        machines.reboot(["node2"], () => machines.keepHostsFiles(["node2"], machines.get("node2").changeAddress)),
      firstCommand: ["up"],
      expected: new RegExp(`^${hostsFileProblem(["node2"], staleEntry("node2")).source}`),
      applyByHand: (advice) => machines.applyHostsAdvice(advice),
    },
    "only the laptop's hosts file is stale": {
      cause: () =>
        machines.reboot(["node3"], () => machines.keepHostsFiles(["laptop"], machines.get("node3").changeAddress)),
      firstCommand: ["doctor"],
      expected: new RegExp(
        `^${hostsFileProblem([addressPhrases.thisMachine], staleEntry("node3")).source}.*(\n {2}.*){3}\n[^✗]*$`,
      ),
      applyByHand: (advice) => machines.applyHostsAdvice(advice),
    },
    "two hosts have swapped addresses": {
      cause: () =>
        machines.reboot(all, () =>
          machines.keepHostsFiles(["laptop", ...all], () => machines.get("node2").swapAddress(machines.get("node3"))),
        ),
      firstCommand: ["up"],
      expected: hostsFileProblem(
        [addressPhrases.thisMachine, ...all],
        pattern`${textPattern(addressPhrases.swapped, { hosts: joinNames(["node2", "node3"])[testLanguage] })}(?![^]*ssh-keygen)`,
      ),
      applyByHand: (advice) => machines.applyHostsAdvice(advice),
    },
    "a host was reverted to a snapshot from before the installation": {
      cause: () => machines.reboot(["node3"], () => rm(machines.getClusterFolder("node3"), { recursive: true })),
      expected: onlyProblem(problemPattern("SL-DOCTOR-FILES-MISSING", { nodes: "node3" }), upAdvice),
    },
    "node1 is reverted to a snapshot from before the last submit": {
      cause: async () => {
        const revert = machines.takeSnapshot("node1");
        await run("submit", ...program, "--replace");
        await assertTotals(start);
        await run("stop");
        await revert();
        await deleteTopologyCopies("node3");
      },
      firstCommand: ["up", "--yes"],
      expected: /SL-DOCTOR-CODE-LOST .*\btotals/,
    },
    "nimbus has lost a library jar that a supervisor must download": {
      cause: async () => {
        for (const what of ["nimbus1", "node3"]) await run("stop", what);
        for await (const path of glob(`${machines.getClusterFolder("node1")}/**/blobs/*/data_dep-*`))
          await rm(path, { recursive: true });
        await deleteTopologyCopies("node3");
        await run("up", "--yes");
        const findError = async () =>
          /supervisor .* topology.* blob .* does not exist/.exec(await run("get-errors", "totals"))?.[0];
        await eventually(findError, timeouts.cluster, "the supervisor's report");
      },
      expected: problemPattern("SL-DOCTOR-BLOB-LOST", { count: 1, topology: "totals", key: /dep-\S+/ }),
    },
    "the cluster's folder is deleted on a running host": {
      cause: () => rm(machines.getClusterFolder("node2"), { recursive: true, maxRetries: 5 }),
      expected: onlyProblem(problemPattern("SL-DOCTOR-FILES-DELETED", { nodes: "node2" }), upAdvice),
    },
    "storm-lab's whole folder is deleted on a running host": {
      cause: () => rm(join(machines.get("node3").disk, hostsHome), { recursive: true, maxRetries: 5 }),
      expected: inOrder(problemPattern("SL-DOCTOR-FILES-DELETED", { nodes: "node3" }), "storm-lab up"),
    },
    "a daemon exits during up, because it cannot read its data": {
      cause: async () => {
        await run("stop", "zookeeper2");
        await chmod(getZooKeeperData(), 0o000);
      },
      firstCommand: ["up"],
      expected: /✗ SL-DAEMON-ENDED zookeeper2 .*version-2/,
      applyByHand: () => chmod(getZooKeeperData(), 0o700),
    },
  };

  // The others vary these, or are in same-codes.test.ts and e2e/deleted-folder.test.ts without the Java topology.
  const inEveryRun = /were rebooted|swapped addresses|before the last submit|lost a library jar|exits during up/;
  for (const [title, situation] of Object.entries(situations).filter(([each]) => isSoak || inEveryRun.test(each)))
    it(`when ${title}`, async () => {
      await recover(start, situation);
      await assertTotals(start);
    });

  it("when a replacement is rejected, the old topology keeps running", async () => {
    const source = join(program[0] ?? "", "Totals.java");
    const valid = await readFile(source, "utf8");
    const workers = await listWorkers();
    await writeFile(source, valid.replace('Grouping(new Fields("word"))', 'Grouping(new Fields("words"))'));
    const { isOk, output } = await runCommand(start, ["submit", ...program, "--replace"]);
    await writeFile(source, valid);
    assert.ok(!isOk, output);
    assert.match(output, /Totals\.java:\d+\W.*\bwords\b/);
    assert.deepEqual(await listWorkers(), workers);
    await assertTotals(start);
  });

  it("when the workers are restarted, restart names them once they are running", async () => {
    const before = await listWorkers();
    assert.match(
      await run("restart", "workers"),
      textPattern(commandTexts.restarted, { ids: /worker node\d:\d+\W+worker node\d:\d+/ }),
    );
    const added = (await listWorkers()).filter((line) => !before.includes(line));
    assert.equal(added.length, 2);
    await assertTotals(start);
  });

  if (isSoak)
    it("when all hosts have new addresses, and the student types inside node1", async () => {
      const startInside = await machines.installInsideNode1();
      await waitForOutput(startInside("status"), timeouts.largeCluster);
      const changeAll = () => {
        for (const name of all) machines.get(name).changeAddress();
      };
      await recover(startInside, {
        cause: () => machines.reboot(all, () => machines.keepHostsFiles(all, changeAll)),
        firstCommand: ["up"],
        expected: hostsFileProblem(["node1"], staleEntry("node1")),
        applyByHand: async (advice) => {
          await machines.applyHostsAdvice(advice);
          // The student looks the addresses up on the machines, and corrects only the file that the advice names.
          const lines = ["node2", "node3"].map((name) => `${machines.get(name).address} ${name}`);
          if (inOrder(problemPattern("SL-DOCTOR-HOST-DOWN", { hosts: /node2.*node3.*?/ }), "`ip address`").test(advice))
            await machines.editHostsFile("node1", lines);
        },
      });
      await assertTotals(startInside);
    });

  // This case removes the cluster, so it comes last.
  it("and down leaves no process on hosts that have lost storm-lab's folder", async () => {
    const hosts = ["node2", "node3"].map((name) => machines.get(name));
    const listCommands = () =>
      globSync(hosts.map(({ pid }) => `/proc/${pid}/root/proc/[0-9]*/cmdline`))
        .map(readTextOrEmpty)
        .join("\n");
    assert.match(listCommands(), /worker\.Worker/);
    for (const { disk } of hosts) await rm(join(disk, hostsHome), { recursive: true, maxRetries: 5 });
    assert.match(await readSteps(run, "down", "--yes"), /^node2 stop zookeeper2 deleted$/m);
    assert.doesNotMatch(listCommands(), /clusters\/three/);
  });
});
