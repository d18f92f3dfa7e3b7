/**
 * Runs the tests and prints a summary. scripts/test/plan.ts chooses the files, and which of them share a process.
 *
 *   npm test                                   the quick files that need nothing but Node
 *   npm test -- --gate                         what .ci/run adds: slower files, and a real run of each other kind
 *   npm test -- --all --shard 2/6              every file; here only the second of six parts
 *   npm test -- --all --lang 7                 each slow file in English or Chinese, by this seed; or --lang zh
 *   npm test -- --isolate …                    each file in a process of its own, to find the source of a leak
 *   npm test -- --record …                     writes the times of what passes into test/durations.json
 *   npm test -- zookeeper/client               the files whose path contains these words
 *   npm test -- --kinds unit,sim               some kinds only
 *   npm test -- --kinds sim --seed 7           one seed of the simulations
 *   npm test -- --kinds scenarios --rewrite    updates the golden files; review the diff before you commit it
 *   npm test -- --extra-minutes 60 …           minutes that a test may take longer than usual
 *   npm test -- --cores 3 …                    as many files at once as this many cores would take
 *   npm test -- --notes …                      also prints the tests' diagnostic messages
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
import { timeouts } from "../test/kit/timeouts.ts";
import { formatCosts } from "./test/costs.ts";
import { type Duration, readDurations, recordDuration } from "./test/durations.ts";
import { createJobs, type Job, selectShard } from "./test/jobs.ts";
import { chooseLanguage } from "./test/languages.ts";
import { getJobName, planTests } from "./test/plan.ts";
import { startReaper } from "./test/reaper.ts";
import { runInParallel } from "./test/run-in-parallel.ts";
import { runJob } from "./test/run-job.ts";
import { Tally } from "./test/tally.ts";

const root = join(import.meta.dirname, "..");
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    kinds: { type: "string" },
    cores: { type: "string" },
    seed: { type: "string" },
    lang: { type: "string", default: "en" },
    minutes: { type: "string" },
    "extra-minutes": { type: "string" },
    rewrite: { type: "boolean", default: false },
    gate: { type: "boolean", default: false },
    all: { type: "boolean", default: false },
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
// Only the runner chooses the language, also on a Chinese system.
if (detectLanguage(undefined, process.env) !== "en") {
  for (const name of ["STORM_LAB_LANG", "LC_ALL", "LC_MESSAGES"]) delete process.env[name];
  process.env.LANG = "C.UTF-8";
}
// In an SSH login, commands print other addresses and hints.
delete process.env.SSH_CONNECTION;
if (values.seed !== undefined) process.env.STORM_LAB_SEED = values.seed;
if (values.rewrite) process.env.STORM_LAB_REWRITE = "1";
if (values.minutes !== undefined) process.env.STORM_LAB_MINUTES = values.minutes;
if (values.gate || values.all) process.env.STORM_LAB_INSTALL = "1";

const cores = Number(values.cores ?? availableParallelism());
if (!(cores >= 1)) throw new Error(`--cores is "${values.cores}", but must be at least 1`);
if (!/^(en|zh|\d+)$/.test(values.lang)) throw new Error(`--lang is "${values.lang}", but must be en, zh or a seed`);
// All shards must divide the files by the same durations.
if (values.record && values.shard !== "1/1") throw new Error("--record cannot be combined with --shard");
const set = (["all", "gate"] as const).find((name) => values[name]) ?? "quick";
const allFiles = globSync("test/**/*.test.ts", { cwd: root }).map(toSlashes);
const plan = planTests(allFiles, { set, kinds: values.kinds, filters: positionals });
const durationsFile = join(root, "test", "durations.json");
const durations = readDurations(durationsFile);
const jobs = selectShard(createJobs(plan.files, durations, values.isolate ? (file) => file : getJobName), values.shard);
const files = jobs.flatMap((job) => job.files);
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
const measuresCpu = values.record || set !== "quick";
const measured: Record<string, Duration> = {};
await runInParallel(jobs, runAndMeasure, cores);
if (measuresCpu) write(`\n${formatCosts(measured)}`);
if (plan.leftOut > 0) write(`\n${plan.leftOut} longer files are left out: npm run test:all\n`);
process.exitCode = tally.finish() ? 0 : 1;

async function runAndMeasure(job: Job): Promise<void> {
  const language = chooseLanguage(job.name, values.lang);
  tally.begin(job.name);
  const duration = await runJob(job.files, { root, tally, timeoutMs, measuresCpu, language });
  tally.end(job.name);
  if (language !== "en" && tally.hasFailed(job.name)) write(`  to repeat it: npm test -- --lang zh ${job.name}\n`);
  measured[job.name] = duration;
  // The duration of a failed or partial job does not predict the next run.
  if (!values.record || job.files.some((file) => tally.hasFailed(file))) return;
  const wholeJobs = Map.groupBy(allFiles, getJobName);
  if (job.files.length === wholeJobs.get(job.name)?.length)
    recordDuration(durationsFile, job.name, duration, new Set(wholeJobs.keys()));
}
