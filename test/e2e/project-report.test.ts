/** Runs `lab report` on a TypeScript project. test/unit has the accuracy of the load test. */
import assert from "node:assert/strict";
import { copyFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { it } from "node:test";
import { exitCodes } from "../../src/platform/base/index.ts";
import type { ExperimentResults } from "../../src/teaching/topology-check/index.ts";
import { createTemporaryDirectory, repositoryRoot, startStormLab, timeouts } from "../kit/index.ts";

async function createProject() {
  const folder = await createTemporaryDirectory();
  await copyFile(join(repositoryRoot, "test/corpus/kafka/slow-lookup.ts"), folder.join("topology.ts"));
  await writeFile(folder.join("orders.txt"), Array.from({ length: 200 }, (_, at) => `<b>${at}</b>\r\n`).join(""));
  const options = { cwd: folder.path, env: { STORM_LAB_HOME: folder.join("home") } };
  return Object.assign(folder, { start: (...args: string[]) => startStormLab(["lab", "report", ...args], options) });
}

it("measures a planted duplicate, a slow bolt and its latency", async () => {
  await using project = await createProject();
  await using run = project.start(".", "--topic", "orders=orders.txt", "-o", "json");
  await run.assertExit(0, timeouts.test);
  const { accuracy, loads } = JSON.parse(run.stdout) as ExperimentResults;
  assert.ok("results" in accuracy);
  const [{ total, errors } = { total: 0, errors: [] }] = accuracy.results;
  assert.deepEqual([total, errors[accuracy.killed.indexOf("store")]], [200, 1]);
  assert.deepEqual(
    loads.map(({ parallelism, throughput }) => [parallelism, "limit" in throughput && throughput.limit]),
    [1, 2, 4].map((parallelism) => [parallelism, "lookup"]),
  );
  for (const { latency } of loads) assert.ok("percentilesMs" in latency && Number(latency.percentilesMs[50]) >= 20);
  assert.match(await readFile(project.join("report/experiments.csv"), "utf8"), /^accuracy,1,store,.*,0\.5,%/m);
  assert.match(await readFile(project.join("report/experiments.html"), "utf8"), /&#60;b&#62;\d+&#60;\/b&#62;/);
});

it("refuses a project's options for a lab", async () => {
  await using project = await createProject();
  await using run = project.start("2", "--topic", "orders=orders.txt");
  await run.assertExit(exitCodes.usage, timeouts.command);
  assert.match(run.stderr, /SL-COMMAND-VALUE .*--topic/);
});
