/** Tests a database state's cache, by observing which keys it reads from the database. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Database } from "../../../src/runtime/index.ts";
import { MemoryStore } from "../../../src/storm/stateful/index.ts";
import type { TopologyContext } from "../../../src/storm/topology/index.ts";
import { DatabaseMapStateFactory, type MapState } from "../../../src/trident/index.ts";
import { makeState } from "../../../src/trident/state/state-use.ts";
import type { StateUse } from "../../../src/trident/steps/step.ts";

const rememberedMax = 10_000;
const droppedAtOnce = 1000;

function openOn(calls: Partial<Database>) {
  const database = { scan: async () => new Map(), ...calls };
  const context = {
    runtime: { clock: { monotonicMs: () => 0 }, databases: { open: async () => database } },
    conf: {},
    addFailureCleanup: () => {},
    getComponentTasks: () => [1],
  };
  const factory = new DatabaseMapStateFactory<number>("redis://localhost:6379/0", "counts");
  return factory.makeState({}, context as unknown as TopologyContext);
}

/** The database holds the number n under the key n. */
async function openState() {
  const asked: number[] = [];
  const state = await openOn({
    get: async (keys: readonly string[]) => {
      const numbers = keys.map((key) => Number(/\d+/.exec(key)?.[0]));
      asked.push(...numbers);
      return numbers.map(String);
    },
  });
  /** Checks the values, and returns the keys that were not cached. */
  return async (keys: readonly number[]): Promise<number[]> => {
    assert.deepEqual(await state.multiGet(keys.map((key) => [key])), keys);
    return asked.splice(0);
  };
}

function listKeys(first: number, last: number): number[] {
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

describe("the cache of a Trident state in a database", () => {
  it("evicts nothing up to its limit", async () => {
    const read = await openState();
    await read(listKeys(1, rememberedMax));
    assert.deepEqual(await read(listKeys(1, rememberedMax)), []);
  });

  it("evicts a batch of the least recently used values when it exceeds its limit", async () => {
    const read = await openState();
    await read(listKeys(1, rememberedMax));
    await read([1, rememberedMax + 1]);
    assert.deepEqual(await read(listKeys(droppedAtOnce + 3, rememberedMax + 1)), []);
    assert.deepEqual(await read(listKeys(1, droppedAtOnce + 2)), listKeys(2, droppedAtOnce + 2));
  });

  it("returns a cached value even if the same read evicts it", async () => {
    const read = await openState();
    await read(listKeys(0, rememberedMax - 1));
    const others = listKeys(rememberedMax, 2 * rememberedMax - 2);
    assert.deepEqual(await read([0, ...others]), others);
    await read(listKeys(1, rememberedMax));
    assert.deepEqual(await read([0, 0, rememberedMax, 0]), [0, 0, 0]);
  });

  it("is unchanged by a read of more keys than it holds", async () => {
    const read = await openState();
    await read([0]);
    assert.deepEqual(await read(listKeys(0, rememberedMax)), listKeys(0, rememberedMax));
    assert.deepEqual(await read([0, rememberedMax]), [rememberedMax]);
  });

  it("has no stale value after a write of more keys than it holds", async () => {
    const texts = new Map<string, string | undefined>();
    const state = await openOn({
      get: async (keys) => keys.map((key) => texts.get(key)),
      write: async (changes) => {
        for (const [key, text] of changes) texts.set(key, text);
      },
    });
    for (const [index, keys] of [[1], listKeys(0, rememberedMax), [1]].entries()) {
      await state.beginCommit(index + 1);
      await state.multiUpdate(
        keys.map((key) => [key]),
        keys,
        (stored) => (stored ?? 0) + 1,
      );
      await state.commit(index + 1);
    }
    assert.deepEqual(await state.multiGet([[0], [1]]), [1, 3]);
  });
});

describe("several tasks that share the database rows of one Trident state", () => {
  async function openTask(
    database: MemoryStore,
    use: StateUse,
    thisTaskIndex = 0,
    tasks = [1],
  ): Promise<MapState<number>> {
    const context = {
      runtime: { clock: { monotonicMs: () => 0 }, databases: { open: async () => database } },
      conf: {},
      addFailureCleanup: () => {},
      getComponentTasks: () => tasks,
      thisTaskIndex,
      savepoints: { add: () => {}, findRestored: () => null },
    };
    const factory = new DatabaseMapStateFactory<number>("redis://localhost:6379/0", "counts");
    return (await makeState({ factory, use }, {}, context as unknown as TopologyContext)) as MapState<number>;
  }

  async function write(state: MapState<number>, txid: number, value: number): Promise<void> {
    await state.beginCommit(txid);
    await state.multiUpdate([["storm"]], [value], () => value);
    await state.commit(txid);
  }

  it("reject writes from a replaced worker, whether or not the number of tasks has changed", async () => {
    for (const replacedIndex of [0, 1]) {
      const database = new MemoryStore();
      const replaced = await openTask(database, "results", replacedIndex, replacedIndex === 0 ? [1] : [1, 2]);
      await write(await openTask(database, "results"), 1, 7);
      await assert.rejects(write(replaced, 1, 3), { code: "SL-STATEFUL-FENCED" });
      assert.deepEqual(await database.get(['counts:["storm"]']), ["7"]);
    }
  });

  it("make each new value visible to a static state, which does not disturb the writer", async () => {
    const database = new MemoryStore();
    const writer = await openTask(database, "results");
    const reader = await openTask(database, "static");
    for (const txid of [1, 2]) {
      await write(writer, txid, 10 * txid);
      assert.deepEqual(await reader.multiGet([["storm"]]), [10 * txid]);
    }
  });
});
