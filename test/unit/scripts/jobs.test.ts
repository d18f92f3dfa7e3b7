/** Tests what the runner derives from measured durations: time estimates, shards, and the table of costs. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import { formatCosts } from "../../../scripts/test/costs.ts";
import { type Durations, readDurations, recordDuration } from "../../../scripts/test/durations.ts";
import { createJobs, type Job, selectShard } from "../../../scripts/test/jobs.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";

const toJobs = (durations: Durations) => createJobs(Object.keys(durations), durations);
const listNames = (jobs: readonly Job[]) => jobs.map(({ name }) => name);

describe("the table of durations", () => {
  it("gives each job its seconds and cores, with defaults for what was not measured", () => {
    const jobs = createJobs(["waits", "busy-machine", "cluster", "new"], {
      waits: { clockSecs: 30, cpuSecs: 1 },
      "busy-machine": { clockSecs: 100, cpuSecs: 8, stalledSecs: 90 },
      cluster: { clockSecs: 100, cpuSecs: 190 },
    });
    assert.deepEqual(
      jobs.map(({ name, seconds, cores }) => [name, seconds, cores]),
      [
        ["cluster", 100, 2],
        ["new", 60, 1],
        ["waits", 30, 0.5],
        ["busy-machine", 10, 1],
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
    writeFileSync(file, JSON.stringify({ kept: { clockSecs: 1 }, deleted: {}, again: { clockSecs: 9 } }));
    recordDuration(file, "again", { clockSecs: 2.34 }, new Set(["kept", "again"]));
    assert.deepEqual(readDurations(file), { kept: { clockSecs: 1 }, again: { clockSecs: 2.3 } });
  });
});

it("the table of costs adds up each kind, and shows no processor time that was not measured", () => {
  const table = formatCosts({
    "test/unit/a": { clockSecs: 120, cpuSecs: 90 },
    "test/unit/b": { clockSecs: 60, cpuSecs: 60 },
    "test/e2e/c": { clockSecs: 30 },
  });
  assert.match(table, /\n +2\.5 +3\.0 {2}unit\n +- +0\.5 {2}e2e\n +- +3\.5 {2}all\n +1\.5 +2\.0 {2}test\/unit\/a\n/);
});
