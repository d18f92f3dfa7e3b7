import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  explainLateRun,
  hasClosedOrHangs,
  refuseEndlessLoop,
  refuseSpinningSpout,
} from "../../../../src/teaching/topology-check/java/long-calls.ts";
import type { LongCall, TaskStatus } from "../../../../src/teaching/topology-check/java/messages.ts";

function createTask(call: Partial<LongCall>): TaskStatus {
  const longCall = {
    frame: "Sum.execute(Sum.java:7)",
    isWorking: true,
    isWaiting: false,
    elapsedMs: 150_000,
    cpuMs: 900,
    ...call,
  };
  return { component: "sum", isSpout: false, isClosed: false, isBlocked: false, longCall } as TaskStatus;
}

describe("a long call in Java", () => {
  it("is not blamed if it is runnable but gets little CPU time", () => {
    const task = createTask({});
    refuseEndlessLoop([task]);
    assert.equal(explainLateRun([task]).code, "SL-CHECK-UNFINISHED");
    assert.equal(hasClosedOrHangs(task), false);
  });

  it("is reported if it loops in prepare, or in the nextTuple of a spout that emits nothing", () => {
    refuseEndlessLoop([createTask({ isWorking: false, cpuMs: 30_000 })]);
    assert.throws(() => refuseEndlessLoop([createTask({ isWorking: false, cpuMs: 60_000 })]), /Sum\.java:7/);
    const spout = { isSpout: true, isBlocked: true };
    refuseSpinningSpout([{ ...createTask({ isWaiting: true }), ...spout }]);
    assert.throws(() => refuseSpinningSpout([{ ...createTask({}), ...spout }]), /Sum\.java:7/);
  });

  it("is reported if it computes or waits", () => {
    assert.throws(() => refuseEndlessLoop([createTask({ cpuMs: 20_000 })]), /Sum\.java:7/);
    assert.equal(explainLateRun([createTask({ isWaiting: true })]).code, "SL-CHECK-STOPPED");
    assert.equal(hasClosedOrHangs(createTask({ isWaiting: true })), true);
  });
});
