/** Tests how CI steps count failures, and how `npm run ci:full` resumes after an interruption. */
import assert from "node:assert/strict";
import { appendFileSync, readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { FullRun, recordResult } from "../../../scripts/ci/full-run.ts";
import { runStep } from "../../../scripts/ci/steps.ts";
import { appendResults, formatDurations, readResults } from "../../../scripts/test/results.ts";
import { soaks } from "../../../scripts/test/soak-table.ts";
import { join } from "../../../src/platform/base/paths.ts";
import { createTemporaryDirectory, posixOnly, repositoryRoot } from "../../kit/index.ts";

const passedFile = { name: "a.test.ts", passed: 3, failed: 0 };
const failedFile = { name: "b.test.ts", passed: 1, failed: 2 };

describe("a CI step", { skip: posixOnly("sh") }, () => {
  const addFailedFile = `echo '${JSON.stringify(failedFile)}' >> "$2"`;
  const cases: [title: string, script: string, runsTestFiles: boolean, expected: object[]][] = [
    [
      "reports the counts in the last line of its output",
      "echo 4 passed, 0 failed",
      false,
      [{ name: "step", passed: 4, failed: 0 }],
    ],
    [
      "reports the failures in the last line of its output",
      "echo 1 passed, 3 failed; exit 1",
      false,
      [{ name: "step", passed: 1, failed: 3 }],
    ],
    [
      "fails if its exit code is not 0",
      "echo 4 passed, 0 failed; exit 1",
      false,
      [{ name: "step", passed: 4, failed: 1 }],
    ],
    ["fails if it prints no counts", "echo fine", false, [{ name: "step", passed: 0, failed: 1 }]],
    ["fails if the runner is killed", "kill -9 $$", true, [{ name: "step", passed: 0, failed: 1 }]],
    ["does not count a failed test file twice", `${addFailedFile}; exit 1`, true, [failedFile]],
  ];
  for (const [title, script, runsTestFiles, expected] of cases) {
    it(title, async () => {
      await using directory = await createTemporaryDirectory();
      const options = { cwd: directory.path, resultsFile: directory.join("results"), write: () => {} };
      await runStep({ title: "step", command: ["sh", "-c", script, "sh"], runsTestFiles }, options);
      assert.deepEqual(readResults(options.resultsFile), expected);
    });
  }

  it("does not run again once it has a result", async () => {
    await using directory = await createTemporaryDirectory();
    const options = { cwd: directory.path, resultsFile: directory.join("results"), write: assert.fail };
    appendResults(options.resultsFile, [{ ...passedFile, name: "step" }]);
    assert.deepEqual(await runStep({ title: "step", command: ["false"], runsTestFiles: false }, options), []);
  });
});

describe("a stopped run of ci:full", () => {
  async function continueRun(first: string, second: string, resume: boolean) {
    await using directory = await createTemporaryDirectory();
    const { resultsFile } = new FullRun(directory.path, first, false);
    appendResults(resultsFile, [passedFile, failedFile]);
    appendFileSync(resultsFile, '{"name":"cut off by a kill');
    const { commits, repeated } = new FullRun(directory.path, second, resume).save();
    return { results: readResults(resultsFile), commits, repeated };
  }

  it("resumes on the same commit: it keeps what has passed, and lists what runs again", async () => {
    const expected = { results: [passedFile], commits: ["a1"], repeated: [failedFile.name] };
    assert.deepEqual(await continueRun("a1", "a1", false), expected);
  });

  it("starts over on another commit, or with uncommitted changes", async () => {
    assert.deepEqual(await continueRun("a1", "b2", false), { results: [], commits: ["b2"], repeated: [] });
    assert.deepEqual((await continueRun("a1+changes", "a1+changes", false)).results, []);
  });

  it("resumes on another commit with --resume, and records both commits", async () => {
    const expected = { results: [passedFile], commits: ["a1", "b2"], repeated: [failedFile.name] };
    assert.deepEqual(await continueRun("a1", "b2", true), expected);
  });
});

it("the result of ci:full replaces its own row in docs/soak.md, and nothing else", () => {
  const page = readFileSync(join(repositoryRoot, "docs", "soak.md"), "utf8");
  const state = { commits: ["a1", "b2"], elapsedMs: 90_000, leftOut: 3, repeated: ["b.test.ts"] };
  const recorded = recordResult(page, { ...state, date: "2026-01-02", machine: "2 × CPU", passed: 7, failed: 0 });
  const row =
    "| `npm run ci:full` | Every test and check that it runs passes, within 45 minutes. | 2026-01-02, commit a1, then b2, 2 × CPU | " +
    "7 passed, 0 failed, 3 files left out, 1.5 minutes; ran again after a failure: b.test.ts |";
  assert.equal(recorded, page.replace(/^.*`npm run ci:full`.*$/m, row));
});

it("docs/soak.md has a row for each soak", () => {
  const rows = readFileSync(join(repositoryRoot, "docs", "soak.md"), "utf8").matchAll(/^\| `([\w-]+)` /gm);
  assert.deepEqual([...rows].map(([, name]) => name).sort(), Object.keys(soaks).sort());
});

it("the summary of durations adds up each kind, and names the slowest files", () => {
  const minutes = { "test/unit/a.test.ts": 2, "test/e2e/b.test.ts": 3, "test/unit/c.test.ts": 1.5 };
  const files = Object.entries(minutes).map(([name, count]) => ({
    name,
    passed: 1,
    failed: 0,
    durationMs: count * 60_000,
  }));
  assert.equal(
    formatDurations([...files, { name: "npm run lint", passed: 4, failed: 0 }], 1),
    "   3.5 min  test/unit\n   3.0 min  test/e2e\n   3.0 min  test/e2e/b.test.ts\n",
  );
});
