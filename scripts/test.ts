/**
 * Runs the tests and prints a summary. scripts/test/plan.ts chooses the files, and which of them share a process.
 *
 *   npm test                                   the quick files that need nothing but Node
 *   npm test -- --long                         the other files that need nothing but Node
 *   npm test -- --gate                         what .ci/run adds: slower files, and a real run of each other kind
 *   npm test -- --full --within 20             the files of ci:full; those in rotation must end within 20 minutes
 *   npm test -- --full --require FILE …        runs FILE to its end, although it is in rotation
 *   npm test -- --all --shard 2/6              every file; here only the second of six parts
 *   npm test -- --isolate …                    each file in a process of its own, to find the source of a leak
 *   npm test -- --record …                     writes the times of what passes into test/durations.json
 *   npm test -- zookeeper/client               the files whose path contains these words
 *   npm test -- --kinds unit,sim               some kinds only
 *   npm test -- --kinds sim --seed 7           one seed of the simulations
 *   npm test -- --kinds scenarios --rewrite    updates the golden files; review the diff before you commit it
 *   npm test -- --extra-minutes 60 …           minutes that a test may take longer than usual
 *   npm test -- --cores 3 …                    as many files at once as this many cores would take
 *   npm test -- --notes …                      also prints the tests' diagnostic messages
 *   npm test -- --results FILE …               adds each file's counts and duration to FILE, and leaves out the files
 *                                              that it names
 *
 * The last line is `N passed, N failed`, with `, N skipped` when some were.
 */

import { execFileSync } from "node:child_process";
import { globSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { toSlashes } from "../src/platform/base/paths.ts";
import { detectLanguage } from "../src/platform/i18n/index.ts";
import { describeCommit, listChanges } from "./release/commit.ts";
import { readDurations, recordDuration } from "./test/durations.ts";
import { createJobs, type Job, selectShard } from "./test/jobs.ts";
import { measureTimeoutFactor } from "./test/machine-speed.ts";
import { getJobName, planTests } from "./test/plan.ts";
import { startReaper } from "./test/reaper.ts";
import { appendResults, readResults } from "./test/results.ts";
import { appendRotation, orderRotation } from "./test/rotation.ts";
import { runInParallel } from "./test/run-in-parallel.ts";
import type { JobResult } from "./test/run-job.ts";
import { Tally } from "./test/tally.ts";
import { getTier } from "./test/tiers.ts";

const root = join(import.meta.dirname, "..");
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    kinds: { type: "string" },
    cores: { type: "string" },
    seed: { type: "string" },
    minutes: { type: "string" },
    "extra-minutes": { type: "string" },
    results: { type: "string" },
    rewrite: { type: "boolean", default: false },
    long: { type: "boolean", default: false },
    gate: { type: "boolean", default: false },
    all: { type: "boolean", default: false },
    full: { type: "boolean", default: false },
    within: { type: "string" },
    require: { type: "string", multiple: true, default: [] },
    shard: { type: "string", default: "1/1" },
    isolate: { type: "boolean", default: false },
    record: { type: "boolean", default: false },
    "forbid-skips": { type: "boolean", default: false },
    notes: { type: "boolean", default: false },
  },
});
const write = (text: string) => void process.stdout.write(text);

// Each file is a process of its own. This saves them from compiling the same sources again.
process.env.NODE_COMPILE_CACHE ??= join(root, "node_modules", ".cache", "compiled");
// Maven runs too briefly for the optimizing JIT compiler to pay off.
process.env.MAVEN_OPTS = `-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${process.env.MAVEN_OPTS ?? ""}`;
// The tests expect English texts, also on a Chinese system.
if (detectLanguage(undefined, process.env) !== "en") {
  for (const name of ["STORM_LAB_LANG", "LC_ALL", "LC_MESSAGES"]) delete process.env[name];
  process.env.LANG = "C.UTF-8";
}
// In an SSH login, commands print other addresses and hints.
delete process.env.SSH_CONNECTION;
if (values.seed !== undefined) process.env.STORM_LAB_SEED = values.seed;
if (values.rewrite) process.env.STORM_LAB_REWRITE = "1";
if (values.minutes !== undefined) process.env.STORM_LAB_MINUTES = values.minutes;
if (values.gate || values.full || values.all) process.env.STORM_LAB_INSTALL = "1";
process.env.STORM_LAB_TIMEOUT_FACTOR ||= String(measureTimeoutFactor());
// Imported late, because the timeout table reads the factor on load.
const { timeoutFactor, timeouts } = await import("../test/kit/timeouts.ts");
const { runJob } = await import("./test/run-job.ts");
write(
  `Time limits are multiplied by ${timeoutFactor}. On a slow or busy machine, set STORM_LAB_TIMEOUT_FACTOR higher.\n`,
);

const withinMs = Number(values.within ?? 0) * 60_000;
if (!(withinMs >= 0)) throw new Error(`--within is "${values.within}", but must be a number of minutes`);
const cores = Number(values.cores ?? availableParallelism());
if (!(cores >= 1)) throw new Error(`--cores is "${values.cores}", but must be at least 1`);
const set = (["all", "full", "gate", "long"] as const).find((name) => values[name]) ?? "quick";
const allFiles = globSync("test/**/*.test.ts", { cwd: root }).map(toSlashes);
const plan = planTests(allFiles, { set, kinds: values.kinds, filters: positionals });
const durationsFile = join(root, "test", "durations.json");
const durations = readDurations(durationsFile);
const commit = values.record ? describeCommit() : "";
const done = new Set(values.results === undefined ? [] : readResults(values.results).map(({ name }) => name));
const jobs = selectShard(createJobs(plan.files, durations, values.isolate ? (file) => file : getJobName), values.shard)
  .map((job): Job => ({ ...job, files: job.files.filter((file) => !done.has(file)) }))
  .filter((job) => job.files.length > 0);
const files = jobs.flatMap((job) => job.files);
if (files.length === 0 && plan.files.length > 0) {
  write(`None of the ${plan.files.length} files is left to run.\n`);
  process.exit(0);
}
for (const kind of plan.enabledKinds) process.env[`STORM_LAB_${kind.toUpperCase()}`] = "1";
// Tests on hosts and on Apache Storm also need the single executable.
if (plan.enabledKinds.some((kind) => ["binary", "hosts", "interop", "windows"].includes(kind))) {
  const env = { ...process.env, STORM_LAB_HOME: (await import("../test/kit/conda.ts")).sharedLabHome };
  for (const args of plan.enabledKinds.includes("windows") ? [[], ["--for", "win32-x64"]] : [[]])
    execFileSync(process.execPath, [join(root, "scripts", "binary.ts"), ...args], { stdio: "inherit", env });
}

startReaper();
// A kind that needs more than Node runs only on request, so its tests must not skip themselves.
const forbidSkips = values["forbid-skips"] || values.kinds?.split(",").length === plan.enabledKinds.length;
const tally = new Tally({ write, root, files: files.length, forbidSkips, notes: values.notes });
const timeoutMs = timeouts.test + (Number(values.minutes ?? 0) + Number(values["extra-minutes"] ?? 0)) * 60_000;
const required = jobs.filter((job) => !isOptional(job));
const optional = orderRotation(jobs.filter(isOptional), durations, listChanges);
const unfinished = new Set(jobs);
await runInParallel(appendRotation(required, optional), runAndReport, {
  // Overbook the cores by 10 %, because the jobs' shares rarely add up to exactly the number of cores.
  cores: 1.1 * cores,
  optional,
  // The time counts from the start of this process.
  withinMs: withinMs - performance.now(),
});
if (plan.leftOut > 0) write(`\n${plan.leftOut} longer files are left out: npm test -- --long\n`);
if (unfinished.size > 0) write(`\nThere was no time for ${unfinished.size} files of the rotation.\n`);
// A run that resumes after its deadline may have nothing left to do.
const isIdle = done.size > 0 && jobs.length > 0 && unfinished.size === jobs.length;
process.exitCode = isIdle || tally.finish() ? 0 : 1;

function isOptional({ name, files: own }: Job): boolean {
  const isInRotation = own.every((file) => getTier(file) === "rotation");
  return isInRotation && values.within !== undefined && !values.require.includes(name);
}

async function runAndReport(job: Job, signal?: AbortSignal): Promise<void> {
  tally.begin(job.name);
  const result = await runJob(job.files, { root, tally, timeoutMs, measuresCpu: values.record, signal });
  tally.end(job.name);
  if (result.outcome === "stopped") write(`- stopped  ${job.name}: the time is up\n`);
  else unfinished.delete(job);
  if (values.results !== undefined) appendResults(values.results, result.results);
  if (values.record) record(job, result);
}

function record({ name, files: own }: Job, { outcome, measurement }: JobResult): void {
  const wholeJobs = Map.groupBy(allFiles, getJobName);
  // The duration of a failed or partial job does not predict the next run.
  if (outcome === "failed" || own.length !== wholeJobs.get(name)?.length) return;
  const duration =
    outcome === "passed"
      ? { ...measurement, passedAt: new Date().toISOString(), commit }
      : { ...durations[name], stoppedAfterSecs: measurement.clockSecs };
  recordDuration(durationsFile, name, duration, new Set(wholeJobs.keys()));
}
