/** Checks that a restore waits for tasks that are still starting, and reports a failed task's own error. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import type { NimbusClient } from "../../../../src/storm/client/index.ts";
import { getPendingPath } from "../../../../src/storm/savepoint/index.ts";
import { waitUntilLoaded } from "../../../../src/storm/submit/savepoint/wait-until-loaded.ts";
import { MemoryTransactionalState } from "../../../../src/storm/topology/index.ts";

/** Resolves to "loaded", or to the reason of the error. `errors` pairs each error with its time in seconds. */
async function wait(loadsAfterMs: number, errors: readonly (readonly [number, string])[] = []): Promise<string> {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "laptop", name: "submit" });
  const transactional = new MemoryTransactionalState();
  const pending = getPendingPath("id", "count", 0);
  await transactional.set(pending, "0");
  runtime.timers.after(loadsAfterMs, () => void transactional.remove(pending));
  const own = errors.map(([second, error]) => ({ error, error_time_secs: second, host: "node3" }));
  const calls = { getTopologyInfoByName: async () => ({ errors: new Map([["count", own]]), executors: [{}] }) };
  const client = { calls } as unknown as NimbusClient;
  const context = { runtime, client, transactional, signal: new AbortController().signal, onProgress: () => {} };
  const outcome = waitUntilLoaded(context, "words", "id").then(
    () => "loaded",
    (error: { why: string }) => error.why,
  );
  return world.finish(outcome, { what: "it ends", deadlineMs: 1_000_000 });
}

describe("the tasks of a restore", () => {
  it("may take minutes to start, but not forever", async () => {
    assert.equal(await wait(300_000), "loaded");
    assert.equal(await wait(900_000), "its tasks did not start within 600 s: count#0");
  });

  it("may all report the same error once", async () => {
    assert.equal(
      await wait(
        60_000,
        [1, 1, 1].map((second) => [second, "the file is on node2"]),
      ),
      "loaded",
    );
  });

  it("count as failed when an error keeps recurring, and their own error is shown", async () => {
    const errors = [1, 9, 17].flatMap((second) => [
      [second, "java.lang.RuntimeException: Pipe to subprocess seems to be broken!"] as const,
      [second, "java.lang.Exception: Shell Process Exception: no such table\n\tat ShellBolt"] as const,
    ]);
    assert.equal(await wait(60_000, errors), 'component "count" failed on node3: no such table');
  });
});
