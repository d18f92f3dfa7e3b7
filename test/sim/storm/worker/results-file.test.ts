/** Checks that a worker writes its results periodically and at shutdown. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { pause } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { ResultsFile, type ResultsFileContent } from "../../../../src/storm/worker/results-file.ts";

describe("the file of a worker's results", () => {
  it("has the newest results, and nothing is logged, when a write begins during another one", async () => {
    const world = new SimulatedWorld({ seed: 1 });
    const { runtime } = world.start({ host: "node1" });
    const warnings: string[] = [];
    const log = Object.assign(Object.create(runtime.log), { warn: (message: string) => warnings.push(message) });
    const progress = { quiet: false, sent: 1, received: 0 };
    const gatherReport = async () => ({ report: { results: {}, tasks: [] }, readMs: 0 });
    const source = { progress, metrics: () => [], gatherReport };
    const file = new ResultsFile({
      runtime: { ...runtime, log },
      path: "/results.json",
      pid: 1,
      entriesMax: 1,
      source,
    });
    const writeTwice = async () => {
      const first = file.write();
      progress.sent = 2;
      await Promise.all([first, file.write()]);
      return JSON.parse(String(Buffer.from(await runtime.fs.readFile("/results.json")))) as ResultsFileContent;
    };
    assert.equal((await world.finish(writeTwice(), { what: "both writes" })).sent, 2);
    assert.deepEqual(warnings, []);
  });

  it("gets new counters on every write, slow-to-read values less often, and all entries only at shutdown", async () => {
    const world = new SimulatedWorld({ seed: 1 });
    const { runtime } = world.start({ host: "node1" });
    const progress = { quiet: false, sent: 0, received: 0 };
    const limits: number[] = [];
    const gatherReport = async (entriesMax: number) => {
      limits.push(entriesMax);
      const omitted = entriesMax === 1 ? { omitted: { counts: { entries: 1, sum: 1 } } } : {};
      const counts = entriesMax === 1 ? { a: progress.sent } : { a: progress.sent, b: 1 };
      return { report: { results: { counts: [counts] }, ...omitted, tasks: [] }, readMs: 500 };
    };
    const source = { progress, metrics: () => [], gatherReport };
    const file = new ResultsFile({ runtime, path: "/results.json", pid: 1, entriesMax: 1, source });
    const read = async (path: string) => {
      const { sent, report } = JSON.parse(String(Buffer.from(await runtime.fs.readFile(path)))) as ResultsFileContent;
      return [sent, report.results.counts?.[0]];
    };
    const run = async () => {
      for (let round = 0; round < 8; round++) {
        progress.sent++;
        await file.write();
        await pause(runtime.timers, 2000);
      }
      assert.deepEqual(limits, [1, 1]);
      assert.deepEqual(await read("/results.json"), [8, { a: 6 }]);
      await file.writeFinal("/all.json");
      assert.deepEqual(await read("/results.json"), [8, { a: 8 }]);
      assert.deepEqual(await read("/all.json"), [8, { a: 8, b: 1 }]);
    };
    await world.finish(run(), { what: "the writes" });
  });
});
