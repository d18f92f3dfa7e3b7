/** Runs the executable on a host like CentOS 7, and on hosts and disks where it cannot run. */

import assert from "node:assert/strict";
import { copyFileSync, existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { wrapExecutable } from "../../scripts/binary/wrap.ts";
import { must } from "../../src/platform/base/index.ts";
import { waitForCounts } from "../e2e/cluster-reports.ts";
import { problemPattern } from "../e2e/output-patterns.ts";
import { inOrder, startProcess, timeouts, waitForOutput } from "../kit/index.ts";
import { TestTerminal } from "../tui/terminal.ts";
import { hostsHome, program, startKnownHosts, startStormLab, writeClusterFile } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { oldJavaHome } from "./old-system/old-system.ts";
import { hostUser, type SshHosts } from "./ssh-hosts.ts";
import { questionPattern } from "./wizard-questions.ts";

/** node2 allows one session at a time. node3 reports Linux 2.6, as CentOS 6 does. */
const setUp = `mkdir /opt/small /opt/noexec
mount -t tmpfs -o size=10m small /opt/small
mount -t tmpfs -o noexec noexec /opt/noexec
[ "$1" != node2 ] || echo MaxSessions 1 >>/run/sshd_config
[ "$1" != node3 ] || exec setarch --uname-2.6 /usr/sbin/sshd -D -e -f /run/sshd_config`;

const children = `import { execSync, fork } from "node:child_process";
import { lookup } from "node:dns/promises";
import { once } from "node:events";
import { userInfo } from "node:os";
if (process.send) process.send(process.execPath, () => process.disconnect());
else console.log(JSON.stringify({
  paths: [process.execPath, (await once(fork(import.meta.filename), "message"))[0]],
  names: [userInfo().username, (await lookup("node2")).address],
  shell: String(execSync("getconf GNU_LIBC_VERSION; env | grep -E '^LD_|_SELF|_UNPACKED' || :")),
}));`;

describe("a host like CentOS 7", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  const getHost = (number: number) => must(lab.hosts[number - 1], "a host");
  const start = (script: string) => {
    const ssh = join(lab.localHome, ".ssh");
    const options = ["-F", "none", "-i", join(ssh, "id_ed25519"), "-o", `UserKnownHostsFile=${ssh}/known_hosts`];
    return startProcess("ssh", [...options, `${hostUser.name}@${getHost(1).address}`, script]);
  };
  const run = (script: string) => waitForOutput(start(script), timeouts.cluster);
  const buildEnv = () => ({
    HOME: lab.localHome,
    STORM_LAB_HOME: "",
    STORM_LAB_CLUSTER: "",
    LC_ALL: "C.UTF-8",
    CI: "",
  });

  before(async () => {
    lab = await startKnownHosts({ system: "centos7", setUp });
    await writeClusterFile(lab, "zookeeper: { servers: 1 }\nsupervisors: { count: 1 }\n", [
      getHost(1).address,
      getHost(2).address,
    ]);
    // The user cannot write to /opt.
    copyFileSync(program, join(getHost(1).disk, "opt", "storm-lab"));
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("has glibc 2.17, and a JDK 8 that is configured only in its profile", async () => {
    const others = "java mvn node python3 redis-server mariadbd apt-get yum";
    assert.equal(await run(`command -v ${others}; getconf GNU_LIBC_VERSION`), "glibc 2.17\n");
    const java = await run("bash -lc 'echo $JAVA_HOME; java -version' 2>&1");
    assert.ok(java.startsWith(`${oldJavaHome}\nopenjdk version "1.8.`), java);
  });

  it("runs the executable, whose children inherit nothing of its libraries", async () => {
    writeFileSync(join(lab.shared, "children.mjs"), children);
    const output = await run(`XDG_CACHE_HOME="$HOME/a b:c" /opt/storm-lab run ${lab.shared}/children.mjs`);
    assert.deepEqual(JSON.parse(output), {
      paths: ["/opt/storm-lab", "/opt/storm-lab"],
      names: [hostUser.name, getHost(2).address],
      shell: "glibc 2.17\n",
    });
  });

  it("reports an unknown name as such, although a module of its nsswitch.conf is missing", async () => {
    await using init = start("/opt/storm-lab init --yes --target ssh --hosts nobody.invalid --up 2>&1");
    await init.assertExit(9, timeouts.cluster);
    assert.match(init.stdout, /\bENOTFOUND\b/);
  });

  for (const [folder, why] of Object.entries({ small: "No space left on device", noexec: "program: noexec" }))
    it(`says why it cannot unpack onto a ${folder} disk, and leaves no file`, async () => {
      await using child = start(`XDG_CACHE_HOME=/opt/${folder} /opt/storm-lab --version`);
      await child.assertExit(3, timeouts.cluster);
      assert.match(child.stderr, new RegExp(`^✗ SL-EXECUTABLE-UNPACK .*\n.*${why}\n.*XDG_CACHE_HOME.*\n$`));
      assert.equal(await run(`find /opt/${folder} -type f`), "");
    });

  it("is refused before the upload if the executable was built without its libraries", async () => {
    const file = join(lab.localHome, "for-newer");
    writeFileSync(file, await wrapExecutable("x86_64", new Map([["storm-lab", Buffer.alloc(1)]])));
    const env = { ...buildEnv(), STORM_LAB_EXECUTABLE: file };
    await using up = startProcess(program, ["up", "--yes"], { cwd: lab.localHome, env });
    await up.assertExit(3, timeouts.cluster);
    assert.match(up.stderr, /SL-DOCTOR-LIBC .*glibc 2\.28/);
  });

  it("is accepted by the wizard, which reports a host like CentOS 6 at the first login", async () => {
    const argv = [program, "init", "--file", "other.yaml"];
    await using terminal = new TestTerminal(argv, buildEnv(), { columns: 200, rows: 50 }, lab.localHome);
    await terminal.waitFor(questionPattern("targetAsk"));
    terminal.type("\u001b[B\r");
    await terminal.waitFor(questionPattern("hostsAsk"));
    terminal.type(`${lab.hosts.map(({ address }) => `${hostUser.name}@${address}`).join()}\r`);
    const tooOld = problemPattern("SL-DOCTOR-HOST-KERNEL", { release: /2\.6\S*?/ });
    await terminal.waitFor(inOrder(new RegExp(`[^,、] ${getHost(3).address}\\W+${tooOld.source}`), "CentOS 7"));
  });

  it("runs a cluster, which down removes although somebody has deleted the executable", async () => {
    const stormLab = (...args: string[]) => waitForOutput(startStormLab(lab, ...args), timeouts.largeCluster);
    await stormLab("up", "--yes");
    await stormLab("new", "typescript", "words");
    await stormLab("submit", "-c", "topology.workers=2", "words");
    await waitForCounts(stormLab, "words");
    await run(`rm ${hostsHome}/bin/storm-lab`);
    await stormLab("down", "--yes");
    assert.doesNotMatch(await run("ps -eo args"), /storm-lab\.d/);
    assert.ok(!existsSync(join(getHost(1).disk, hostsHome)));
  });
});
