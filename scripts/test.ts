/**
 * Runs the tests and says how it went. scripts/test-plan.ts chooses the files. It also says which of them share a process.
 *
 *   npm test                                   the quick files that need nothing but Node
 *   npm test -- --long                         the other files that need nothing but Node
 *   npm test -- --gate                         one short real run of each other kind, as in .ci/run
 *   npm test -- --all                          every file but those of --platforms
 *   npm test -- --platforms                    the repetitions under Wine, and with the executable, Podman and Storm 2.6
 *   npm test -- zookeeper/client               the files whose path contains these words
 *   npm test -- --kinds unit,sim               some kinds only
 *   npm test -- --kinds sim --seed 7           one seed of the simulations
 *   npm test -- --kinds scenarios --rewrite    golden texts get what came; look at the difference before you commit it
 *   npm test -- --extra-minutes 60 …           minutes that a test may take longer than usual
 *   npm test -- --notes …                      with what tests say of themselves
 *   npm test -- --results FILE …               adds each file's counts and duration to FILE, and leaves out the files that it names
 *
 * The last line is `N passed, N failed`, with `, N skipped` when some were.
 */

import { execFileSync } from "node:child_process";
import { globSync } from "node:fs";
import { join } from "node:path";
import { run } from "node:test";
import { parseArgs } from "node:util";
import { toSlashes } from "../src/platform/base/paths.ts";
import { detectLanguage } from "../src/platform/i18n/index.ts";
import { measureTimeoutFactor } from "./machine-speed.ts";
import { startReaper } from "./reaper.ts";
import { runInParallel } from "./run-in-parallel.ts";
import { Tally } from "./tally.ts";
import { runGroup, testExecArgv } from "./test-group.ts";
import { groupFiles, planTests, startsJavaClusters } from "./test-plan.ts";
import { appendResults, readResults } from "./test-results.ts";

const root = join(import.meta.dirname, "..");
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    kinds: { type: "string" },
    seed: { type: "string" },
    minutes: { type: "string" },
    "extra-minutes": { type: "string" },
    results: { type: "string" },
    rewrite: { type: "boolean", default: false },
    long: { type: "boolean", default: false },
    gate: { type: "boolean", default: false },
    all: { type: "boolean", default: false },
    platforms: { type: "boolean", default: false },
    "forbid-skips": { type: "boolean", default: false },
    notes: { type: "boolean", default: false },
  },
});
const write = (text: string) => void process.stdout.write(text);

// Each file is a process of its own. This saves them from compiling the same sources again.
process.env.NODE_COMPILE_CACHE ??= join(root, "node_modules", ".cache", "compiled");
// Maven runs for seconds, which is too short for Java's second compiler to pay.
process.env.MAVEN_OPTS = `-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${process.env.MAVEN_OPTS ?? ""}`;
// The tests expect English texts, also on a Chinese system.
if (detectLanguage(undefined, process.env) !== "en") {
  for (const name of ["STORM_LAB_LANG", "LC_ALL", "LC_MESSAGES"]) delete process.env[name];
  process.env.LANG = "C.UTF-8";
}
if (values.seed !== undefined) process.env.STORM_LAB_SEED = values.seed;
if (values.rewrite) process.env.STORM_LAB_REWRITE = "1";
if (values.minutes !== undefined) process.env.STORM_LAB_MINUTES = values.minutes;
if (values.gate || values.all) process.env.STORM_LAB_INSTALL = "1";
process.env.STORM_LAB_TIMEOUT_FACTOR ||= String(measureTimeoutFactor());
// The table reads the factor when it is loaded.
const { timeoutFactor, timeouts } = await import("../test/kit/timeouts.ts");
write(
  `Time limits are multiplied by ${timeoutFactor}. On a slow or busy machine, set STORM_LAB_TIMEOUT_FACTOR higher.\n`,
);

const set = (["all", "platforms", "gate", "long"] as const).find((name) => values[name]) ?? "quick";
const plan = planTests(globSync("test/**/*.test.ts", { cwd: root }).map(toSlashes), {
  set,
  kinds: values.kinds,
  filters: positionals,
});
const done = new Set(values.results === undefined ? [] : readResults(values.results).map(({ name }) => name));
const files = plan.files.filter((file) => !done.has(file));
if (files.length === 0 && plan.files.length > 0) {
  write(`All ${plan.files.length} files have run before.\n`);
  process.exit(0);
}
for (const kind of plan.enabledKinds) process.env[`STORM_LAB_${kind.toUpperCase()}`] = "1";
// The hosts and Apache Storm get the executable.
if (plan.enabledKinds.some((kind) => ["binary", "hosts", "interop"].includes(kind)))
  execFileSync(process.execPath, [join(root, "scripts", "binary.ts")], { stdio: "inherit" });

startReaper();
const tally = new Tally({ write, root, files: files.length, forbidSkips: values["forbid-skips"], notes: values.notes });
const timeoutMs = timeouts.test + (Number(values.minutes ?? 0) + Number(values["extra-minutes"] ?? 0)) * 60_000;
await runInParallel(groupFiles(files), runFiles, ([file = ""]) => startsJavaClusters(file));
if (plan.leftOut > 0) write(`\n${plan.leftOut} longer files are left out: npm run long\n`);
process.exitCode = tally.finish() ? 0 : 1;

async function runFiles(group: readonly string[]): Promise<void> {
  const startMs = performance.now();
  for (const file of group) tally.begin(file);
  const options = { files: group.map((file) => join(root, file)), cwd: root, execArgv: testExecArgv };
  if (group.length > 1) await runGroup({ ...options, timeoutMs }, (event) => tally.add(event));
  else for await (const event of run({ ...options, timeout: timeoutMs })) tally.add(event);
  const durationMs = Math.round((performance.now() - startMs) / group.length);
  const results = group.map((name) => ({ name, ...tally.end(name), durationMs }));
  if (values.results !== undefined) appendResults(values.results, results);
}
