/**
 * Solves the lab in which students set up three machines of their own. The machines are like CentOS 7 with its
 * firewall, and start without host names, SSH keys or storm-lab. The student types on node1; with
 * STORM_LAB_CASES=laptop, on a computer outside the firewalls.
 */

import assert from "node:assert/strict";
import { appendFile, copyFile, cp, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { labMessages } from "../../src/cli/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { type RunningProcess, startProcess, testLanguage, textPattern, timeouts } from "../kit/index.ts";
import { program } from "./control-machine.ts";
import { startAtHome } from "./home-override.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { startFirewalld } from "./old-system/firewalld.ts";
import { hostUser, type SshHosts, startSshHosts } from "./ssh-hosts.ts";

const isOnLaptop = process.env.STORM_LAB_CASES === "laptop";

describe("the lab of three machines", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  let verification: RunningProcess;
  const getNode1 = () => must(lab.hosts[0], "node1");
  before(async () => {
    lab = await startSshHosts(3, { system: "centos7", setUp: startFirewalld, knowEachOther: false, sftp: true });
    const { shared, localHome } = lab;
    for (const { disk } of lab.hosts) await rm(join(disk, "root", ".ssh", "authorized_keys"));
    const config = "Host node1 node2 node3\n  User root\n  StrictHostKeyChecking accept-new\n";
    await writeFile(join(localHome, ".ssh", "config"), config);
    // Types the password for ssh-copy-id.
    const typist = join(shared, "type-password");
    await writeFile(typist, `#!/bin/sh\necho ${hostUser.password}\n`, { mode: 0o755 });
    const askpass = [`SSH_ASKPASS=${typist}`, "SSH_ASKPASS_REQUIRE=force"];
    const verify = ["lab", "verify", "three-hosts", "--lang", testLanguage];
    if (isOnLaptop) verification = startAtHome(localHome, ["env", ...askpass, program, ...verify]);
    else verification = await startOnNode1([...askpass, "storm-lab", ...verify]);
  });
  after(async () => {
    await verification?.[Symbol.asyncDispose]();
    await lab?.[Symbol.asyncDispose]();
  });

  /** Runs a command as root on node1's console, with the student's key, storm-lab and ssh-copy-id. */
  async function startOnNode1(argv: readonly string[]): Promise<RunningProcess> {
    const { disk, pid } = getNode1();
    await cp(join(lab.localHome, ".ssh"), join(disk, "root", ".ssh"), { recursive: true });
    await copyFile(program, join(lab.shared, "storm-lab"));
    await copyFile("/usr/bin/ssh-copy-id", join(lab.shared, "ssh-copy-id"));
    const namespaces = ["mnt", "uts", "ipc", "net"].map(
      (kind) => `--${kind.replace("mnt", "mount")}=/proc/${pid}/ns/${kind}`,
    );
    const enter = [...namespaces, `--pid=/proc/${pid}/ns/pid_for_children`, "/usr/sbin/old-kernel"];
    const env = ["/usr/bin/env", "-i", "-C", "/root", "HOME=/root", "NO_COLOR=1", `PATH=/usr/bin:${lab.shared}`];
    return startProcess("nsenter", [...enter, ...env, ...argv]);
  }

  it("guides through the manual setup, from bare machines through their firewalls to a word count", async () => {
    await verification.waitForLine(/^→ .*node1.*node3.*\/etc\/hosts/, timeouts.cluster);
    const names = lab.hosts.map(({ address, name }) => `${address} ${name}\n`).join("");
    await appendFile(isOnLaptop ? join(lab.localHome, "hosts") : join(getNode1().disk, "..", "etc", "hosts"), names);
    for (const step of ["files", "firewall", "found"])
      await verification.waitForLine(new RegExp(`^✓ three-hosts ${step} solution: `), timeouts.cluster);
  });

  it("repeats the setup with one up, and recovers from a machine that is switched off and on", async () => {
    const node3 = must(lab.hosts[2], "node3");
    await verification.waitForLine(/^✓ three-hosts up solution: /, timeouts.cluster);
    const [off] = await verification.waitForLine(/^→ \D*node3\D*$/, timeouts.cluster);
    await node3.powerOff();
    await verification.waitForLine(new RegExp(`^(?!${off}$)→ \\D*node3\\D*$`), timeouts.cluster);
    await node3.powerOn();
    await verification.waitForLine(/^✓ three-hosts back solution: /, timeouts.cluster);
  });

  it("has a classmate's cluster repaired, and leaves nothing", async () => {
    await verification.waitForLine(/^✓ three-hosts exercise solution: /, timeouts.cluster);
    await verification.assertExit(0, timeouts.cluster);
    assert.match(verification.stdout, textPattern(labMessages.verified, { count: 44 }));
  });
});
