/**
 * Solves the lab in which students set up three machines of their own. The machines start without host names, SSH keys
 * or storm-lab.
 */
import assert from "node:assert/strict";
import { appendFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import { type RunningProcess, repositoryRoot, timeouts } from "../kit/index.ts";
import { startAtHome } from "./home-override.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { hostUser, type SshHosts, startSshHosts } from "./ssh-hosts.ts";

const program = join(repositoryRoot, "dist", "storm-lab");

describe("the lab of three machines", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  let proof: RunningProcess;
  before(async () => {
    lab = await startSshHosts(3, { knowEachOther: false, sftp: true });
    for (const { disk } of lab.hosts) await rm(join(disk, "root", ".ssh", "authorized_keys"));
    const config = "Host node1 node2 node3\n  User root\n  StrictHostKeyChecking accept-new\n";
    await writeFile(join(lab.localHome, ".ssh", "config"), config);
    // Types the password for ssh-copy-id.
    const typist = join(lab.localHome, "type-password");
    await writeFile(typist, `#!/bin/sh\necho ${hostUser.password}\n`, { mode: 0o755 });
    const argv = ["env", `SSH_ASKPASS=${typist}`, "SSH_ASKPASS_REQUIRE=force", program];
    proof = startAtHome(lab.localHome, [...argv, "lab", "verify", "three-hosts"]);
  });
  after(async () => {
    await proof?.[Symbol.asyncDispose]();
    await lab?.[Symbol.asyncDispose]();
  });

  it("guides through the manual setup, from bare machines to a word count", async () => {
    await proof.waitForLine(/^→ write node1, node2 and node3 /, timeouts.cluster);
    const names = lab.hosts.map(({ address, name }) => `${address} ${name}\n`).join("");
    await appendFile(join(lab.localHome, "hosts"), names);
    await proof.waitForLine(/^✓ three-hosts files solution: /, timeouts.cluster);
    await proof.waitForLine(/^✓ three-hosts found solution: /, timeouts.cluster);
  });

  it("repeats the setup with one up, and recovers from a machine that is switched off and on", async () => {
    const node3 = must(lab.hosts[2], "node3");
    await proof.waitForLine(/^✓ three-hosts up solution: /, timeouts.cluster);
    await proof.waitForLine(/^→ switch node3 off/, timeouts.cluster);
    await node3.powerOff();
    await proof.waitForLine(/^→ switch node3 on/, timeouts.cluster);
    await node3.powerOn();
    await proof.assertExit(0, timeouts.cluster);
    assert.match(proof.stdout, /^39 stages came out as intended$/m);
  });
});
