/**
 * Runs Apache's own programs on two hosts that have only Java, with a nimbus on each. Apache's daemons ignore the allow
 * list, so the hosts' firewalls apply it, which needs a login as root.
 */

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { olderApacheStormVersion } from "../../../scripts/interop/apache-storm-jars.ts";
import { accessTexts } from "../../../src/cli/index.ts";
import { exitCodes, must } from "../../../src/platform/base/index.ts";
import { resultsTexts } from "../../../src/storm/results/index.ts";
import { countUp, findPart, readStatus, readSteps } from "../../e2e/cluster-reports.ts";
import { wordCount } from "../../e2e/lost-code.ts";
import { runtime } from "../../e2e/zookeeper-process.ts";
import { startKnownHosts, startStormLab } from "../../hosts/control-machine.ts";
import type { SshHosts } from "../../hosts/ssh-hosts.ts";
import { eventually, textPattern, timeouts, waitForOutput } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { quickJava, waitForCountedWords } from "./engine.ts";

/** The other tests start the default version of Apache Storm. */
const plan = `name: two
target: ssh
home: /opt/lab
pace: storm
engine: apache-storm
exposeApache: true
apache: { storm: "${olderApacheStormVersion}" }
zookeeper: { servers: 1, engine: apache }
nimbus: { count: 2 }
supervisors: { count: 1 }
${quickJava}`;

/** The warning that the allow list does not protect Apache's ports. */
const openPorts = /Apache.* 2181, .*6627-6628, 6700-6703 /;

let lab: SshHosts;
let address: string;
const run = (...args: string[]): Promise<string> => waitForOutput(startStormLab(lab, ...args), timeouts.job);
const isOpen = (host: string, port: number) =>
  runtime.net.connect({ host, port, timeoutMs: timeouts.process }).then(
    (socket) => {
      socket.destroy();
      return true;
    },
    () => false,
  );
const listOpen = () => Promise.all([isOpen(address, 6627), isOpen(lab.toIpv6(address), 6627), isOpen(address, 2181)]);

async function readAllowWarnings(): Promise<string> {
  await using command = startStormLab(lab, "allow");
  await command.assertExit(0, timeouts.job);
  return command.stderr;
}

/** Returns `nimbus1`, `nimbus2`, or undefined if neither leads. */
const findLeader = async (): Promise<string | undefined> => {
  const [address] = String(findPart(await readStatus(run), "nimbus")?.leader).split(":");
  const index = lab.hosts.findIndex((host) => host.address === address);
  return index === -1 ? undefined : `nimbus${index + 1}`;
};

async function startHosts(): Promise<void> {
  lab = await startKnownHosts({}, 2);
  address = must(lab.hosts[0], "node1").address;
  const hosts = lab.hosts.map((host) => `{ host: ${host.address}, user: root }`);
  await writeFile(join(lab.localHome, "cluster.yaml"), `hosts: [${hosts}]\n${plan}`);
}

describe("Apache's daemons on hosts", { skip: interopSkipped }, () => {
  let upOutput: string;
  before(startHosts);
  after(() => lab?.[Symbol.asyncDispose]());

  it("are downloaded on this machine, and each host receives only what its daemons need", async () => {
    upOutput = await run("up", "--yes");
    assert.match(upOutput, new RegExp(`^✓ (?=.*Maven Central).*Apache Storm ${olderApacheStormVersion}`, "m"));
    const given = [...upOutput.matchAll(/✓ (node\d)\W.*?(Apache \w+).* \/opt\/lab/g)].map(
      ([, node, what]) => `${node} ${what}`,
    );
    assert.deepEqual(given.sort(), ["node1 Apache Storm", "node1 Apache ZooKeeper", "node2 Apache Storm"]);
    // `up` waits for a leader only. The other nimbus may still be starting.
    const isReady = async () => /^. nimbus\W+[\d.]+:\d+\D+ 1 /m.test(await run("status")) || undefined;
    await eventually(isReady, timeouts.largeCluster, "a nimbus that can take over");
    assert.equal(countUp(await readStatus(run, "--exit-code"), "supervisor"), "1/1");
    assert.equal(await readSteps(run, "up", "--yes"), "");
  });

  it("stay open until the user accepts the firewall rules that up offers, and work behind them", async () => {
    assert.match(upOutput, openPorts);
    assert.deepEqual(await listOpen(), [true, true, true]);
    assert.match(await readAllowWarnings(), openPorts);
    const [, command = ""] = /storm-lab (allow --firewall --cluster two)`/.exec(upOutput) ?? [];
    await run(...command.split(" "), "--yes");
    assert.deepEqual(await listOpen(), [false, false, false]);
    assert.equal(await readAllowWarnings(), "");
    await run("restart", "supervisor1");
    assert.match(
      await run("up", "--yes"),
      textPattern(accessTexts.firewallApplied, { path: "/opt/lab/clusters/two/firewall.sh" }),
    );
  });

  it("follow the allow list", async () => {
    await run("allow", lab.ownAddress, "--service", "nimbus");
    assert.deepEqual(await listOpen(), [true, false, false]);
  });

  it("fail over right after a submit; commands wait for the new leader, or report that there is none", async (context) => {
    await run("submit", "--no-wait", "-c", "topology.workers=1", wordCount);
    const first = await findLeader();
    await run("fault", "kill", String(first));
    const isListed = async () => {
      await using list = startStormLab(lab, "list");
      const { code } = await list.exit(timeouts.largeCluster);
      context.diagnostic(`list: ${code} ${list.stderr}`);
      if (code === 0) return /^five-minutes +ACTIVE/m.test(list.stdout) || undefined;
      assert.equal(code, exitCodes.noCluster, list.stderr);
      assert.match(list.stderr, /SL-NIMBUS-LEADER-NOT-FOUND/);
      return undefined;
    };
    await eventually(isListed, timeouts.largeCluster, "the list by the other nimbus");
    assert.notEqual(await findLeader(), first);
  });

  it("run a topology that the new leader was given", async () => {
    await run("submit", "--name", "second", "-c", "topology.workers=1", wordCount);
    await waitForCountedWords((command) => run("ssh", "node2", command), "second");
    assert.match(await run("logs", "second"), /\[INFO\]/);
    assert.match(
      await run("results", "second"),
      textPattern(resultsTexts.apacheElsewhere, { command: /\S*storm-lab logs second.*/ }),
    );
  });

  it("leave no rule after down", async () => {
    const listRules = () =>
      waitForOutput(must(lab.hosts[0], "node1").startInside("iptables", ["-S"]), timeouts.command);
    assert.match(await listRules(), /storm-lab/);
    await run("down", "--yes");
    assert.doesNotMatch(await listRules(), /storm-lab/);
  });
});
