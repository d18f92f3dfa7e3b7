/** Tests how a supervisor deals with one worker: its files, its silence, its reports, and `kill_workers`. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { hangFile } from "../../../../src/storm/cluster-state/index.ts";
import { StormConf } from "../../../../src/storm/conf/index.ts";
import { killWorkers, readSupervisorSettings } from "../../../../src/storm/supervisor/index.ts";
import { SupervisorFixture } from "./supervisor-fixture.ts";

const workersFolder = "/storm-local/workers";

async function startWorker() {
  const stage = new SupervisorFixture(1);
  await stage.zk.waitUntilHealthy();
  stage.startSupervisor("s1");
  await stage.world.run({ forMs: 3000 });
  await stage.finish(stage.rememberSupervisors(), "its id");
  await stage.finish(stage.assign("wc-1-1", [{ host: "s1", port: 6700, executors: [[1, 1]] }]), "assigned");
  await stage.world.until(() => stage.heartbeats.length > 0, { what: "the worker runs" });
  return {
    stage,
    worker: stage.listWorkers()[0]!.process,
    runtime: stage.world.start({ host: "s1", name: "user" }).runtime,
  };
}

describe("a supervisor's worker", () => {
  it("leaves no folder after its topology is unassigned", async () => {
    const { stage, runtime } = await startWorker();
    assert.equal((await stage.finish(runtime.fs.list(workersFolder), "the folders")).length, 1);
    await stage.finish(stage.unassign("wc-1-1"), "unassigned");
    await stage.world.run({ forMs: 10_000 });
    assert.deepEqual(await stage.finish(runtime.fs.list(workersFolder), "the folders"), []);
  });

  it("is kept without heartbeats while it uses CPU time, and is killed when it does not", async (context) => {
    const { stage, worker } = await startWorker();
    let busyUntilMs = Number.POSITIVE_INFINITY;
    const { processes } = stage.getSupervisor("s1").runtime;
    context.mock.method(processes, "getCpuMs", () => Math.min(stage.world.nowMs, busyUntilMs));
    stage.world.pause(worker.pid);
    await stage.world.run({ forMs: 60_000 });
    assert.equal(worker.alive, true);
    busyUntilMs = stage.world.nowMs;
    await stage.world.until(() => !worker.alive, { what: "it is killed", deadlineMs: 15_000 });
  });

  it("has its report of a hanging call passed to ZooKeeper once", async (context) => {
    const { stage, worker, runtime } = await startWorker();
    context.mock.method(stage.getSupervisor("s1").runtime.processes, "getCpuMs", () => stage.world.nowMs);
    stage.world.pause(worker.pid);
    const [id] = await stage.finish(runtime.fs.list(workersFolder), "its id");
    const report = Buffer.from(`${JSON.stringify({ componentId: "split", error: "execute hangs" })}\n`);
    await stage.finish(runtime.fs.writeFile(`${workersFolder}/${id}/${hangFile}`, report), "the report");
    await stage.world.run({ forMs: 20_000 });
    const errors = await stage.finish(stage.state.listErrors("wc-1-1", "split"), "the errors");
    assert.deepEqual(
      errors.map(({ error }) => error),
      ["execute hangs"],
    );
  });

  it("is ended by kill_workers, which names its port, also if it ignores SIGTERM", async () => {
    const { stage, worker, runtime } = await startWorker();
    stage.world.kill(stage.getSupervisor("s1").pid);
    worker.runtime.processes.onSignal("SIGTERM", () => {});
    const settings = readSupervisorSettings(new StormConf({ "storm.local.dir": "/storm-local" }), "s1");
    assert.deepEqual(await stage.finish(killWorkers(runtime, settings), "kill_workers"), [6700]);
    assert.equal(worker.alive, false);
  });
});
