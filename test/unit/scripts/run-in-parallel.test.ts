/** Tests which jobs the test runner starts at once. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Job } from "../../../scripts/test/jobs.ts";
import { runInParallel } from "../../../scripts/test/run-in-parallel.ts";

describe("jobs on two cores", () => {
  it("start in order, as long as enough cores are free", async () => {
    assert.equal(await traceRun({ a: 1, b: 0.5, c: 0.5, d: 1 }), "+a +b +c -a +d -b -c -d");
  });

  it("pass a job that does not fit", async () => {
    assert.equal(await traceRun({ a: 1.5, b: 1, c: 0.5 }), "+a +c -a +b -c -b");
  });

  it("run alone if they need more cores than there are", async () => {
    assert.equal(await traceRun({ a: 3, b: 0.5 }), "+a -a +b -b");
  });
});

/** Returns the starts (+) and ends (-) of jobs that need the given cores. */
async function traceRun(coresByName: Record<string, number>): Promise<string> {
  const jobs = Object.entries(coresByName).map(([name, cores]) => ({ name, files: [name], cores, seconds: 0 }));
  const events: string[] = [];
  const run = async ({ name }: Job) => {
    events.push(`+${name}`);
    await new Promise(setImmediate);
    events.push(`-${name}`);
  };
  await runInParallel(jobs, run, 2);
  return events.join(" ");
}
