/** Tests that stateful bolts notice a database that has reverted to older data. */
import assert from "node:assert/strict";
import { it } from "node:test";
import type { StormLabError } from "../../../../src/platform/base/index.ts";
import { RevertWatch } from "../../../../src/storm/stateful/revert-watch.ts";
import { MemoryStore } from "../../../../src/storm/stateful/state-store.ts";
import { MemoryTransactionalState, type SystemContext } from "../../../../src/storm/topology/index.ts";

function setUp() {
  const store = new MemoryStore();
  const codes: string[] = [];
  const transactional = new MemoryTransactionalState();
  const reportError = ({ code }: StormLabError) => void codes.push(code);
  const context = { conf: {}, topologyName: "wc", transactional, reportError } as unknown as SystemContext;
  const open = (key = "counter") => RevertWatch.open(context, store, key);
  return { store, codes, open };
}

for (const restarts of [false, true])
  it(`a revert is reported once if the worker ${restarts ? "restarts" : "keeps running"}`, async () => {
    const { store, codes, open } = setUp();
    const watch = await open();
    await watch.check();
    const snapshot = await store.scan("");
    for (let times = 0; times < 2; times++) await watch.check();
    await store.write(snapshot);
    const next = restarts ? await open() : watch;
    for (let times = 0; times < 2; times++) await next.check();
    assert.deepEqual(codes, ["SL-STATEFUL-REVERTED"]);
  });

it("a replaced worker that still runs, and a new generation, are not taken for a revert", async () => {
  const { codes, open } = setUp();
  const old = await open();
  await old.check();
  const replacement = await open();
  for (let times = 0; times < 3; times++) await Promise.all([old.check(), replacement.check()]);
  await (await open("next generation")).check();
  assert.deepEqual(codes, []);
});
