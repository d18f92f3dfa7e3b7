/** Checks that unsuitable machines are found before anything is sent to them. */

import assert from "node:assert/strict";
import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, beforeEach, describe, it } from "node:test";
import { type Host, openSshHost } from "../../provision/index.ts";
import { doctorMessages } from "../../src/cli/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { readSteps } from "../e2e/cluster-reports.ts";
import { problemPattern } from "../e2e/output-patterns.ts";
import { inOrder, textPattern, timeouts } from "../kit/index.ts";
import { hostsHome, startKnownHosts, startStormLab, writeClusterFile } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import type { SshHosts } from "./ssh-hosts.ts";

describe("the preflight checks of hosts", { skip: hostsSkipped }, () => {
  const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
  let lab: SshHosts;
  before(async () => {
    lab = await startKnownHosts();
  });
  after(() => lab?.[Symbol.asyncDispose]());
  beforeEach(() => writeClusterFile(lab));

  const stormLab = async (code: number, ...args: string[]) => {
    await using command = startStormLab(lab, ...args);
    await command.assertExit(code, timeouts.command);
    return command.stdout + command.stderr;
  };
  const runAsRoot = async <T>(number: number, work: (host: Host) => Promise<T>): Promise<T> => {
    const { address } = must(lab.hosts[number - 1], `node${number}`);
    const localUser = { name: "root", home: lab.localHome };
    await using host = await openSshHost({ runtime, name: `node${number}`, address, home: "/tmp/root", localUser });
    return await work(host);
  };

  it("list each host with its resources, and pass for suitable hosts", async () => {
    const text = await stormLab(0, "doctor", "cluster.yaml");
    for (const { name, address } of lab.hosts)
      assert.match(
        text,
        new RegExp(`^${name} +${address} +[\\d.]+ GB +[\\d.]+ GB +[+-]0\\.\\d \\S +\\S.*, glibc 2\\.\\d+, \\w+$`, "m"),
      );
    assert.match(text, textPattern(doctorMessages.well));
  });

  it("stop up before it installs anything when a host is unsuitable, and report each host's problem", async () => {
    const listener = new AbortController();
    await runAsRoot(2, async (host) => {
      const began = Promise.withResolvers<void>();
      // Occupy one of ZooKeeper's ports, as another server would.
      const script = "exec /usr/sbin/sshd -D -e -f /run/sshd_config -p 2181 2>&1";
      const holding = host.run(["sh", "-c", script], { signal: listener.signal, onLine: () => began.resolve() });
      holding.catch(() => {});
      await Promise.race([began.promise, holding]);
      await runAsRoot(3, (other) =>
        other
          .run(["mkdir", "-p", hostsHome])
          .then(() => other.run(["mount", "-t", "tmpfs", "-o", "noexec", "none", hostsHome])),
      );
      const all = await stormLab(3, "doctor", "cluster.yaml");
      assert.match(all, inOrder(/SL-DOCTOR-PORT node2\W/, problemPattern("SL-DOCTOR-PORT", { port: 2181 })));
      assert.match(all, /SL-DOCTOR-HOST-HOME node3\W.*\WPermission denied\W/);
      const error = await stormLab(3, "up", "--yes");
      assert.match(error, /^✗ SL-DOCTOR-PORT node2\W.* 1 [^\n]*storm-lab doctor cluster\.yaml\n$/s);
      assert.deepEqual(await readdir(join(must(lab.hosts[0], "node1").disk, hostsHome)), [], "nothing was put there");
      listener.abort();
      await holding.catch(() => {});
    });
    await runAsRoot(3, (host) => host.run(["umount", hostsHome]));
  });

  it("plan a missing Java, and require the configured Apache Storm folder for the apache-storm engine", async () => {
    await writeClusterFile(lab, "engine: apache-storm\n");
    await runAsRoot(3, (host) => host.run(["mount", "-t", "tmpfs", "none", "/usr/lib/jvm"]));
    assert.deepEqual(
      (await readSteps((...args) => stormLab(0, ...args), "up", "--dry-run")).match(/\w+(?= packages OpenJDK)/g),
      ["node3"],
    );
    await runAsRoot(3, (host) => host.run(["umount", "/usr/lib/jvm"]));
    await writeClusterFile(lab, "engine: apache-storm\napache: { storm: /opt/storm }\n");
    assert.match(await stormLab(3, "up"), /SL-APACHE-HOME (?=.*\/opt\/storm).*node1\W+node2\W+node3/);
  });

  it("require that the hosts resolve each other by the names in cluster.yaml", async () => {
    const names = lab.hosts.map(({ address }, index) => ({ alias: `storm${index + 1}`, address }));
    const config = names.map(({ alias, address }) => `Host ${alias}\nHostName ${address}\n`).join("");
    await writeFile(join(lab.localHome, ".ssh", "config"), config);
    await writeClusterFile(
      lab,
      "",
      names.map(({ alias }) => alias),
    );
    const text = await stormLab(3, "doctor", "cluster.yaml");
    assert.match(
      text,
      problemPattern("SL-DOCTOR-HOSTS-FILE", { files: /\D*storm1\W+storm2\D+storm3\D*?/, details: /\D*storm1 \D+/ }),
    );
  });
});
