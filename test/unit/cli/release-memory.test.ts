/** Checks that a worker releases memory only when it is idle and its memory use has grown. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { releaseMemoryWhenIdle } from "../../../src/cli/commands/daemons/release-memory.ts";
import type { Runtime } from "../../../src/runtime/index.ts";

const megabyte = 1024 * 1024;

it("an idle worker releases memory after loading and after work, but not while it is busy", () => {
  let poll = (): void => assert.fail("no timer");
  let cpuMs = 0;
  let held = 100 * megabyte;
  let times = 0;
  const processes = { pid: 7, getCpuMs: () => cpuMs, getResidentBytes: () => held };
  const timers = { every: (_: number, callback: () => void) => (poll = callback) };
  releaseMemoryWhenIdle({ processes, timers } as unknown as Runtime, () => {
    times++;
    held = 70 * megabyte;
  });
  const pollAfter = (tookMs: number, holds: number): number => {
    cpuMs = cpuMs + tookMs;
    held = holds * megabyte;
    poll();
    return times;
  };
  assert.equal(times, 1, "after loading");
  assert.equal(pollAfter(100, 77), 1, "little more");
  assert.equal(pollAfter(9000, 140), 1, "at work");
  assert.equal(pollAfter(100, 140), 2, "at rest again");
  assert.equal(held, 70 * megabyte);
  assert.equal(pollAfter(100, 71), 2);
});
