/** Tests that a supervisor notices that its machine was suspended. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { readPause } from "../../../../src/storm/cluster-state/index.ts";
import { startNode } from "./single-node.ts";

it("a supervisor reports that it was paused, and when", async () => {
  const node = await startNode();
  await node.run(30_000);
  assert.equal(readPause(await node.readInfo()), undefined);
  const { pid } = node.fixture.getSupervisor("s1");
  node.world.pause(pid);
  await node.run(120_000);
  node.world.resume(pid);
  await node.run(30_000);
  const { duration_secs = 0, age_secs = 0 } = readPause(await node.readInfo()) ?? {};
  assert.ok(Math.abs(duration_secs - 120) <= 5 && Math.abs(age_secs - 30) <= 5, `${duration_secs}, ${age_secs}`);
});
