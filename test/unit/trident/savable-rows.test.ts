/** Tests how a savepoint replaces the rows of a Trident state. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { createRealRuntime, type Timers } from "../../../src/runtime/index.ts";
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
    topologyId: "words-2",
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

it("a task that restores late keeps what another task has committed since", async () => {
  const store = new MemoryStore();
  const database = { scanPage: async () => ({ texts: new Map(), cursor: null }) };
  const { timers } = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
  const options = { database, store, timers, name: "counts", topologyId: "words-2", partitions: 2, hasCommits: true };
  const restore = (partition: number) =>
    new SavableRows({ ...options, partition }).restore(0, (async function* () {})());
  await restore(0);
  await store.write(new Map([["counts/transaction/0", '{"txid":1}']]));
  await restore(1);
  const notes = [...(await store.scan("counts/transaction/")).values()];
  assert.deepEqual(
    notes.map((text) => JSON.parse(text).txid),
    [1, 0],
  );
});
