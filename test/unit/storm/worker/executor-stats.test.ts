import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { ExecutorStats } from "../../../../src/platform/wire/thrift/index.ts";
import type { TaskCounters } from "../../../../src/storm/executor/index.ts";
import { buildExecutorStats, toSnapshot } from "../../../../src/storm/worker/cluster/executor-stats.ts";
import { WeightedTimes } from "../../../../src/storm/worker/cluster/weighted-times.ts";

const none = { count: 0, totalUs: 0 };

function bolt(taskId: number, executed: number): TaskCounters {
  const input = { componentId: "s", streamId: "default", executed, acked: executed, failed: 1 };
  const times = { execute: { count: 2, totalUs: 4000 * executed }, process: none };
  const output = {
    streamId: "words",
    emitted: 2 * executed,
    transferred: 4 * executed,
    acked: 0,
    failed: 0,
    timedOut: 0,
  };
  return {
    taskId,
    componentId: "b",
    kind: "bolt",
    pending: 0,
    outputs: [{ ...output, complete: none }],
    inputs: [{ ...input, ...times }],
  };
}

function spout(taskId: number, acked: number): TaskCounters {
  const output = { streamId: "default", emitted: 9, transferred: 9, acked, failed: 3, timedOut: 2 };
  return {
    taskId,
    componentId: "s",
    kind: "spout",
    pending: 9 - acked,
    outputs: [{ ...output, complete: { count: acked, totalUs: 1500 * acked } }],
    inputs: [],
  };
}

describe("the statistics of executors", () => {
  const before = toSnapshot([bolt(1, 10), bolt(2, 20)]);
  const now = toSnapshot([bolt(1, 15), bolt(2, 40), spout(3, 4)]);
  const stats = buildExecutorStats({
    executors: [
      [1, 2],
      [3, 3],
      [4, 4],
    ],
    now,
    windows: [
      ["600", before],
      [":all-time", null],
    ],
    rate: 0.05,
  });
  const getStats = (first: number) => stats.find(([{ task_start }]) => task_start === first)?.[1] as ExecutorStats;

  it("are sums over the executor's tasks, by window and stream", () => {
    const { emitted, transferred, specific } = getStats(1);
    const byWindow = (recent: number, ever: number) =>
      new Map([
        ["600", new Map([["words", recent]])],
        [":all-time", new Map([["words", ever]])],
      ]);
    assert.deepEqual(emitted, byWindow(50, 110));
    assert.deepEqual(transferred, byWindow(100, 220));
    const input = { componentId: "s", streamId: "default" };
    assert.deepEqual(
      specific.bolt?.executed,
      new Map([
        ["600", [[input, 25]]],
        [":all-time", [[input, 55]]],
      ]),
    );
    assert.deepEqual(specific.bolt?.failed.get("600"), [[input, 0]]);
  });

  it("have the number of tuples that a spout is waiting for", () => {
    assert.deepEqual([getStats(1).pending, getStats(3).pending], [undefined, 5]);
  });

  it("have the mean of the durations within the window, and 0 without any", () => {
    const { bolt: bolts } = getStats(1).specific;
    const input = { componentId: "s", streamId: "default" };
    // Nothing was sampled between the two snapshots, although the totals differ. So there is no mean.
    assert.deepEqual(bolts?.execute_ms_avg.get("600"), [[input, 0]]);
    assert.deepEqual(bolts?.execute_ms_avg.get(":all-time"), [[input, 55]]);
    assert.deepEqual(bolts?.process_ms_avg.get(":all-time"), [[input, 0]]);
  });

  it("have spout statistics, and no bolt statistics, for a spout", () => {
    const { spout: spouts, bolt: bolts } = getStats(3).specific;
    assert.equal(bolts, undefined);
    assert.deepEqual(spouts?.acked.get(":all-time"), new Map([["default", 4]]));
    assert.deepEqual([getStats(3).timed_out?.get("600"), getStats(1).timed_out], [2, undefined]);
    assert.deepEqual(spouts?.complete_ms_avg.get("600"), new Map([["default", 1.5]]), "it began within the window");
  });

  it("exist for an acker too, without streams", () => {
    assert.deepEqual(getStats(4).specific.bolt?.executed.get(":all-time"), []);
    assert.deepEqual([...getStats(4).emitted.keys()], ["600", ":all-time"]);
  });

  it("round-trip through Storm's Thrift struct", () => {
    for (const [, each] of stats) assert.deepEqual(ExecutorStats.decode(ExecutorStats.encode(each)), each);
  });
});

it("a mean latency weights each tuple equally, however many were sampled", () => {
  const times = new WeightedTimes();
  const getStatsAfter = (acked: number, count: number, totalUs: number) => {
    const task = spout(3, acked);
    const outputs = task.outputs.map((each) => ({ ...each, complete: { count, totalUs } }));
    return times.apply([{ ...task, outputs }])[0]?.outputs[0]?.complete;
  };
  assert.deepEqual(getStatsAfter(10_000, 10, 10), { count: 10_000, totalUs: 10_000 });
  assert.deepEqual(getStatsAfter(10_005, 10, 10), { count: 10_005, totalUs: 10_005 });
  assert.deepEqual(getStatsAfter(10_020, 11, 510), { count: 10_020, totalUs: 10_005 + 15 * 500 });
  assert.deepEqual(getStatsAfter(10_030, 11, 510), { count: 10_030, totalUs: 10_005 + 25 * 500 }, "no new sample");
});

it("counts the whole time of a long call in the report after its end", () => {
  const times = new WeightedTimes();
  const report = (count: number, totalUs: number) => {
    const task = bolt(1, count);
    const inputs = task.inputs.map((each) => ({ ...each, execute: { count, totalUs } }));
    const input = times.apply([{ ...task, inputs }])[0]?.inputs[0];
    return `${input?.executed} ${input?.execute.count} ${input?.execute.totalUs}`;
  };
  assert.deepEqual(
    [report(0, 0), report(1, 1), report(2, 2201), report(2, 2201)],
    ["0 0 0", "1 1 1", "2 2 2201", "2 2 2201"],
  );
});
