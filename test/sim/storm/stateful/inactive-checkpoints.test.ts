/** Checks which markers the checkpoint spout sends around a deactivation. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { pause } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { CheckpointSpout } from "../../../../src/storm/stateful/checkpoint-spout.ts";
import { MemoryTransactionalState } from "../../../../src/storm/topology/index.ts";

/** Returns the actions that are sent during the last five of ten inactive seconds, and the first one afterwards. */
async function deactivate(isDrained: boolean) {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "node1", name: "worker" });
  const conf = { "topology.state.checkpoint.interval.ms": 1000, "topology.state.provider": "memory" };
  const savepoints = { phase: "none", isDrained, add: () => {} };
  const transactional = new MemoryTransactionalState();
  const context = { runtime, conf, savepoints, transactional, topologyName: "words", addFailureCleanup: () => {} };
  const spout = new CheckpointSpout();
  const actions: unknown[] = [];
  const emit = (_stream: string, [, action]: unknown[]) => {
    actions.push(action);
    runtime.timers.after(1, () => spout.ack());
  };
  const run = async () => {
    await spout.open(conf, context as never, { emit, exhausted: () => {} } as never);
    spout.deactivate();
    await pause(runtime.timers, 5500);
    actions.length = 0;
    await pause(runtime.timers, 5000);
    const inactive = new Set(actions.splice(0));
    spout.activate();
    await spout.nextTuple();
    return { inactive: [...inactive], next: actions[0] };
  };
  return world.finish(run(), { what: "the checkpoints" });
}

describe("the checkpoints of an inactive topology", () => {
  it("continue, and begin with the bolts that have restarted once it is active", async () => {
    assert.deepEqual(await deactivate(false), { inactive: ["PREPARE", "COMMIT"], next: "INITSTATE" });
  });

  it("end if a command has drained it", async () => {
    assert.deepEqual(await deactivate(true), { inactive: [], next: "INITSTATE" });
  });
});
