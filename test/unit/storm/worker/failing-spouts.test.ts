import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { ExecutorStats } from "../../../../src/platform/wire/thrift/index.ts";
import { findProblems } from "../../../../src/storm/health/index.ts";
import { FailingSpouts } from "../../../../src/storm/worker/cluster/failing-spouts.ts";
import { withTopology } from "../../../kit/health-facts.ts";

const executor = { task_start: 1, task_end: 1 };

function makeStats(acked: number, failed: number): ExecutorStats {
  const toWindows = (count: number) =>
    new Map(["600", ":all-time"].map((name) => [name, new Map([["default", count]])]));
  const spout = { acked: toWindows(acked), failed: toWindows(failed), complete_ms_avg: new Map() };
  return { emitted: new Map(), transferred: new Map(), specific: { spout }, rate: 1 };
}

function isNamed(stats: ExecutorStats | undefined): boolean {
  assert.ok(stats);
  const summary = { executor_info: executor, component_id: "lines", host: "node2", port: 6700, uptime_secs: 60, stats };
  return findProblems(withTopology({ executors: [summary] })).some(({ severity }) => severity === "error");
}

describe("`storm-lab status`", () => {
  it("flags a spout as failing from four seconds after its tuples began to fail, until the next ack", () => {
    const failing = new FailingSpouts();
    const readings = [
      [100, 0],
      [100, 0],
      [100, 5],
      [100, 5],
      [100, 9],
      [101, 12],
      [101, 12],
      [101, 12],
    ] as const;
    const named = readings.map(([acked, failed], turn) =>
      isNamed(failing.mark([[executor, makeStats(acked, failed)]], turn * 2000)[0]?.[1]),
    );
    assert.deepEqual(named, [false, false, false, false, true, false, false, false]);
  });

  it("is told when the last tuple failed, and when most had", () => {
    const failing = new FailingSpouts();
    const marked = [0, 10, 100, 100, 101, 101].map(
      (failed, turn) => failing.mark([[executor, makeStats(0, failed)]], turn * 10_000)[0]?.[1],
    );
    assert.deepEqual([marked.at(-1)?.failure_age_secs, marked.at(-1)?.median_failure_age_secs], [10, 30]);
  });

  it("flags a Java spout that has failures and no ack in the last ten minutes", () => {
    assert.deepEqual([makeStats(0, 20), makeStats(200, 20), makeStats(0, 0)].map(isNamed), [true, false, false]);
  });
});
