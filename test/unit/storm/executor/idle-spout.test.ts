/** Tests how often an asynchronous spout without work is called, and what ends its wait. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { TopologyBuilder, toSystemContext } from "../../../../src/storm/topology/index.ts";
import { bolt, spout } from "../../../kit/scripted-components.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";

/** Starts a spout that emits one tuple, which stays unacked. Returns a second later, just after a `nextTuple` call. */
async function startIdleSpout() {
  const cluster = new VirtualCluster();
  const idle = {
    calls: 0,
    /** The promise that each call returns. */
    answer: Promise.resolve(),
    wakeUp: () => {},
    ack: () => {},
    async countCalls(forMs: number): Promise<number> {
      const before = idle.calls;
      await cluster.world.run({ forMs });
      return idle.calls - before;
    },
  };
  const builder = new TopologyBuilder();
  const source = spout({
    declares: ["v"],
    open: (_out, context) => {
      idle.wakeUp = () => toSystemContext(context).wakeUp();
    },
    nextTuple: (out) => {
      if (idle.calls++ === 0) out.emit([1], 1);
      return idle.answer;
    },
  });
  const sink = bolt({
    execute: (tuple, out) => {
      idle.ack = () => out.ack(tuple);
    },
  });
  builder.setSpout("s", source);
  builder.setBolt("b", sink).shuffleGrouping("s");
  await cluster.submit(builder.createTopology());
  await idle.countCalls(1000);
  for (let waitedMs = 0; (await idle.countCalls(1)) === 0; waitedMs++) assert.ok(waitedMs < 30);
  return idle;
}

describe("an idle asynchronous spout", () => {
  it("is called every 25 ms", async () => {
    const calls = await (await startIdleSpout()).countCalls(1000);
    assert.ok(calls >= 38 && calls <= 41, `${calls} calls in a second`);
  });

  for (const event of ["wakeUp", "ack"] as const) {
    it(`is called at once after ${event}`, async () => {
      const idle = await startIdleSpout();
      idle[event]();
      assert.equal(await idle.countCalls(2), 1);
    });

    it(`is called again at once if ${event} came during its call`, async () => {
      const idle = await startIdleSpout();
      const { promise, resolve } = Promise.withResolvers<void>();
      idle.answer = promise;
      assert.equal(await idle.countCalls(100), 1);
      idle[event]();
      assert.equal(await idle.countCalls(2), 0);
      resolve();
      assert.equal(await idle.countCalls(2), 1);
    });
  }
});
