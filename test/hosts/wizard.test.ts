/**
 * Runs `storm-lab init` on a terminal, from machines that nobody has logged in to before,
 * up to a running cluster on them.
 */

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { wizardTexts } from "../../src/tui/wizard/index.ts";
import { countUp, readStatus } from "../e2e/cluster-reports.ts";
import {
  inOrder,
  repositoryRoot,
  startProcess,
  testLanguage,
  textPattern,
  timeouts,
  waitForOutput,
} from "../kit/index.ts";
import { TestTerminal } from "../tui/terminal.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { hostUser, type SshHosts, startSshHosts } from "./ssh-hosts.ts";
import { questionPattern, wizardQuestions } from "./wizard-questions.ts";

const enter = "\r";
const program = join(repositoryRoot, "dist", "storm-lab");

describe("the wizard with hosts over SSH", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  /** The home folder of a person without a key. */
  let home: string;
  before(async () => {
    lab = await startSshHosts(3);
    home = join(lab.localHome, "newcomer");
    await mkdir(join(home, ".ssh"), { recursive: true, mode: 0o700 });
    const entries = lab.hosts.map(({ name, address }) => `Host ${name}\n  HostName ${address}\n  User root\n`);
    await writeFile(join(home, ".ssh", "config"), entries.join(""));
    for (const { disk } of lab.hosts.slice(1)) await writeFile(getHostsFilePath(disk), "127.0.0.1 localhost\n");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const buildEnv = () => ({ HOME: home, STORM_LAB_HOME: "", STORM_LAB_CLUSTER: "", LC_ALL: "C.UTF-8", CI: "" });
  const getHostsFilePath = (disk: string) => join(disk, "..", "etc", "hosts");
  const stormLab = (...args: string[]): Promise<string> =>
    waitForOutput(startProcess(program, args, { cwd: home, env: buildEnv() }), timeouts.cluster);

  it("shows host keys, installs the user's key, adds host names, and writes a file that up accepts", async () => {
    await using terminal = new TestTerminal([program, "init"], buildEnv(), { columns: 100, rows: 50 }, home);
    await terminal.waitFor(questionPattern("targetAsk"));
    terminal.type(`\u001b[B${enter}`);
    await terminal.waitFor(inOrder(questionPattern("hostsAsk"), "(node1,node2,node3)"));
    terminal.type(enter);
    await terminal.waitFor(inOrder("SHA256:", "SHA256:", "SHA256:", questionPattern("newKeysAsk")));
    assert.equal(existsSync(join(home, ".ssh", "known_hosts")), false, "nothing is accepted unasked");
    terminal.type(enter);
    const keysMissing = textPattern(wizardTexts.keysMissing, { hosts: "node1, node2, node3" });
    await terminal.waitFor(inOrder(keysMissing, questionPattern("keysAsk")));
    terminal.type(enter);
    const password = textPattern(wizardTexts.passwordOf, { of: /root@.*?/ });
    await terminal.waitFor(password);
    terminal.type(`what?${enter}`);
    // The second sentence wraps, with a side pane between its lines.
    const [rejected = ""] = wizardTexts.passwordWrong[testLanguage].split(/[.。]/);
    await terminal.waitFor(inOrder(rejected, password));
    terminal.type(`${hostUser.password}${enter}`);
    await terminal.waitFor(
      inOrder(
        textPattern(wizardTexts.namesMissing, { hosts: "node2, node3" }),
        "node1 # storm-lab",
        questionPattern("namesAsk"),
      ),
    );
    terminal.type(enter);
    await terminal.waitFor(inOrder(questionPattern("homeAsk"), /\/root\/storm-lab/));
    for (const question of wizardQuestions.ssh.slice(2)) {
      terminal.type(enter);
      await terminal.waitFor(questionPattern(question));
    }
    terminal.type(`\u001b[B${enter}`);
    assert.equal(await terminal.exit(), 0);
    for (const { disk } of lab.hosts.slice(1))
      assert.match(
        await readFile(getHostsFilePath(disk), "utf8"),
        /^\S+ node1 # storm-lab\n[\s\S]*^127\.0\.0\.1 localhost\n$/m,
      );
    for (const file of await readdir(home, { recursive: true, withFileTypes: true }))
      if (file.isFile())
        assert.doesNotMatch(await readFile(join(file.parentPath, file.name), "latin1"), /\btuple\b/, file.name);
    assert.doesNotMatch(terminal.raw, /\btuple\b/);

    assert.match(await stormLab("up", "--yes"), textPattern(commandTexts.isUp, { name: "classroom" }));
    // On this machine, the hosts' addresses are defined only in ~/.ssh/config.
    assert.equal(countUp(await readStatus(stormLab, "--exit-code"), "supervisor"), "2/2");
    // Other programs are cut off too, not only the cluster's own.
    const knock = "timeout 3 bash -c '</dev/tcp/node3/2181' 2>/dev/null && echo open || echo cut";
    assert.equal(await stormLab("ssh", "node2", knock), "open\n");
    assert.match(await stormLab("fault", "partition", "node3"), textPattern(commandTexts.firewalls));
    assert.equal(await stormLab("ssh", "node2", knock), "cut\n");
    await stormLab("fault", "heal");
    assert.equal(await stormLab("ssh", "node2", knock), "open\n");
    await stormLab("fault", "partition", "node3");
    await stormLab("down", "--yes");
    const ssh = join(home, ".ssh");
    const args = ["-F", join(ssh, "config"), "-i", join(ssh, "id_ed25519"), "-o", "StrictHostKeyChecking=no"];
    await using rules = startProcess("ssh", [...args, "node3", "/usr/sbin/iptables -S"]);
    await rules.assertExit(0, timeouts.cluster);
    assert.doesNotMatch(rules.stdout, /storm-lab/);
  });

  it("can be replaced by flags when there is no terminal", async () => {
    const size = ["--zookeeper", "1", "--ui", "0", "--drpc", "0"];
    const elsewhere = join("/root", "elsewhere");
    const flags = ["--target", "ssh", "--hosts", "node1,node2", "--home", elsewhere, "--name", "flags", ...size];
    assert.match(
      await stormLab("init", ...flags, "--file", "flags.yaml", "--up"),
      textPattern(commandTexts.isUp, { name: "flags" }),
    );
    assert.equal(existsSync(join(must(lab.hosts[1], "node2").disk, "root/elsewhere/clusters/flags")), true);
    await stormLab("down", "--yes");
  });
});
