/** Tests hosts whose own name resolves to 127.0.1.1, as on Debian 12 and Ubuntu, which other machines cannot reach. */

import assert from "node:assert/strict";
import { copyFile, mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { readSteps } from "../e2e/cluster-reports.ts";
import { problemPattern } from "../e2e/output-patterns.ts";
import { eventually, type RunningProcess, testLanguage, timeouts, waitForOutput } from "../kit/index.ts";
import { type NamedHosts, preinstallProgram, program, startNamedHosts, startStormLab } from "./control-machine.ts";
import { startAtHome } from "./home-override.ts";
import { hostsSkipped } from "./hosts-skipped.ts";

const zooConfig = `tickTime=2000
initLimit=10
syncLimit=5
dataDir=data
clientPort=2181
server.1=node1:2888:3888
server.2=node2:2888:3888
server.3=node3:2888:3888
`;

describe("hosts that map their own names to 127.0.1.1", { skip: hostsSkipped }, () => {
  let lab: NamedHosts;
  before(async () => {
    lab = await startNamedHosts({}, "pace: classroom\n");
    await preinstallProgram(lab);
    await copyFile(program, join(lab.shared, "storm-lab"));
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const run = (...args: string[]) => waitForOutput(startStormLab(lab, ...args), timeouts.largeCluster);
  /** Runs storm-lab on a host. `-tt` allocates a terminal, so that the command exits when `ssh` does. */
  const startOn = (host: string, args: string): RunningProcess =>
    startAtHome(lab.localHome, [
      "ssh",
      "-tt",
      `root@${host}`,
      `NO_COLOR=1 STORM_LAB_LANG=${testLanguage} exec ${lab.shared}/storm-lab ${args}`,
    ]);

  async function mapOwnNames(target: "loopback" | "network"): Promise<void> {
    for (const { name, address, disk } of lab.hosts) {
      const file = join(disk, "..", "etc", "hosts");
      const line = `${target === "loopback" ? "127.0.1.1" : address} ${name}`;
      await writeFile(file, (await readFile(file, "utf8")).replace(new RegExp(`^\\S+ ${name}$`, "m"), line));
    }
  }

  /** Resolves when all three servers run and have logged `line`. */
  async function startServers(config: string, line: RegExp): Promise<AsyncDisposableStack> {
    await using stack = new AsyncDisposableStack();
    for (const [index, { name, disk }] of lab.hosts.entries()) {
      await mkdir(join(disk, "root", "data"), { recursive: true });
      await writeFile(join(disk, "root", "data", "myid"), `${index + 1}\n`);
      await writeFile(join(disk, "root", "zoo.cfg"), config);
      stack.defer(() => waitUntilStopped(name));
    }
    const servers = lab.hosts.map(({ name }) => stack.use(startOn(name, "zookeeper --config zoo.cfg")));
    await Promise.all(servers.map((server) => server.waitForLine(line, timeouts.cluster)));
    return stack.move();
  }

  async function waitUntilStopped(host: string): Promise<void> {
    const listPorts = () =>
      waitForOutput(startAtHome(lab.localHome, ["ssh", `root@${host}`, "ss -Hltn"]), timeouts.command);
    await eventually(
      async () => !/:(2181|3888|8080) /.test(await listPorts()) || undefined,
      timeouts.command,
      "free ports",
    );
  }

  it("are found by the doctor in a zoo.cfg, and its advice lets the servers elect a leader", async () => {
    await mapOwnNames("loopback");
    {
      await using _servers = await startServers(zooConfig, /Cannot open channel/);
      await using doctor = startOn("node1", "doctor zoo.cfg");
      await doctor.assertExit(3, timeouts.command);
      assert.match(doctor.stdout, problemPattern("SL-DOCTOR-ZK-LOOPBACK", { host: "node1", address: "127.0.1.1" }));
      assert.doesNotMatch(doctor.stdout, /SL-DOCTOR-(SILENT|STOPPED|ZK-MAJORITY)|zkServer\.sh start/);
    }
    await using _servers = await startServers(`${zooConfig}quorumListenOnAllIPs=true\n`, /LEADING|FOLLOWING/);
    await using doctor = startOn("node1", "doctor zoo.cfg");
    await doctor.assertExit(0, timeouts.command);
  });

  async function assertUpNamesHost(): Promise<void> {
    await using up = startStormLab(lab, "up", "--yes");
    await up.assertExit(3, timeouts.largeCluster);
    assert.match(up.stderr, new RegExp(`SL-DOCTOR-HOSTS-FILE .*node1 .*127\\.0\\.1\\.1\\W.*${lab.hosts[0]?.address}`));
  }

  it("are reported by the first up", async () => {
    await mapOwnNames("loopback");
    await assertUpNamesHost();
  });

  it("are reported by a later up, and the next up heals the cluster once the names are right", async () => {
    await mapOwnNames("network");
    await run("up", "--yes");
    await run("stop");
    await mapOwnNames("loopback");
    await assertUpNamesHost();
    // Unlike `up`, this starts the daemons on the loopback address.
    await run("start");
    await mapOwnNames("network");
    assert.match(await readSteps(run, "up", "--yes"), /^node1 stop ui1 address$/m);
    assert.equal(await readSteps(run, "up"), "");
  });
});
