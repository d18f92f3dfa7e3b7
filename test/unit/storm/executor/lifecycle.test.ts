import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type TaskHook, TopologyBuilder } from "../../../../src/storm/topology/index.ts";
import { bolt, buildSpoutBoltPair, type SpoutScript, spout } from "../../../kit/scripted-components.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";

const acking = bolt({ execute: (tuple, out) => out.ack(tuple) });

describe("the lifecycle of components (Storm, Concepts)", () => {
  it("bolts are prepared before spouts are opened; spouts are closed before bolts are cleaned up", async () => {
    const cluster = new VirtualCluster();
    const events: string[] = [];
    const recordCall = (what: string) => async () => {
      await Promise.resolve();
      events.push(what);
    };
    const source: SpoutScript = {
      declares: ["v"],
      open: recordCall("open"),
      activate: () => void events.push("activate"),
      nextTuple: (out) => out.exhausted(),
      deactivate: () => void events.push("deactivate"),
      close: recordCall("close"),
    };
    await cluster.complete(
      buildSpoutBoltPair(
        spout(source),
        bolt({ prepare: recordCall("prepare"), execute: () => {}, cleanup: recordCall("cleanup") }),
        2,
      ),
    );
    assert.deepEqual(events, ["prepare", "prepare", "open", "activate", "deactivate", "close", "cleanup", "cleanup"]);
  });

  it("neither execute nor nextTuple is called before every component of the worker is ready", async () => {
    const cluster = new VirtualCluster();
    let ready = false;
    const source: SpoutScript = {
      declares: ["v"],
      open: (out) => void out.emit([1], 1),
      nextTuple: (out) => out.exhausted(),
    };
    const builder = new TopologyBuilder();
    builder.setSpout("s", spout(source));
    builder.setSpout(
      "slow",
      spout({
        open: async () => {
          const { promise, resolve } = Promise.withResolvers<void>();
          cluster.runtime.timers.after(1000, resolve);
          await promise;
          ready = true;
        },
        nextTuple: (out) => out.exhausted(),
      }),
    );
    let executed = 0;
    builder
      .setBolt(
        "b",
        bolt({
          execute: (tuple, out) => {
            assert.ok(ready, "executed before the worker was open");
            executed++;
            out.ack(tuple);
          },
        }),
      )
      .shuffleGrouping("s");
    await cluster.complete(builder.createTopology());
    assert.equal(executed, 1);
  });

  it("nextTuple is called less often while a spout is idle, and promptly again once it emits", async () => {
    const cluster = new VirtualCluster();
    let callCount = 0;
    let waiting = 0;
    const source: SpoutScript = {
      declares: ["v"],
      nextTuple: (out) => {
        callCount++;
        if (waiting > 0) out.emit([waiting--]);
      },
    };
    await cluster.submit(buildSpoutBoltPair(spout(source), acking));
    const countCallsWithin = async (forMs: number) => {
      const before = callCount;
      await cluster.world.run({ forMs });
      return callCount - before;
    };
    assert.ok((await countCallsWithin(10)) >= 8);
    await countCallsWithin(1000);
    const idle = await countCallsWithin(1000);
    assert.ok(idle >= 30 && idle <= 50, `asked ${idle} times a second`);
    waiting = 1000;
    await countCallsWithin(30);
    assert.equal(waiting, 0);
    assert.ok((await countCallsWithin(10)) >= 4);
  });

  it("a deactivated spout gets acks but no nextTuple calls, and resumes when it is activated", async () => {
    const cluster = new VirtualCluster();
    const counts = { emitted: 0, acked: 0, activated: 0, deactivated: 0 };
    const source: SpoutScript = {
      declares: ["v"],
      activate: () => void counts.activated++,
      deactivate: () => void counts.deactivated++,
      nextTuple: (out) => void out.emit([1], counts.emitted++),
      ack: () => void counts.acked++,
    };
    const slow = bolt({ execute: (tuple, out) => void cluster.runtime.timers.after(50, () => out.ack(tuple)) });
    const topology = await cluster.submit(buildSpoutBoltPair(spout(source), slow), {
      "topology.max.spout.pending": 10,
    });
    await cluster.runUntil(() => counts.emitted >= 50, "tuples");
    topology.deactivate();
    topology.deactivate();
    const { emitted } = counts;
    await cluster.world.run({ forMs: 1000 });
    assert.deepEqual([counts.emitted, counts.acked], [emitted, emitted]);
    topology.activate();
    topology.activate();
    await cluster.runUntil(() => counts.emitted > emitted + 20, "tuples again");
    assert.deepEqual([counts.activated, counts.deactivated], [2, 1]);
    await cluster.finish(topology.kill(), "killed");
  });

  it("the other components are still closed and cleaned up when one throws during shutdown", async () => {
    const cluster = new VirtualCluster();
    const closed: string[] = [];
    const builder = new TopologyBuilder();
    for (const id of ["s1", "s2"]) {
      builder.setSpout(
        id,
        spout({
          declares: ["v"],
          nextTuple: (out) => out.exhausted(),
          deactivate: () => {
            closed.push(`deactivate ${id}`);
            throw new Error("no");
          },
          close: () => {
            closed.push(`close ${id}`);
            throw new Error("no");
          },
        }),
        2,
      );
    }
    const hook: TaskHook = { cleanup: () => void closed.push("hook") };
    const dying = bolt({
      prepare: (_out, context) => context.addTaskHook(hook),
      execute: () => {},
      cleanup: () => {
        closed.push("cleanup");
        return Promise.reject(new Error("no"));
      },
    });
    builder.setBolt("b", dying, 2).shuffleGrouping("s1");
    await cluster.complete(builder.createTopology());
    const twice = (what: string) => [what, what];
    const expected = ["cleanup", "close s1", "close s2", "deactivate s1", "deactivate s2", "hook"].flatMap(twice);
    assert.deepEqual(closed.toSorted(), expected);
  });

  it("a killed topology gets no more calls of nextTuple, ack or fail", async () => {
    const cluster = new VirtualCluster();
    let events = 0;
    const source: SpoutScript = {
      declares: ["v"],
      nextTuple: (out) => void out.emit([events++], events),
      ack: () => void events++,
      fail: () => void events++,
    };
    const topology = await cluster.submit(buildSpoutBoltPair(spout(source), acking), { "topology.workers": 2 });
    await cluster.world.run({ forMs: 100 });
    await cluster.finish(topology.kill(), "killed");
    const before = events;
    await cluster.world.run({ forMs: 100_000 });
    assert.equal(events, before);
    assert.ok(before > 0);
  });
});
