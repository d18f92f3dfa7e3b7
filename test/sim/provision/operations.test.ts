/** Tests the commands for a running local cluster: its daemons, its cluster.yaml, its status and its logs. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { applyFix, examineAll } from "../../../provision/doctor/index.ts";
import {
  addNetworkFault,
  type ClusterRequest,
  chooseProcessesOrComponent,
  createSite,
  fetchClusterStatus,
  findBusyPort,
  healNetwork,
  healProcesses,
  listClusterNames,
  readLogs,
  readNetworkFaults,
  requireCreatable,
  requireOnlyCluster,
  saveCluster,
  up,
  upgrade,
  withClusterLock,
} from "../../../provision/index.ts";
import type { LogQuery } from "../../../provision/processes/read-local-logs.ts";
import { readTextIfExists } from "../../../src/runtime/index.ts";
import { quietMachine } from "../../kit/doctor-machine.ts";
import { createSpout } from "../../kit/health-facts.ts";
import { isWindows, posixOnly } from "../../kit/systems.ts";
// Preload this lazily imported module, because virtual time does not wait for imports.
import "../../../src/storm/cluster-state/index.ts";
import { loadZooKeeperServer } from "../../../src/zookeeper/index.ts";
import { machine as goodMachine } from "../../unit/provision/doctor/good-facts.ts";
import { SimulatedMachine } from "./simulated-machine.ts";

const file = "/course/cluster.yaml";
const text = "name: c\nzookeeper: {servers: 1}\nsupervisors: {count: 2}\ndrpc: {count: 0}\nui: {count: 0}\n";

async function setUp() {
  const machine = new SimulatedMachine();
  const { context, callbacks } = machine;
  const finish = machine.finish.bind(machine);
  await machine.write(file, text);
  const { layout } = await finish(up(context, { name: null, file }, {}, callbacks));
  const site = createSite(context, layout);
  const list = () => finish(site.list());
  return {
    machine,
    context,
    callbacks,
    finish,
    layout,
    site,
    list,
    listStates: async () => (await list()).map(({ state, hasDied }) => (hasDied ? "died" : state)).join(" "),
    choose: async (selector: string) =>
      finish(chooseProcessesOrComponent(context.runtime, layout, await list(), selector)),
  };
}

/** The topology has one worker, on port 6700 of node2. */
async function setUpTopology() {
  const cluster = await setUp();
  const { machine, context, layout } = cluster;
  const { address: host = "", folder } = layout.nodes[1] ?? {};
  const { pid } = machine.world.start({ host: "laptop" });
  const files = { port: "6700", topology: "wc-1-1", [`pids/${pid}`]: `${context.runtime.processes.getIdentity(pid)}` };
  for (const [name, content] of Object.entries(files))
    await machine.write(`${folder}/storm-local/workers/a/${name}`, content);
  const executor = {
    ...createSpout(),
    component_id: "words",
    host,
    port: 6700,
    uptime_secs: 100,
  };
  const info = {
    id: "wc-1-1",
    name: "wc",
    status: "ACTIVE",
    uptime_secs: 100,
    now_secs: Math.round(context.runtime.clock.nowMs() / 1000),
    executors: [executor],
    errors: new Map(),
  };
  machine.topologies = [info];
  machine.supervisorUptimeSecs = info.uptime_secs + 1;
  return { ...cluster, info, executor };
}

describe("the daemons of a cluster", () => {
  it("are stopped, paused and killed by name, and are healed", async () => {
    const { context, layout, site, finish, choose, list, listStates } = await setUp();
    assert.deepEqual(await finish(site.stop(await choose("nimbus"))), ["nimbus1"]);
    await finish(site.signal(await choose("supervisor1"), "SIGSTOP"));
    await finish(site.signal(await choose("node3"), "SIGKILL"));
    assert.equal(await listStates(), "running stopped paused died");
    assert.deepEqual(await finish(healProcesses(context, layout, await list())), [
      "supervisor1",
      "nimbus1",
      "supervisor2",
    ]);
    assert.equal(await listStates(), "running running running running");
  });

  it("are started and resumed one by one by the doctor's fixes", async () => {
    const { context, site, finish, choose, listStates } = await setUp();
    await finish(site.stop(await choose("supervisors")));
    await finish(site.signal(await choose("node1"), "SIGSTOP"));
    await finish(applyFix(context, { kind: "start", cluster: "c", process: "supervisor2" }));
    await finish(applyFix(context, { kind: "resume", cluster: "c", process: "nimbus1" }));
    assert.equal(await listStates(), "paused running stopped running");
  });

  it("get one SIGTERM even while paused, and SIGKILL after ten seconds", async () => {
    const {
      machine: { world },
      site,
      finish,
      choose,
    } = await setUp();
    let signals = 0;
    world.processes.find(({ name }) => name === "nimbus")?.runtime.processes.onSignal("SIGTERM", () => signals++);
    await finish(site.signal(await choose("nimbus"), "SIGSTOP"));
    const startMs = world.nowMs;
    await finish(site.stop(await choose("nimbus")));
    assert.deepEqual([signals, Math.round((world.nowMs - startMs) / 1000)], [1, 10]);
  });

  it("do not start on a port that is taken", async () => {
    const { context, callbacks, layout, site, finish, choose, list } = await setUp();
    assert.equal(await finish(findBusyPort(context, layout.spec)), null);
    assert.deepEqual((await finish(findBusyPort(context, { ...layout.spec, name: "other" })))?.holder, {
      cluster: "c",
      daemon: "zookeeper1",
    });
    await finish(site.stop(await choose("nimbus")));
    await finish(context.runtime.net.listen({ port: layout.ports.nimbus }, (socket) => socket.destroy()));
    await assert.rejects(finish(site.start(await list())), { code: "SL-PORT-BUSY" });
    await assert.rejects(finish(up(context, { name: "c", file: null }, {}, callbacks)), { code: "SL-PORT-BUSY" });
  });

  it("belong to the computer that has started them, until it stops them", async () => {
    const { machine, context, layout, site, finish, list } = await setUp();
    const other = createSite({ ...context, hostName: "pc2" }, layout);
    assert.equal((await finish(other.list())).length, 4, "a laptop may get a new name while they run");
    for (const pid of Object.values(await machine.readPids())) machine.world.kill(pid);
    for (const use of [() => other.list(), () => other.planUp(text), () => other.planDown(false)])
      await assert.rejects(finish<unknown>(use()), { code: "SL-CLUSTER-ELSEWHERE" });
    await finish(site.stop(await list()));
    assert.equal((await finish(other.list())).length, 4);
  });

  it("all restart in an upgrade, which does not apply edits of cluster.yaml", async () => {
    const { machine, context, callbacks, finish } = await setUp();
    const before = Object.values(await machine.readPids());
    const countNew = async () => Object.values(await machine.readPids()).filter((pid) => !before.includes(pid)).length;
    await machine.write(file, text.replace("count: 2", "count: 3"));
    await finish(upgrade(context, "c", {}, callbacks));
    assert.equal(await countNew(), 4);
    await finish(up(context, { name: "c", file: null }, {}, callbacks));
    assert.equal(await countNew(), 5);
  });
});

describe("a cluster", () => {
  it("lets the options of `up` override cluster.yaml, and refuses a different engine", async () => {
    const { machine, context, callbacks, finish } = await setUp();
    const plan = (request: Partial<ClusterRequest>) =>
      finish(up(context, { name: null, file, ...request }, { dryRun: true }, callbacks));
    const { spec } = (
      await plan({
        name: "d",
        ports: 20_000,
        zooKeeperServers: 3,
        scheduler: "default",
        prometheus: { isInstalled: false },
      })
    ).layout;
    assert.deepEqual([spec.name, spec.ports, spec.zookeeper.servers, spec.prometheus], ["d", 20_000, 3, "file"]);
    assert.equal(spec.storm["storm.scheduler"], "org.apache.storm.scheduler.DefaultScheduler");
    for (const name of [null, "c"]) assert.deepEqual((await plan({ name, file: null })).plan.actions, []);
    await machine.write(file, `${text}engine: apache-storm\n`);
    // Windows refuses Apache's daemons before the engines are compared.
    await assert.rejects(plan({}), { code: isWindows ? "SL-CLUSTER-SYSTEM" : "SL-CLUSTER-MOVED" });
  });

  it("starts Apache's daemons only with a consent, which `--yes` does not give", {
    skip: posixOnly("Apache Storm's daemons"),
  }, async () => {
    const machine = new SimulatedMachine();
    const mine = "# mine\nname: c\nzookeeper: apache\n";
    await machine.write("/c.yaml", mine);
    const { context, callbacks } = machine;
    const start = (onPlan = callbacks.onPlan) =>
      machine.finish(up(context, { name: null, file: "/c.yaml" }, { yes: true }, { ...callbacks, onPlan }));
    const readFile = () => machine.finish(readTextIfExists(context.runtime.fs, "/c.yaml"));
    machine.agrees = false;
    await assert.rejects(start(), /refused/);
    assert.deepEqual([await readFile(), await machine.finish(listClusterNames(context))], [mine, []]);
    // The simulated machine has no Java, so the plan is not carried out.
    const stop = () => assert.fail("planned");
    machine.agrees = true;
    await assert.rejects(start(stop), /planned/);
    assert.equal(await readFile(), `${mine}exposeApache: true\n`);
    machine.agrees = false;
    await assert.rejects(start(stop), /planned/);
  });

  it("is written but not started by init, and must be named when there are several clusters", async () => {
    const machine = new SimulatedMachine();
    const { context } = machine;
    await assert.rejects(machine.finish(requireOnlyCluster(context)), { code: "SL-CLUSTER-NONE" });
    await assert.rejects(machine.finish(requireCreatable(context, file)), { code: "SL-INIT-FOLDER" });
    await machine.finish(saveCluster(context, { name: "c", text, path: "/c.yaml" }, false));
    assert.deepEqual([await machine.finish(requireOnlyCluster(context)), await machine.readPids()], ["c", {}]);
    await assert.rejects(machine.finish(requireCreatable(context, "/c.yaml")), { code: "SL-CLUSTER-FILE-EXISTS" });
    await machine.finish(saveCluster(context, { name: "d", text: "name: d", path: null }, false));
    await assert.rejects(machine.finish(requireOnlyCluster(context)), { code: "SL-CLUSTER-WHICH" });
  });

  it("stays locked for as long as the locking command runs", async () => {
    const machine = new SimulatedMachine();
    const { runtime, pid } = machine.world.start({ host: "laptop" });
    void withClusterLock({ ...machine.context, runtime }, "c", () => new Promise(() => {}));
    await machine.world.run({ forMs: 100 });
    const change = () => machine.finish(withClusterLock(machine.context, "c", async () => "changed"));
    await assert.rejects(change(), { code: "SL-CLUSTER-BUSY" });
    machine.world.kill(pid);
    assert.equal(await change(), "changed");
  });

  it("is locked by another computer with the same home folder until that stops renewing the lock", async () => {
    const machine = new SimulatedMachine();
    const { runtime, pid } = machine.world.start({ host: "laptop" });
    // The other computer's process cannot be looked up here.
    const processes = { ...runtime.processes, pid, getIdentity: () => "elsewhere" };
    const other = { ...machine.context, runtime: { ...runtime, processes }, hostName: "pc2" };
    void withClusterLock(other, "c", () => new Promise(() => {}));
    await machine.world.run({ forMs: 300_000 });
    const change = () => machine.finish(withClusterLock(machine.context, "c", async () => "changed"));
    await assert.rejects(change(), { code: "SL-CLUSTER-BUSY", message: /pc2/ });
    machine.world.kill(pid);
    await machine.world.run({ forMs: 60_000 });
    assert.equal(await change(), "changed");
  });

  it("numbers its network faults, and heals one by its number", async () => {
    const { context, layout, finish } = await setUp();
    const cut = (node: string) =>
      finish(addNetworkFault(context, layout, { kind: "partition", a: [node], b: [], delayMs: 0 }));
    await assert.rejects(cut("node9"), { code: "SL-CLUSTER-TARGET" });
    for (const node of ["node1", "node2"]) assert.equal((await cut(node)).isForAll, false);
    await finish(healNetwork(context, layout, 1));
    assert.deepEqual(
      (await finish(readNetworkFaults(context, layout))).map(({ id, b }) => [id, b]),
      [[2, ["node1", "node3"]]],
    );
  });

  it("finds a worker by its slot or by a component that only one topology has", async () => {
    const { machine, info, choose } = await setUpTopology();
    for (const selector of ["node2:6700", "workers", "words", "wc/words"])
      assert.deepEqual(
        (await choose(selector)).map(({ id }) => id),
        ["worker node2:6700"],
        selector,
      );
    await assert.rejects(choose("split"), { code: "SL-CLUSTER-TARGET" });
    machine.topologies = [info, { ...info, id: "other-2-1", name: "other" }];
    await assert.rejects(choose("words"), /several topologies have a component named "words"/);
  });
});

describe("status", () => {
  it("describes each role, and what is missing", async () => {
    const { context, layout, site, finish, choose } = await setUp();
    const read = async () =>
      (await finish(fetchClusterStatus(context, layout))).parts.map(
        ({ severity, text }) => `${severity ?? "ok"} ${text.en}`,
      );
    assert.deepEqual(await read(), [
      "ok ZooKeeper: 1 of 1 up, leader: server 1",
      "ok nimbus: 127.0.0.1:6627 is the leader",
      "ok supervisors: 2 of 2, 0 of 8 slots used",
      "ok processes: 4 running",
    ]);
    await finish(site.stop(await choose("supervisor2")));
    assert.deepEqual((await read()).slice(2), ["error supervisors: 1 of 2, 0 of 4 slots used"]);
  });

  it("probes a running daemon three times before reporting it as unresponsive, and a paused daemon once", async () => {
    const { machine, context, layout, site, finish, choose } = await setUp();
    const read = async (missed: number) => {
      Object.assign(machine.missedRequests, { zookeeper: missed, nimbus: missed });
      return (await finish(fetchClusterStatus(context, layout))).parts.slice(0, 2).map(({ severity }) => severity);
    };
    assert.deepEqual(await read(2), [null, null]);
    assert.deepEqual(await read(3), ["unknown", "unknown"]);
    await finish(site.signal(await choose("zookeeper1"), "SIGSTOP"));
    const startMs = context.runtime.clock.monotonicMs();
    assert.deepEqual(await read(0), ["error", null]);
    assert.equal(Math.round((context.runtime.clock.monotonicMs() - startMs) / 1000), 2);
  });

  it("reports a dead worker before nimbus has noticed it", async () => {
    const { machine, context, layout, finish, info, executor } = await setUpTopology();
    assert.equal((await finish(fetchClusterStatus(context, layout))).isHealthy, true);
    machine.topologies = [{ ...info, executors: [{ ...executor, port: 6701 }] }];
    const { isHealthy, problems } = await finish(fetchClusterStatus(context, layout));
    assert.match(problems.map(({ what }) => what.en).join(), /"wc" has no running worker on node2:6701$/);
    assert.equal(isHealthy, false);
  });
});

describe("logs", () => {
  const formatLine = (second: number, level = "INFO") => `2026-01-01 00:00:0${second}.000 [${level}] line ${second}\n`;

  /** Reads the logs, and returns the numbers that identify the test's lines, as one string. */
  async function read({ machine, context, layout }: Awaited<ReturnType<typeof setUp>>, query: Partial<LogQuery>) {
    let numbers = "";
    await readLogs(
      context,
      layout,
      { count: 10, follow: false, signal: machine.controller.signal, ...query },
      ({ entry }) => {
        numbers += entry.text.at(-1);
      },
    );
    return numbers;
  }

  it("are merged by time, and are selected by source, level, pattern and count", async () => {
    const cluster = await setUp();
    const [zooKeeper = "", nimbus = ""] = cluster.layout.daemons.map(({ outputFile }) => outputFile);
    await cluster.machine.write(zooKeeper, formatLine(1) + formatLine(3, "ERROR"));
    await cluster.machine.write(nimbus, formatLine(2, "WARN") + formatLine(4));
    for (const [query, expected] of [
      [{}, "1234"],
      [{ count: 3 }, "234"],
      [{ source: "nimbus" }, "24"],
      [{ level: "warn" }, "23"],
      [{ grep: "line [14]" }, "14"],
    ] as const)
      assert.equal(await cluster.finish(read(cluster, query)), expected);
    await assert.rejects(cluster.finish(read(cluster, { source: "wc" })), { code: "SL-CLUSTER-TARGET" });
  });

  it("wait for a new topology's first worker, and follow further ones until the cluster is removed", async () => {
    const cluster = await setUpTopology();
    const { machine, layout, info, finish } = cluster;
    machine.topologies = [{ ...info, uptime_secs: 1 }];
    const reading = read(cluster, { source: "wc", follow: true });
    await machine.world.run({ forMs: 1000 });
    for (const number of [1, 2]) {
      await machine.write(
        `${layout.folder}/node2/logs/workers-artifacts/wc-1-1/670${number}/worker.log`,
        formatLine(number),
      );
      await machine.world.run({ forMs: 2000 });
    }
    await finish(machine.context.runtime.fs.remove(layout.folder));
    assert.equal(await finish(reading), "12");
  });
});

describe("the doctor", () => {
  it("finds stopped daemons, ports in use, broken files, and leftovers of removed daemons and clusters", async () => {
    await loadZooKeeperServer();
    const { machine, context, layout, site, finish, choose } = await setUp();
    const commands = ["storm-lab nimbus /labs/clusters/c/node1"];
    const system = {
      ...quietMachine,
      resolveAddress: async (name: string) => name,
      hasAddress: () => true,
      readFreeBytes: async () => null,
      readSystemFacts: async () => goodMachine,
      isAdminServer: async () => false,
      listProcesses: () => commands.map((command, pid) => ({ pid, command })),
    };
    const examine = async (name = "c") => (await finish(examineAll(context, system, name, false))).findings;
    await assert.rejects(examine("other"), { code: "SL-CLUSTER-NONE" });
    await finish(site.signal(await choose("zookeeper"), "SIGKILL"));
    await finish(context.runtime.net.listen({ port: 2181 }, (socket) => socket.destroy()));
    await machine.write(`${layout.folder}/run/supervisor9.pid`, "999\n");
    await machine.write("/labs/clusters/broken/cluster.yaml", "supervisors: many");
    commands.push("storm-lab nimbus /labs/clusters/removed/node1", "less /labs/clusters/removed/cluster.yaml");
    const findings = await examine();
    assert.deepEqual(findings.map(({ code }) => code.replace("SL-DOCTOR-", "")).sort(), [
      "CLUSTER-FILE",
      "PID-FILE",
      "PORT",
      "PROCESS-LEFT",
      "STOPPED",
      "ZK-MAJORITY",
    ]);
    for (const { safe } of findings) if (safe?.kind === "remove-pid-file") await finish(applyFix(context, safe));
    assert.equal(await machine.read(`${layout.folder}/run/supervisor9.pid`), null);
  });
});
