/**
 * Tests what a supervisor does on its machine: the code and blobs on its disk, the processes that it
 * starts, and its health.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { connectThrift } from "../../../../src/network/rpc/index.ts";
import { Supervisor } from "../../../../src/platform/wire/thrift/index.ts";
import { FsError, type Runtime } from "../../../../src/runtime/index.ts";
import { hangFile } from "../../../../src/storm/cluster-state/index.ts";
import { StormConf } from "../../../../src/storm/conf/index.ts";
import { checkHealth, killWorkers, readSupervisorSettings } from "../../../../src/storm/supervisor/index.ts";
import { posixOnly } from "../../../kit/systems.ts";
import { buildJavaWordCountThrift, buildWordCountThrift } from "../../../kit/word-count-thrift.ts";
import { java } from "./fake-java.ts";
import { artifacts, codeFolder, startNode, topologyId } from "./single-node.ts";
import { ports } from "./supervisor-fixture.ts";

const tmp = "/storm-local/supervisor/tmp";
const runForever = () => new Promise<number>(() => {});
const javaNode = { options: { java }, topology: buildJavaWordCountThrift() };
const needsLinks = { skip: posixOnly("symbolic links") };

describe("a topology's code", () => {
  it("stays while the topology has no slots, because nimbus may need this copy", async () => {
    const node = await startNode();
    await node.waitForWorker();
    await node.finish(node.fixture.assign(topologyId, []));
    await node.run(10_000);
    assert.deepEqual(node.fixture.listWorkers(), []);
    assert.notDeepEqual(await node.list(codeFolder), []);
  });

  it("is unpacked with its dependencies, and is removed only after its last worker", async () => {
    const node = await startNode({
      topology: { ...buildWordCountThrift(), dependency_jars: ["a.jar"], dependency_artifacts: ["b.jar"] },
      conf: { "supervisor.worker.shutdown.sleep.secs": 3 },
    });
    const { worker } = await node.waitForWorker();
    assert.equal(await node.read(`${codeFolder}/resources/archive`), `${topologyId}-stormjar.jar`);
    assert.equal(await node.read(`${codeFolder}/dependencies/1.jar`), "b.jar");
    worker.runtime.processes.onSignal("SIGTERM", () => {});
    await node.finish(node.fixture.unassign(topologyId));
    await node.run(2500);
    assert.notDeepEqual(await node.list(codeFolder), []);
    await node.run(4000);
    assert.deepEqual(await node.list(codeFolder), []);
    assert.equal(node.countLogs(/warn SLOT 6700: .* did not exit in time/), 1);
    await node.assign(topologyId);
    await node.waitForWorker();
    assert.equal(node.countLogs(/Finished downloading code/), 2);
  });

  it("is not used when its checksum is wrong, and is downloaded again with increasing backoff", async () => {
    const node = await startNode({ damagesDownloads: true });
    await node.run(7500);
    // The delays are 0, 0.5, 1, 2 and 5 seconds.
    assert.equal(node.countLogs(/Could not download code .* its checksum is/), 5);
    assert.match((await node.listErrors()).join(), /could not download the topology: .* its checksum is/);
    assert.deepEqual([node.listSpawns(), await node.list(tmp), await node.list(codeFolder)], [[], [], []]);
    assert.deepEqual((await node.readInfo()).meta, ports);
    node.fixture.damagesDownloads = false;
    await node.waitForWorker();
  });

  it("survives a power failure, and runs again without nimbus and ZooKeeper", async () => {
    const node = await startNode();
    await node.waitForWorker();
    node.world.crashHost("s1");
    node.world.partition(["s1"], ["nimbus", "zk1"]);
    node.restart();
    await node.world.until(() => node.fixture.listWorkers().length === 1, { what: "a new worker" });
    assert.equal(node.countLogs(/Downloading code|cannot be read/), 1);
  });

  for (const workerRestart of [false, true])
    it(
      `has its blobs in the worker's folder, and updates them with workerRestart: ${workerRestart}`,
      needsLinks,
      async () => {
        const node = await startNode({
          options: { java },
          conf: { "supervisor.localizer.update.blob.interval.secs": 1 },
          topologyConf: { "topology.blobstore.map": { words: { localname: "words.txt", workerRestart } } },
        });
        node.fixture.blobs.set("words", "old");
        const { worker, home } = await node.waitForWorker();
        assert.deepEqual([worker.cwd, await node.read(`${home}/words.txt`)], [home, "old"]);
        node.fixture.blobs.set("words", "new");
        node.fixture.damagesDownloads = true;
        await node.run(2000);
        assert.deepEqual([worker.alive, await node.read(`${home}/words.txt`)], [true, "old"]);
        assert.ok(node.countLogs(/warn Could not update the blob words/) > 0);
        node.fixture.damagesDownloads = false;
        node.failNextSync();
        await node.run(4000);
        assert.equal(await node.read(`${codeFolder}/words.txt`), "new");
        assert.equal(node.listSpawns().length, workerRestart ? 2 : 1);
      },
    );
});

describe("a Node worker", () => {
  it("gets its topology's environment and memory limit, and is recorded for other commands", async () => {
    const node = await startNode({
      topologyConf: { "topology.environment": { LEVEL: 3 }, "worker.heap.memory.mb": 512 },
    });
    node.world.registerProgram("storm-lab", runForever);
    await node.run(1000);
    const [spawn] = node.listSpawns();
    assert.deepEqual([spawn?.env, spawn?.cwd], [{ LEVEL: "3" }, undefined]);
    assert.ok(Number(spawn?.heapMbMax) > 512);
    const home = `/storm-local/workers/${spawn?.args.at(-1)}`;
    assert.equal(await node.read(`${home}/topology`), `${topologyId}\n`);
    assert.equal((await node.list(`${home}/pids`)).length, 1);
    assert.deepEqual(await node.list(`/logs/workers-artifacts/${topologyId}`), ["6700"]);
    await node.run(2000);
    assert.deepEqual(node.fixture.heartbeats, [], "nimbus hears nothing of a worker that has never sent a heartbeat");
  });

  it("that dies immediately is relaunched with increasing backoff", async () => {
    const node = await startNode();
    node.world.registerProgram("storm-lab", async () => 13);
    await node.run(7500);
    assert.equal(node.countLogs(/Launching worker with assignment wc-1-1/), 5);
    assert.equal(node.countLogs(/on port 6700 exited with code: 13/), 5);
  });

  it("whose pid cannot be recorded is killed before the next one starts", async (context) => {
    const node = await startNode();
    node.world.registerProgram("storm-lab", runForever);
    context.mock
      .method(node.fixture.getSupervisor("s1").runtime.processes, "getIdentity")
      .mock.mockImplementationOnce(() => {
        throw new FsError("EMFILE", "/proc", "too many open files");
      });
    await node.run(2000);
    assert.deepEqual(
      [node.listSpawns().length, node.world.processes.filter(({ name }) => name === "worker").length],
      [2, 1],
    );
  });

  const stack = "----- Native stack trace -----\n 1: abort\n 2: main\n";
  const heapFull = `FATAL ERROR: Reached heap limit - JavaScript heap out of memory\n${stack}`;
  for (const [what, status, printed, expected] of [
    ["aborts with a full heap", { code: null, signal: "SIGABRT" }, heapFull, ["SL-MEMORY-FULL"]],
    ["exits with 134 and a full heap", { code: 134, signal: null }, heapFull, ["SL-MEMORY-FULL"]],
    ["aborts after an earlier worker's full heap", { code: null, signal: "SIGABRT" }, heapFull + stack, []],
    ["is killed after an earlier worker's full heap", { code: null, signal: "SIGKILL" }, heapFull, []],
  ] as const)
    it(`that ${what} gets ${expected[0] ?? "no error"}`, async () => {
      const node = await startNode();
      const { worker } = await node.waitForWorker();
      await node.write(`${artifacts}/worker.log.err`, printed);
      worker.end("kill", status);
      await node.run(300);
      assert.deepEqual(
        (await node.listErrors()).map((error) => error.split(" ")[0]),
        expected,
      );
      assert.equal(node.listSpawns().length, 2, "the next worker starts at once");
    });

  it("that exits after a hang has its last report forwarded", async () => {
    const node = await startNode();
    const { worker, home } = await node.waitForWorker();
    const reports = ["first", "last"].map((error) => `${JSON.stringify({ componentId: "split", error })}\n`);
    await node.write(`${home}/${hangFile}`, reports.join(""));
    node.world.kill(worker.pid);
    await node.run(500);
    assert.deepEqual(await node.listErrors("split"), ["last"]);
  });

  it("gets SIGTERM even while it is paused, and its components are killed after it", async () => {
    const node = await startNode();
    const { worker, home } = await node.waitForWorker();
    const component = node.world.start({ host: "s1" });
    const stranger = node.world.start({ host: "s1" });
    await node.write(`${home}/pids/${component.pid}`, `${node.runtime.processes.getIdentity(component.pid)} split`);
    await node.write(`${home}/pids/${stranger.pid}`, "an-earlier-process");
    node.world.pause(worker.pid);
    await node.finish(node.fixture.unassign(topologyId));
    await node.run(500);
    assert.deepEqual([worker.status?.code, component.status?.signal, stranger.alive], [0, "SIGKILL", true]);
  });
});

describe("a standby worker", () => {
  const dev = { "storm-lab.dev.session": "a" };

  it("gets the next topology of a dev session", async () => {
    const node = await startNode({ topologyConf: dev });
    const messages: unknown[] = [];
    node.world.registerProgram("storm-lab", ({ processes }) => {
      processes.parentChannel()?.onMessage((message) => messages.push(message));
      return runForever();
    });
    await node.run(2000);
    await node.finish(node.fixture.unassign(topologyId));
    await node.assign("wc-2-1");
    await node.run(3000);
    assert.deepEqual(
      node.listSpawns().map(({ args }) => args[1]),
      [topologyId, "-", "-"],
    );
    assert.match(JSON.stringify(messages), /wc-2-1/);
    assert.equal(node.countLogs(/exited with/), 1);
  });

  it("is not started for a topology with an environment or a memory limit of its own", async () => {
    for (const conf of [{ "topology.environment": { A: "b" } }, { "worker.heap.memory.mb": 512 }]) {
      const node = await startNode({ topologyConf: { ...dev, ...conf } });
      await node.waitForWorker();
      assert.equal(node.listSpawns().length, 1);
    }
  });
});

describe("a Java worker", () => {
  it("runs in a folder with Storm's symlinks, and gets seven extra seconds to shut down", needsLinks, async () => {
    const node = await startNode(javaNode);
    const { worker, home } = await node.waitForWorker();
    assert.deepEqual([worker.cwd, worker.env.PATH], [home, `${home}/tmp/bin`]);
    assert.equal(await node.finish(node.runtime.fs.realPath(`${home}/artifacts`)), artifacts);
    assert.equal(await node.finish(node.runtime.fs.realPath(`${home}/resources`)), `${codeFolder}/resources`);
    assert.match((await node.read(`${home}/storm.yaml`)) ?? "", /"supervisor.worker.shutdown.sleep.secs": ?8\b/);
  });

  it("has its startup error reported, unless it was told to stop", async () => {
    for (const [code, expected] of [
      [1, ["no such class"]],
      [0, []],
      [143, []],
      [null, []],
    ] as const) {
      const node = await startNode(javaNode);
      const { worker } = await node.waitForWorker();
      await node.write(`${artifacts}/worker.log`, "2026-01-01 00:00:00.000 Worker main [ERROR] no such class\n");
      worker.end("kill", { code, signal: code === null ? "SIGKILL" : null });
      await node.run(300);
      assert.deepEqual(await node.listErrors(), expected, `exit code ${code}`);
    }
  });

  it("is reported as alive while it restarts, until the start timeout", async () => {
    const node = await startNode(javaNode);
    const { worker } = await node.waitForWorker();
    node.world.registerProgram("java", runForever);
    node.world.kill(worker.pid);
    for (const [afterMs, expected] of [
      [3000, [[{ task_start: 1, task_end: 1 }]]],
      [8000, []],
    ] as const) {
      await node.run(afterMs);
      node.fixture.heartbeats.length = 0;
      await node.run(1000);
      assert.deepEqual(
        node.fixture.heartbeats.map(({ worker_heartbeats: [heartbeat] }) => heartbeat?.executors),
        expected,
      );
    }
  });

  it("is restarted when a host gets a new address, and a Node worker is not", async () => {
    for (const isJava of [true, false]) {
      const node = await startNode(isJava ? javaNode : { options: { java } });
      const watches = new Set<(reason: string) => void>();
      const watchRoute: Runtime["net"]["watchRoute"] = (_host, onChange) => {
        watches.add(onChange);
        return { cancel: () => void watches.delete(onChange) };
      };
      Object.assign(node.fixture.getSupervisor("s1").runtime.net, { watchRoute });
      const { worker } = await node.waitForWorker();
      for (const onChange of watches) onChange("s1 has a new address");
      await node.run(3000);
      assert.deepEqual([worker.alive, watches.size], [!isJava, 1]);
      assert.equal(node.countLogs(/Restarting the Java worker .*: s1 has a new address/), isJava ? 1 : 0);
    }
  });

  it("that cannot be launched is retried with increasing backoff, and leaves no folder", async () => {
    const fetchPrograms: typeof java.fetchPrograms = async (...args) => ({
      ...(await java.fetchPrograms(...args)),
      java: "removed",
    });
    const node = await startNode({ ...javaNode, options: { java: { ...java, fetchPrograms } } });
    await node.run(7500);
    assert.equal(node.countLogs(/error SLOT 6700: could not launch a worker/), 5);
    assert.match((await node.listErrors()).join(), /could not launch a worker: .*removed/);
    assert.deepEqual(await node.list("/storm-local/workers"), []);
  });
});

describe("a supervisor", () => {
  it("registers its slots, its uptime, its system and its Java", async () => {
    const node = await startNode({
      options: { java, system: "linux-x64" },
      conf: { "supervisor.scheduler.meta": { rack: 2 } },
    });
    await node.waitForWorker();
    const { meta, used_ports, uptime_secs, scheduler_meta = [] } = await node.readInfo();
    assert.deepEqual([meta, used_ports, uptime_secs], [ports, [6700], 2]);
    assert.deepEqual(Object.fromEntries(scheduler_meta), {
      rack: "2",
      "storm-lab.java.version": "21",
      "storm-lab.system": "linux-x64",
    });
    assert.equal(node.countLogs(/SLOT 6700: WAITING_FOR_WORKER_START -> RUNNING/), 1);
    assert.equal(node.countLogs(/supervisor (warn|error) |is writable again/), 0);
  });

  it("tells a worker that its topology is not assigned", async () => {
    const { runtime, finish } = await startNode();
    const { calls } = await finish(connectThrift({ runtime, host: "s1", port: 6628, service: Supervisor }));
    await assert.rejects(finish(calls.getLocalAssignmentForStorm({ id: "old-1-1" })), /old-1-1 is not assigned/);
  });

  it("ends its workers when it restarts with supervisor.enable: false, and removes unfinished downloads", async () => {
    const node = await startNode();
    await node.waitForWorker();
    await node.write(`${tmp}/unfinished`, "");
    node.restart({ "supervisor.enable": false });
    await node.run(3000);
    assert.deepEqual([node.fixture.listWorkers(), await node.list(tmp)], [[], []]);
  });

  it("promptly replaces a dead worker that it adopted after its own restart", async () => {
    const node = await startNode();
    const { worker } = await node.waitForWorker();
    node.restart();
    await node.run(1000);
    node.world.kill(worker.pid);
    await node.run(1500);
    assert.equal(node.fixture.listWorkers().length, 1);
  });
});

describe("kill_workers", () => {
  const settings = readSupervisorSettings(
    new StormConf({ "storm.local.dir": "/storm-local", "supervisor.worker.shutdown.sleep.secs": 3 }),
    "s1",
  );

  for (const [kind, options, secs] of [
    ["Node", {}, 3],
    ["Java", javaNode, 10],
  ] as const)
    it(`sends a paused ${kind} worker one SIGTERM, kills it after ${secs} s, and removes all folders`, async () => {
      const node = await startNode(options);
      const { worker } = await node.waitForWorker();
      node.world.kill(node.fixture.getSupervisor("s1").pid);
      await node.write("/storm-local/workers/dead/port", "6701\n");
      let signals = 0;
      worker.runtime.processes.onSignal("SIGTERM", () => signals++);
      node.world.pause(worker.pid);
      const startMs = node.world.nowMs;
      assert.deepEqual(await node.finish(killWorkers(node.runtime, settings)), [6700]);
      assert.deepEqual([signals, Math.round((node.world.nowMs - startMs) / 1000)], [1, secs]);
      assert.deepEqual(await node.list("/storm-local/workers"), []);
    });
});

describe("a node's health", () => {
  it("is bad if a script fails, hangs or cannot be run", async () => {
    const node = await startNode();
    const scripts = { fails: async () => 2, hangs: runForever, passes: async () => 0 };
    for (const [name, script] of Object.entries(scripts)) node.world.registerProgram(`/checks/${name}`, script);
    for (const name of [...Object.keys(scripts), "text", "folder/ignored"]) await node.write(`/checks/${name}`, "");
    const faults = await node.finish(checkHealth(node.runtime, { directory: "/checks", timeoutMs: 1000 }));
    assert.deepEqual(
      faults.map(({ script, why }) => `${script}: ${why.split(":")[0]}`),
      [
        "/checks/fails: it exited with code 2",
        "/checks/hangs: it timed out after 1 s",
        "/checks/text: it could not be started",
      ],
    );
  });

  it("stops the workers and withdraws the slots while a script fails", async () => {
    const node = await startNode({
      conf: { "storm.health.check.dir": "/checks", "supervisor.heartbeat.frequency.secs": 100 },
    });
    node.world.registerProgram("/checks/fan", async () => 1);
    await node.write("/checks/fan", "");
    await node.run(31_000);
    const { meta, scheduler_meta } = await node.readInfo();
    assert.deepEqual([meta, node.fixture.listWorkers()], [[], []]);
    assert.match(scheduler_meta?.get("storm-lab.problem") ?? "", /health check \/checks\/fan failed/);
    assert.equal(node.countLogs(/error The supervisor healthchecks failed/), 1);
    node.world.registerProgram("/checks/fan", async () => 0);
    await node.waitForWorker();
    assert.deepEqual((await node.readInfo()).meta, ports);
  });

  it("withdraws the slots while the disk is full, and reports that once", async () => {
    const node = await startNode({ conf: { "supervisor.enable": false, "supervisor.heartbeat.frequency.secs": 100 } });
    node.world.setDisk("s1", { full: true });
    await node.run(11_000);
    assert.deepEqual((await node.readInfo()).meta, []);
    assert.equal(node.countLogs(/slots are unavailable: the disk is full: \/storm-local$/), 1);
    node.world.setDisk("s1", { full: false });
    await node.run(5000);
    assert.deepEqual([(await node.readInfo()).meta, node.countLogs(/is writable again/)], [ports, 1]);
    assert.deepEqual(await node.list("/storm-local"), ["supervisor"]);
  });

  for (const [code, expected] of [
    ["EROFS", "cannot write to /logs: EROFS"],
    ["ENOENT", undefined],
  ] as const)
    it(`is ${expected ? "bad for ten seconds" : "good"} after a launch has failed with ${code}`, async (context) => {
      const fetchPrograms = context.mock.fn(java.fetchPrograms);
      fetchPrograms.mock.mockImplementationOnce(() =>
        Promise.reject(new Error("failed", { cause: new FsError(code, "/logs/a", code) })),
      );
      const node = await startNode({ ...javaNode, options: { java: { ...java, fetchPrograms } } });
      for (const problem of [expected, undefined]) {
        await node.run(8000);
        assert.equal((await node.readInfo()).scheduler_meta?.get("storm-lab.problem"), problem);
      }
    });
});
