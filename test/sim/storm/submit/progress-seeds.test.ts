/** Compares totals and windows with a plain loop over the input, after each of a random series of operations. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { generateSeeds } from "../../../kit/index.ts";
import { operations, runOperations } from "../../../kit/progress/run-operations.ts";
import { SimulatedProgressCluster } from "./progress-cluster.ts";

it("no planned operation loses progress or repeats a tuple", async (context) => {
  const done: string[] = [];
  for (const seed of generateSeeds({ smoke: 6 }))
    done.push(...(await runOperations(await SimulatedProgressCluster.start(seed), seed, 8)));
  context.diagnostic(`${done.length} operations`);
  if (process.env.STORM_LAB_SEED === undefined) assert.deepEqual(new Set(done), new Set(operations));
});
