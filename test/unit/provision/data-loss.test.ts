/** Tests how a service's lost data are noticed. interop/services/data-losses-soak.test.ts uses real servers. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { checkService } from "../../../provision/data-loss/check-service.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import type { ServerActivity } from "../../../src/services/index.ts";
import { MemoryTransactionalState } from "../../../src/storm/topology/index.ts";

const file = "/data/storm-lab.counter";

async function createService() {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const { runtime } = world.start({ host: "node1" });
  const finish = <T>(work: Promise<T>) => world.finish(work, { what: "the disk", deadlineMs: 200_000 });
  const state = new MemoryTransactionalState();
  await finish(runtime.fs.makeDirectory("/data"));
  return {
    state,
    /** Checks the service while these topologies run, and returns the names of all that have a lasting error. */
    check: async (names: readonly string[], activity: ServerActivity | null = null) => {
      const topologyIds = names.map((name) => `${name}-1-1`);
      await finish(checkService(runtime, state, { service: "redis", dataFolder: "/data", topologyIds, activity }));
      return (await state.list("__lasting-errors")).join();
    },
    /** Returns the function that reverts the folder. */
    takeSnapshot: async () => {
      const bytes = await finish(runtime.fs.readFile(file));
      return () => finish(runtime.fs.writeFile(file, bytes));
    },
  };
}

describe("the check of a service's data", () => {
  it("names the topologies that have run between the snapshot and the revert", async () => {
    const { check, takeSnapshot } = await createService();
    await check(["earlier", "running"]);
    const revert = await takeSnapshot();
    assert.equal(await check(["ended", "running"]), "");
    await revert();
    assert.equal(await check(["later", "running"]), "ended,running");
  });

  it("reports nothing after a crash between its two writes", async ({ mock }) => {
    const { check, state } = await createService();
    await check(["a"]);
    mock.method(state, "replace", () => Promise.reject(new Error("crash")), { times: 1 });
    await assert.rejects(check(["a"]), /crash/);
    assert.equal(await check(["a"]), "");
  });

  for (const isReverted of [true, false])
    it(`is not misled by a stale ZooKeeper server if the data are ${isReverted ? "reverted" : "whole"}`, async (t) => {
      const { check, state, takeSnapshot } = await createService();
      await check(["a"]);
      const revert = await takeSnapshot();
      const stale = await state.get("__services/redis");
      for (let times = 0; times < 3; times++) await check(["a"]);
      if (isReverted) await revert();
      t.mock.method(state, "get", async () => stale, { times: 10 });
      for (let times = 0; times < 10; times++) await check(["a"]);
      assert.equal(await check(["a"]), isReverted ? "a" : "");
    });

  it("reports a flush, except at a topology's start or after its end", async () => {
    const { check } = await createService();
    await check(["a", "ended"], { runId: "first", changes: 5, flushes: 1 });
    await check(["a", "ended"], { runId: "first", changes: 6, flushes: 2 });
    await check(["a", "ended"], { runId: "first", changes: 7, flushes: 2 });
    assert.equal(await check(["a", "starting"]), "");
    assert.equal(await check(["a", "starting"], { runId: "second", changes: 1, flushes: 1 }), "a");
  });
});
