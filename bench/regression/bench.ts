/**
 * `npm run bench -- --check [--baseline COMMIT] [NAME …]` checks whether anything has become slower.
 * Each case runs in turns with the same case of an earlier commit, on the same machine.
 */
import { parseArgs } from "node:util";
import { baselineOption, buildCommit } from "../baseline.ts";
import { describeMachine, median, print } from "../kit.ts";
import { judge, type SpeedComparison } from "./judge.ts";
import { Rival } from "./rival.ts";

interface Case {
  /** The arguments of `endless.ts`. */
  readonly args: readonly string[];
  /** The turns are short, so that both sides see the same background load. Default: 200. */
  readonly turnMs?: number;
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

const { values, positionals } = parseArgs({
  args: process.argv.slice(3),
  allowPositionals: true,
  options: { baseline: baselineOption },
});
const names = positionals.length === 0 ? Object.keys(cases) : positionals;
const unknown = names.find((name) => !(name in cases));
if (unknown !== undefined) throw new Error(`no case is called ${unknown}: ${Object.keys(cases).join(" | ")}`);
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(1));

print(`${describeMachine()}, beside commit ${values.baseline}`);
const baselineScript = new URL("bench/regression/endless.ts", buildCommit(values.baseline));
let failed = 0;
for (const name of names) {
  const ratios: number[] = [];
  let verdict: SpeedComparison | undefined;
  while (verdict === undefined) {
    ratios.push(await measurePair(cases[name]!));
    verdict = judge(name, ratios);
  }
  print(verdict.line);
  if (!verdict.passed) failed++;
}
print(`${names.length - failed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);

/** Starts both builds afresh, and returns the median of the present speed divided by the baseline's. */
async function measurePair({ args, turnMs = 200 }: Case): Promise<number> {
  using present = await Rival.start(new URL("endless.ts", import.meta.url), args, warmUpMs);
  using baseline = await Rival.start(baselineScript, args, warmUpMs);
  const ratios: number[] = [];
  for (let turn = 0; turn < turns; turn++) ratios.push((await present.run(turnMs)) / (await baseline.run(turnMs)));
  return median(ratios);
}
