import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type ClusterSnapshot, createScheduler } from "../../../../src/storm/scheduler/index.ts";
import { applySchedule, formatSchedule, noAssignments, supervisor, topology } from "./clusters.ts";

const scheduler = createScheduler({});

function runScheduler(snapshot: ClusterSnapshot): string {
  return formatSchedule(scheduler.schedule(snapshot));
}

describe("the default scheduler", () => {
  it("assigns executors round-robin across nodes, the node with the most free slots first", () => {
    const supervisors = [supervisor("s1", 2), supervisor("s2", 3), supervisor("s3", 4)];
    assert.equal(
      runScheduler({ supervisors, topologies: [topology("wc", 4, [2, 3, 4])], assignments: noAssignments }),
      `wc: Fully Scheduled
  s1:6700 3 7
  s2:6700 2 6
  s3:6700 1 5 9
  s3:6701 4 8
`,
    );
  });

  it("reports how many workers or executors lack a slot, and why", () => {
    const supervisors = [supervisor("s1", 2)];
    assert.equal(
      runScheduler({
        supervisors,
        topologies: [topology("a", 3, [4]), topology("b", 1, [2])],
        assignments: noAssignments,
      }),
      `a: Not enough slots for 3 workers, so all executors run in 2: 2 in total, 0 free
  s1:6700 1 3
  s1:6701 2 4
b: Not enough slots for 2 of 2 executors: 2 in total, 0 free
`,
    );
    assert.equal(
      runScheduler({ supervisors: [], topologies: [topology("a", 1, [1])], assignments: noAssignments }),
      "a: Not enough slots for 1 of 1 executors: no supervisor has any slots\n",
    );
  });

  it("uses one of a topology's `avoidedPorts` only when the node has no other port", () => {
    const avoidedPorts = new Map([["s1", [6700]]]);
    const run = (workers: number) =>
      runScheduler({
        supervisors: [supervisor("s1", 2)],
        topologies: [topology("a", workers, [2], { avoidedPorts })],
        assignments: noAssignments,
      });
    assert.equal(run(1), "a: Fully Scheduled\n  s1:6701 1 2\n");
    assert.equal(run(2), "a: Fully Scheduled\n  s1:6700 2\n  s1:6701 1\n");
  });

  it("gives a topology no slot on a node that cannot run it", () => {
    const supervisors = [supervisor("s1", 1), supervisor("s2", 3)];
    const topologies = [topology("java", 2, [2], { closedNodes: new Set(["s2"]) }), topology("other", 1, [1])];
    assert.equal(
      runScheduler({ supervisors, topologies, assignments: noAssignments }),
      `java: Not enough slots for 2 workers, so all executors run in 1: 4 in total, 2 free
  s1:6700 1 2
other: Fully Scheduled
  s2:6700 1
`,
    );
  });

  it("schedules the older topology first", () => {
    const old = topology("z", 1, [1], { launchTimeSecs: 10 });
    const young = topology("a", 1, [1], { launchTimeSecs: 20 });
    assert.equal(
      runScheduler({ supervisors: [supervisor("s1", 1)], topologies: [young, old], assignments: noAssignments }),
      `z: Fully Scheduled
  s1:6700 1
a: Not enough slots for 1 of 1 executors: 1 in total, 0 free
`,
    );
  });

  it("moves a dead worker's executors, and does not reuse its slot in the same round", () => {
    const supervisors = [supervisor("s1", 2), supervisor("s2", 2)];
    const topologies = [topology("wc", 2, [4])];
    const first = scheduler.schedule({ supervisors, topologies, assignments: noAssignments });
    const second = scheduler.schedule({
      supervisors,
      topologies,
      assignments: first.assignments,
      deadExecutors: new Map([
        [
          "wc",
          [
            [1, 1],
            [3, 3],
          ],
        ],
      ]),
    });
    assert.equal(formatSchedule(first), "wc: Fully Scheduled\n  s1:6700 1 3\n  s2:6700 2 4\n");
    assert.equal(formatSchedule(second), "wc: Fully Scheduled\n  s1:6701 1 3\n  s2:6700 2 4\n");
  });

  it("waits for the next round when only the slots of dead workers are left", () => {
    const supervisors = [supervisor("s1", 1)];
    const topologies = [topology("wc", 1, [1])];
    const { assignments } = scheduler.schedule({ supervisors, topologies, assignments: noAssignments });
    const deadExecutors = new Map([["wc", [[1, 1] as const]]]);
    const bare = scheduler.schedule({ supervisors, topologies, assignments, deadExecutors });
    assert.equal(
      formatSchedule(bare),
      "wc: Not enough slots for 1 of 1 executors: 1 in total, 0 free, 1 held by dead workers until the next round\n",
    );
    assert.equal(
      runScheduler({ supervisors, topologies, assignments: bare.assignments }),
      "wc: Fully Scheduled\n  s1:6700 1\n",
    );
  });

  it("adds workers as soon as slots are free, and keeps those with the right number of executors", () => {
    const topologies = [topology("wc", 4, [10])];
    const small = { supervisors: [supervisor("s1", 3)], topologies, assignments: noAssignments };
    const first = scheduler.schedule(small);
    assert.equal(
      formatSchedule(first),
      `wc: Not enough slots for 4 workers, so all executors run in 3: 3 in total, 0 free
  s1:6700 1 4 7 10
  s1:6701 2 5 8
  s1:6702 3 6 9
`,
    );
    assert.equal(
      runScheduler({ ...applySchedule(small, first), supervisors: [supervisor("s1", 3), supervisor("s2", 2)] }),
      `wc: Fully Scheduled
  s1:6700 4 10
  s1:6701 2 5 8
  s1:6702 3 6 9
  s2:6700 1 7
`,
    );
  });

  it("assigns nothing new to a blacklisted host, and keeps the workers that run there", () => {
    const supervisors = [supervisor("s1", 2), supervisor("s2", 2)];
    const topologies = [topology("a", 2, [2])];
    const first = scheduler.schedule({ supervisors, topologies, assignments: noAssignments });
    const later = topology("b", 2, [2], { launchTimeSecs: 1 });
    assert.equal(
      runScheduler({
        supervisors,
        topologies: [...topologies, later],
        assignments: first.assignments,
        blacklistedHosts: new Set(["host-s1"]),
      }),
      `a: Fully Scheduled
  s1:6700 1
  s2:6700 2
b: Not enough slots for 2 workers, so all executors run in 1: 4 in total, 0 free, 2 on hosts that this topology cannot use
  s2:6701 1 2
`,
    );
  });

  it("gives a slot that is assigned to two topologies to the older one", () => {
    const topologies = [topology("a", 1, [1]), topology("b", 1, [1])];
    const worker = { slot: { node: "s1", port: 6700 }, executors: [[1, 1] as const] };
    const assignments = new Map([
      ["a", [worker]],
      ["b", [worker]],
      ["gone", [worker]],
    ]);
    assert.equal(
      runScheduler({ supervisors: [supervisor("s1", 2)], topologies, assignments }),
      "a: Fully Scheduled\n  s1:6700 1\nb: Fully Scheduled\n  s1:6701 1\n",
    );
  });
});
