/**
 * `npm run bench -- check` times the commands `check`, `grade` and `local`, alternating between this build and an
 * earlier commit. It runs only on Linux.
 *
 * - `--only PATTERN` selects rows of the result table by name.
 * - `--rounds N` sets how often each command is measured.
 * - `--submissions N` sets the number of submissions to grade.
 * - `--before COMMIT` selects the earlier commit.
 *
 * The Java rows need a JDK and Maven. The row `java-mysql` also needs MariaDB and `--before 34fcf12c`.
 */
import { readFileSync } from "node:fs";
import { cp, mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { linkStorm } from "../../test/interop/shared-storm.ts";
import { createTemporaryDirectory, eventually, repositoryRoot, startProcess, timeouts } from "../../test/kit/index.ts";
import { describeMachine, median, print } from "../kit.ts";
import { buildCommit } from "../regression/baseline.ts";
import { listRows, type Row, type Times } from "./rows.ts";

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    // The default commit starts a new JVM for each worker of a check, and starts daemons for `local`.
    before: { type: "string", default: "dbb5b7a2" },
    only: { type: "string", default: "" },
    rounds: { type: "string", default: "3" },
    submissions: { type: "string", default: "10" },
  },
});
/** The timeout of one command. It is long because the earlier commit takes minutes to grade each submission. */
const commandMsMax = 3 * 3_600_000;
/** Linux counts processor time in hundredths of a second. */
const ticksPerSecond = 100;

const all = listRows(Number(values.submissions)).filter(({ before = values.before }) => before === values.before);
const rows = all.filter(({ name }) => new RegExp(values.only).test(name));
if (rows.length === 0) throw new Error(`--only matches none of ${all.map(({ name }) => name).join(", ")}`);
await using directory = await createTemporaryDirectory();
const checkouts = { before: fileURLToPath(buildCommit(values.before)), now: repositoryRoot };
type Build = keyof typeof checkouts;
const builds = ["before", "now"] as const;
if (rows.some(({ name }) => name.startsWith("java"))) {
  await linkStorm(directory.join("linked"));
  // The sandbox of `grade` cannot see the targets of symbolic links.
  for (const build of builds)
    await cp(directory.join("linked"), directory.join(build), { recursive: true, dereference: true });
}

print(describeMachine());
print(`\n| row | time | ${values.before} | now | ratio | goal |\n|---|---|---|---|---|---|`);
for (const row of rows) await measure(row);

async function measure(row: Row): Promise<void> {
  const folder = directory.join(row.name);
  await mkdir(folder);
  await using resources = new AsyncDisposableStack();
  await row.prepare(folder, (...args) => run(row.preparedBy ?? "now", folder, args), resources);
  for (const build of builds) await warmUp(build, folder, row.warmUp ?? row.args);
  const times: Record<Build, Times[]> = { before: [], now: [] };
  const results = new Set<string>();
  for (let round = 0; round < Number(values.rounds); round++)
    for (const build of builds) {
      await row.change?.(folder);
      const { stdout, ...measured } = await run(build, folder, row.args);
      times[build].push(measured);
      results.add(await row.readResult(stdout, folder, build));
    }
  if (results.size > 1 || results.has(""))
    throw new Error(`${row.name} has these results: ${JSON.stringify([...results])}`);
  for (const kind of ["processor", "clock"] as const) {
    const seconds = builds.map((build) => `${median(times[build].map((each) => each[kind])).toFixed(1)} s`);
    const ratio = median(times.now.map((each, round) => each[kind] / Number(times.before[round]?.[kind])));
    print(`| ${[row.name, kind, ...seconds, ratio.toFixed(2), row.goals[kind] ?? ""].join(" | ")} |`);
  }
}

/** Runs the command once, so that the sources are compiled and Java builds its class archive. */
async function warmUp(build: Build, folder: string, args: readonly string[]): Promise<void> {
  await run(build, folder, args);
  // `readdir` needs this directory, but `check` does not create it for a TypeScript topology.
  await mkdir(directory.join(build), { recursive: true });
  const isDone = async () => {
    const paths = await readdir(directory.join(build), { recursive: true });
    // Earlier commits keep a `.list` file while Java writes the archive.
    const isDumping = (path: string) =>
      path.endsWith(".jsa.list") || (path.endsWith(".work/list") && !paths.includes(path.replace(/list$/, "dump")));
    return paths.some(isDumping) ? undefined : true;
  };
  await eventually(isDone, timeouts.job, "the archive of classes");
}

async function run(build: Build, cwd: string, args: readonly string[]): Promise<Times & { readonly stdout: string }> {
  const startMs = performance.now();
  const startSeconds = readChildSeconds();
  const argv = [join(checkouts[build], "bin", "storm-lab.mjs"), ...args];
  await using child = startProcess(process.execPath, argv, { cwd, env: { STORM_LAB_HOME: directory.join(build) } });
  await child.exit(commandMsMax);
  if (child.stdout === "" || /\bSL-[A-Z]/.test(child.stderr)) throw new Error(child.stderr);
  return {
    clock: (performance.now() - startMs) / 1000,
    processor: readChildSeconds() - startSeconds,
    stdout: child.stdout,
  };
}

/** Returns the CPU time of all exited descendants. Source: cutime and cstime in proc_pid_stat(5). */
function readChildSeconds(): number {
  const fields = readFileSync("/proc/self/stat", "utf8").split(") ").at(-1)?.split(" ") ?? [];
  return (Number(fields[13]) + Number(fields[14])) / ticksPerSecond;
}
