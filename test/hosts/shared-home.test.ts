/** Manages a cluster on three hosts that mount the same home directory, from the hosts themselves. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFile, cp, mkdir, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import { repositoryRoot, startProcess, testLanguage, timeouts } from "../kit/index.ts";
import { hostsHome, program } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { hostUser, type SshHosts, startSshHosts } from "./ssh-hosts.ts";

/** `$3` is the folder that all hosts share. */
const mountHome = `mkdir -p "$3/home" && mount --bind "$3/home" /home/${hostUser.name}`;
const scripts = "~/.storm-lab/clusters/three";

describe("hosts that share a home directory", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  before(async () => {
    lab = await startSshHosts(3, { setUp: mountHome });
    const home = join(lab.shared, "home");
    await mkdir(join(home, ".ssh"));
    await copyFile(join(lab.localHome, ".ssh/id_ed25519"), join(home, ".ssh/id_ed25519"));
    await copyFile(join(lab.localHome, ".ssh/id_ed25519.pub"), join(home, ".ssh/authorized_keys"));
    const known = lab.hosts.map(({ name, address, hostKey }) => `${name},${address} ${hostKey}\n`);
    await writeFile(join(home, ".ssh/known_hosts"), known.join(""));
    await writeFile(
      join(home, "cluster.yaml"),
      `name: three\ntarget: ssh\nhome: ${hostsHome}\nhosts: [node1, node2, node3]\n`,
    );
    await copyFile(program, join(home, "storm-lab"));
    await cp(join(repositoryRoot, "src/examples/word-count"), home, { recursive: true });
    execFileSync("chown", ["-R", `${hostUser.id}:${hostUser.id}`, home]);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  /** Runs a line of shell as the student on a host, numbered from 1, and returns its output. */
  const runOn = async (number: number, line: string, code = 0): Promise<string> => {
    const { name, address } = must(lab.hosts[number - 1], "a host");
    const login = ["-F", "none", "-i", join(lab.localHome, ".ssh/id_ed25519"), "-o", `HostKeyAlias=${name}`];
    const known = ["-o", `UserKnownHostsFile=${join(lab.shared, "home/.ssh/known_hosts")}`];
    await using command = startProcess("ssh", [
      ...login,
      ...known,
      `${hostUser.name}@${address}`,
      `PATH=~:$PATH; export STORM_LAB_LANG=${testLanguage}; ${line}`,
    ]);
    await command.assertExit(code, timeouts.cluster);
    return `${command.stdout}${command.stderr}`;
  };
  /** Returns the daemons that each host's kernel lists. */
  const listDaemons = () =>
    Promise.all(
      [1, 2, 3].map(async (number) => {
        const lines = await runOn(number, "cat /proc/[0-9]*/cmdline 2>/dev/null | tr '\\0' ' '");
        return [...lines.matchAll(/ (zookeeper|nimbus|supervisor|drpc|ui) --config /g)].map(([, role]) => role).sort();
      }),
    );
  const running = [
    ["drpc", "nimbus", "ui", "zookeeper"],
    ["supervisor", "zookeeper"],
    ["supervisor", "zookeeper"],
  ];

  it("gives each host its own folder, so that a second up on another host has nothing to do", async () => {
    assert.match(await runOn(1, "storm-lab up --yes"), /node1\W+node2\D+node3\W.*storm-lab-node\/hosts/);
    assert.deepEqual(await readdir(join(lab.shared, "home/storm-lab-node")), ["hosts"]);
    assert.deepEqual(await listDaemons(), running);
    assert.match(await runOn(2, "storm-lab up -o json"), /"steps":\[\]/);
    await runOn(3, "storm-lab submit topology.ts --input /etc/passwd && storm-lab status --exit-code");
    assert.match(await runOn(1, "storm-lab logs supervisor2"), /\S/);
  });

  it("lets a client that has only the cluster file find the hosts' folders", async () => {
    const output = await runOn(
      2,
      "export STORM_LAB_HOME=/tmp/other; storm-lab status --exit-code && storm-lab up -o json",
    );
    assert.match(output, /word-count +ACTIVE[\s\S]*"steps":\[\]/);
  });

  it("stops and starts every host's own daemons with the scripts, from any host", async () => {
    await runOn(2, `${scripts}/stop-all.sh`);
    assert.deepEqual(await listDaemons(), [[], [], []]);
    const ofNode1 = `${hostsHome}/hosts/node1/clusters/three/start-all.sh`;
    assert.match(await runOn(2, ofNode1, 5), /node1\W.*\bssh node1 /);
    await runOn(3, `${scripts}/start-all.sh`);
    assert.deepEqual(await listDaemons(), running);
  });

  it("cleans up only the folder of a host that leaves", async () => {
    await runOn(1, "storm-lab up && storm-lab scale supervisors=1 zookeeper=1 --yes --accept-state-loss");
    assert.deepEqual(await readdir(join(lab.shared, "home/storm-lab-node/hosts")), ["node1", "node2"]);
    await runOn(3, "storm-lab up");
    assert.deepEqual(await listDaemons(), [running[0], ["supervisor"], []]);
  });

  it("leaves no process and no folder after down", async () => {
    await runOn(3, "storm-lab down --yes");
    assert.deepEqual(await listDaemons(), [[], [], []]);
    await assert.rejects(readdir(join(lab.shared, "home/storm-lab-node")), { code: "ENOENT" });
  });

  it("uses a local cluster only on the host that has started it", async () => {
    const local = "~/.storm-lab/clusters/local";
    await runOn(1, `storm-lab up --cluster local --supervisors 1 && ${local}/stop-all.sh`);
    await runOn(2, `${local}/start-all.sh`);
    for (const script of ["start-all.sh", "stop-all.sh"])
      assert.match(await runOn(1, `${local}/${script}`, 5), /^\D* node2\W/);
    for (const command of ["status", "list", "up --cluster local", "down --yes"])
      assert.match(await runOn(1, `storm-lab ${command}`, 5), /SL-CLUSTER-ELSEWHERE .* node2/);
    await runOn(2, "storm-lab down --yes");
    assert.deepEqual(await listDaemons(), [[], [], []]);
  });
});
