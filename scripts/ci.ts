/**
 * Runs the checks of the whole repository. No test may be skipped, and missing programs are installed with apt-get. The last line is
 * `N passed, N failed`.
 *
 *   .ci/run, npm run ok            the gate: npm test, lint, and one short real run of each other kind
 *   npm run ci:full                the gate, every other test, and the check for lost speed; writes its result into docs/soak.md
 *   npm run ci:full -- --resume    goes on with a stopped or failed run although the sources have changed
 *   npm run ci:platforms           the repetitions on other platforms, which ci:full leaves out
 *
 * On the same commit, ci:full goes on by itself: it keeps what has passed.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { cpus, tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { FullRun, recordResult } from "./ci/full-run.ts";
import { installMissing } from "./ci/packages.ts";
import { runStep, type Step } from "./ci/steps.ts";
import { describeCommit } from "./commit.ts";
import { formatDurations, readResults } from "./test-results.ts";

/** A run that is killed loses this much of its measured time at most. */
const saveEveryMs = 5000;
/** The summary names so many files. */
const slowestFiles = 15;

const root = join(import.meta.dirname, "..");
const write = (text: string) => void process.stdout.write(text);
const { values } = parseArgs({
  options: {
    full: { type: "boolean", default: false },
    platforms: { type: "boolean", default: false },
    resume: { type: "boolean", default: false },
  },
});

const gate: readonly Step[] = [
  createTestStep("npm test"),
  { title: "npm run lint", command: ["npm", "run", "lint"], runsTestFiles: false },
  createTestStep("one short run of each other kind", "--gate"),
];
const full: readonly Step[] = [
  ...gate,
  createTestStep("all other tests", "--all"),
  { title: "npm run bench -- --check", command: ["npm", "run", "bench", "--", "--check"], runsTestFiles: false },
];
const platforms: readonly Step[] = [createTestStep("the repetitions on other platforms", "--platforms")];

installMissing();
const total = values.full ? await runFull() : await runOnce(values.platforms ? platforms : gate);
write(`\n${total.passed} passed, ${total.failed} failed\n`);
process.exitCode = total.failed === 0 && total.passed > 0 ? 0 : 1;

interface Counts {
  readonly passed: number;
  readonly failed: number;
}

async function runOnce(steps: readonly Step[]): Promise<Counts> {
  const folder = mkdtempSync(join(tmpdir(), "storm-lab-ci-"));
  try {
    return await runSteps(steps, join(folder, "results.jsonl"));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function runFull(): Promise<Counts> {
  const folder = join("node_modules", ".cache", "ci-full");
  const run = new FullRun(join(root, folder), describeCommit(), values.resume);
  const kept = readResults(run.resultsFile).length;
  if (kept > 0) write(`== going on after ${kept} files and steps that have passed; to begin anew, remove ${folder}\n`);
  const saving = setInterval(() => run.save(), saveEveryMs);
  const counts = await runSteps(full, run.resultsFile).finally(() => clearInterval(saving));
  const page = join(root, "docs", "soak.md");
  const where = { date: new Date().toISOString().slice(0, 10), machine: `${cpus().length} × ${cpus()[0]?.model}` };
  writeFileSync(page, recordResult(readFileSync(page, "utf8"), { ...run.save(), ...counts, ...where }));
  write("\nThe result is in docs/soak.md.\n");
  if (counts.failed === 0) run.remove();
  else write("To run only what has failed: npm run ci:full -- --resume\n");
  return counts;
}

async function runSteps(steps: readonly Step[], resultsFile: string): Promise<Counts> {
  const failures: string[] = [];
  for (const step of steps) failures.push(...(await runStep(step, { cwd: root, resultsFile, write })));
  const results = readResults(resultsFile);
  write(`\n== where the time went; several files run at once\n${formatDurations(results, slowestFiles)}`);
  // Readers see the end first, so failures are repeated there.
  if (failures.length > 0) write(`\n== what failed\n${failures.join("\n")}\n`);
  const sum = (key: keyof Counts) => results.reduce((count, result) => count + result[key], 0);
  return { passed: sum("passed"), failed: sum("failed") };
}

function createTestStep(title: string, ...options: string[]): Step {
  return { title, command: ["npm", "test", "--", "--forbid-skips", ...options], runsTestFiles: true };
}
