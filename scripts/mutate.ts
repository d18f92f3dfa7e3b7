/**
 * `npm run mutate -- [--seed N] [--count N] [--only 3,17] [MODULE …]` plants small faults at random, one at a time,
 * and says which of them the module's own tests in `npm test` catch. Each module gets `--count` faults, 20 by default.
 * The same seed and sources give the same faults, and `--only` repeats some of them by their numbers.
 * A fault that survives shows a missing test, or changes nothing.
 */
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { SeededRandom } from "../src/runtime/index.ts";
import { timeouts } from "../test/kit/timeouts.ts";
import { applyMutant, findMutants, type Mutant } from "./mutation/mutants.ts";
import { Workspace } from "./mutation/workspace.ts";
import { findModuleFolder, planTests } from "./test/plan.ts";

const folders: Readonly<Record<string, string>> = {
  executor: "src/storm/executor",
  nimbus: "src/storm/nimbus",
  supervisor: "src/storm/supervisor",
  zookeeper: "src/zookeeper",
  provision: "provision",
};
/** Tests count as hanging if a fault slows them by this factor plus a few seconds. */
const slowdownMax = 3;
const slackMs = 3000;

interface Fault extends Mutant {
  readonly number: number;
  readonly module: string;
  readonly file: string;
}

const root = join(import.meta.dirname, "..");
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: "string", default: "1" },
    count: { type: "string", default: "20" },
    only: { type: "string" },
  },
});
const print = (line: string) => void process.stdout.write(`${line}\n`);
const modules = positionals.length === 0 ? Object.keys(folders) : positionals;
const unknown = modules.find((module) => !(module in folders));
if (unknown !== undefined) throw new Error(`no module is called ${unknown}: ${Object.keys(folders).join(", ")}`);

const faults = Object.keys(folders)
  .flatMap(drawFaults)
  .map((fault, index): Fault => ({ ...fault, number: index + 1 }))
  .filter(({ module, number }) => modules.includes(module) && (values.only?.split(",").includes(`${number}`) ?? true));
const quickFiles = planTests(globSync("test/**/*.test.ts", { cwd: root }), { set: "quick", filters: [] }).files;
const workspaces = Array.from({ length: availableParallelism() }, () => new Workspace(root));
process.once("exit", () => {
  for (const workspace of workspaces) workspace[Symbol.dispose]();
});
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(1));

// Run the suites without a fault first, because a suite that already fails would appear to catch every fault.
const suites: { readonly module: string; readonly files: readonly string[]; durationMs: number }[] = [];
const groups = [...new Set(faults.map(({ module }) => module))].flatMap((module) =>
  listSuites(module).map((files) => ({ module, files })),
);
await forEachInWorkspaces(groups, async (group, workspace) => {
  suites.push({ ...group, durationMs: await timeSuite(group.files, workspace) });
});
const isUnit = (files: readonly string[]) => Number(files[0]?.startsWith("test/unit/"));
suites.sort((a, b) => isUnit(b.files) - isUnit(a.files) || a.durationMs - b.durationMs);

const caught = new Set<Fault>();
await forEachInWorkspaces(faults, tryFault);
for (const module of [...modules, "all"]) {
  const planted = faults.filter((fault) => module === "all" || fault.module === module);
  if (planted.length > 0)
    print(`${module.padEnd(12)}${planted.filter((fault) => caught.has(fault)).length} of ${planted.length} caught`);
}

function drawFaults(module: string): Omit<Fault, "number">[] {
  const candidates = globSync(`${folders[module]}/**/*.ts`, { cwd: root })
    .sort()
    .flatMap((file) => findMutants(readFileSync(join(root, file), "utf8")).map((one) => ({ ...one, module, file })));
  const random = new SeededRandom(Number(values.seed));
  return Array.from({ length: Number(values.count) }).flatMap(() =>
    candidates.splice(random.below(candidates.length), 1),
  );
}

/**
 * Groups a module's tests into suites: one for all unit tests, and one per other file, so the fastest can run first.
 */
function listSuites(module: string): string[][] {
  const own = quickFiles.filter((file) => isModuleTest(file, module));
  return [...Map.groupBy(own, (file) => (file.startsWith("test/unit/") ? "unit" : file)).values()];
}

/** Returns whether `file` tests `module`. The Storm scenarios count as tests of the executor. */
function isModuleTest(file: string, module: string): boolean {
  return (
    findModuleFolder(file) === folders[module]?.replace(/^src\//, "") ||
    (module === "executor" && file.startsWith("test/scenarios/storm/"))
  );
}

/** Returns the milliseconds that the tests take without a fault. */
async function timeSuite(files: readonly string[], workspace: Workspace): Promise<number> {
  const startMs = performance.now();
  if ((await workspace.runTests(files, timeouts.test)) !== "passed")
    throw new Error(`these tests fail even without a mutation: ${files.join(" ")}`);
  return performance.now() - startMs;
}

async function tryFault(fault: Fault, workspace: Workspace): Promise<void> {
  const path = join(workspace.folder, fault.file);
  const source = readFileSync(path, "utf8");
  const runWithFault = (files: readonly string[], durationMs: number) => {
    writeFileSync(path, applyMutant(source, fault));
    return workspace.runTests(files, slowdownMax * durationMs + slackMs).finally(() => writeFileSync(path, source));
  };
  let verdict = "SURVIVED";
  let caughtBy = "";
  for (const suite of suites.filter(({ module }) => module === fault.module)) {
    const { files } = suite;
    let outcome = await runWithFault(files, suite.durationMs);
    if (outcome === "timeout") {
      // The machine may have become busier since the suite was timed. That must not count as a caught fault.
      suite.durationMs = await timeSuite(files, workspace);
      outcome = await runWithFault(files, suite.durationMs);
    }
    if (outcome === "passed") continue;
    verdict = outcome === "timeout" ? "hangs" : "caught";
    caughtBy = `  (${isUnit(files) ? "unit tests" : files[0]})`;
    caught.add(fault);
    break;
  }
  const original = source.slice(fault.start, fault.end).replaceAll(/\s+/g, " ").slice(0, 70);
  const change = `${fault.file}:${fault.line}  ${original} → ${fault.replacement}`;
  print(`${String(fault.number).padStart(3)} ${verdict.padEnd(9)}${change}${caughtBy}`);
}

async function forEachInWorkspaces<T>(
  jobs: readonly T[],
  run: (job: T, workspace: Workspace) => Promise<void>,
): Promise<void> {
  const waiting = jobs.values();
  await Promise.all(
    workspaces.map(async (workspace) => {
      for (const job of waiting) await run(job, workspace);
    }),
  );
}
