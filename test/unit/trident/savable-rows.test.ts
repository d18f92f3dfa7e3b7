/** Tests how a savepoint replaces the rows of a Trident state. */
import assert from "node:assert/strict";
import { it } from "node:test";
import type { Timers } from "../../../src/runtime/index.ts";
import { MemoryStore } from "../../../src/storm/stateful/index.ts";
import { SavableRows } from "../../../src/trident/state/savable-rows.ts";

it("a restore replaces the large transaction records before any row, and yields after each page of rows", async () => {
  const store = new MemoryStore();
  await store.write(
    new Map([
      ["counts/transaction/0", "large"],
      ["counts/transaction/1", "large"],
      ['counts:["old"]', "1"],
    ]),
  );
  const events: string[] = [];
  const write = store.write.bind(store);
  store.write = (changes) => {
    events.push([...changes.keys()].join(" "));
    return write(changes);
  };
  const after = (_ms: number, callback: () => void) => {
    events.push("pause");
    queueMicrotask(callback);
    return { cancel: () => {} };
  };
  const rows = new SavableRows({
    database: { scanPage: async (prefix) => ({ texts: await store.scan(prefix), cursor: null }) },
    store,
    timers: { after } as unknown as Timers,
    name: "counts",
    partition: 0,
    partitions: 1,
    hasCommits: true,
  });
  async function* listValues() {
    yield [[["new"], "2"] as const];
  }
  await rows.restore(7, listValues());
  assert.deepEqual(events, ["counts/transaction/0 counts/transaction/1", 'counts:["old"]', "pause", 'counts:["new"]']);
  const notes = [...(await store.scan("counts/transaction/")).values()];
  assert.deepEqual(
    notes.map((text) => JSON.parse(text).txid),
    [7],
  );
});
