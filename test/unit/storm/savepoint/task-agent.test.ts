/** Checks that a task stays paused as long as the command renews its request. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { pause } from "../../../../src/runtime/index.ts";
import { getRequestPath, leaseMs } from "../../../../src/storm/savepoint/protocol.ts";
import { TaskAgent } from "../../../../src/storm/savepoint/task-agent.ts";
import { MemoryTransactionalState, type SystemContext } from "../../../../src/storm/topology/index.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";

/** Pauses a task, and stalls its worker for longer than the lease. Returns whether the task is still paused. */
async function standStill(lastRound: number): Promise<boolean> {
  const cluster = new VirtualCluster();
  const { timers, random, log, clock } = cluster.runtime;
  let missedMs = 0;
  const runtime = { timers, random, log, clock: { monotonicMs: () => clock.monotonicMs() + missedMs } };
  const transactional = new MemoryTransactionalState();
  const context = {
    runtime,
    transactional,
    conf: {},
    topologyId: "a-1-1",
    thisTaskId: 1,
    thisComponentId: "lines",
    addFailureCleanup() {},
    wakeUp() {},
  };
  const agent = new TaskAgent(context as unknown as SystemContext, true, true);
  const request = (round: number) =>
    transactional.set(getRequestPath(context.topologyId), JSON.stringify({ id: "x", phase: "pausing", round }));
  await agent.open(() => {});
  await request(1);
  await cluster.runUntil(() => agent.isPaused, "the pause");
  await request(lastRound);
  missedMs = leaseMs + 1;
  await cluster.finish(pause(timers, 3000), "some looks");
  agent.stop();
  return agent.isPaused;
}

describe("a task whose worker has stalled for longer than the lease", () => {
  it("stays paused if the request was renewed meanwhile", async () => assert.equal(await standStill(120), true));
  it("resumes if the request was not renewed", async () => assert.equal(await standStill(1), false));
});
