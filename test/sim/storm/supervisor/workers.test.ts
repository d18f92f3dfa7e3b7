/** Tests how a supervisor handles one worker: its files, missing heartbeats, its reports, and `kill_workers`. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { hangFile, savingFile } from "../../../../src/storm/cluster-state/index.ts";
import { StormConf } from "../../../../src/storm/conf/index.ts";
import { killWorkers, readSupervisorSettings } from "../../../../src/storm/supervisor/index.ts";
import { SupervisorFixture } from "./supervisor-fixture.ts";

const workersFolder = "/storm-local/workers";

async function startWorker() {
  const fixture = new SupervisorFixture(1);
  await fixture.zk.waitUntilHealthy();
  fixture.startSupervisor("s1");
  await fixture.world.run({ forMs: 3000 });
  await fixture.finish(fixture.rememberSupervisors(), "its id");
  await fixture.finish(fixture.assign("wc-1-1", [{ host: "s1", port: 6700, executors: [[1, 1]] }]), "assigned");
  await fixture.world.until(() => fixture.heartbeats.length > 0, { what: "the worker runs" });
  return {
    fixture,
    worker: fixture.listWorkers()[0]!.process,
    runtime: fixture.world.start({ host: "s1", name: "user" }).runtime,
  };
}

describe("a supervisor's worker", () => {
  it("leaves no folder after its topology is unassigned", async () => {
    const { fixture, runtime } = await startWorker();
    assert.equal((await fixture.finish(runtime.fs.list(workersFolder), "the folders")).length, 1);
    await fixture.finish(fixture.unassign("wc-1-1"), "unassigned");
    await fixture.world.run({ forMs: 10_000 });
    assert.deepEqual(await fixture.finish(runtime.fs.list(workersFolder), "the folders"), []);
  });

  for (const [saving, text, secs] of [
    ["while it saves its results, for a minute at most", "", 60],
    ["for as long as it has saved its results", "10000", 10],
  ] as const)
    it(`is spared ${saving}`, async () => {
      const { fixture, worker, runtime } = await startWorker();
      const [id] = await fixture.finish(runtime.fs.list(workersFolder), "its id");
      worker.runtime.processes.onSignal(
        "SIGTERM",
        () => void runtime.fs.writeFile(`${workersFolder}/${id}/${savingFile}`, Buffer.from(text)),
      );
      await fixture.finish(fixture.unassign("wc-1-1"), "unassigned");
      await fixture.world.run({ forMs: secs * 1000 });
      assert.equal(worker.alive, true);
      await fixture.world.until(() => !worker.alive, { what: "it is killed", deadlineMs: 3000 });
    });

  it("is kept without heartbeats while it uses CPU time, and is killed when it does not", async (context) => {
    const { fixture, worker } = await startWorker();
    let busyUntilMs = Number.POSITIVE_INFINITY;
    const { processes } = fixture.getSupervisor("s1").runtime;
    context.mock.method(processes, "getCpuMs", () => Math.min(fixture.world.nowMs, busyUntilMs));
    fixture.world.pause(worker.pid);
    await fixture.world.run({ forMs: 60_000 });
    assert.equal(worker.alive, true);
    busyUntilMs = fixture.world.nowMs;
    await fixture.world.until(() => !worker.alive, { what: "it is killed", deadlineMs: 15_000 });
    await fixture.world.run({ forMs: 1000 });
    const errors = await fixture.finish(fixture.state.listErrors("wc-1-1", "__system"), "the errors");
    assert.equal(errors.length, 1, "the topology has the reason");
  });

  it("has its report of a hanging call passed to ZooKeeper once", async (context) => {
    const { fixture, worker, runtime } = await startWorker();
    context.mock.method(fixture.getSupervisor("s1").runtime.processes, "getCpuMs", () => fixture.world.nowMs);
    fixture.world.pause(worker.pid);
    const [id] = await fixture.finish(runtime.fs.list(workersFolder), "its id");
    const report = Buffer.from(`${JSON.stringify({ componentId: "split", error: "execute hangs" })}\n`);
    await fixture.finish(runtime.fs.writeFile(`${workersFolder}/${id}/${hangFile}`, report), "the report");
    await fixture.world.run({ forMs: 20_000 });
    const errors = await fixture.finish(fixture.state.listErrors("wc-1-1", "split"), "the errors");
    assert.deepEqual(
      errors.map(({ error }) => error),
      ["execute hangs"],
    );
  });

  it("is ended by kill_workers, which names its port, even if it ignores SIGTERM", async () => {
    const { fixture, worker, runtime } = await startWorker();
    fixture.world.kill(fixture.getSupervisor("s1").pid);
    worker.runtime.processes.onSignal("SIGTERM", () => {});
    const settings = readSupervisorSettings(new StormConf({ "storm.local.dir": "/storm-local" }), "s1");
    assert.deepEqual(await fixture.finish(killWorkers(runtime, settings), "kill_workers"), [6700]);
    assert.equal(worker.alive, false);
  });
});
