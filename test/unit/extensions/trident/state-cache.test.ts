/** Tests which values a state in a database remembers, by the keys for which it asks the database. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { DatabaseMapStateFactory } from "../../../../src/extensions/trident/index.ts";
import type { TopologyContext } from "../../../../src/storm/topology/index.ts";

const rememberedMax = 10_000;
const droppedAtOnce = 1000;

/** The database holds the number n under the key n. */
async function openState() {
  const asked: number[] = [];
  const database = {
    scan: async () => new Map(),
    get: async (keys: readonly string[]) => {
      const numbers = keys.map((key) => Number(/\d+/.exec(key)?.[0]));
      asked.push(...numbers);
      return numbers.map(String);
    },
  };
  const context = { runtime: { databases: { open: async () => database } }, getComponentTasks: () => [1] };
  const factory = new DatabaseMapStateFactory<number>("redis://localhost:6379/0", "counts");
  const state = await factory.makeState({}, context as unknown as TopologyContext);
  /** Checks the values, and returns the keys that were not remembered. */
  return async (keys: readonly number[]): Promise<number[]> => {
    assert.deepEqual(await state.multiGet(keys.map((key) => [key])), keys);
    return asked.splice(0);
  };
}

function listKeys(first: number, last: number): number[] {
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

describe("the cache of a Trident state in a database", () => {
  it("drops nothing up to its limit", async () => {
    const read = await openState();
    await read(listKeys(1, rememberedMax));
    assert.deepEqual(await read(listKeys(1, rememberedMax)), []);
  });

  it("drops a batch of the values that were used longest ago when it passes its limit", async () => {
    const read = await openState();
    await read(listKeys(1, rememberedMax));
    await read([1, rememberedMax + 1]);
    assert.deepEqual(await read(listKeys(1, rememberedMax + 1)), listKeys(2, droppedAtOnce + 2));
  });

  it("returns a remembered value that the same read drops", async () => {
    const read = await openState();
    await read([0]);
    assert.deepEqual(await read([...listKeys(1, 2 * rememberedMax), 0]), listKeys(1, 2 * rememberedMax));
  });
});
