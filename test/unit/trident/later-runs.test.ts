/** Tests what a later run finds in a Trident state that an earlier one has left in a database. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SeededRandom } from "../../../src/runtime/index.ts";
import { MemoryStore } from "../../../src/storm/stateful/index.ts";
import type { TopologyContext } from "../../../src/storm/topology/index.ts";
import { ChangelogMapStateFactory, DatabaseMapStateFactory, type MapState } from "../../../src/trident/index.ts";
import { choosePartition } from "../../../src/trident/state/state-key.ts";
import { makeState } from "../../../src/trident/state/state-use.ts";
import { type WindowContents, WindowStore } from "../../../src/trident/state/window-store.ts";

const address = "redis://localhost:6379/0";
const ignore = (): void => {};

/** `host` is null in a local run. */
function createContext(database: MemoryStore, host: string | null, thisTaskIndex = 0, tasks = 1): TopologyContext {
  const context = {
    runtime: {
      clock: { monotonicMs: () => 0 },
      databases: { open: async () => database },
      random: new SeededRandom(1),
    },
    host,
    defersTaskIds: false,
    thisTaskIndex,
    savepoints: { add: () => {}, findRestored: () => null },
    getComponentTasks: () => Array.from({ length: tasks }, (_, index) => index + 1),
    conf: {},
    addFailureCleanup: ignore,
    registerState: ignore,
    publishEntries: ignore,
    reportError: assert.ifError,
  };
  return context as unknown as TopologyContext;
}

async function commitBatches(state: MapState<number>, txids: readonly number[]): Promise<void> {
  for (const txid of txids) {
    await state.beginCommit(txid);
    await state.commit(txid);
  }
}

for (const Factory of [ChangelogMapStateFactory, DatabaseMapStateFactory]) {
  describe(`a state of ${Factory.name} that is ahead of its stream`, () => {
    const open = (database: MemoryStore, host: string | null) =>
      new Factory<number>(address, "counts").makeState({}, createContext(database, host));

    it("fails a second local run, because no replay could fix it", async () => {
      const database = new MemoryStore();
      await commitBatches(await open(database, null), [1, 2, 3]);
      await assert.rejects(commitBatches(await open(database, null), [1]), { code: "SL-TRIDENT-EARLIER-RUN" });
    });

    it("fails just the batch, not the run, on a cluster or within the same local run", async () => {
      const database = new MemoryStore();
      const state = await open(database, null);
      await commitBatches(state, [1, 2, 3]);
      await assert.rejects(commitBatches(state, [1]), { name: "ReportedFailedException" });
      await assert.rejects(commitBatches(await open(database, "node1"), [1]), { name: "ReportedFailedException" });
    });
  });
}

for (const Factory of [ChangelogMapStateFactory, DatabaseMapStateFactory]) {
  it(`finds the open windows of removed tasks in a state of ${Factory.name}`, async () => {
    const database = new MemoryStore();
    const factory = new Factory<WindowContents>(address, "windows");
    const found: (readonly number[])[] = [];
    for (const [index, tasks] of [6, 2].entries()) {
      const states: MapState<WindowContents>[] = [];
      for (let task = 0; task < tasks; task++)
        states.push(await factory.makeState({}, createContext(database, "node1", task, tasks)));
      for (const [task, state] of states.entries()) {
        await state.beginCommit(index + 1);
        const store = new WindowStore(state, { length: 2, slide: 2 }, task);
        found.push(await store.findRemovedTasks(tasks));
        // The third task completes its window, and so leaves nothing.
        await store.addBatch(task === 2 ? [[1], [2]] : [[1]], 0, false);
        await state.commit(index + 1);
      }
    }
    assert.deepEqual(found, [[], [], [], [], [], [], [4], [3, 5]]);
  });
}

it("counts a replay once in rows if the tasks restart during their first commit after a task count change", async () => {
  const database = new MemoryStore();
  const node = { factory: new DatabaseMapStateFactory<number>(address, "counts"), use: "results" } as const;
  const keys = [..."abcdefghijkl"].map((word) => [word]);
  for (const { tasks, committing } of [
    { tasks: 2, committing: 2 },
    { tasks: 3, committing: 1 },
    { tasks: 3, committing: 3 },
  ]) {
    const states: MapState<number>[] = [];
    for (let task = 0; task < tasks; task++)
      states.push((await makeState(node, {}, createContext(database, "node1", task, tasks))) as MapState<number>);
    for (const [task, state] of states.slice(0, committing).entries()) {
      const own = keys.filter((key) => choosePartition(key, tasks) === task);
      await state.beginCommit(1);
      await state.multiUpdate(own, own, (count = 0) => count + 1);
      await state.commit(1);
    }
  }
  assert.deepEqual([...(await database.scan("counts:")).values()], Array(keys.length).fill("1"));
});

describe("windows in a changelog", () => {
  it("stay with their original tasks after the number of tasks has changed", async () => {
    const database = new MemoryStore();
    const factory = new ChangelogMapStateFactory<WindowContents>(address, "windows");
    const windows: unknown[] = [];
    for (const [index, tasks] of [2, 5, 3].entries()) {
      const states: MapState<WindowContents>[] = [];
      for (let task = 0; task < tasks; task++)
        states.push(await factory.makeState({}, createContext(database, "node1", task, tasks)));
      for (const [task, state] of states.entries()) {
        await state.beginCommit(index + 1);
        const store = new WindowStore(state, { length: 3, slide: 3 }, task);
        for (const rows of await store.addBatch([[10 * task + index]], 0, false)) windows.push(rows.flat());
        await state.commit(index + 1);
      }
    }
    assert.deepEqual(windows, [
      [0, 1, 2],
      [10, 11, 12],
    ]);
  });
});
