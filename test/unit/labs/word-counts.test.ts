import assert from "node:assert/strict";
import { it } from "node:test";
import type { LabCluster } from "storm-lab/lab";
import { readCounts } from "../../../labs/word-count/word-counts.ts";
import type { UiTopology } from "../../../src/storm/client/index.ts";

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
