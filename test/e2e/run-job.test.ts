/** Tests that the test runner notices each failure, and counts the CPU time of daemons that a test starts. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import { createCgroup } from "../../scripts/test/cgroup.ts";
import { runJob } from "../../scripts/test/run-job.ts";
import { Tally } from "../../scripts/test/tally.ts";
import { createTemporaryDirectory, timeouts } from "../kit/index.ts";

// A test file cannot start a nested test run while this variable is set.
delete process.env.NODE_TEST_CONTEXT;
const cgroup = createCgroup();
await cgroup?.[Symbol.asyncDispose]();
const skip = cgroup === undefined && "it needs a cgroup, which only root on Linux may create";

describe("a job of the test runner", () => {
  it("fails in a shared process if a file throws after its first test, or sets the exit code", async () => {
    const outcomes: string[] = [];
    for (const rest of ["", 'throw Error("late");', 'test("code", () => { process.exitCode = 3; });'])
      outcomes.push((await runSource(`test("a", () => {}); ${rest}`, 'test("b", () => {});')).outcome);
    assert.deepEqual(outcomes, ["passed", "failed", "failed"]);
  });

  it("counts the CPU time of a process whose parent has ended", { skip }, async () => {
    const script = `setsid '${process.execPath}' --eval 'while (process.cpuUsage().user + process.cpuUsage().system < 1.5e6);' &`;
    // The call returns when the daemon closes its output.
    const { outcome, duration } = await runSource(`import { execSync } from "node:child_process";
      test("daemon", () => { execSync(${JSON.stringify(script)}); });`);
    assert.equal(outcome, "passed");
    assert.ok((duration.cpuSecs ?? 0) >= 1.5, JSON.stringify(duration));
  });
});

/** Writes each source to a test file, and runs them all in one process. */
async function runSource(...sources: string[]) {
  await using directory = await createTemporaryDirectory();
  const files = sources.map((_, index) => `${index}.test.mjs`);
  for (const [index, file] of files.entries())
    writeFileSync(directory.join(file), `import { test } from "node:test";\n${sources[index]}`);
  const root = directory.path;
  const tally = new Tally({ write: () => {}, root, files: files.length, forbidSkips: true, notes: true });
  const duration = await runJob(files, { root, tally, timeoutMs: timeouts.command, measuresCpu: true, language: "en" });
  return { outcome: files.some((file) => tally.hasFailed(file)) ? "failed" : "passed", duration };
}
