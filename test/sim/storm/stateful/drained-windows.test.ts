/** A window that closed between a drain and its worker's end would leave two records, and both would be restored. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { TaskAgent } from "../../../../src/storm/savepoint/index.ts";
import { SavedWindows } from "../../../../src/storm/stateful/windowing/saved-windows.ts";
import { MemoryTransactionalState } from "../../../../src/storm/topology/index.ts";

it("saved windows stay open from a drain until the next activation", async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "node1", name: "worker" });
  const savepoints = new TaskAgent({ runtime, conf: {}, thisComponentId: "window" } as never, false, false);
  const context = {
    ...{ runtime, savepoints, transactional: new MemoryTransactionalState(), conf: {}, components: [] },
    ...{ topologyName: "words", thisComponentId: "window", thisTaskIndex: 0, getComponentTasks: () => [1] },
    getSources: () => new Map([["lines", new Map([["default", {}]])]]),
    getComponentOutputFields: () => ({ names: ["line"] }),
  };
  const tuple = {
    ...{ getSourceComponent: () => "lines", getSourceStreamId: () => "default" },
    ...{ getSourceTask: () => 1, getValues: () => ["tea"] },
  };
  const windows = { size: 1, received: 1, takeSnapshot: () => ({ tuples: [tuple], seen: 0, endMs: null }) };
  const saved = new SavedWindows(context as never, { adopt: () => {} } as never, windows as never);
  await world.finish(saved.open(), { what: "the windows" });
  const isFrozenAfter = async (change: () => void) => {
    change();
    await world.run({ forMs: 1000 });
    return saved.isFrozen;
  };
  const drain = () => {
    savepoints.phase = "pausing";
  };
  const deactivateAndRelease = () => {
    savepoints.noteActivation(false);
    savepoints.phase = "none";
  };
  const frozen = [];
  for (const change of [drain, deactivateAndRelease, () => savepoints.noteActivation(true), deactivateAndRelease])
    frozen.push(await isFrozenAfter(change));
  assert.deepEqual(frozen, [true, true, false, false]);
});
