import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Assignment } from "../../../../src/platform/wire/thrift/index.ts";
import { HeartbeatCache } from "../../../../src/storm/nimbus/heartbeats.ts";
import { getLivenessRules } from "../../../../src/storm/nimbus/scheduling/cluster-view.ts";
import type { Executor } from "../../../../src/storm/nimbus/system-topology.ts";

const rules = { timeoutSecs: 30, launchSecs: 120 };
const executors: readonly Executor[] = [
  [1, 2],
  [3, 3],
];

function createFixture(startSecs = 1000) {
  const clock = { ms: 0, wallMs: startSecs * 1000, nowMs: () => clock.wallMs + clock.ms, monotonicMs: () => clock.ms };
  const cache = new HeartbeatCache(clock);
  cache.begin();
  const assignment: Assignment = {
    master_code_dir: "",
    node_host: new Map([["n1", "h"]]),
    executor_node_port: executors.map((executor) => [executor, { node: "n1", port: new Set([6700]) }]),
    executor_start_time_secs: executors.map((executor) => [executor, startSecs]),
    worker_resources: [],
    total_shared_off_heap: new Map(),
  };
  return {
    clock,
    cache,
    sendHeartbeat: (node: string | null = "n1", all: readonly Executor[] = executors) =>
      cache.record(
        { storm_id: "t", time_secs: 0, executors: all.map(([task_start, task_end]) => ({ task_start, task_end })) },
        node,
      ),
    alive: (changed: Partial<Assignment> = {}, present = ["n1"]) =>
      cache.findAlive("t", executors, { ...assignment, ...changed }, rules, new Map(present.map((id) => [id, {}])))
        .length,
  };
}

describe("executors, as nimbus sees them,", () => {
  it("count as alive during the launch timeout, and afterwards only while they send heartbeats", () => {
    const { clock, sendHeartbeat, alive } = createFixture();
    assert.equal(alive(), 2);
    clock.ms = 119_000;
    assert.equal(alive(), 2);
    clock.ms = 120_000;
    assert.equal(alive(), 0);
    sendHeartbeat("n1", [[1, 2]]);
    assert.equal(alive(), 1);
    clock.ms = 149_999;
    assert.equal(alive(), 1);
    clock.ms = 150_000;
    assert.equal(alive(), 0);
  });

  it("get no launch timeout when their supervisor is dead", () => {
    const { clock, cache, sendHeartbeat, alive } = createFixture();
    clock.ms = 40_000;
    assert.equal(alive({}, []), 0);
    assert.equal(alive({}, ["n2"]), 0);
    sendHeartbeat();
    assert.equal(alive({}, []), 2, "a worker outlives its supervisor");
    clock.ms = 70_000;
    assert.equal(alive({}, []), 0);
    assert.equal(alive(), 2);
    cache.begin();
    assert.equal(alive({}, []), 2, "who begins to lead has heard of nobody");
  });

  it("get a fresh timeout from a new leader, which is longer until a live supervisor has reported them", () => {
    const { clock, cache, alive, sendHeartbeat } = createFixture();
    clock.ms = 500_000;
    cache.begin();
    sendHeartbeat("n1", [[3, 3]]);
    clock.ms = 529_999;
    assert.equal(alive({}, []), 2);
    clock.ms = 530_000;
    assert.deepEqual([alive({}, []), alive()], [0, 1]);
    clock.ms = 620_000;
    assert.equal(alive(), 0);
  });

  it("are not kept alive by heartbeats from another node, nor without an assignment", () => {
    const { clock, sendHeartbeat, alive } = createFixture();
    clock.ms = 200_000;
    sendHeartbeat("n2");
    assert.equal(alive(), 0);
    sendHeartbeat(null);
    assert.equal(alive(), 2, "a worker that speaks for itself");
    sendHeartbeat("n1");
    assert.equal(alive({ executor_start_time_secs: [[[1, 2], 1000]] }), 1);
  });

  it("stay alive when the worker that they have left comes back after a partition", () => {
    const { clock, sendHeartbeat, alive } = createFixture();
    clock.ms = 200_000;
    for (const node of ["n1", "n2", "n2", "n2", "n2"]) sendHeartbeat(node);
    assert.equal(alive(), 2);
  });

  it("have their heartbeats cached for at most 10,000 topologies", () => {
    const { cache } = createFixture();
    for (let each = 0; each < 10_100; each++) cache.record({ storm_id: `t${each}`, time_secs: 0, executors: [] }, "n");
    assert.equal(cache.topologies.length, 10_000);
  });

  it("get a longer launch timeout in Java, whatever the cluster's pace", () => {
    const pace = { taskTimeoutSecs: 5, taskLaunchSecs: 30 };
    assert.deepEqual(getLivenessRules({ conf: {}, isJava: true }, pace), { timeoutSecs: 5, launchSecs: 120 });
    assert.deepEqual(getLivenessRules({ conf: {}, isJava: false }, pace), { timeoutSecs: 5, launchSecs: 30 });
  });
});
