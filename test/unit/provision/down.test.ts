import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { loadSiteForRemoval, type ProvisionContext } from "../../../provision/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";

describe("removing a cluster", () => {
  it("also stops a worker that was launched after the plan was made", async () => {
    const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
    world.registerProgram("worker", () => new Promise<number>(() => {}));
    const { runtime } = world.start({ host: "a", name: "down" });
    const finish = <T>(promise: Promise<T>) => world.finish(promise, { what: "the test ends" });
    const rejectHosts = () => Promise.reject(new Error("all is on one machine"));
    const others = {
      connect: rejectHosts,
      enter: rejectHosts,
      findMissing: rejectHosts,
      describeRoute: rejectHosts,
      openAt: rejectHosts,
      wake: rejectHosts,
      make: rejectHosts,
      drop: rejectHosts,
      release: rejectHosts,
    };
    const hosts = { getHost: rejectHosts, resolveAddress: rejectHosts, ...others };
    const findPortHolder = () => Promise.resolve(null);
    const context: ProvisionContext = {
      runtime,
      home: "/labs",
      program: ["storm-lab"],
      executable: null,
      hosts,
      hostName: "pc1",
      portHolder: findPortHolder,
    };
    const worker = "/labs/clusters/c/node2/storm-local/workers/w";
    await finish(runtime.fs.makeDirectory(`${worker}/pids`));
    const site = await finish(loadSiteForRemoval(context, "c"));
    const plan = await finish(site.planDown(false));
    const { pid } = await finish(runtime.processes.spawn({ program: "worker", args: [], detached: true }));
    const identity = runtime.processes.getIdentity(pid) ?? "";
    await finish(runtime.fs.writeFile(`${worker}/pids/${pid}`, Buffer.from(identity)));
    await finish(site.applyDown(plan, { onStep: () => {} }));
    assert.equal(runtime.processes.getIdentity(pid), null);
    assert.equal(await finish(runtime.fs.stat("/labs/clusters/c")), null);
  });
});
