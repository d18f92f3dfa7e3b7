/** Tests `up`, `scale` and `down` on the simulated Runtime, so no process starts. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  type ClusterRequest,
  down,
  ensureUp,
  loadSiteForRemoval,
  recordPreparation,
  scaleCluster,
  type UpOptions,
  up,
} from "../../../provision/index.ts";
import { FsError, readTextIfExists } from "../../../src/runtime/index.ts";
// Preload this lazily imported module, because virtual time does not wait for imports.
import "../../../src/storm/cluster-state/index.ts";
import { SimulatedMachine } from "./simulated-machine.ts";

const file = "/course/cluster.yaml";
const text = "name: c\nzookeeper: {servers: 1}\nsupervisors: {count: 2}\ndrpc: {count: 0}\nui: {count: 0}\n";
const daemons = ["zookeeper1", "nimbus1", "supervisor1", "supervisor2"];
const oneLess = [{ role: "supervisors", count: -1, isRelative: true }] as const;

async function setUp() {
  const machine = new SimulatedMachine();
  const { fs } = machine.context.runtime;
  await machine.finish(fs.makeDirectory("/course"));
  await machine.finish(fs.writeFile(file, Buffer.from(text)));
  const runUp = (options: UpOptions = {}, request: Partial<ClusterRequest> = {}) =>
    machine.finish(up(machine.context, { name: null, file, ...request }, options, machine.callbacks));
  const listClusters = () => machine.finish(fs.list("/labs/clusters"));
  return { machine, runUp, listClusters, readFile: () => machine.finish(readTextIfExists(fs, file)) };
}

describe("up", () => {
  it("starts every daemon of the file, and asks nothing for a new cluster", async () => {
    const { machine, runUp } = await setUp();
    assert.equal((await runUp()).outcome, "up");
    assert.deepEqual(Object.keys(await machine.readPids()), daemons);
    assert.deepEqual(machine.events, ['create cluster "c"', "done"]);
  });

  it("restarts nothing when it runs a second time", async () => {
    const { machine, runUp } = await setUp();
    await runUp();
    const pids = await machine.readPids();
    assert.deepEqual((await runUp()).plan.actions, []);
    assert.equal((await machine.finish(ensureUp(machine.context, "c", machine.callbacks))).outcome, "skipped");
    assert.deepEqual(await machine.readPids(), pids);
  });

  it("returns the plan of a dry run, and writes nothing", async () => {
    const { runUp, listClusters, readFile } = await setUp();
    const { outcome, layout } = await runUp({ dryRun: true }, { supervisors: 3 });
    assert.deepEqual([outcome, layout.spec.supervisors.count], ["planned", 3]);
    assert.deepEqual([await listClusters(), await readFile()], [[], text]);
  });

  it("writes an overriding option into the user's file", async () => {
    const { machine, runUp, readFile } = await setUp();
    await runUp({}, { supervisors: 3 });
    assert.match((await readFile()) ?? "", /supervisors: \{ ?count: 3 ?\}/);
    assert.deepEqual(Object.keys(await machine.readPids()), [...daemons, "supervisor3"]);
  });

  it("changes nothing when the preflight check rejects", async () => {
    const { machine, listClusters } = await setUp();
    const { callbacks, context } = machine;
    const preflight = { ...callbacks.preflight, check: () => Promise.reject(new Error("no Java")) };
    await assert.rejects(machine.finish(up(context, { name: null, file }, {}, { ...callbacks, preflight })), /no Java/);
    assert.deepEqual(await listClusters(), []);
  });

  it("undoes its steps when a daemon exits, unless it is told to retain them", async () => {
    const { machine, runUp, listClusters } = await setUp();
    machine.crashingRoles.add("nimbus");
    await assert.rejects(runUp(), { code: "SL-DAEMON-ENDED" });
    assert.deepEqual([await listClusters(), machine.world.processes.length], [[], 1]);
    assert.equal(machine.events.at(-1), "failed");
    await assert.rejects(runUp({ retain: true }), { code: "SL-DAEMON-ENDED" });
    assert.deepEqual(Object.keys(await machine.readPids()), daemons.toSpliced(1, 1));
  });

  it("notices a daemon that exits after the rest of the cluster is ready", async () => {
    const { machine, runUp } = await setUp();
    await runUp();
    machine.context.runtime.processes.signal((await machine.readPids()).supervisor2 ?? 0, "SIGKILL");
    machine.listsExitedSupervisors = true;
    machine.lateCrashMs.set("supervisor", 5000);
    await assert.rejects(runUp(), { code: "SL-DAEMON-ENDED", message: /^supervisor2 exited/ });
  });

  it("fails if another process has taken the port of a daemon that it has started", async () => {
    const { machine } = await setUp();
    const context = { ...machine.context, portHolder: async () => ({ pid: 1, command: "java" }) };
    const starting = up(context, { name: null, file }, {}, machine.callbacks);
    await assert.rejects(machine.finish(starting), { code: "SL-PORT-BUSY", message: /process 1 \(java\)/ });
  });

  it("leaves nothing behind when its signal aborts", async () => {
    const { machine, runUp, listClusters } = await setUp();
    machine.controller.abort();
    await assert.rejects(runUp(), { code: "SL-UP-INTERRUPTED" });
    assert.deepEqual(await listClusters(), []);
  });
});

describe("scale", () => {
  it("asks before it removes a node, and changes nothing if the answer is no", async () => {
    const { machine, runUp, readFile } = await setUp();
    await runUp();
    const pids = await machine.readPids();
    machine.agrees = false;
    await assert.rejects(machine.finish(scaleCluster(machine.context, "c", oneLess, {}, machine.callbacks)), /refused/);
    assert.equal(machine.events.at(-1), "confirm 2 critical");
    assert.deepEqual([await machine.readPids(), await readFile()], [pids, text]);
  });

  it("removes a supervisor without a prompt if yes is given", async () => {
    const { machine, runUp } = await setUp();
    await runUp();
    machine.agrees = false;
    await machine.finish(scaleCluster(machine.context, "c", oneLess, { yes: true }, machine.callbacks));
    assert.deepEqual(Object.keys(await machine.readPids()), daemons.slice(0, -1));
  });
});

describe("down", () => {
  it("does not mistake a cluster with unreadable files for a local cluster", async ({ mock }) => {
    const { machine, runUp } = await setUp();
    await runUp();
    mock.method(machine.context.runtime.fs, "readFile", (path: string) => Promise.reject(new FsError("EIO", path, "")));
    await assert.rejects(machine.finish(loadSiteForRemoval(machine.context, "c")), { code: "EIO" });
  });

  it("removes the folder and the processes only after the user has agreed", async () => {
    const { machine, runUp, listClusters } = await setUp();
    await runUp();
    const runDown = () => machine.finish(down(machine.context, "c", {}, machine.callbacks));
    machine.agrees = false;
    await assert.rejects(runDown(), /refused/);
    assert.deepEqual(Object.keys(await machine.readPids()), daemons);
    machine.agrees = true;
    await runDown();
    assert.deepEqual([await listClusters(), machine.world.processes.length], [[], 1]);
  });

  it("reports within seconds that it could not check when ZooKeeper is unresponsive, and skips a stopped cluster", async () => {
    const { machine, runUp } = await setUp();
    await runUp();
    const { clock } = machine.context.runtime;
    const timeDryRun = async () => {
      const startedMs = clock.monotonicMs();
      const { losses } = await machine.finish(down(machine.context, "c", { dryRun: true }, machine.callbacks));
      assert.equal(losses, null);
      return clock.monotonicMs() - startedMs;
    };
    assert.ok((await timeDryRun()) < 4000);
    await machine.finish(down(machine.context, "c", { keepData: true }, machine.callbacks));
    assert.ok((await timeDryRun()) < 500);
  });

  it("lists a SQLite file in the folder of a stopped cluster, and needs no second consent", async () => {
    const { machine, runUp } = await setUp();
    await runUp();
    const { context, callbacks } = machine;
    await machine.finish(down(context, "c", { keepData: true }, callbacks));
    await machine.finish(
      context.runtime.fs.writeFile("/labs/clusters/c/node1/counts", Buffer.from("SQLite format 3\0")),
    );
    const { losses } = await machine.finish(down(context, "c", { yes: true }, callbacks));
    const name = "/labs/clusters/c/node1/counts";
    assert.deepEqual(losses, [{ kind: "unknown", location: "path", name, topology: null, withCluster: true }]);
  });

  it("stops the background preparation of Java, unless it is for another cluster", async () => {
    const { machine, runUp } = await setUp();
    await runUp();
    const { context, callbacks } = machine;
    const { fs, processes } = context.runtime;
    machine.world.registerProgram("lab-prepare", () => new Promise<number>(() => {}));
    const prepare = async (cluster: string | null) => {
      const { pid } = await machine.finish(processes.spawn({ program: "lab-prepare", args: [], detached: true }));
      await machine.finish(recordPreparation(context, cluster, pid));
      return pid;
    };
    const pids = [await prepare("c"), await prepare(null), await prepare("other")];
    processes.signal(await prepare("killed"), "SIGKILL");
    await machine.finish(down(context, "c", { keepData: true }, callbacks));
    assert.deepEqual(
      pids.filter((pid) => processes.isAlive(pid)),
      [pids[2]],
    );
    assert.doesNotMatch((await machine.finish(fs.list("/labs/java/preparing"))).join(), /-(c|killed|)\.pid/);
  });

  it("keeps the folder with keepData, and asks nothing", async () => {
    const { machine, runUp, listClusters } = await setUp();
    await runUp();
    machine.agrees = false;
    await machine.finish(down(machine.context, "c", { keepData: true }, machine.callbacks));
    assert.deepEqual([await listClusters(), await machine.readPids()], [["c"], {}]);
  });
});
