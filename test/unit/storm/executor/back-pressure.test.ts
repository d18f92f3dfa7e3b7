import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { ExecutorQueue } from "../../../../src/storm/executor/executor-queue.ts";
import { Loop } from "../../../../src/storm/executor/loop.ts";
import { StreamInfo } from "../../../../src/storm/executor/plan.ts";
import { TaskTuple } from "../../../../src/storm/executor/tuple.ts";
import { type StormTopology, TopologyBuilder } from "../../../../src/storm/topology/index.ts";
import { bolt, spout } from "../../../kit/scripted-components.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";

const noTimer = { cancel: () => {} };
const info = new StreamInfo(0, "s", "default", ["v"], false);
const tuple = (value: number) => new TaskTuple([value], info, 1, 2, null, 0, 0);

describe("an executor's queue", () => {
  function createQueue(highMark: number) {
    const events: string[] = [];
    const loop = new Loop({ after: () => noTimer, every: () => noTimer, soon: () => {} }, () => false);
    const pressure = { onFull: () => void events.push("full"), onDrained: () => void events.push("drained") };
    return { queue: new ExecutorQueue(highMark, pressure, loop), events };
  }

  it("signals full once at its high-water mark, and drained once at half of it", () => {
    const { queue, events } = createQueue(10);
    for (let i = 0; i < 9; i++) queue.push(tuple(i));
    assert.deepEqual(events, []);
    for (let i = 9; i < 14; i++) queue.push(tuple(i));
    assert.deepEqual(events, ["full"]);
    assert.equal(queue.isFull, true);
    for (let i = 0; i < 8; i++) queue.shift();
    assert.deepEqual(events, ["full"]);
    queue.shift();
    assert.deepEqual(events, ["full", "drained"]);
    while (queue.shift() !== undefined);
    assert.deepEqual(events, ["full", "drained"]);
  });

  it("accepts tuples beyond its high-water mark, and keeps their order while it grows", () => {
    const { queue } = createQueue(10);
    let next = 0;
    for (let i = 0; i < 2000; i++) {
      queue.push(tuple(i));
      if (i % 3 === 0) assert.equal(queue.shift()?.values[0], next++);
    }
    for (let got = queue.shift(); got !== undefined; got = queue.shift()) assert.equal(got.values[0], next++);
    assert.equal(next, 2000);
    assert.equal(queue.size, 0);
  });

  it("is full with one tuple and drained with none if its capacity is 1", () => {
    const { queue, events } = createQueue(1);
    queue.push(tuple(1));
    queue.shift();
    assert.deepEqual(events, ["full", "drained"]);
  });
});

/** Makes an untracked spout that never stops, a fan-out, and a bolt that takes 1 ms for each tuple. */
function buildFloodTopology(
  cluster: VirtualCluster,
  fanOut: number,
): { topology: StormTopology; counts: { made: number; done: number } } {
  const counts = { made: 0, done: 0 };
  const builder = new TopologyBuilder();
  builder.setSpout("s", spout({ declares: ["v"], nextTuple: (out) => void out.emit([counts.made++]) }));
  builder
    .setBolt(
      "pass",
      bolt({
        declares: ["v"],
        execute: (each, out) => {
          for (let i = 0; i < fanOut; i++) out.emit([each.getNumber(0)]);
          out.ack(each);
        },
      }),
    )
    .shuffleGrouping("s");
  builder
    .setBolt(
      "slow",
      bolt({
        execute: async (each, out) => {
          const { promise, resolve } = Promise.withResolvers<void>();
          cluster.runtime.timers.after(1, resolve);
          await promise;
          counts.done++;
          out.ack(each);
        },
      }),
    )
    .shuffleGrouping("pass");
  return { topology: builder.createTopology(), counts };
}

describe("back-pressure", () => {
  for (const workers of [1, 3]) {
    it(`throttles the spout for a slow bolt two hops away, with ${workers} worker(s)`, async () => {
      const cluster = new VirtualCluster();
      const { topology, counts } = buildFloodTopology(cluster, 3);
      const running = await cluster.submit(topology, {
        "topology.executor.receive.buffer.size": 100,
        "topology.workers": workers,
        "topology.acker.executors": 0,
      });
      let most = 0;
      for (let look = 0; look < 200; look++) {
        await cluster.world.run({ forMs: 20 });
        most = Math.max(most, counts.made * 3 - counts.done);
      }
      assert.ok(counts.done > 1500, `the slow bolt got its time: ${counts.done}`);
      // Both queues hold 100 tuples, and each tuple in the first queue fans out into three. The bound also allows for
      // the emits of one step, and for tuples in transit between workers.
      const bound = 3 * (100 + 32) + 100 + 3 * 100 + (workers === 1 ? 0 : 3 * 40_000);
      assert.ok(most <= bound, `${most} tuples between spout and slow bolt`);
      await cluster.finish(running.kill(), "killed");
    });
  }

  it("throttles a spout by the status of remote tasks, not only by full outboxes", async () => {
    const cluster = new VirtualCluster();
    const { topology, counts } = buildFloodTopology(cluster, 1);
    const running = await cluster.submit(topology, {
      "topology.executor.receive.buffer.size": 100,
      "topology.workers": 3,
      "topology.acker.executors": 0,
    });
    await cluster.world.run({ forMs: 2000 });
    const madeAtTwo = counts.made;
    await cluster.world.run({ forMs: 2000 });
    // The bolt handles about 2,000 tuples in two seconds, and the spout must not get far ahead of it.
    assert.ok(counts.made - madeAtTwo < 4000, `${counts.made - madeAtTwo} tuples in two seconds`);
    assert.ok(counts.done > 3000);
    await cluster.finish(running.kill(), "killed");
  });

  it("does not deadlock a cycle of bolts", async () => {
    const cluster = new VirtualCluster();
    const builder = new TopologyBuilder();
    let next = 0;
    let done = 0;
    builder.setSpout(
      "s",
      spout({
        declares: ["v"],
        nextTuple: (out) => (next < 300 ? void out.emit([40], next++) : out.exhausted()),
      }),
    );
    const round = bolt({
      declares: ["v"],
      execute: (each, out) => {
        const left = each.getNumber(0);
        if (left > 0) out.emit(each, [left - 1]);
        else done++;
        out.ack(each);
      },
    });
    builder.setBolt("there", round).shuffleGrouping("s").shuffleGrouping("back");
    builder.setBolt("back", round).shuffleGrouping("there");
    const topology = builder.createTopology();
    assert.equal(topology.description.warnings.length, 1);
    await cluster.complete(topology, { "topology.executor.receive.buffer.size": 4, "topology.workers": 2 });
    assert.equal(done, 300);
  });

  it("does not deadlock a bolt that subscribes to itself", async () => {
    const cluster = new VirtualCluster();
    const builder = new TopologyBuilder();
    let emitted = false;
    let done = 0;
    builder.setSpout(
      "s",
      spout({
        declares: ["v"],
        nextTuple: (out) => {
          if (emitted) return out.exhausted();
          emitted = true;
          out.emit([12], 1);
        },
      }),
    );
    const doubling = bolt({
      declares: ["v"],
      execute: (each, out) => {
        const left = each.getNumber(0);
        for (let i = 0; left > 0 && i < 2; i++) out.emit(each, [left - 1]);
        done++;
        out.ack(each);
      },
    });
    builder.setBolt("b", doubling).shuffleGrouping("s").shuffleGrouping("b");
    await cluster.complete(builder.createTopology(), { "topology.executor.receive.buffer.size": 2 });
    assert.equal(done, 2 ** 13 - 1);
  });

  it("does not block acks: a full spout queue or acker queue never stops a bolt", async () => {
    const cluster = new VirtualCluster();
    const builder = new TopologyBuilder();
    let next = 0;
    let acked = 0;
    builder.setSpout(
      "s",
      spout({
        declares: ["v"],
        nextTuple: (out) => (next < 5000 ? void out.emit([next], next++) : out.exhausted()),
        ack: () => void acked++,
      }),
    );
    builder.setBolt("b", bolt({ execute: (each, out) => out.ack(each) }), 2).shuffleGrouping("s");
    await cluster.complete(builder.createTopology(), {
      "topology.executor.receive.buffer.size": 1,
      "topology.workers": 2,
    });
    assert.equal(acked, 5000);
  });
});
