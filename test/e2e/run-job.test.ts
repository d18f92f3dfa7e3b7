/** Tests how the test runner stops a test file, and that it counts the CPU time of daemons that a test starts. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import { createCgroup } from "../../scripts/test/cgroup.ts";
import { type JobResult, runJob } from "../../scripts/test/run-job.ts";
import { Tally } from "../../scripts/test/tally.ts";
import { createTemporaryDirectory, timeouts } from "../kit/index.ts";

// A test file cannot start a nested test run while this variable is set.
delete process.env.NODE_TEST_CONTEXT;
const cgroup = createCgroup();
await cgroup?.[Symbol.asyncDispose]();
const skip = cgroup === undefined && "it needs a cgroup, which only root on Linux may create";

const endless = `test("first", (context) => context.diagnostic("stop now"));
  test("endless", () => new Promise(() => setInterval(() => {}, 1000)));`;

describe("a job of the test runner", () => {
  it("counts as neither passed nor failed if it is stopped", async () => {
    const { outcome, results } = await runSource(endless);
    assert.deepEqual({ outcome, results }, { outcome: "stopped", results: [] });
  });

  it("still reports a failure that occurred before it was stopped", async () => {
    const { outcome, results } = await runSource(`test("bad", () => { throw Error("bad"); }); ${endless}`);
    assert.deepEqual([outcome, results[0]?.failed], ["failed", 1]);
  });

  it("fails in a shared process if a file throws after its first test, or sets the exit code", async () => {
    const outcomes: string[] = [];
    for (const rest of ["", 'throw Error("late");', 'test("code", () => { process.exitCode = 3; });'])
      outcomes.push((await runSource(`test("a", () => {}); ${rest}`, 'test("b", () => {});')).outcome);
    assert.deepEqual(outcomes, ["passed", "failed", "failed"]);
  });

  it("counts the CPU time of a process whose parent has ended", { skip }, async () => {
    const script = `setsid '${process.execPath}' --eval 'while (process.cpuUsage().user + process.cpuUsage().system < 1.5e6);' &`;
    // The call returns when the daemon closes its output.
    const { outcome, measurement } = await runSource(`import { execSync } from "node:child_process";
      test("daemon", () => { execSync(${JSON.stringify(script)}); });`);
    assert.equal(outcome, "passed");
    assert.ok((measurement.cpuSecs ?? 0) >= 1.5, JSON.stringify(measurement));
  });
});

/** Writes each source to a test file, and runs them all in one process. Stops the job when a file prints "stop now". */
async function runSource(...sources: string[]): Promise<JobResult> {
  await using directory = await createTemporaryDirectory();
  const files = sources.map((_, index) => `${index}.test.mjs`);
  for (const [index, file] of files.entries())
    writeFileSync(directory.join(file), `import { test } from "node:test";\n${sources[index]}`);
  const stop = new AbortController();
  const write = (text: string) => void (text.includes("stop now") && stop.abort());
  const root = directory.path;
  const tally = new Tally({ write, root, files: files.length, forbidSkips: true, notes: true });
  return await runJob(files, {
    root,
    tally,
    timeoutMs: timeouts.command,
    measuresCpu: true,
    signal: stop.signal,
  });
}
