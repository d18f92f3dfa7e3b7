/** Tests that a step does not pass while the tasks have reported only a part of their counts. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { must } from "../../../src/platform/base/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import type { CheckContext } from "../../../src/teaching/lab-engine/index.ts";
import { builtInLabs } from "../../kit/labs.ts";

/** Checks a step on a cluster with one worker, which gives the next of `reports` to each request. */
async function passes(labId: string, stepId: string, ...reports: object[]): Promise<boolean> {
  const check = builtInLabs.find((lab) => lab.id === labId)?.steps.find(({ id }) => id === stepId)?.check;
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "desk" });
  const fs = { stat: async () => null, readFile: async () => Buffer.from("a b a") };
  const cluster = {
    findTopology: async () => ({ id: "id", workersTotal: 1, workers: [], spouts: [] }),
    isJava: async () => false,
    readInputs: async () => [{ bolt: "bolt2", stream: "default", grouping: "shuffle" }],
    readPublished: async () => [{ results: {}, tasks: [], ...reports.shift() }],
  };
  const checking = must(
    check,
    stepId,
  )({ runtime: { ...runtime, fs }, cluster, folder: "/lab" } as unknown as CheckContext);
  return (await world.finish(checking, { what: "the check", deadlineMs: 60_000 })).met;
}

const toTasks = (...counts: number[]) => counts.map((executed) => ({ componentId: "bolt2", executed }));

it("lab 2 waits for all words", async () => {
  assert.equal(await passes("word-count", "count", { results: { counts: [{ a: 1 }] } }), false);
  assert.equal(await passes("word-count", "count", { results: { counts: [{ a: 2 }, { b: 1 }] } }), true);
});

it("lab 3 waits for all fruits", async () => {
  const report = (sent: number) => ({
    tasks: [{ kind: "spout", emittedByStream: { default: sent } }, ...toTasks(sent)],
  });
  assert.equal(await passes("groupings", "shuffle", report(40)), false);
  assert.equal(await passes("groupings", "shuffle", report(100)), true);
});

it("the exactly-once lab waits until the last lines are counted", async () => {
  const report = (counted: number) => ({ results: { sent: [2000], counted: [counted] } });
  assert.equal(await passes("exactly-once", "most", report(7000), report(7200)), false);
  assert.equal(await passes("exactly-once", "most", report(7200), report(7200)), true);
});

it("the exactly-once lab accepts a right count only if the worker has died", async () => {
  const report = (deaths: number) => ({ results: { sent: [2000], counted: [8000], deaths: [deaths] } });
  assert.equal(await passes("exactly-once", "once", report(0), report(0)), false);
  assert.equal(await passes("exactly-once", "once", report(2), report(2)), true);
});
