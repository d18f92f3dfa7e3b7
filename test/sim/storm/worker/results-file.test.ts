/** A worker writes its results on a timer, and at its end. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { ResultsFile, type ResultsFileContent } from "../../../../src/storm/worker/results-file.ts";

describe("the file of a worker's results", () => {
  it("has the newest results, and nothing is logged, when a write begins during another one", async () => {
    const world = new SimulatedWorld({ seed: 1 });
    const { runtime } = world.start({ host: "node1" });
    const warnings: string[] = [];
    const log = Object.assign(Object.create(runtime.log), { warn: (message: string) => warnings.push(message) });
    const progress = { quiet: false, sent: 1, received: 0 };
    const source = { progress, metrics: () => [], report: () => ({ results: {}, tasks: [] }) };
    const file = new ResultsFile({ ...runtime, log }, "/results.json", 1, source);
    const writeTwice = async () => {
      const first = file.write();
      progress.sent = 2;
      await Promise.all([first, file.write()]);
      return JSON.parse(String(Buffer.from(await runtime.fs.readFile("/results.json")))) as ResultsFileContent;
    };
    assert.equal((await world.finish(writeTwice(), { what: "both writes" })).sent, 2);
    assert.deepEqual(warnings, []);
  });
});
