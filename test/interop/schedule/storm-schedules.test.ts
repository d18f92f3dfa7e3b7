/** Checks that the fixture for the schedulers still equals what Apache Storm schedules. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { captureSchedules, schedulesFixture } from "../../../scripts/interop/storm-schedules.ts";
import { formatByComponent, type StormCase, toAssignments } from "../../unit/storm/scheduler/storm-cases.ts";
import { interopSkipped } from "../interop.ts";

test("Apache Storm still produces the schedules recorded in the fixture", { skip: interopSkipped }, async () => {
  const now = await captureSchedules();
  const recorded = readFileSync(schedulesFixture, "utf8");
  if (Number(/ (\d+)/.exec(execFileSync("java", ["--version"]).toString())?.[1]) < 19)
    assert.ok(now === recorded, "storm-schedules.json differs");
  else assert.deepEqual(toComparable(now), toComparable(recorded));
});

/**
 * Ignores which of a component's executors goes where, because that depends on HashMap order, which changed in Java 19.
 */
function toComparable(text: string): object[] {
  return (JSON.parse(text) as StormCase[]).map((one) => {
    const [before, after] = [one.before, one.after].map((workers) => formatByComponent(one, toAssignments(workers)));
    return one.scheduler === "resources" ? { ...one, before, after } : one;
  });
}
