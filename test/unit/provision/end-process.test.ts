import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { endProcess } from "../../../provision/machine/end-process.ts";
import { findWorkers } from "../../../provision/processes/workers.ts";
import { must } from "../../../src/platform/base/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { savingFile } from "../../../src/storm/cluster-state/index.ts";

const home = "/c/node1/storm-local/workers/w1";

describe("a worker that ignores the SIGTERM from `stop` or `down`", () => {
  for (const [when, text, secs] of [
    ["saves nothing", null, 10],
    ["has saved its results for 20 s", "20000", 30],
    ["never finishes saving", "", 70],
  ] as const)
    it(`is killed after ${secs} s if it ${when}`, async () => {
      const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
      const { runtime } = world.start({ host: "a", name: "down" });
      const worker = world.start({ host: "a", name: "worker" });
      worker.runtime.processes.onSignal("SIGTERM", () => {
        if (text !== null) void runtime.fs.writeFile(`${home}/${savingFile}`, Buffer.from(text));
      });
      const end = async () => {
        await runtime.fs.makeDirectory(`${home}/pids`);
        const identity = must(runtime.processes.getIdentity(worker.pid), "the identity");
        await runtime.fs.writeFile(`${home}/pids/${worker.pid}`, Buffer.from(identity));
        const startMs = world.nowMs;
        await endProcess(runtime, must((await findWorkers(runtime, "/c/node1", "node1"))[0], "the worker"));
        return Math.round((world.nowMs - startMs) / 1000);
      };
      assert.equal(await world.finish(end(), { what: "the end", deadlineMs: 100_000 }), secs);
      assert.equal(worker.alive, false);
    });
});
