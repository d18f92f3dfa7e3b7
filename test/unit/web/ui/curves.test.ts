/** Tests how the counts in heartbeats become curves, and how long the daemon keeps them. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { ExecutorSummary, TopologyInfo } from "../../../../src/platform/wire/thrift/index.ts";
import { pause } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { ComponentNames } from "../../../../src/storm/topology/index.ts";
import { CurveWatcher } from "../../../../src/web/ui/curves/curve-watcher.ts";
import { TopologyCurves } from "../../../../src/web/ui/curves/topology-curves.ts";
import { emptySnapshot, type TopologySnapshot } from "../../../../src/web/ui/events/cluster-snapshot.ts";
import { EventLog } from "../../../../src/web/ui/events/event-log.ts";

const toAllTime = <T>(value: T) => new Map([[":all-time", value]]);

/** An executor of the bolt `count`, which also gets ticks. */
function bolt(task: number, uptimeSecs: number, executed: number, meanMs: number): ExecutorSummary {
  const inputs = (words: number, ticks: number) =>
    toAllTime([
      [{ componentId: "split", streamId: "default" }, words] as const,
      [{ componentId: "__system", streamId: "__tick" }, ticks] as const,
    ]);
  const none = new Map();
  const counts = { executed: inputs(executed, uptimeSecs), execute_ms_avg: inputs(meanMs, 50) };
  return {
    executor_info: { task_start: task, task_end: task },
    component_id: "count",
    host: "node2",
    port: 6700,
    uptime_secs: uptimeSecs,
    stats: {
      ...{ emitted: none, transferred: none, rate: 0.05 },
      specific: { bolt: { ...counts, acked: none, failed: none, process_ms_avg: none } },
    },
  };
}

/** Computes the curves from samples taken five seconds apart. */
function computeCurves(...looks: (ExecutorSummary[] | null)[]) {
  const curves = new TopologyCurves();
  for (const [index, executors] of looks.entries()) curves.add(index * 5000, executors);
  return curves.points.components[0] ?? assert.fail("no curve");
}

describe("the curves of a topology", () => {
  it("show the rate and latency between two heartbeats, and the capacity of the busiest executor", () => {
    const { tuplesPerSecond, latencyMs, capacity } = computeCurves(
      [bolt(1, 4, 400, 1), bolt(2, 4, 400, 1)],
      [bolt(1, 8, 800, 4), bolt(2, 8, 800, 1)],
    );
    assert.deepEqual([tuplesPerSecond, latencyMs, capacity].flat(), [200, 200, 1, 4, 0.1, 0.7]);
  });

  it("have a gap while a worker is silent, fall to 0 once it is gone, and do not jump when it restarts", () => {
    const silent = [bolt(1, 104, 10_400, 1)];
    const curves = computeCurves([bolt(1, 100, 10_000, 1)], silent, silent, [], [bolt(1, 2, 100, 1)]);
    assert.deepEqual(curves.tuplesPerSecond, [100, 100, null, 0, 50]);
    assert.deepEqual(curves.latencyMs, [1, 1, null, null, 1]);
  });

  it("show no latency of 0 before the first sample, or when a sample lowers the mean", () => {
    const { latencyMs, capacity } = computeCurves([bolt(1, 4, 8, 0)], [bolt(1, 8, 16, 300)], [bolt(1, 12, 24, 150)]);
    assert.deepEqual([latencyMs, capacity].flat(), [null, 300, 150, null, 0.6, 0.3]);
  });

  it("hold their value between Storm's slow heartbeats", () => {
    const looks = Array.from({ length: 13 }, () => [bolt(1, 60, 600, 1)]);
    assert.deepEqual(computeCurves(...looks).tuplesPerSecond, [...Array<number>(12).fill(10), null]);
  });

  it("have a gap while nimbus is unreachable", () => {
    const looks = [null, [bolt(1, 4, 40, 1)], null, [bolt(1, 34, 640, 1)]];
    assert.deepEqual(computeCurves(...looks, [bolt(1, 39, 790, 1)]).tuplesPerSecond, [null, 10, null, null, 30]);
    const ofDeadWorker = computeCurves(...looks, [bolt(1, 34, 640, 1)]);
    assert.deepEqual(ofDeadWorker.tuplesPerSecond, [null, 10, null, null, null], "it died during the gap");
  });

  it("are kept for an hour with their marks, even after a kill", async () => {
    const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
    const { runtime } = world.start({ host: "ui" });
    const topologies = new Map([["wc-1-1", { name: "wc" } as TopologySnapshot]]);
    const cluster = {
      snapshot: { ...emptySnapshot, leader: "node1:6627", topologies },
      log: new EventLog(runtime.clock),
    };
    const info = { executors: [bolt(1, 4, 40, 1)] } as unknown as TopologyInfo;
    const names = { get: () => new ComponentNames([{ id: "count", label: "WordCount" }]) };
    const watch = new CurveWatcher(runtime, { getTopologyInfoWithOpts: () => Promise.resolve(info) }, cluster, names);
    const passTime = (minutes: number) =>
      world.finish(pause(runtime.timers, minutes * 60_000 + 1), { what: "time", deadlineMs: 2 * 3_600_000 });
    cluster.log.add([{ event: "error", id: "wc-1-1", component: "count", error: "old" }]);
    await passTime(70);
    cluster.log.add([{ event: "topology-status", id: "wc-1-1", status: "KILLED" }]);
    cluster.log.add([{ event: "worker-ended", id: "wc-1-1", sinceMs: 0 }]);
    topologies.clear();
    await passTime(30);
    const { timesMs, marks, components } = watch.find("wc") ?? assert.fail("forgotten too early");
    assert.deepEqual([timesMs.length, components[0]?.capacity.length], [361, 361]);
    assert.equal(components[0]?.label, "WordCount");
    assert.deepEqual(
      marks.map(({ kind }) => kind),
      ["kill"],
    );
    await passTime(31);
    assert.equal(watch.find("wc-1-1"), null);
    watch.stop();
  });
});
