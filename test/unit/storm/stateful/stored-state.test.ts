import assert from "node:assert/strict";
import { describe, it } from "node:test";
import * as fc from "fast-check";
import { readTaggedJson } from "../../../../src/platform/base/index.ts";
import type { StateKey } from "../../../../src/storm/stateful/index.ts";
import { serializeValue } from "../../../../src/storm/stateful/state-serializer.ts";
import { MemoryStore } from "../../../../src/storm/stateful/state-store.ts";
import { StoredState } from "../../../../src/storm/stateful/stored-state.ts";
import { equalKeys } from "../topology/equal-keys.ts";

const toMap = (state: StoredState<unknown>) => new Map(state);

async function openState(store: MemoryStore): Promise<StoredState<unknown>> {
  const state = new StoredState<unknown>(store, "topology/count-3", 1);
  await state.load();
  return state;
}

describe("a stored state", () => {
  it("has only committed values when it is reopened", async () => {
    const store = new MemoryStore();
    const state = await openState(store);
    state.put("a", 1);
    state.put(7, [1, 2]);
    await state.prepare(0);
    state.put("a", 2);
    assert.equal((await openState(store)).size, 0, "nobody sees what is only prepared");
    await (await openState(store)).commit(0);
    assert.deepEqual(
      toMap(await openState(store)),
      new Map<unknown, unknown>([
        ["a", 1],
        [7, [1, 2]],
      ]),
    );
    await state.commit(0);
    assert.equal(state.get("a"), 2);
    state.delete(7);
    await state.prepare(1);
    await state.commit(1);
    assert.deepEqual(toMap(await openState(store)), new Map([["a", 2]]));
  });

  it("ignores the late commit of a task that has been replaced", async () => {
    const store = new MemoryStore();
    const paused = await openState(store);
    paused.put("a", 1);
    await paused.prepare(0);
    const successor = await openState(store);
    await successor.commit(0);
    successor.put("a", 2);
    await successor.prepare(1);
    await successor.commit(1);
    await paused.commit(0);
    assert.equal((await openState(store)).get("a"), 2);
  });

  it("iterates and rolls back correctly across a checkpoint that drops deleted keys", async () => {
    const state = await openState(new MemoryStore());
    for (let key = 0; key < 3000; key++) state.put(key, key);
    await state.prepare(0);
    await state.commit(0);
    for (let key = 0; key < 2997; key++) state.delete(key);
    const iterator = Iterator.from(state[Symbol.iterator]());
    assert.deepEqual(iterator.next().value, [2997, 2997]);
    await state.prepare(1);
    state.put(2997, "new");
    assert.deepEqual(new Map(iterator), new Map([2998, 2999].map((key) => [key, key])));
    assert.deepEqual([state.size, state.get(2997)], [3, "new"]);
    await state.rollback();
    assert.deepEqual(toMap(state), new Map(Array.from({ length: 3000 }, (_, key) => [key, key])));
  });

  it("rolls back to the last commit", async () => {
    const state = await openState(new MemoryStore());
    state.put("a", { count: 1 });
    await state.prepare(0);
    await state.commit(0);
    (state.get("a") as { count: number }).count = 5;
    state.put("b", 1);
    await state.prepare(1);
    await state.rollback();
    await state.commit(1);
    assert.deepEqual(toMap(state), new Map([["a", { count: 1 }]]));
    assert.deepEqual([state.get("b"), state.get("b", 4), state.delete("b")], [undefined, 4, undefined]);
  });

  it("equals the last commit after a rollback or a worker's crash, for any history", async () => {
    const key = fc.constantFrom("a", "b", 1, "1");
    const put = fc.tuple(fc.constant("put" as const), key, fc.nat(9));
    const other = fc.constantFrom(
      ["delete"] as const,
      ["checkpoint"] as const,
      ["rollback"] as const,
      ["die"] as const,
    );
    await fc.assert(
      fc.property(fc.array(fc.oneof(put, other), { maxLength: 40 }), async (moves) => {
        const store = new MemoryStore();
        let state = await openState(store);
        let now = new Map<unknown, unknown>();
        let committed = new Map<unknown, unknown>();
        for (const [txid, [move, name = "a", value]] of moves.entries()) {
          if (move === "put") {
            now.set(name, value);
            state.put(name, value);
          } else if (move === "delete") {
            now.delete(name);
            state.delete(name);
          } else if (move === "checkpoint") {
            await state.prepare(txid);
            await state.commit(txid);
            committed = new Map(now);
          } else {
            if (move === "die") state = await openState(store);
            else await state.rollback();
            now = new Map(committed);
          }
          assert.deepEqual(toMap(state), now);
        }
      }),
    );
  });
});

describe("the keys of a stored state", () => {
  async function saveAndReopen(state: StoredState<unknown>, store: MemoryStore): Promise<StoredState<unknown>> {
    await state.prepare(0);
    await state.commit(0);
    return openState(store);
  }

  it("are equal by value, even after a restart", async () => {
    const store = new MemoryStore();
    let state = await openState(store);
    const rows = equalKeys as readonly (readonly StateKey[])[];
    for (const round of [1, 2]) {
      for (const key of rows.flat()) state.put(key, Number(state.get(key, 0)) + 1);
      state = await saveAndReopen(state, store);
      assert.deepEqual(
        rows.map((row) => state.get(row[0] as StateKey)),
        rows.map((row) => round * row.length),
      );
    }
    for (const [key] of [...state]) state.delete(key);
    assert.equal((await saveAndReopen(state, store)).size, 0);
  });

  it("are unaffected by a later mutation of the list that was put", async () => {
    const state = await openState(new MemoryStore());
    const key = ["north"];
    state.put(key, 1);
    key.push("tea");
    assert.deepEqual([...state], [[["north"], 1]]);
  });
});

describe("a state value encoded as text", () => {
  it("round-trips for every type that a tuple can carry", async () => {
    const leaf = fc.oneof(
      fc.string(),
      fc.double(),
      fc.bigInt(),
      fc.boolean(),
      fc.constant(null),
      fc.date({ noInvalidDate: false }),
      fc.uint8Array({ maxLength: 5 }),
    );
    const { value } = fc.letrec((tie) => {
      const inner = tie("value");
      const key = fc.oneof(fc.string(), fc.constantFrom("$", "__proto__", "constructor"));
      return {
        value: fc.oneof(
          { maxDepth: 4 },
          leaf,
          fc.array(inner, { maxLength: 3 }),
          fc.array(fc.tuple(key, inner), { maxLength: 3 }).map((entries) => Object.fromEntries(entries) as unknown),
          fc.array(fc.tuple(leaf, inner), { maxLength: 3 }).map((entries) => new Map(entries)),
          fc.array(leaf, { maxLength: 3 }).map((items) => new Set(items)),
        ),
      };
    });
    await fc.assert(
      fc.property(value, (each) => {
        assert.deepEqual(readTaggedJson(serializeValue(each)), each);
      }),
      { numRuns: 1000 },
    );
  });

  it("is rejected if it cannot be decoded again, with the path of the offending part", () => {
    const wrong = [() => 1, Symbol("s"), new (class Car {})(), undefined];
    for (const value of wrong) assert.throws(() => serializeValue(value), { code: "SL-STATEFUL-VALUE" });
    const within = { code: "SL-STATEFUL-VALUE", message: / \.cars\[1\] .* a Car$/ };
    assert.throws(() => serializeValue({ cars: [1, new (class Car {})()] }), within);
  });
});
