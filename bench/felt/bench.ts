/**
 * `npm run bench -- felt [--baseline COMMIT] [--rounds N] [--only size,commands,…]` measures a
 * student's waiting times with the executable, against that of an earlier commit. The builds take turns, except for
 * the nearly idle clusters, which run at the same time.
 */
import { statSync } from "node:fs";
import { parseArgs } from "node:util";
import { baselineOption, buildExecutable, exportCommit } from "../baseline.ts";
import { printComparison, repeat, runInTurns, toRounds } from "../comparison.ts";
import { checkout, describeMachine, print } from "../kit.ts";
import { measureCommands, measureIdle, measureStart } from "./cluster.ts";
import { measureDev } from "./dev.ts";
import { measureInstall } from "./install.ts";
import { measureLab } from "./lab.ts";

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    baseline: baselineOption,
    rounds: { type: "string", default: "3" },
    only: { type: "string", default: "size,commands,start,lab,dev,idle,install" },
  },
});

print(describeMachine());
const baseline = buildExecutable(exportCommit(values.baseline));
const current = buildExecutable(checkout);
const rounds = Number(values.rounds);
await printComparison(values.baseline, values.only, {
  size: async () => [[baseline, current].map((file) => ({ "the file, MB": statSync(file).size / 1_000_000 }))],
  commands: () => repeat(rounds, () => runInTurns(measureCommands, baseline, current)),
  start: () => repeat(rounds, () => runInTurns(measureStart, baseline, current)),
  lab: () => repeat(rounds, () => runInTurns(measureLab, baseline, current)),
  dev: async () => toRounds(await runInTurns((executable) => measureDev(executable, rounds), baseline, current)),
  idle: () => repeat(rounds, () => Promise.all([measureIdle(baseline), measureIdle(current)])),
  install: () => repeat(rounds, () => runInTurns(measureInstall, values.baseline, "HEAD")),
});
