/**
 * Tests what the runner derives from test/durations.json: time estimates, shards, and the order of the rotation (the
 * optional tests that take turns as time allows).
 */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import { type Durations, readDurations, recordDuration } from "../../../scripts/test/durations.ts";
import { createJobs, type Job, selectShard } from "../../../scripts/test/jobs.ts";
import { appendRotation, orderRotation } from "../../../scripts/test/rotation.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";

const toJobs = (durations: Durations) => createJobs(Object.keys(durations), durations);
const listNames = (jobs: readonly Job[]) => jobs.map(({ name }) => name);

describe("the table of durations", () => {
  it("gives each job its seconds and cores, with defaults for what was not measured", () => {
    const jobs = toJobs({
      "test/e2e/waits": { clockSecs: 30, cpuSecs: 1 },
      "test/e2e/busy-machine": { clockSecs: 100, cpuSecs: 8, stalledSecs: 90 },
      "test/e2e/stopped": { stoppedAfterSecs: 200 },
      "test/hosts/new": {},
      "test/interop/engines/waits": { clockSecs: 40, cpuSecs: 1 },
    });
    assert.deepEqual(
      jobs.map(({ name, seconds, cores }) => [name, seconds, cores]),
      [
        ["test/e2e/stopped", 300, 0.65],
        ["test/hosts/new", 190, 0.65],
        ["test/interop/engines/waits", 40, 1],
        ["test/e2e/waits", 30, 0.5],
        ["test/e2e/busy-machine", 10, 0.8],
      ],
    );
  });

  it("divides the jobs into shards of equal cost, each job once", () => {
    const jobs = toJobs({ a: { clockSecs: 9 }, b: { clockSecs: 5 }, c: { clockSecs: 3 }, d: { clockSecs: 1 } });
    assert.deepEqual(listNames(selectShard(jobs, "1/2")), ["a"]);
    assert.deepEqual(listNames(selectShard(jobs, "2/2")), ["b", "c", "d"]);
    for (const shard of ["0/2", "3/2", "2"]) assert.throws(() => selectShard(jobs, shard), /must be like 2\/6/);
  });

  it("keeps the other rows when one is recorded, but not those of deleted files", async () => {
    await using directory = await createTemporaryDirectory();
    const file = directory.join("durations.json");
    writeFileSync(file, JSON.stringify({ kept: { clockSecs: 1 }, deleted: {}, again: { stoppedAfterSecs: 9 } }));
    recordDuration(file, "again", { clockSecs: 2.34 }, new Set(["kept", "again"]));
    assert.deepEqual(readDurations(file), { kept: { clockSecs: 1 }, again: { clockSecs: 2.3 } });
  });
});

describe("the rotation of optional tests", () => {
  it("begins with new and changed tests, then those of a changed feature, then the oldest", () => {
    const expected: Durations = {
      "test/e2e/new": {},
      "test/e2e/unknown-commit": { commit: "gone", passedAt: "2026-07" },
      "test/e2e/edited": { commit: "old", passedAt: "2026-08" },
      "test/e2e/outgrow": { commit: "old", passedAt: "2026-04" },
      "test/e2e/drpc-calls": { commit: "old", passedAt: "2026-05" },
      "test/sim/storm/stateful/changelog": { commit: "old", passedAt: "2026-01" },
      "test/e2e/drpc-labs": { commit: "head", passedAt: "2026-09" },
    };
    const changes: Record<string, string[]> = {
      old: ["test/e2e/edited", "src/storm/drpc/server.ts", "provision/migrate/plan.ts"],
      head: [],
    };
    const ordered = orderRotation(toJobs(expected).reverse(), expected, (commit) => changes[commit]);
    assert.deepEqual(listNames(ordered), Object.keys(expected));
  });

  it("runs after the required jobs, but its first job starts first if it is the longest", () => {
    const required = toJobs({ required: { clockSecs: 5 } });
    const rotation = toJobs({ long: { clockSecs: 9 }, short: { clockSecs: 1 } });
    assert.deepEqual(listNames(appendRotation(required, rotation)), ["long", "required", "short"]);
    assert.deepEqual(listNames(appendRotation(required, rotation.toReversed())), ["required", "short", "long"]);
  });
});
