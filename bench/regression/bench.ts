/**
 * `npm run bench -- --check [--baseline COMMIT] [NAME …]` checks whether anything has become slower. Each case runs in turns with the same
 * case of an earlier commit, on the same machine. The default is the commit in bench/regression/baseline.json, and `--record` puts the
 * present one there.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { describeCommit } from "../../scripts/commit.ts";
import { describeMachine, median, print } from "../kit.ts";
import { buildCommit } from "./baseline.ts";
import { judge, type Verdict } from "./judge.ts";
import { Rival } from "./rival.ts";

/** The arguments of `endless.ts` for each case. */
const cases: Readonly<Record<string, readonly string[]>> = {
  "one process": ["1"],
  "one process, acked": ["1", "--acked"],
  "two processes": ["2"],
  "two processes, acked": ["2", "--acked"],
  "two processes, Trident": ["2", "--trident"],
};
/** The turns are short, so that both sides have the same machine. */
const turnMs = 200;
const turns = 9;
const warmUpMs = 2000;
const baselineFile = new URL("baseline.json", import.meta.url);

const { values, positionals } = parseArgs({
  args: process.argv.slice(3),
  allowPositionals: true,
  options: { record: { type: "boolean", default: false }, baseline: { type: "string" } },
});
if (values.record) {
  const commit = describeCommit();
  if (!/^[0-9a-f]+$/.test(commit)) throw new Error(`the baseline must be a commit, but the sources are ${commit}`);
  writeFileSync(baselineFile, `${JSON.stringify({ commit }, null, 2)}\n`);
  print(`the baseline is ${commit} now`);
  process.exit(0);
}
const names = positionals.length === 0 ? Object.keys(cases) : positionals;
const unknown = names.find((name) => !(name in cases));
if (unknown !== undefined) throw new Error(`no case is called ${unknown}: ${Object.keys(cases).join(" | ")}`);
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(1));

const commit = values.baseline ?? (JSON.parse(readFileSync(baselineFile, "utf8")) as { commit: string }).commit;
print(`${describeMachine()}, beside commit ${commit}`);
const scripts = [new URL("endless.ts", import.meta.url), findEndless(buildCommit(commit))] as const;
let failed = 0;
for (const name of names) {
  const ratios: number[] = [];
  let verdict: Verdict | undefined;
  while (verdict === undefined) {
    ratios.push(await measurePair(cases[name] ?? []));
    verdict = judge(name, ratios);
  }
  print(verdict.line);
  if (!verdict.passed) failed++;
}
print(`${names.length - failed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);

/** Starts both builds anew, and returns the median of the present speed divided by the baseline's. */
async function measurePair(args: readonly string[]): Promise<number> {
  using present = await Rival.start(scripts[0], args, warmUpMs);
  using baseline = await Rival.start(scripts[1], args, warmUpMs);
  const ratios: number[] = [];
  for (let turn = 0; turn < turns; turn++) ratios.push((await present.run(turnMs)) / (await baseline.run(turnMs)));
  return median(ratios);
}

/** Older commits have the file in another folder. */
function findEndless(checkout: URL): URL {
  const file = new URL("bench/regression/endless.ts", checkout);
  return existsSync(file) ? file : new URL("bench/check/endless.ts", checkout);
}
