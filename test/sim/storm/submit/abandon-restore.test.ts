/** Checks that after an interrupted restore, the savepoint file is deleted only once the tasks have loaded it. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import type { NimbusClient } from "../../../../src/storm/client/index.ts";
import { getPendingPath, getRestorePath } from "../../../../src/storm/savepoint/index.ts";
import { abandonRestore } from "../../../../src/storm/submit/index.ts";
import { MemoryTransactionalState, savepointKeys } from "../../../../src/storm/topology/index.ts";

/** Abandons a restore. With `loads`, the only task finishes loading while the command waits. */
async function abandon(status: string, { isReady = true, loads = false } = {}) {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "laptop", name: "migrate" });
  const transactional = new MemoryTransactionalState();
  const pending = getPendingPath("id", "count", 0);
  await transactional.set(getRestorePath("id"), JSON.stringify({ isReady, sections: [] }));
  if (isReady) await transactional.set(pending, "0");
  let isKilled = false;
  const calls = {
    getTopologyInfoByName: async () => ({ id: "words-1-1", status, errors: new Map(), executors: [] }),
    getTopologyConf: async () => JSON.stringify({ [savepointKeys.restoreId]: "id" }),
    killTopologyWithOpts: async () => {
      isKilled = true;
    },
  };
  const onProgress = () => void (loads && transactional.remove(pending));
  const client = { calls } as unknown as NimbusClient;
  const context = { runtime, client, transactional, signal: new AbortController().signal, onProgress };
  const isAbandoned = await world.finish(abandonRestore(context, "words"), { what: "it ends", deadlineMs: 600_000 });
  assert.equal(isKilled, isAbandoned);
  assert.equal(await transactional.get(getRestorePath("id")), null);
  return isAbandoned;
}

describe("a restore whose command has died", () => {
  it("is abandoned if the topology is inactive, or was activated before its positions were written", async () => {
    assert.equal(await abandon("INACTIVE"), true);
    assert.equal(await abandon("ACTIVE", { isReady: false }), true);
  });

  it("is abandoned if the tasks of the active topology do not load their states", async () => {
    assert.equal(await abandon("ACTIVE"), true);
  });

  it("is kept if the tasks load their states", async () => {
    assert.equal(await abandon("ACTIVE", { loads: true }), false);
  });
});
