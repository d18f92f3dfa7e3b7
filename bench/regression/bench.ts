/**
 * `npm run bench -- --check [--baseline COMMIT] [NAME …]` checks whether anything has become slower.
 * Each case runs in turns with the same case of an earlier commit, on the same machine. The default is the commit in
 * bench/regression/baseline.json, and `--record` puts the present one there: for all cases, or for the named ones.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { describeCommit } from "../../scripts/release/commit.ts";
import { describeMachine, median, print } from "../kit.ts";
import { buildCommit } from "./baseline.ts";
import { judge, type Verdict } from "./judge.ts";
import { Rival } from "./rival.ts";

interface Case {
  /** The arguments of `endless.ts`. */
  readonly args: readonly string[];
  /** The turns are short, so that both sides see the same background load. Default: 200. */
  readonly turnMs?: number;
}

interface Baseline {
  readonly commit: string;
  /** Separate baseline commits for cases that were added after `commit`, by case name. */
  readonly cases?: Readonly<Record<string, string>>;
}

const cases: Readonly<Record<string, Case>> = {
  "one process": { args: ["1"] },
  "one process, acked": { args: ["1", "--acked"] },
  "two processes": { args: ["2"] },
  "two processes, acked": { args: ["2", "--acked"] },
  "two processes, Trident": { args: ["2", "--trident"] },
  // These batches are slow, so the turn is longer. It must span about a dozen batches.
  "a million keys": { args: ["2", "--trident", "--million"], turnMs: 400 },
};
const turns = 9;
const warmUpMs = 2000;
const baselineFile = new URL("baseline.json", import.meta.url);

const { values, positionals } = parseArgs({
  args: process.argv.slice(3),
  allowPositionals: true,
  options: { record: { type: "boolean", default: false }, baseline: { type: "string" } },
});
const names = positionals.length === 0 ? Object.keys(cases) : positionals;
const unknown = names.find((name) => !(name in cases));
if (unknown !== undefined) throw new Error(`no case is called ${unknown}: ${Object.keys(cases).join(" | ")}`);
const recorded = JSON.parse(readFileSync(baselineFile, "utf8")) as Baseline;
if (values.record) {
  const commit = describeCommit();
  if (!/^[0-9a-f]+$/.test(commit)) throw new Error(`the baseline must be a commit, but the sources are ${commit}`);
  const named = { ...recorded.cases, ...Object.fromEntries(positionals.map((name) => [name, commit])) };
  const next: Baseline = positionals.length === 0 ? { commit } : { commit: recorded.commit, cases: named };
  writeFileSync(baselineFile, `${JSON.stringify(next, null, 2)}\n`);
  print(`the baseline is ${commit} now`);
  process.exit(0);
}
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(1));

const getCommit = (name: string) => values.baseline ?? recorded.cases?.[name] ?? recorded.commit;
const commits = [...new Set(names.map(getCommit))];
print(`${describeMachine()}, beside commit ${commits.join(" and ")}`);
const baselineScripts = new Map(commits.map((commit) => [commit, findEndless(buildCommit(commit))]));
let failed = 0;
for (const name of names) {
  const ratios: number[] = [];
  let verdict: Verdict | undefined;
  while (verdict === undefined) {
    ratios.push(await measurePair(cases[name]!, baselineScripts.get(getCommit(name))!));
    verdict = judge(name, ratios);
  }
  print(verdict.line);
  if (!verdict.passed) failed++;
}
print(`${names.length - failed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);

/** Starts both builds afresh, and returns the median of the present speed divided by the baseline's. */
async function measurePair({ args, turnMs = 200 }: Case, baselineScript: URL): Promise<number> {
  using present = await Rival.start(new URL("endless.ts", import.meta.url), args, warmUpMs);
  using baseline = await Rival.start(baselineScript, args, warmUpMs);
  const ratios: number[] = [];
  for (let turn = 0; turn < turns; turn++) ratios.push((await present.run(turnMs)) / (await baseline.run(turnMs)));
  return median(ratios);
}

/** Finds endless.ts in a checkout. Older commits keep it in a different folder. */
function findEndless(checkout: URL): URL {
  const file = new URL("bench/regression/endless.ts", checkout);
  return existsSync(file) ? file : new URL("bench/check/endless.ts", checkout);
}
