import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  type ClusterSnapshot,
  createScheduler,
  type SchedulerInput,
  scheduleByFunction,
} from "../../../../src/storm/scheduler/index.ts";
import { applySchedule, formatSchedule, noAssignments, supervisor, topology } from "./clusters.ts";

const fresh: ClusterSnapshot = {
  supervisors: [supervisor("a", 2), supervisor("b", 2)],
  topologies: [topology("t", 3, [2, 4]), topology("u", 1, [1])],
  assignments: noAssignments,
};
const scheduleWith = (snapshot: ClusterSnapshot, output: unknown) =>
  scheduleByFunction(snapshot, 0, async () => ({ output }));
const two = { t: ["host-b:6701", "host-a:6700"], u: ["host-b:6700"] };

describe("a user's scheduler", () => {
  it("chooses the slots, and nimbus distributes the executors over them", async () => {
    const placed = await scheduleWith(fresh, two);
    const u = "u: Fully Scheduled\n  b:6700 1\n";
    assert.equal(
      formatSchedule(placed),
      `t: The scheduler assigned 2 of 3 requested slots\n  a:6700 2 4 6\n  b:6701 1 3 5\n${u}`,
    );
    const running = applySchedule(fresh, placed);
    assert.equal(
      formatSchedule(await scheduleWith(running, { ...two, t: two.t.toReversed() })),
      formatSchedule(placed),
    );
    const more = await scheduleWith(running, { ...two, t: [...two.t, "host-a:6701"] });
    assert.equal(formatSchedule(more), `t: Fully Scheduled\n  a:6700 2 5\n  a:6701 3 6\n  b:6701 1 4\n${u}`);
    const swapped = await scheduleWith(running, { t: ["host-b:6700", "host-a:6700"], u: ["host-b:6701"] });
    assert.match(formatSchedule(swapped), /a:6700 2 4 6\n {2}b:6700 1 3 5\nu: Fully Scheduled\n {2}b:6701 1\n/);
  });

  it("sees live workers, even without their supervisor, but not the slot of a dead one", async () => {
    const running = applySchedule(fresh, await scheduleWith(fresh, two));
    const hurt = { ...running, supervisors: [supervisor("b", 3)], deadExecutors: new Map([["u", [[1, 1] as const]]]) };
    let received: SchedulerInput | undefined;
    const { fault } = await scheduleByFunction(hurt, 0, async (input) => {
      received = input;
      return { output: { t: input.topologies[0]?.slots, u: ["host-b:6702"] } };
    });
    assert.equal(fault, null);
    assert.deepEqual(received, {
      supervisors: [{ id: "b", host: "host-b", slots: ["host-b:6701", "host-b:6702"] }],
      topologies: [
        { id: "t", name: "t", numWorkers: 3, slots: ["a:6700", "host-b:6701"] },
        { id: "u", name: "u", numWorkers: 1, slots: [] },
      ],
    });
  });

  it("is replaced by the default scheduler for a round in which its result is invalid", async () => {
    const java = {
      ...fresh,
      topologies: [topology("t", 3, [2, 4]), topology("u", 1, [1], { closedNodes: new Set(["b"]) })],
    };
    const usual = formatSchedule(createScheduler({}).schedule(java));
    for (const [output, expected] of [
      [undefined, /^schedule must return an object/],
      [new Map(), /^schedule must return an object/],
      [{ t: [] }, /^the result has no list of slots for u$/],
      [{ t: [6700], u: [] }, /^t was assigned 6700, but that slot is not available/],
      [{ t: [1n], u: [] }, /^t was assigned 1n, but that slot is not available/],
      [two, /^u was assigned 'host-b:6700', but that slot is not available/],
      [{ t: ["host-a:6700"], u: ["host-a:6700"] }, /^slot host-a:6700 was assigned twice, to t and to u$/],
      [{ t: [], u: ["host-a:6700", "host-a:6701"] }, /^u was assigned 2 slots, but its numWorkers is 1$/],
    ] as const) {
      const schedule = await scheduleWith(java, output);
      assert.match(schedule.fault ?? "", expected);
      assert.equal(formatSchedule(schedule), usual);
    }
  });
});
