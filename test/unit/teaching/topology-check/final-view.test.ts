/** Tests what `check --key` compares between runs. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { RunSummary } from "../../../../src/teaching/topology-check/analysis/run-summary.ts";
import { createFinalView } from "../../../../src/teaching/topology-check/analysis/tuple-views.ts";
import type { Scenario } from "../../../../src/teaching/topology-check/runner.ts";

/** Each list has the totals of one key that one task of the bolt receives. */
function createRun(...totalsByTask: number[][]): RunSummary {
  const tasks = totalsByTask.map((_, id) => ({ id, component: "report", index: id, worker: 0 }));
  const execution = { kind: "execute", source: 9, stream: "default", isTracked: true } as const;
  const events = totalsByTask.flatMap((totals, task) =>
    totals.map((total, input) => ({ ...execution, task, input, values: ["anna", total] })),
  );
  return new RunSummary([], {} as Scenario, { tasks, events, ending: "complete", limitedSpouts: [], stored: {} });
}

describe("the final value of a key", () => {
  const view = createFinalView(createRun([9, 7.5]), "report", 1);
  const read = (...totalsByTask: number[][]) =>
    [...view.read(createRun(...totalsByTask)).values()].map(({ value }) => value);

  it("is the last one, without rounding errors", () => {
    assert.deepEqual(read([-1.5, 7.500001]), [7.5]);
    assert.deepEqual(read([7.5, 9]), [9]);
  });

  it("is the outdated value if two tasks disagree, regardless of which task was faster", () => {
    assert.deepEqual(read([7.5], [9]), [9]);
    assert.deepEqual(read([9], [7.5]), [9]);
    assert.deepEqual(read([7.5], [9, 7.5]), [7.5]);
  });
});
