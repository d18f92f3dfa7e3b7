import assert from "node:assert/strict";
import { it } from "node:test";
import type { CheckContext, LabCluster } from "storm-lab/lab";
import { readCounts } from "../../../labs/word-count/checks/word-counts.ts";
import { lab as wordCountTraps } from "../../../labs/word-count/lab.ts";
import type { UiTopology } from "../../../src/storm/client/index.ts";
import type { Observation } from "../../../src/teaching/lab-engine/index.ts";
import { assertFailure } from "./assert-failure.ts";

/** Returns whether a TypeScript word count with these counters of its spout tasks counts as complete. */
async function isComplete(emitted: readonly number[], uptimeSeconds: number): Promise<boolean> {
  const reports = emitted.map((count) => ({ results: {}, tasks: [{ kind: "spout", emitted: count }] }));
  const cluster = { isJava: async () => false, readPublished: async () => reports } as unknown as LabCluster;
  const running = { id: "words-1", spouts: [{ tasks: 2 }], workers: [{ uptimeSeconds }] } as unknown as UiTopology;
  return (await readCounts(cluster, running)).isComplete;
}

it("lab 2 waits for a spout task that has not read anything yet, but not forever", async () => {
  assert.equal(await isComplete([8], 60), false);
  assert.equal(await isComplete([8, 0], 3), false);
  assert.equal(await isComplete([4, 4], 3), true);
  assert.equal(await isComplete([8, 0], 60), true);
});

it("lab 2 never refuses the right number of words without a reason", async () => {
  const check = async (words: number, emitted: number[], uptimeSeconds: number) => {
    const tasks = emitted.map((count) => ({ kind: "spout", emitted: count }));
    const running = { id: "words-1", spouts: [{ tasks: tasks.length }], workers: [{ uptimeSeconds }] };
    const cluster = {
      isJava: async () => false,
      findTopology: async () => running,
      readPublished: async () => [{ results: { counts: [{ a: words }] }, tasks }],
    };
    const fs = { stat: async () => null, readFile: async () => Buffer.from("a a\na\n") };
    const context = { cluster, runtime: { fs } } as unknown as CheckContext;
    const evidence = await wordCountTraps.steps.find(({ id }) => id === "once")?.check?.(context);
    return evidence?.met === true ? "met" : evidence?.isProvisional === true || evidence?.seen;
  };
  assert.equal(await check(3, [2], 1), "met");
  // The counters lag, the counts lag, or a second task has yet to read.
  assert.deepEqual([await check(3, [1], 1), await check(1, [2], 1), await check(3, [2, 0], 10)], [true, true, true]);
  assertFailure((await check(6, [2, 2], 1)) as Observation, "wrong-count", 6, 3);
  assertFailure((await check(2, [2], 10)) as Observation, "wrong-count", 2, 3);
  assertFailure((await check(3, [1], 10)) as Observation, "wrong-line-count", 1, 2);
});
