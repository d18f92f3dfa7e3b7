/** Tests a cluster with one host per node, configured from a separate control machine. */

import assert from "node:assert/strict";
import { chmod, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, it } from "node:test";
import { setImmediate } from "node:timers/promises";
import { examineParts } from "../../provision/doctor/index.ts";
import {
  adoptFromFile,
  createSite,
  HostPool,
  loadCluster,
  loadSiteForRemoval,
  type ProvisionContext,
  parseClusterFile,
  prepareUp,
  readDeployedEngine,
} from "../../provision/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { quietMachine } from "../kit/doctor-machine.ts";
import { createTemporaryDirectory, repositoryRoot, startStormLab, timeouts, withDeadline } from "../kit/index.ts";
import { LocalHost } from "../kit/local-hosts.ts";

/** Makes three hosts, and the machine that manages them. */
async function createThreeHosts() {
  const directory = await createTemporaryDirectory();
  const program = directory.join("storm-lab");
  const launcher = join(repositoryRoot, "bin", "storm-lab.mjs");
  await writeFile(program, `#!/bin/sh\nexec '${process.execPath}' '${launcher}' "$@"\n`);
  await chmod(program, 0o755);
  const hosts = [1, 2, 3].map((number) => new LocalHost(number, directory.path));
  const runtime = createRealRuntime({ name: "steering", level: "error", self: { command: ["storm-lab"] } });
  const access = { runtime, environment: {}, localUser: { name: "me", home: directory.path } };
  const nobody = { askSecret: async () => null, acceptHostKey: async () => false };
  const context: ProvisionContext = {
    runtime,
    home: directory.join("steering"),
    program: ["storm-lab"],
    executable: program,
    hosts: new HostPool({ ...access, ...nobody }, (_spec, number) => (hosts[number - 1] as LocalHost).open()),
    hostName: "pc1",
    portHolder: () => Promise.resolve(null),
  };
  const home = hosts[0]?.home ?? "";
  const up = async (
    changes = "",
    { at = home, port = 22, order = hosts, onDone = (_text: string) => {} } = {},
  ): Promise<string[]> => {
    const addresses = order.map(({ address }) => `\n  - { host: ${address}, port: ${port} }`).join("");
    const text = `name: three\ntarget: ssh\nports: 21600\nhosts:${addresses}\nhome: ${at}\n${changes}`;
    const done: string[] = [];
    const prepared = await prepareUp(context, await parseClusterFile(text, "cluster.yaml"), text);
    await createSite(context, prepared.layout).applyUp(prepared, {
      onStep: ({ state, files, text }) => {
        if (["begin", "progress"].includes(state) || files) return;
        done.push(text.en);
        onDone(text.en);
      },
      interrupted: new AbortController().signal,
      retain: false,
    });
    return done;
  };
  const down = async (forget = false) => {
    const site = await loadSiteForRemoval(context, "three");
    await site.applyDown(await site.planDown(false), { onStep: () => {}, forget });
  };
  const listRows = async () => createSite(context, await loadCluster(context, "three")).list();
  return { directory, hosts, context, up, down, rows: listRows };
}

/** Checks that another machine does not adopt the cluster while the file `path` on its hosts has an older format. */
async function assertRefusesOlderFormat(context: ProvisionContext, hosts: readonly LocalHost[], path: string) {
  for (const host of hosts) await host.run(["sh", "-c", 'mv "$1" "$1.new" && echo 1 >"$1"', "sh", path]);
  const other = { ...context, home: `${context.home}-other` };
  const file = `${context.home}/clusters/three/cluster.yaml`;
  await assert.rejects(adoptFromFile(other, null, file), { code: "SL-DATA-FORMAT", message: /^node1:/ });
  for (const host of hosts) await host.run(["mv", `${path}.new`, path]);
}

const why = LocalHost.findSkipReason();

describe("a cluster on three hosts", { skip: why ?? false }, () => {
  it("starts, is repaired by up, runs a topology, and is removed, even from a host that was off", async () => {
    const { directory, hosts, context, up, down, rows } = await createThreeHosts();
    try {
      // Node 1 has another version of storm-lab, which understands no request.
      const node1 = must(hosts[0], "the first host");
      const install = `mkdir -p "$1" && printf '#!/bin/sh\\necho {}\\n' >"$1/storm-lab" && chmod +x "$1/storm-lab"`;
      assert.equal((await node1.run(["sh", "-c", install, "sh", `${node1.home}/bin`])).code, 0);
      const first = await up();
      for (const { name, home } of hosts)
        assert.match(first.join("\n"), new RegExp(`^${name}: .* ${home}/bin/storm-lab$`, "m"));
      assert.deepEqual(
        (await rows()).map(({ id, node, state }) => `${id} ${node} ${state}`),
        [
          "zookeeper1 node1 running",
          "nimbus1 node1 running",
          "drpc1 node1 running",
          "ui1 node1 running",
          "zookeeper2 node2 running",
          "supervisor1 node2 running",
          "zookeeper3 node3 running",
          "supervisor2 node3 running",
        ],
      );
      assert.deepEqual(await up(), [], "nothing is done twice");
      // A different SSH port does not make them different hosts, so nothing is restarted or removed.
      const before = await rows();
      await up("", { port: 2222 });
      assert.deepEqual(await rows(), before);

      const layout = await loadCluster(context, "three");
      await assertRefusesOlderFormat(context, hosts, `${layout.folder}/format`);
      const second = (await rows()).filter(({ id }) => id === "supervisor2");
      await createSite(context, layout).stop(second);
      const machine = {
        ...quietMachine,
        resolveAddress: () => Promise.resolve("127.0.0.1"),
        hasAddress: () => false,
        readFreeBytes: () => Promise.resolve(null),
      };
      const { findings, files } = await examineParts(context, machine, layout, true);
      assert.deepEqual(
        findings.map(({ values, code }) => `${values.node}: ${code}`),
        ["node3: SL-DOCTOR-STOPPED"],
      );
      const names = files.map(({ name }) => name);
      for (const name of ["node2/logs/supervisor.log", "node3/conf/storm.yaml", "zk-cluster/8001/conf/zoo.cfg"])
        assert.ok(names.includes(`three/${name}`), names.join(" "));
      await hosts[1]?.run(["rm", `${layout.folder}/start-all.sh`]);
      const repaired = await up();
      assert.ok(
        repaired.some((text) => /^node3: .* supervisor2 \(127/.test(text)),
        repaired.join("\n"),
      );
      assert.equal((await hosts[1]?.run(["test", "-x", `${layout.folder}/start-all.sh`]))?.code, 0);

      const topologyPath = join(repositoryRoot, "src", "examples", "word-count", "topology.ts");
      await assertSubmits(topologyPath, layout.clientYaml);

      const [, , last] = hosts;
      assert.ok(last);
      last.isOff = true;
      const lost = (await rows()).filter(({ state }) => state === "lost").map(({ id }) => id);
      assert.deepEqual(lost, ["zookeeper3", "supervisor2"]);
      await assert.rejects(down(), {
        code: "SL-HOST-LEFT",
        message: /\bnode3\b/,
        why: /is off: the test says so$/,
      });
      last.isOff = false;
      await down();
      for (const host of hosts) assert.equal((await host.run(["ls", "-A", host.home])).stdout, "", host.name);
      assert.equal(await context.runtime.fs.stat(`${context.home}/clusters/three`), null);
    } finally {
      for (const host of hosts) host.isOff = false;
      await down().catch(() => {});
      await rm(directory.path, { recursive: true, force: true });
    }
  });

  it("starts no daemon during an upload to a host, and starts the other hosts if the upload fails", async (context) => {
    const { directory, hosts, up, down, rows } = await createThreeHosts();
    const [slow, ...others] = hosts as [LocalHost, ...LocalHost[]];
    // These hosts are on this machine, so a first installation would be a copy, and not an upload.
    await slow.run(["mkdir", "-p", `${slow.home}/bin/storm-lab.d`]);
    const runs = others.map((host) => context.mock.method(host, "run").mock);
    const runsAtInstall = others.map(() => Promise.withResolvers<number | undefined>());
    const onDone = (text: string) => {
      const index = others.findIndex(({ name }) => text.startsWith(`${name}: `) && text.endsWith("/bin/storm-lab"));
      runsAtInstall[index]?.resolve(runs[index]?.callCount());
    };
    context.mock.method(slow, "upload", async () => {
      const installed = Promise.all(runsAtInstall.map(({ promise }) => promise));
      const before = await withDeadline(installed, timeouts.command, "the program on the other hosts");
      await setImmediate();
      assert.deepEqual(
        runs.map((run) => run.callCount()),
        before,
      );
      throw new Error("the upload has failed");
    });
    try {
      await assert.rejects(up("", { onDone }), /the upload has failed/);
      const running = (await rows()).filter(({ state }) => state === "running").map(({ id }) => id);
      assert.deepEqual(running, ["zookeeper2", "supervisor1", "zookeeper3", "supervisor2"]);
    } finally {
      await down(true);
      await directory[Symbol.asyncDispose]();
    }
  });

  it("keeps the installed program and its daemons if the new program does not run", async () => {
    const { directory, context, up, down, rows } = await createThreeHosts();
    const small = "zookeeper: { servers: 1 }\nsupervisors: { count: 0 }\n";
    try {
      await up(small);
      const before = await rows();
      await writeFile(must(context.executable, "the program"), "#!/bin/sh\necho no space >&2\nexit 3\n");
      await assert.rejects(up(small), { code: "SL-HOST-PROGRAM", why: "no space" });
      assert.deepEqual(await rows(), before);
    } finally {
      await down();
      await directory[Symbol.asyncDispose]();
    }
  });

  it("can switch to Apache Storm's engine and back to storm-lab's", async () => {
    const { directory, hosts, context, up, down, rows } = await createThreeHosts();
    const small = "zookeeper: { servers: 1 }\nsupervisors: { count: 1 }\n";
    try {
      await up(small);
      const layout = await loadCluster(context, "three");
      const script = 'cd "$1" && ls -d storm-local conf/log4j2 2>/dev/null';
      const findSupervisorRow = async () =>
        (await hosts[1]?.run(["sh", "-c", script, "sh", `${layout.folder}/node2`]))?.stdout.trim();
      assert.equal(await findSupervisorRow(), "storm-local");
      await createSite(context, layout).stop(await rows());
      await createSite(context, layout).changeEngine("apache-storm");
      assert.equal(await findSupervisorRow(), "conf/log4j2");
      assert.equal(await readDeployedEngine(context, "three"), "apache-storm");
      await assert.rejects(up(small), { code: "SL-CLUSTER-MOVED", hint: /`storm-lab migrate storm-lab[ `]/ });
      await createSite(context, layout).changeEngine("storm-lab");
      await up(small);
      assert.equal(await findSupervisorRow(), "storm-local");
    } finally {
      await down().catch(() => {});
      await rm(directory.path, { recursive: true, force: true });
    }
  });

  it("removes its processes and files from a dropped host, even from one that was off", async () => {
    const { directory, hosts, context, up, down, rows } = await createThreeHosts();
    const [, second, third] = hosts;
    assert.ok(second && third);
    const small = "zookeeper: { servers: 1 }\nsupervisors:\n  count: ";
    try {
      await up(`${small}2\n`);
      third.isOff = true;
      const left = await up(`${small}1\n`);
      assert.match(left[0] ?? "", /^127\.0\.0\.13: .+\/clusters\/three\/ .*`up`/);
      assert.deepEqual(
        (await rows()).map(({ id }) => id),
        ["zookeeper1", "nimbus1", "drpc1", "ui1", "supervisor1"],
      );
      third.isOff = false;
      const repaired = await up(`${small}1\n`);
      assert.match(repaired[0] ?? "", /^127\.0\.0\.13: .* supervisor2 \(\D+\d+\)/);
      assert.equal((await third.run(["ls", "-A", third.home])).stdout, "");
      assert.deepEqual(await up(`${small}1\n`), []);

      await assert.rejects(up(`${small}1\n`, { at: "/elsewhere" }), { code: "SL-CLUSTER-MOVED" });
      await assert.rejects(up(`${small}1\n`, { order: [second, third] }), {
        code: "SL-CLUSTER-MOVED",
        message: /^127\.0\.0\.12 .*node2.*node1/,
      });

      second.isOff = true;
      await down(true);
      assert.equal(await context.runtime.fs.stat(`${context.home}/clusters/three`), null);
      second.isOff = false;
      assert.notEqual((await second.run(["ls", "-A", second.home])).stdout, "");
      // Create the cluster again, so that `down` also removes the files left on the host that was off.
      await up(`${small}1\n`);
    } finally {
      for (const host of hosts) host.isOff = false;
      await down().catch(() => {});
      await rm(directory.path, { recursive: true, force: true });
    }
  });
});

async function assertSubmits(topologyPath: string, clientYaml: string): Promise<void> {
  await using submit = startStormLab(["submit", topologyPath, "--config", clientYaml]);
  await submit.assertExit(0, timeouts.command);
  for (const command of ["list", "status", "kill"])
    assert.ok(submit.stdout.includes(`storm-lab ${command} --config ${clientYaml} `), submit.stdout);
}
