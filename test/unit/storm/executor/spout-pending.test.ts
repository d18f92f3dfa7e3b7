import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { TopologyBuilder } from "../../../../src/storm/topology/index.ts";
import { ListRecord, listSpout } from "../../../kit/list-spout.ts";
import { basicBolt, bolt, buildSpoutBoltPair, spout } from "../../../kit/scripted-components.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";

const acking = bolt({ execute: (tuple, out) => out.ack(tuple) });
const numberTuples = (count: number) => Array.from({ length: count }, (_, index) => [index]);

describe("topology.max.spout.pending", () => {
  it("is pooled among the tasks of an executor, as in Storm", async () => {
    const cluster = new VirtualCluster();
    const emitted = [0, 0];
    const source = spout(() => {
      let task = 0;
      return {
        declares: ["v"],
        open: (_out, { thisTaskIndex }) => {
          task = thisTaskIndex;
        },
        nextTuple: (out) => {
          for (let each = 0; each < (task === 0 ? 1 : 9); each++) out.emit([1], (emitted[task] as number)++);
        },
      };
    });
    const builder = new TopologyBuilder();
    builder.setSpout("s", source).setNumTasks(2);
    builder.setBolt("b", bolt({ execute: () => {} })).shuffleGrouping("s");
    const topology = await cluster.submit(builder.createTopology(), { "topology.max.spout.pending": 10 });
    await cluster.world.run({ forMs: 1000 });
    assert.deepEqual(emitted, [2, 18]);
    await cluster.finish(topology.kill(), "killed");
  });

  it("bounds the tracked tuples of a spout task that are neither acked nor failed", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    let most = 0;
    const sink = bolt({
      execute: (tuple, out) => {
        most = Math.max(most, record.emits.length - record.acks.length);
        cluster.runtime.timers.after(5, () => out.ack(tuple));
      },
    });
    await cluster.complete(buildSpoutBoltPair(listSpout(numberTuples(200), record), sink), {
      "topology.max.spout.pending": 7,
    });
    assert.equal(most, 7);
    assert.equal(record.acks.length, 200);
  });

  it("has no effect on untracked tuples", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    await cluster.complete(
      buildSpoutBoltPair(listSpout(numberTuples(200), record, { tracked: false }), bolt({ execute: () => {} })),
      {
        "topology.max.spout.pending": 1,
      },
    );
    assert.equal(record.emits.length, 200);
  });
});

describe("exhausted()", () => {
  it("ends a run only when nothing is pending any more", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const sink = basicBolt({
      execute: async () => {
        const { promise, resolve } = Promise.withResolvers<void>();
        cluster.runtime.timers.after(1000, resolve);
        await promise;
      },
    });
    await cluster.complete(buildSpoutBoltPair(listSpout(numberTuples(3), record), sink));
    assert.equal(record.acks.length, 3);
  });

  it("ends a run only when untracked tuples, too, have been executed", async () => {
    const cluster = new VirtualCluster();
    const got: number[] = [];
    const sink = bolt({
      execute: async (tuple) => {
        const { promise, resolve } = Promise.withResolvers<void>();
        cluster.runtime.timers.after(500, resolve);
        await promise;
        got.push(tuple.getNumber(0));
      },
    });
    await cluster.complete(buildSpoutBoltPair(listSpout(numberTuples(4), new ListRecord(), { tracked: false }), sink), {
      "topology.workers": 2,
    });
    assert.deepEqual(got, [0, 1, 2, 3]);
  });

  it("is cancelled when the spout emits again, or when one of its tuples fails", async () => {
    const cluster = new VirtualCluster();
    let calls = 0;
    let failed = false;
    const source = spout({
      declares: ["v"],
      nextTuple: (out) => {
        calls++;
        if (calls === 1 || calls === 40) out.emit([calls], calls);
        else if (calls < 40) out.exhausted();
        else if (failed) {
          failed = false;
          out.emit([calls], calls);
        } else out.exhausted();
      },
      fail: () => {
        failed = true;
      },
    });
    const got: number[] = [];
    // The first tuple stays pending until the spout has emitted the second tuple, which fails once.
    const first: (() => void)[] = [];
    const sink = bolt({
      execute: (tuple, out) => {
        got.push(tuple.getNumber(0));
        if (got.length === 1) first.push(() => out.ack(tuple));
        else if (got.length === 2) {
          out.fail(tuple);
          first[0]?.();
        } else out.ack(tuple);
      },
    });
    await cluster.complete(buildSpoutBoltPair(source, sink));
    assert.equal(got.length, 3);
  });

  it("does not end a run while another task is still emitting", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const builder = new TopologyBuilder();
    builder.setSpout("none", listSpout([], new ListRecord()));
    builder.setSpout("many", listSpout(numberTuples(5000), record), 2);
    builder.setBolt("b", acking).shuffleGrouping("none").shuffleGrouping("many");
    await cluster.complete(builder.createTopology());
    assert.equal(record.acks.length, 5000);
  });
});
