/**
 * Runs the checks of the whole repository. No test may be skipped, and missing programs are installed with apt-get. The
 * last line is `N passed, N failed`.
 *
 *   .ci/run, npm run ok                 the gate: npm test, lint, slower tests, and a short real run of each kind
 *   npm run ci:full                     the gate, the performance check, and other tests until 45 minutes are over
 *   npm run ci:release                  every test and check
 *   npm run ci:release -- --shard 2/6   the second of six parts; the first also has the checks that are not test files
 *
 * ci:full writes its result into docs/soak.md. It updates test/durations.json, and so does a whole ci:release. After a
 * stop or a failure, both resume and keep what has passed. If the sources have changed, that needs --resume.
 */
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { cpus, tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { FullRun, recordResult } from "./ci/full-run.ts";
import { installMissing } from "./ci/packages.ts";
import { runStep, type Step } from "./ci/steps.ts";
import { describeCommit } from "./release/commit.ts";
import { planTests } from "./test/plan.ts";
import { formatDurations, readResults } from "./test/results.ts";

/** Optional tests stop after this many minutes, leaving two of the 45 minutes for installation and cleanup. */
const rotationEndMinutes = 43;
/** The interval for saving state, which bounds the elapsed time that a killed run loses. */
const saveEveryMs = 5000;
/** The number of slowest files listed in the summary. */
const slowestFiles = 15;

const root = join(import.meta.dirname, "..");
const write = (text: string) => void process.stdout.write(text);
const { values } = parseArgs({
  options: {
    full: { type: "boolean", default: false },
    release: { type: "boolean", default: false },
    shard: { type: "string" },
    resume: { type: "boolean", default: false },
  },
});

const gate: readonly Step[] = [
  createTestStep("npm test"),
  { title: "npm run lint", command: ["npm", "run", "lint"], runsTestFiles: false },
  { title: "npm run java", command: ["npm", "run", "java"], runsTestFiles: false },
  createTestStep("slower tests, and one short run of each other kind", "--gate"),
];
const speedCheck: Step = {
  title: "npm run bench -- --check",
  command: ["npm", "run", "bench", "--", "--check"],
  runsTestFiles: false,
};

if (values.shard !== undefined && !values.release) throw new Error("only ci:release has shards");
installMissing();
const total = await runChosen();
write(`\n${total.passed} passed, ${total.failed} failed\n`);
process.exitCode = total.failed === 0 && total.passed > 0 ? 0 : 1;

interface Counts {
  readonly passed: number;
  readonly failed: number;
}

function runChosen(): Promise<Counts> {
  if (values.full) return runResumable("full", runFull);
  if (!values.release) return runOnce(gate);
  const checks = [...gate.filter(({ runsTestFiles }) => !runsTestFiles), speedCheck];
  const tests = createTestStep("all tests", "--all", "--shard", values.shard ?? "1/1");
  if (values.shard === undefined)
    return runResumable("release", (run) => runSteps([...checks, withRecording(tests)], run.resultsFile));
  // A shard does not update test/durations.json, because all shards must split the files by the same durations.
  return runOnce(values.shard.startsWith("1/") ? [...checks, tests] : [tests]);
}

async function runOnce(steps: readonly Step[]): Promise<Counts> {
  const folder = mkdtempSync(join(tmpdir(), "storm-lab-ci-"));
  try {
    return await runSteps(steps, join(folder, "results.jsonl"));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function runResumable(name: string, runAll: (run: FullRun) => Promise<Counts>): Promise<Counts> {
  const folder = join("node_modules", ".cache", `ci-${name}`);
  const run = new FullRun(join(root, folder), describeCommit(), values.resume);
  const kept = readResults(run.resultsFile).length;
  if (kept > 0) write(`== resuming: ${kept} files and steps have already passed; to start over, remove ${folder}\n`);
  const saving = setInterval(() => run.save(), saveEveryMs);
  const counts = await runAll(run).finally(() => clearInterval(saving));
  if (counts.failed === 0) run.remove();
  else write(`To run only what has failed: npm run ci:${name} -- --resume\n`);
  return counts;
}

async function runFull(run: FullRun): Promise<Counts> {
  const counts = await runSteps(generateFullSteps(run), run.resultsFile);
  const page = join(root, "docs", "soak.md");
  const where = { date: new Date().toISOString().slice(0, 10), machine: `${cpus().length} × ${cpus()[0]?.model}` };
  const leftOut = listLeftOut(run.resultsFile).length;
  writeFileSync(page, recordResult(readFileSync(page, "utf8"), { ...run.save(), ...counts, ...where, leftOut }));
  write(
    "\nCommit docs/soak.md with the result, and test/durations.json, which the next test rotation continues from.\n",
  );
  return counts;
}

/** Yields the steps lazily, so that the last step's time budget is the time actually remaining. */
function* generateFullSteps(run: FullRun): Generator<Step> {
  yield* [...gate.map(withRecording), speedCheck];
  const { elapsedMs, repeated } = run.save();
  const minutes = Math.max(rotationEndMinutes - elapsedMs / 60_000, 0).toFixed(2);
  // Previously failed files must pass, even if the time is up.
  const required = repeated.map((name) => `--require=${name}`);
  yield withRecording(createTestStep("the other tests", "--full", "--within", minutes, ...required));
  write(`\n== left out this time; npm run ci:release runs everything\n${listLeftOut(run.resultsFile).join("\n")}\n`);
}

function listLeftOut(resultsFile: string): string[] {
  const done = new Set(readResults(resultsFile).map(({ name }) => name));
  const { files } = planTests(globSync("test/**/*.test.ts", { cwd: root }), { set: "all", filters: [] });
  return files.filter((file) => !done.has(file));
}

async function runSteps(steps: Iterable<Step>, resultsFile: string): Promise<Counts> {
  const failures: string[] = [];
  for (const step of steps) failures.push(...(await runStep(step, { cwd: root, resultsFile, write })));
  const results = readResults(resultsFile);
  write(`\n== where the time went; several files run at once\n${formatDurations(results, slowestFiles)}`);
  // Repeat the failures at the end of the output, where people look first.
  if (failures.length > 0) write(`\n== what failed\n${failures.join("\n")}\n`);
  const sum = (key: keyof Counts) => results.reduce((count, result) => count + result[key], 0);
  return { passed: sum("passed"), failed: sum("failed") };
}

function createTestStep(title: string, ...options: string[]): Step {
  return { title, command: ["npm", "test", "--", "--forbid-skips", ...options], runsTestFiles: true };
}

function withRecording(step: Step): Step {
  return step.runsTestFiles ? { ...step, command: [...step.command, "--record"] } : step;
}
