/**
 * `npm run bench -- felt [--baseline COMMIT] [--rounds N] [--only size,commands,start,idle,install]` measures a
 * student's waiting times with the executable, against that of an earlier commit. The builds alternate for commands,
 * `up`, `submit` and a clone's first installation, and run concurrently for nearly idle clusters.
 */
import { statSync } from "node:fs";
import { parseArgs } from "node:util";
import { printComparison, repeat, runInTurns } from "../comparison.ts";
import { checkout, describeMachine, print } from "../kit.ts";
import { buildExecutable, exportCommit } from "../regression/baseline.ts";
import { measureCommands, measureIdle, measureStart } from "./cluster.ts";
import { measureInstall } from "./install.ts";

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    baseline: { type: "string", default: "22582c350" },
    rounds: { type: "string", default: "3" },
    only: { type: "string", default: "size,commands,start,idle,install" },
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
  idle: () => repeat(rounds, () => Promise.all([measureIdle(baseline), measureIdle(current)])),
  install: () => repeat(rounds, () => runInTurns(measureInstall, values.baseline, "HEAD")),
});
