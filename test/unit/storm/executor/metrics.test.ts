import assert from "node:assert/strict";
import { describe, it } from "node:test";
import * as fc from "fast-check";
import { aggregateMetrics, type TaskMetrics } from "../../../../src/storm/executor/metrics.ts";
import {
  addLatency,
  computeMeanMs,
  computeQuantileMs,
  InputStats,
  noLatency,
  Sampler,
} from "../../../../src/storm/executor/stats.ts";
import { TopologyBuilder } from "../../../../src/storm/topology/index.ts";
import { assertEvery } from "../../../kit/index.ts";
import { ListRecord, listSpout } from "../../../kit/list-spout.ts";
import { bolt } from "../../../kit/scripted-components.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";

const numberTuples = (count: number) => Array.from({ length: count }, (_, index) => [index]);

describe("the metrics of a run", () => {
  it("are exact at any sample rate: emitted counts each emit, transferred each target", async () => {
    for (const rate of [0.05, 1]) {
      const cluster = new VirtualCluster();
      const builder = new TopologyBuilder();
      builder.setSpout("s", listSpout(numberTuples(1000), new ListRecord(), { replay: false }), 2);
      const halving = bolt({
        declares: { default: ["v"], odd: ["v"] },
        execute: (tuple, out) => {
          const value = tuple.getNumber(0);
          if (value % 10 === 0) return out.fail(tuple);
          out.emit(value % 2 === 0 ? "default" : "odd", tuple, [value]);
          out.ack(tuple);
        },
      });
      builder.setBolt("b", halving, 2).shuffleGrouping("s");
      builder.setBolt("all", bolt({ execute: (tuple, out) => out.ack(tuple) }), 3).allGrouping("b", "odd");
      const conf = { "topology.stats.sample.rate": rate, "topology.workers": 2 };
      const { components } = await cluster.complete(builder.createTopology(), conf);
      const { s, b, all } = components;
      assert.deepEqual([s?.emitted, s?.transferred, s?.acked, s?.failed, s?.tasks], [1000, 1000, 900, 100, 2]);
      assert.deepEqual([b?.executed, b?.acked, b?.failed, b?.emitted, b?.transferred], [1000, 900, 100, 900, 1500]);
      assert.deepEqual([all?.executed, all?.acked, all?.emitted, all?.tasks], [1500, 1500, 0, 3]);
      assert.deepEqual(Object.keys(components).toSorted(), ["all", "b", "s"], "the ackers are not the user's");
    }
  });

  it("count an asynchronous call as executed only once it has ended", async () => {
    const cluster = new VirtualCluster();
    const builder = new TopologyBuilder();
    builder.setSpout("s", listSpout(numberTuples(1), new ListRecord()));
    const { promise, resolve } = Promise.withResolvers<void>();
    const waiting = bolt({
      execute: (tuple, out) => {
        out.ack(tuple);
        return promise;
      },
    });
    builder.setBolt("b", waiting).shuffleGrouping("s");
    const running = await cluster.submit(builder.createTopology(), {});
    const readCounts = async () => {
      await cluster.world.run({ forMs: 100 });
      const { b } = running.report().components;
      return [b?.executed, b?.acked];
    };
    assert.deepEqual(await readCounts(), [0, 1]);
    resolve();
    assert.deepEqual(await readCounts(), [1, 1]);
    await cluster.finish(running.kill(), "killed");
  });

  it("report the execute, process and complete latencies, and the capacity", async () => {
    const cluster = new VirtualCluster();
    const builder = new TopologyBuilder();
    builder.setSpout("s", listSpout(numberTuples(100), new ListRecord()));
    const waiting = bolt({
      execute: async (tuple, out) => {
        const { promise, resolve } = Promise.withResolvers<void>();
        cluster.runtime.timers.after(10, () => {
          out.ack(tuple);
          cluster.runtime.timers.after(10, resolve);
        });
        await promise;
      },
    });
    builder.setBolt("b", waiting).shuffleGrouping("s");
    const conf = { "topology.stats.sample.rate": 1, "topology.max.spout.pending": 1 };
    const { components } = await cluster.complete(builder.createTopology(), conf);
    const { s, b } = components;
    const assertNear = (value: number | undefined, expected: number, by: number, what: string) =>
      assert.ok(value !== undefined && Math.abs(value - expected) <= by, `${what}: ${value}, not ${expected}`);
    assertNear(b?.executeLatencyMs, 20, 0.5, "execute");
    assertNear(b?.processLatencyMs, 10, 0.5, "process");
    // The next tuple is emitted when the previous one is acked, and waits until that execution ends.
    assertNear(s?.completeLatencyMs, 20, 1, "complete");
    assertNear(s?.completeLatencyP99Ms, 20, 2, "complete p99");
    assertNear(b?.capacity, 1, 0.05, "capacity");
  });
});

describe("latency statistics", () => {
  it("have the mean of what was recorded, and quantiles within 7 %, or a microsecond", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 1, max: 10_000_000 }), { minLength: 1, maxLength: 200 }),
        fc.double({ min: 0.01, max: 1, noNaN: true }),
        (all, quantile) => {
          const latency = new InputStats().execute;
          for (const us of all) latency.record(us);
          const snapshot = latency.snapshot();
          const mean = all.reduce((sum, us) => sum + us, 0) / all.length / 1000;
          assert.ok(Math.abs(computeMeanMs(snapshot) - mean) < 1e-6 * mean + 1e-9);
          const expected = (all.toSorted((a, b) => a - b)[Math.ceil(all.length * quantile) - 1] as number) / 1000;
          const got = computeQuantileMs(snapshot, quantile);
          const most = Math.max(expected * 1.07, expected + 0.001) + 1e-9;
          assert.ok(got >= expected && got <= most, `${got} ms for ${expected} ms`);
        },
      ),
    );
  });

  it("merge to the same result as one recorder of all samples", () => {
    const all = [5, 80, 80, 3000, 1, 0, 999_999_999];
    const one = new InputStats().execute;
    const first = new InputStats().execute;
    const second = new InputStats().execute;
    for (const [index, us] of all.entries()) {
      one.record(us);
      (index % 2 === 0 ? first : second).record(us);
    }
    assert.deepEqual(addLatency(addLatency(noLatency, first.snapshot()), second.snapshot()), one.snapshot());
    assert.equal(computeMeanMs(noLatency), 0);
    assert.equal(computeQuantileMs(noLatency, 0.99), 0);
  });

  it("sample exactly one random tuple in each block of 1/rate tuples", () => {
    let draws = 0;
    const sampler = new Sampler(0.05, (bound) => {
      assert.equal(bound, 20);
      return draws++ % bound;
    });
    for (let round = 0; round < 50; round++) {
      const hits = Array.from({ length: 20 }, () => sampler.shouldSample()).filter(Boolean);
      assert.equal(hits.length, 1);
    }
    const each = new Sampler(1, () => 0);
    assertEvery(
      Array.from({ length: 30 }, () => each.shouldSample()),
      Boolean,
    );
  });

  it("are taken for every tuple while a task on a cluster is slow", () => {
    const sampler = new Sampler(0.05, () => 19, true);
    const countSamples = (length: number) => {
      const hits = Array.from({ length }, () => sampler.shouldSample()).filter(Boolean);
      sampler.adapt();
      return hits.length;
    };
    assert.deepEqual([20, 1000, 1000, 20, 20].map(countSamples), [20, 120 + 44, 50, 1, 20]);
  });
});

describe("the sum of a component's tasks", () => {
  const task = (taskId: number, part: Partial<TaskMetrics>): TaskMetrics => ({
    taskId,
    componentId: "b",
    kind: "bolt",
    emitted: 0,
    transferred: 0,
    acked: 0,
    failed: 0,
    executed: 0,
    pending: 0,
    execute: noLatency,
    process: noLatency,
    complete: noLatency,
    emittedByStream: {},
    executedByStream: {},
    counters: {},
    gauges: {},
    ...part,
  });

  it("adds counts, and has the capacity of the busiest task (Storm, Capacity)", () => {
    const busy = { count: 10, totalUs: 10 * 5000, buckets: {} };
    const summed = aggregateMetrics(
      [task(1, { executed: 100, execute: busy, acked: 3 }), task(2, { executed: 50, execute: busy, acked: 4 })],
      1000,
    );
    assert.equal(summed.b?.capacity, 0.5);
    assert.deepEqual(
      [summed.b?.executed, summed.b?.acked, summed.b?.tasks, summed.b?.executeLatencyMs],
      [150, 7, 2, 5],
    );
  });

  it("adds the user's counters, and keeps a gauge for each task", () => {
    const summed = aggregateMetrics(
      [
        task(1, { counters: { long: 2, constructor: 1 }, gauges: { size: 7 } }),
        task(2, { counters: { long: 3 }, gauges: { size: 8, age: 1 } }),
      ],
      1,
    );
    assert.deepEqual(summed.b?.counters, { long: 5, constructor: 1 });
    assert.deepEqual(summed.b?.gauges, { size: { 1: 7, 2: 8 }, age: { 2: 1 } });
  });

  it("handles component ids such as constructor and toString", () => {
    const summed = aggregateMetrics(
      [task(1, { componentId: "constructor", executed: 2 }), task(2, { componentId: "toString", executed: 3 })],
      1,
    );
    assert.deepEqual(Object.keys(summed), ["constructor", "toString"]);
    assert.deepEqual(
      Object.values(summed).map(({ executed }) => executed),
      [2, 3],
    );
  });
});
