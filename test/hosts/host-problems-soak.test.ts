/**
 * Commands name a real packet filter, a real out-of-memory kill and a full disk to a user who is not root. `test:all`
 * has test/hosts/same-codes.test.ts instead.
 */

import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { commandTexts, doctorMessages } from "../../src/cli/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { wizardTexts } from "../../src/tui/wizard/index.ts";
import { problemPattern } from "../e2e/output-patterns.ts";
import { testLanguage, textPattern, timeouts, waitForOutput } from "../kit/index.ts";
import { TestTerminal } from "../tui/terminal.ts";
import { killByOom } from "./cgroups.ts";
import { hostsHome, preinstallProgram, program, startKnownHosts } from "./control-machine.ts";
import { startAtHome } from "./home-override.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { hostUser, type SshHosts } from "./ssh-hosts.ts";
import { questionPattern, wizardQuestions } from "./wizard-questions.ts";

/** Gives each host a writable /etc, and loads its saved rules at boot, as CentOS's iptables service does. */
const setUp = `
[ -d /opt/etc ] || { cp -a /etc /opt/etc; mkdir -p /opt/etc/sysconfig; : >/opt/etc/sysconfig/iptables; }
mount --bind /opt/etc /etc
iptables-restore </etc/sysconfig/iptables`;

/** Matches a firewall's problem on these hosts. */
const firewallOn = (hosts: string, values = {}) =>
  new RegExp(`${hosts}\\W+${problemPattern("SL-DOCTOR-HOST-FIREWALL", values).source}`);
const blocked = firewallOn("node2", { sources: /node1\W+node3/, ports: /\d+/ });
const filler = `${hostsHome}/clusters/filler`;
const prohibit = "-j REJECT --reject-with icmp-host-prohibited";

describe("problems of hosts", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  before(async () => {
    lab = await startKnownHosts({ setUp });
    await preinstallProgram(lab);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const getNode2 = () => must(lab.hosts[1], "node2");
  const run = async (code: number, ...args: string[]) => {
    await using command = startAtHome(lab.localHome, args);
    await command.assertExit(code, timeouts.largeCluster);
    return command.stdout + command.stderr;
  };
  const runAsRoot = (line: string, host = getNode2()) => run(0, "ssh", `root@${host.address}`, line);
  const runOnNode2 = (code: number, script: string) =>
    run(code, "ssh", `${hostUser.name}@${getNode2().address}`, `${hostsHome}/clusters/three/${script}`);
  const startAll = (code: number) => run(code, join(lab.localHome, ".storm-lab/clusters/three/start-all.sh"));
  const findAdvice = (text: string) => must(/for ip in .*/.exec(text)?.[0], `a command in ${text}`);
  const setFirewall = (rule: string, host = getNode2()) =>
    runAsRoot(
      `iptables -F && iptables -A INPUT -p tcp --dport 22 -j ACCEPT &&
      iptables -A INPUT -i eth0 -p tcp --syn ${rule} && iptables-save >/etc/sysconfig/iptables`,
      host,
    );
  const moveToOwnDisk = (folder: string) =>
    runAsRoot(`cd ${folder} && mount -t tmpfs -o size=100m none "$PWD" && cp -a . "$PWD"`);
  const fillDisk = () => runAsRoot(`! cat /dev/zero >${filler}`);
  const reboot = async () => {
    for (const host of lab.hosts) await host.powerOff();
    for (const host of lab.hosts) await host.powerOn();
  };

  it("the wizard runs again after a refusal, finds the firewall at the logins, and continues once it is open", async () => {
    await setFirewall(prohibit);
    const hosts = lab.hosts.map(({ address }) => `${hostUser.name}@${address}`).join(",");
    const init = [program, "init", "--target", "ssh", "--hosts", hosts];
    await run(0, "rm", "cluster.yaml");
    assert.match(await run(3, ...init, "--name", "three", "--home", hostsHome, "--up"), blocked);
    const env = { HOME: lab.localHome, STORM_LAB_HOME: "", STORM_LAB_CLUSTER: "", LC_ALL: "C.UTF-8", CI: "" };
    await using terminal = new TestTerminal(init, env, { columns: 100, rows: 50 }, lab.localHome);
    await terminal.waitFor(questionPattern("firewallAsk"));
    assert.match(terminal.text, blocked);
    await runAsRoot(findAdvice(terminal.raw));
    const questions = wizardQuestions.ssh.slice(1).map((question) => questionPattern(question));
    for (const expected of [...questions, textPattern(commandTexts.isUp, { name: "three" })]) {
      terminal.type("\r");
      await terminal.waitFor(expected, timeouts.largeCluster);
    }
    await terminal.waitFor(textPattern(wizardTexts.scripts));
  });

  it("each command names a firewall that is back after a reboot, with one advice that survives the next", async () => {
    for (const host of lab.hosts) await setFirewall(prohibit, host);
    await reboot();
    const texts = [
      await startAll(1),
      await run(4, program, "status", "--exit-code"),
      await run(3, program, "up"),
      await run(3, program, "doctor"),
    ];
    for (const text of texts) assert.match(text, firewallOn("node1\\W+node2\\W+node3"));
    assert.doesNotMatch(must(texts[1], "status"), /server\.N/);
    const onNode1 = await run(1, program, "ssh", "node1", `STORM_LAB_LANG=${testLanguage} clusters/three/start-all.sh`);
    const [advice = "", ...others] = new Set([...texts, onNode1].map(findAdvice));
    assert.deepEqual(others, []);
    for (const host of lab.hosts) await runAsRoot(advice, host);
    await reboot();
    assert.match(await startAll(0), textPattern(doctorMessages.noFirewall));
    await run(0, program, "up");
  });

  it("finds a dropped worker port, and a rejection that looks like a closed port", async () => {
    await setFirewall("--dport 6701 -j DROP");
    assert.match(await run(3, program, "doctor", "--firewall"), firewallOn("node2", { ports: 6701 }));
    assert.match(await run(0, program, "up"), firewallOn("node2", { ports: 6701 }), "a working cluster is not refused");
    await setFirewall("-j REJECT");
    assert.match(await run(3, program, "doctor", "--firewall"), blocked);
    await runAsRoot("iptables -F");
  });

  it("names an out-of-memory kill, but does not blame it for a later kill", async () => {
    // This hides the kernel's log, whose pids are those of this machine, and not those of the host.
    await runAsRoot('mount --bind /bin/false "$(command -v dmesg)"');
    const search = getNode2().startInside("sh", ["-c", "ss -Hltnp 'sport = 6628'"]);
    await killByOom(Number(/pid=(\d+)/.exec(await waitForOutput(search, timeouts.command))?.[1]));
    const killed = problemPattern("SL-DOCTOR-HOST-OOM", { process: "supervisor1", doubt: /\S.*?/ });
    assert.match(await run(0, program, "status"), killed);
    assert.match(await run(0, program, "up", "--dry-run"), killed);
    assert.match(await startAll(0), killed);
    await run(0, program, "fault", "kill", "supervisor1");
    const status = await run(4, program, "status", "--exit-code", "-o", "json");
    assert.doesNotMatch(status, /SL-DOCTOR-(HOST-OOM|MEMORY|HOST-FIREWALL|DISK)/);
  });

  it("names a full disk", async () => {
    await runOnNode2(0, "stop-all.sh");
    await moveToOwnDisk(`${hostsHome}/clusters`);
    await fillDisk();
    const full = problemPattern("SL-DOCTOR-DISK", { path: /\/\S+/ });
    assert.match(await startAll(1), full);
    assert.match(await run(4, program, "status", "--exit-code"), new RegExp(`^✗ .*${full.source}`, "m"));
    assert.match(await run(3, program, "up"), /✗ SL-DOCTOR-DISK node2\W/);
  });

  it("names a full disk if the cluster is ready without the daemon that cannot start", async () => {
    await runAsRoot(`rm ${filler}`);
    // Otherwise the supervisor could free space for zookeeper2, by deleting a temporary file.
    await moveToOwnDisk(`${hostsHome}/clusters/three/node2/storm-local`);
    await run(0, program, "start", "supervisor1");
    await fillDisk();
    assert.match(await run(3, program, "up"), /✗ SL-DOCTOR-DISK node2\W/);
  });
});
