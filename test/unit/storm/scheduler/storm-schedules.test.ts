import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { join } from "../../../../src/platform/base/paths.ts";
import { createScheduler } from "../../../../src/storm/scheduler/index.ts";
import { repositoryRoot } from "../../../kit/index.ts";
import {
  formatByComponent,
  formatBySlot,
  listNeedy,
  type StormCase,
  toAssignments,
  toSnapshot,
} from "./storm-cases.ts";

const file = join(repositoryRoot, "test", "unit", "storm", "scheduler", "storm-schedules.json");
const cases = JSON.parse(readFileSync(file, "utf8")) as readonly StormCase[];

describe("storm-lab's schedule", () => {
  it("matches Storm's default scheduler down to the port, when at most one topology needs slots", () => {
    const scheduler = createScheduler({});
    const alone = cases.filter((one) => one.scheduler === "default" && listNeedy(one).length <= 1);
    assert.ok(alone.length > 60, `${alone.length} cases`);
    for (const one of alone) {
      const { assignments } = scheduler.schedule(toSnapshot(one));
      assert.deepEqual(formatBySlot(assignments), formatBySlot(toAssignments(one.after)), JSON.stringify(one));
    }
  });

  it("matches Storm's resource-aware scheduler down to the node, including users, priorities and evictions", () => {
    const scheduler = createScheduler({
      "storm.scheduler": "org.apache.storm.scheduler.resource.ResourceAwareScheduler",
      "resource.aware.scheduler.user.pools": { ann: { cpu: 200, memory: 2000 } },
    });
    const all = cases.filter((one) => one.scheduler === "resources");
    assert.equal(all.length, 60);
    for (const one of all) {
      const { assignments } = scheduler.schedule(toSnapshot(one));
      assert.deepEqual(
        formatByComponent(one, assignments),
        formatByComponent(one, toAssignments(one.after)),
        JSON.stringify(one),
      );
    }
  });
});
