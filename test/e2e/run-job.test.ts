/** Tests how the runner stops a test file, and that it counts the processor time of a daemon. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import { Tally } from "../../scripts/tally.ts";
import { createCgroup } from "../../scripts/testing/cgroup.ts";
import { type JobResult, runJob } from "../../scripts/testing/run-job.ts";
import { createTemporaryDirectory, timeouts } from "../kit/index.ts";

// A test file cannot start tests of its own while this variable says that it is a test itself.
delete process.env.NODE_TEST_CONTEXT;
const cgroup = createCgroup();
await cgroup?.[Symbol.asyncDispose]();
const skip = cgroup === undefined && "it needs a cgroup, which only root on Linux may create";

const endless = `test("first", (context) => context.diagnostic("stop now"));
  test("endless", () => new Promise(() => setInterval(() => {}, 1000)));`;

describe("a job of the test runner", () => {
  it("has neither passed nor failed if it is stopped", async () => {
    const { outcome, results } = await runSource(endless);
    assert.deepEqual({ outcome, results }, { outcome: "stopped", results: [] });
  });

  it("keeps a failure that came before the stop", async () => {
    const { outcome, results } = await runSource(`test("bad", () => { throw Error("bad"); }); ${endless}`);
    assert.deepEqual([outcome, results[0]?.failed], ["failed", 1]);
  });

  it("counts the processor time of a process whose parent has ended", { skip }, async () => {
    const script = `setsid '${process.execPath}' --eval 'while (process.cpuUsage().user + process.cpuUsage().system < 1.5e6);' &`;
    // The call returns when the daemon closes its output.
    const { outcome, measurement } = await runSource(`import { execSync } from "node:child_process";
      test("daemon", () => { execSync(${JSON.stringify(script)}); });`);
    assert.equal(outcome, "passed");
    assert.ok((measurement.cpuSecs ?? 0) >= 1.5, JSON.stringify(measurement));
  });
});

/** Stops the file when it says "stop now". */
async function runSource(source: string): Promise<JobResult> {
  await using directory = await createTemporaryDirectory();
  writeFileSync(directory.join("a.test.mjs"), `import { test } from "node:test";\n${source}`);
  const stop = new AbortController();
  const write = (text: string) => void (text.includes("stop now") && stop.abort());
  const root = directory.path;
  const tally = new Tally({ write, root, files: 1, forbidSkips: true, notes: true });
  return await runJob(["a.test.mjs"], {
    root,
    tally,
    timeoutMs: timeouts.command,
    measuresCpu: true,
    signal: stop.signal,
  });
}
