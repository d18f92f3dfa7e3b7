import assert from "node:assert/strict";
import { it } from "node:test";
import { buildTaskFamilies } from "../../../../src/storm/worker/cluster/task-families.ts";

it("counters with names that are invalid in Prometheus stay distinct through a name label", () => {
  const counters = { 词数: 1, 行数: 2, "a-b": 3, a_b: 4 };
  const registered = [{ taskId: 1, componentId: "count", counters, gauges: {} }];
  const families = buildTaskFamilies({ worker: {}, now: [], before: [], elapsedMs: 1, registered });
  const series = families.flatMap(({ name, series }) => series.map(({ labels, value }) => [name, labels.name, value]));
  assert.deepEqual(series, [
    ["custom_total", "词数", 1],
    ["custom_total", "行数", 2],
    ["a_b_total", "a-b", 3],
    ["a_b_total", undefined, 4],
  ]);
});
