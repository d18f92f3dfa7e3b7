import assert from "node:assert/strict";
import { it } from "node:test";
import { LateTuples, type SystemContext } from "../../../../src/storm/topology/index.ts";

function createTask(host: string | null) {
  const task = { nowMs: 0, errors: [] as string[] };
  const context = {
    host,
    defersTaskIds: false,
    thisComponentId: "count",
    runtime: { clock: { monotonicMs: () => task.nowMs } },
    registerCounter: () => ({ increment: () => {} }),
    reportError: (error: Error) => task.errors.push(/dropped \S+/.exec(error.message)?.[0] ?? error.message),
  };
  return { task, late: new LateTuples(context as unknown as SystemContext) };
}

it("a task on a cluster reports its total of late tuples at once, and then once a minute while it grows", () => {
  const { task, late } = createTask("node1");
  for (const [nowMs, count] of [
    [0, 0],
    [1000, 2],
    [2000, 1000],
    [61_000, 0],
    [200_000, 0],
  ] as const) {
    task.nowMs = nowMs;
    if (count > 0) late.add(count);
    late.report();
  }
  assert.deepEqual(task.errors, ["dropped 2", "dropped 1,002"]);
});

it("a task of a local run leaves the warning to the end of the run", () => {
  const { task, late } = createTask(null);
  late.add(1);
  late.report();
  assert.deepEqual(task.errors, []);
});
