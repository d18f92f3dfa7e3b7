/** Apache's daemons ignore the allow list. Where storm-lab has root, the hosts' firewalls apply it. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { must } from "../../../src/platform/base/index.ts";
import { runtime } from "../../e2e/zookeeper-process.ts";
import { startKnownHosts, startStormLab } from "../../hosts/control-machine.ts";
import type { SshHosts } from "../../hosts/ssh-hosts.ts";
import { timeouts, waitForOutput } from "../../kit/index.ts";
import { quickHosts, quickJava } from "../engines/engine.ts";
import { interopSkipped } from "../interop.ts";

describe("Apache's daemons on hosts with a login as root", { skip: interopSkipped }, () => {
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

  before(async () => {
    lab = await startKnownHosts(quickHosts, 2);
    address = must(lab.hosts[0], "node1").address;
    const hosts = lab.hosts.map((host) => `{ host: ${host.address}, user: root }`);
    const apache = "engine: apache-storm\nzookeeper: { servers: 1, engine: apache }\npace: storm";
    await writeFile(
      join(lab.localHome, "cluster.yaml"),
      `name: two\ntarget: ssh\nhome: /opt/lab\nhosts: [${hosts}]\n${apache}\n${quickJava}`,
    );
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("stay open until the user accepts the firewall rules that up offers, and work behind them", async () => {
    const text = await run("up", "--yes");
    assert.match(
      text,
      /^Apache's programs ignore the allow list: anybody who can connect to port 2181, .*6627-6628, 6700-6703 can/m,
    );
    assert.deepEqual(await listOpen(), [true, true, true]);
    assert.match(await readAllowWarnings(), /Apache's programs ignore the allow list/);
    const [, command = ""] = /storm-lab (allow --firewall --cluster two) /.exec(text) ?? [];
    await run(...command.split(" "), "--yes");
    assert.deepEqual(await listOpen(), [false, false, false]);
    assert.equal(await readAllowWarnings(), "");
    await run("restart", "supervisor1");
    assert.match(await run("up", "--yes"), /The firewall lines in \/opt\/lab\/clusters\/two\/firewall.sh are in force/);
  });

  it("follow the allow list", async () => {
    await run("allow", lab.ownAddress, "--service", "nimbus");
    assert.deepEqual(await listOpen(), [true, false, false]);
  });

  it("leave no rule after down", async () => {
    const listRules = () =>
      waitForOutput(must(lab.hosts[0], "node1").startInside("iptables", ["-S"]), timeouts.command);
    assert.match(await listRules(), /storm-lab/);
    await run("down", "--yes");
    assert.doesNotMatch(await listRules(), /storm-lab/);
  });
});
