import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type OutputCollector, TopologyBuilder, type Tuple } from "../../../../src/storm/topology/index.ts";
import { ListRecord, listSpout } from "../../../kit/list-spout.ts";
import { bolt, buildSpoutBoltPair, spout } from "../../../kit/scripted-components.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";

const numberTuples = (count: number) => Array.from({ length: count }, (_, index) => [index]);
const acking = bolt({ execute: (tuple, out) => out.ack(tuple) });

describe("guaranteed processing (Storm, Guaranteeing message processing)", () => {
  it("the spout's ack is called only after the last tuple of the tree is acked", async () => {
    const cluster = new VirtualCluster();
    const events: string[] = [];
    const builder = new TopologyBuilder();
    let emitted = false;
    builder.setSpout(
      "s",
      spout({
        declares: ["v"],
        nextTuple: (out) => {
          if (emitted) return out.exhausted();
          emitted = true;
          out.emit([1], "id");
        },
        ack: (id) => void events.push(`acked ${id}`),
      }),
    );
    builder
      .setBolt(
        "split",
        bolt({
          declares: ["v"],
          execute: (tuple, out) => {
            for (let child = 0; child < 3; child++) out.emit(tuple, [child]);
            out.ack(tuple);
            events.push("split");
          },
        }),
      )
      .shuffleGrouping("s");
    builder
      .setBolt(
        "late",
        bolt({
          execute: (tuple, out) => {
            cluster.runtime.timers.after(100 * tuple.getNumber(0), () => {
              events.push(`leaf ${tuple.getNumber(0)}`);
              out.ack(tuple);
            });
          },
        }),
      )
      .shuffleGrouping("split");
    await cluster.complete(builder.createTopology());
    assert.deepEqual(events, ["split", "leaf 0", "leaf 1", "leaf 2", "acked id"]);
  });

  it("a tuple whose tree is incomplete fails after 1 to 2 message timeouts", async () => {
    for (const startMs of [0, 1500, 2900]) {
      const cluster = new VirtualCluster();
      let emitMs = 0;
      let failMs = 0;
      let calls = 0;
      const source = spout({
        declares: ["v"],
        nextTuple: (out) => {
          if (cluster.world.nowMs < startMs || calls > 0) return;
          calls++;
          emitMs = cluster.world.nowMs;
          out.emit([1], 1);
        },
        fail: () => {
          failMs = cluster.world.nowMs;
        },
      });
      const topology = await cluster.submit(buildSpoutBoltPair(source, bolt({ execute: () => {} })), {
        "topology.message.timeout.secs": 3,
      });
      await cluster.runUntil(() => failMs > 0, "the time-out");
      const tookMs = failMs - emitMs;
      assert.ok(tookMs >= 3000 && tookMs <= 6010, `failed after ${tookMs} ms`);
      await cluster.finish(topology.kill(), "killed");
    }
  });

  it("a failed tuple that is replayed is eventually acked", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const tries = new Map<number, number>();
    const sink = bolt({
      execute: (tuple, out) => {
        const value = tuple.getNumber(0);
        tries.set(value, (tries.get(value) ?? 0) + 1);
        if (tries.get(value) === 3 || value % 2 === 0) out.ack(tuple);
        else out.fail(tuple);
      },
    });
    await cluster.complete(buildSpoutBoltPair(listSpout(numberTuples(10), record), sink));
    for (let value = 0; value < 10; value++) {
      assert.equal(record.open(value), 0);
      assert.equal(record.fails.filter((id) => id === value).length, value % 2 === 0 ? 0 : 2);
    }
    assert.equal(record.acks.length, 10);
  });

  it("a tuple that is acked twice breaks its tree, unless that was complete, as in Storm", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const ackTwice = (tuple: Tuple, out: OutputCollector): void => {
      out.ack(tuple);
      out.ack(tuple);
    };
    const relay = bolt({
      declares: ["v"],
      execute: (tuple, out) => {
        out.emit(tuple, tuple.getValues());
        if (tuple.getNumber(0) === 1) ackTwice(tuple, out);
        else out.ack(tuple);
      },
    });
    const builder = new TopologyBuilder();
    builder.setSpout("s", listSpout(numberTuples(3), record, { replay: false }));
    builder.setBolt("relay", relay).shuffleGrouping("s");
    builder.setBolt("last", bolt({ execute: ackTwice })).shuffleGrouping("relay");
    await cluster.complete(builder.createTopology());
    assert.deepEqual([record.acks.toSorted(), record.fails], [[0, 2], [1]]);
  });

  it("fail reaches the spout at once, without waiting for the timeout or the rest of the tree", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const builder = new TopologyBuilder();
    builder.setSpout("s", listSpout([[1]], record, { replay: false }));
    builder.setBolt("silent", bolt({ execute: () => {} })).shuffleGrouping("s");
    builder.setBolt("fails", bolt({ execute: (tuple, out) => out.fail(tuple) })).shuffleGrouping("s");
    await cluster.complete(builder.createTopology());
    assert.deepEqual(record.fails, [0]);
    assert.ok(cluster.world.nowMs < 1000, `${cluster.world.nowMs} ms`);
  });

  it("a failed tuple with several anchors fails every tree that it belongs to", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const held: Tuple[] = [];
    const builder = new TopologyBuilder();
    builder.setSpout("s", listSpout(numberTuples(3), record, { replay: false }));
    builder
      .setBolt(
        "join",
        bolt({
          declares: ["v"],
          execute: (tuple, out) => {
            held.push(tuple);
            if (held.length < 3) return;
            out.emit(held.slice(0, 2), ["joined"]);
            for (const each of held) out.ack(each);
          },
        }),
      )
      .shuffleGrouping("s");
    builder.setBolt("fails", bolt({ execute: (tuple, out) => out.fail(tuple) })).shuffleGrouping("join");
    await cluster.complete(builder.createTopology());
    assert.deepEqual(record.fails.toSorted(), [0, 1]);
    assert.deepEqual(record.acks, [2]);
  });

  it("an unanchored tuple that fails does not fail the spout's tuple", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const builder = new TopologyBuilder();
    builder.setSpout("s", listSpout(numberTuples(5), record));
    builder
      .setBolt(
        "b",
        bolt({
          declares: ["v"],
          execute: (tuple, out) => {
            out.emit([tuple.getNumber(0)]);
            out.ack(tuple);
          },
        }),
      )
      .shuffleGrouping("s");
    builder.setBolt("fails", bolt({ execute: (tuple, out) => out.fail(tuple) })).shuffleGrouping("b");
    await cluster.complete(builder.createTopology());
    assert.equal(record.acks.length, 5);
    assert.equal(record.fails.length, 0);
  });

  it("a further ack or fail of a finished tuple changes only the bolt's counters", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const sink = bolt({
      execute: (tuple, out) => {
        if (tuple.getNumber(0) === 0) out.fail(tuple);
        out.ack(tuple);
        out.ack(tuple);
        out.fail(tuple);
      },
    });
    const report = await cluster.complete(
      buildSpoutBoltPair(listSpout(numberTuples(4), record, { replay: false }), sink),
    );
    assert.deepEqual([record.acks.toSorted(), record.fails], [[1, 2, 3], [0]]);
    assert.deepEqual([report.components.b?.acked, report.components.b?.failed], [8, 5]);
  });

  it("a spout's tuple that no bolt subscribes to is acked at once", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const builder = new TopologyBuilder();
    builder.setSpout("s", listSpout(numberTuples(3), record));
    await cluster.complete(builder.createTopology());
    assert.deepEqual(record.acks, [0, 1, 2]);
  });

  it("without a message id a tuple is not tracked: neither ack nor fail is called", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    await cluster.complete(buildSpoutBoltPair(listSpout(numberTuples(5), record, { tracked: false }), acking));
    assert.deepEqual([record.emits.length, record.acks.length, record.fails.length], [5, 0, 0]);
  });

  it("with no ackers every tuple is acked the moment it is emitted (Storm, topology.acker.executors 0)", async () => {
    const cluster = new VirtualCluster();
    const events: string[] = [];
    let next = 0;
    const source = spout({
      declares: ["v"],
      nextTuple: (out) => {
        if (next === 2) return out.exhausted();
        out.emit([next], next++);
        events.push("emitted");
      },
      ack: (id) => void events.push(`acked ${id}`),
    });
    const report = await cluster.complete(
      buildSpoutBoltPair(source, bolt({ execute: (tuple, out) => out.fail(tuple) })),
      {
        "topology.acker.executors": 0,
      },
    );
    assert.deepEqual(events, ["acked 0", "emitted", "acked 1", "emitted"]);
    assert.equal(report.components.s?.acked, 2);
    assert.equal(report.components.s?.failed, 0);
  });
});

describe("message timeouts", () => {
  it("restart at each call of resetTimeout", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const sink = bolt({
      execute: (tuple, out) => {
        let resets = 0;
        const timer = cluster.runtime.timers.every(800, () => {
          if (++resets < 12) return out.resetTimeout(tuple);
          timer.cancel();
          out.ack(tuple);
        });
      },
    });
    await cluster.complete(buildSpoutBoltPair(listSpout([[1]], record), sink), { "topology.message.timeout.secs": 1 });
    assert.deepEqual([record.acks, record.fails], [[0], []]);
    assert.ok(cluster.world.nowMs > 9000);
  });

  it("do not fire when topology.enable.message.timeouts is false", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const sink = bolt({ execute: (tuple, out) => void cluster.runtime.timers.after(20_000, () => out.ack(tuple)) });
    await cluster.complete(buildSpoutBoltPair(listSpout([[1]], record), sink), {
      "topology.message.timeout.secs": 1,
      "topology.enable.message.timeouts": false,
    });
    assert.deepEqual([record.acks, record.fails], [[0], []]);
  });

  it("fail a tuple once, and its late ack is ignored", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const sink = bolt({ execute: (tuple, out) => void cluster.runtime.timers.after(2500, () => out.ack(tuple)) });
    const topology = await cluster.submit(buildSpoutBoltPair(listSpout([[1]], record, { replay: false }), sink), {
      "topology.message.timeout.secs": 1,
    });
    await cluster.world.run({ forMs: 10_000 });
    assert.deepEqual([record.acks, record.fails], [[], [0]]);
    await cluster.finish(topology.kill(), "killed");
  });

  it("fail every replay when a bolt never acks", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const topology = await cluster.submit(
      buildSpoutBoltPair(listSpout(numberTuples(3), record), bolt({ execute: () => {} })),
      {
        "topology.message.timeout.secs": 1,
      },
    );
    await cluster.runUntil(() => record.fails.length === 12, "four rounds of failures");
    const { components } = topology.report();
    assert.equal(components.s?.failed, 12);
    assert.ok((components.b?.executed ?? 0) >= 12);
    await cluster.finish(topology.kill(), "killed");
  });
});
