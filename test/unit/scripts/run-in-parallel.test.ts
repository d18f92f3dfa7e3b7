/** Checks that the test runner runs all jobs, with as many at once as there are cores. */
import assert from "node:assert/strict";
import { availableParallelism } from "node:os";
import { it } from "node:test";
import { runInParallel } from "../../../scripts/run-in-parallel.ts";

it("parallel jobs each run once, as many at a time as there are cores", async () => {
  const cores = availableParallelism();
  const jobs = Array.from({ length: 3 * cores }, (_, job) => job);
  const begun: number[] = [];
  const together = Promise.withResolvers<void>();
  await runInParallel(jobs, async (job) => {
    if (begun.push(job) === cores) together.resolve();
    await together.promise;
  });
  assert.deepEqual(begun, jobs);
});
