/** Tests hosts that this machine reaches only at forwarded ports of 127.0.0.1, like virtual machines behind NAT. */

import assert from "node:assert/strict";
import { once } from "node:events";
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { after, before, describe, it } from "node:test";
import { doctorMessages } from "../../src/cli/index.ts";
import { countUp, readStatus, waitForCounts } from "../e2e/cluster-reports.ts";
import { eventually, repositoryRoot, textPattern, timeouts, waitForOutput } from "../kit/index.ts";
import { preinstallProgram, smallWordCount, startStormLab, writeClusterFile } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { type SshHosts, startSshHosts } from "./ssh-hosts.ts";

/**
 * Turns on sshd's reverse DNS lookups, at first without a name server. A test can then add 192.0.2.53, which never
 * responds.
 */
const setUp = `sed -i 's/UseDNS no/UseDNS yes/' /run/sshd_config
: >/run/resolv.conf && mount --bind /run/resolv.conf /etc/resolv.conf
ip link add void arp off type veth peer name void2 && ip addr add 192.0.2.1/24 dev void
ip link set void up && ip link set void2 up`;

describe("a cluster behind forwarded ports", { skip: hostsSkipped }, () => {
  const stack = new AsyncDisposableStack();
  let lab: SshHosts;
  const run = (...args: string[]) => waitForOutput(startStormLab(lab, ...args), timeouts.largeCluster);
  const waitForMatch = (pattern: RegExp, ...args: string[]) =>
    eventually(async () => pattern.test(await run(...args)) || undefined, timeouts.cluster, `${pattern}`);

  before(async () => {
    lab = stack.use(await startSshHosts(3, { setUp }));
    for (const { name, address, hostKey } of lab.hosts) {
      const nat = createServer((socket) => pipeline(socket, connect(22, address), socket, () => {}));
      // Disposal would wait for the forwarder's connection, which ends only with the hosts.
      stack.defer(() => void nat.close());
      await once(nat.listen(0, "127.0.0.1"), "listening");
      const { port } = nat.address() as AddressInfo;
      await appendFile(join(lab.localHome, ".ssh", "config"), `Host ${name}\nHostName 127.0.0.1\nPort ${port}\n`);
      await appendFile(join(lab.localHome, ".ssh", "known_hosts"), `[127.0.0.1]:${port} ${hostKey}\n`);
    }
    await writeClusterFile(lab, "", ["node1", "node2", "node3"]);
    await preinstallProgram(lab);
    await run("up", "--yes");
  });
  after(() => stack.disposeAsync());

  it("responds to status, submit, drpc call, results, logs and doctor", async () => {
    assert.equal(countUp(await readStatus(run, "--exit-code"), "zookeeper"), "3/3");
    const readme = await readFile(join(repositoryRoot, "README.md"), "utf8");
    const [, code = "", call = ""] = /```js\n(.*?)```.*?\$ storm-lab (drpc call .*?)\n/s.exec(readme) ?? [];
    await writeFile(join(lab.localHome, "words.mjs"), code);
    await run("submit", "words.mjs");
    await waitForMatch(/[1-9]/, ...call.split(" "));
    await run("submit", ...smallWordCount);
    await waitForCounts(run, "word-count");
    assert.match(await run("logs", "nimbus"), /word-count/);
    assert.match(await run("doctor"), textPattern(doctorMessages.well));
    for (const name of ["words", "word-count"]) await run("kill", name, "-w", "0");
  });

  it("is seen by the dashboard, a browser and a lab", async () => {
    await using dashboard = startStormLab(lab, "dashboard");
    await dashboard.waitForLine(/^✓ nimbus\W+node1\S* .*leader/, timeouts.cluster);
    await using open = startStormLab(lab, "open");
    await open.waitForLine(/^http:\/\/127/, timeouts.command);
    const summary = await fetch(`${open.stdout.trim()}api/v1/cluster/summary`);
    assert.match(await summary.text(), /"supervisors":2/);
    await run("lab", "start", "five-minutes");
    assert.match(await run("lab", "check"), /✓/);
  });

  it("works if each login waits 16 s for a name server", async () => {
    for (const { disk } of lab.hosts)
      await writeFile(join(disk, "run", "resolv.conf"), "nameserver 192.0.2.53\noptions timeout:8 attempts:2\n");
    const [status] = await Promise.all([readStatus(run, "--exit-code"), run("up", "--dry-run"), run("list")]);
    assert.equal(countUp(status, "supervisor"), "2/2");
  });
});
