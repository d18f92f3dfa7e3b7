/** Runs `lab report` on a Java program. `test:all` has test/e2e/project-report.test.ts instead. */
import assert from "node:assert/strict";
import { copyFile, readdir } from "node:fs/promises";
import { join } from "node:path";
import { it } from "node:test";
import type { ExperimentResults } from "../../../src/teaching/topology-check/index.ts";
import { createTemporaryDirectory, repositoryRoot, startStormLab, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { createJavaCheck } from "./java-check.ts";

it("measures a planted duplicate and a slow bolt, and keeps their writes private", {
  skip: interopSkipped,
}, async () => {
  await using java = await createJavaCheck();
  await using folder = await createTemporaryDirectory();
  await copyFile(join(repositoryRoot, "test/corpus/report/SlowLedger.java"), folder.join("SlowLedger.java"));
  const args = ["lab", "report", "SlowLedger.java", "--tuples", "100", "-o", "json"];
  await using run = startStormLab(args, { cwd: folder.path, env: java.env });
  await run.assertExit(0, timeouts.test);
  const { accuracy, loads } = JSON.parse(run.stdout) as ExperimentResults;
  assert.ok("results" in accuracy);
  assert.deepEqual(
    accuracy.results.map(({ name, total, errors }) => ({ name, total, errors })),
    [{ name: "ledger.txt", total: 100, errors: [1] }],
  );
  assert.deepEqual(
    loads.map(({ throughput }) => "limit" in throughput && throughput.limit),
    ["ledger", "ledger", "ledger"],
  );
  for (const { latency } of loads) assert.ok("percentilesMs" in latency && Number(latency.percentilesMs[50]) >= 20);
  assert.deepEqual((await readdir(folder.path)).sort(), ["SlowLedger.java", "report"]);
  await java.assertNothingLeft();
});
