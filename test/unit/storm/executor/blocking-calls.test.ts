/** A component that blocks in each call must leave the worker time for its heartbeats. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { TopologyBuilder } from "../../../../src/storm/topology/index.ts";
import { bolt, spout } from "../../../kit/scripted-components.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";

const tuples = 200;
const callMs = 800;

for (const slow of ["spout", "bolt"] as const)
  it(`a ${slow} that blocks for ${callMs} ms in each call is called once in a turn`, async (test) => {
    const cluster = new VirtualCluster();
    const { clock } = cluster.runtime;
    const readMs = clock.monotonicMs.bind(clock);
    let blockedMs = 0;
    test.mock.method(clock, "monotonicMs", () => readMs() + blockedMs);
    const callsByTurn: number[] = [];
    let calls = 0;
    const block = (): void => {
      blockedMs += callMs;
      if (calls++ > 0) return;
      cluster.runtime.timers.soon(() => {
        callsByTurn.push(calls);
        calls = 0;
      });
    };
    let emitted = 0;
    let executed = 0;
    const builder = new TopologyBuilder();
    const source = spout({
      declares: ["v"],
      nextTuple: (out) => {
        if (emitted === tuples) return;
        if (slow === "spout") block();
        out.emit([emitted++]);
      },
    });
    const sink = bolt({
      execute: () => {
        if (slow === "bolt") block();
        executed++;
      },
    });
    builder.setSpout("s", source);
    builder.setBolt("b", sink).shuffleGrouping("s");
    await cluster.submit(builder.createTopology());
    await cluster.runUntil(() => executed === tuples, "all tuples are executed");
    assert.equal(Math.max(...callsByTurn), 1);
  });
