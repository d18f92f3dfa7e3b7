/**
 * `npm run bench -- felt [--baseline COMMIT] [--rounds N] [--only commands,start,idle,install]` measures a student's
 * waiting times against an earlier commit. The builds alternate for commands, `up`, `submit` and the first
 * installation, and run concurrently for nearly idle clusters.
 */
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { printComparison, repeat, runInTurns } from "../comparison.ts";
import { checkout, describeMachine, print } from "../kit.ts";
import { buildCommit } from "../regression/baseline.ts";
import { measureCommands, measureIdle, measureStart } from "./cluster.ts";
import { measureInstall } from "./install.ts";

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    baseline: { type: "string", default: "d8c5bb8d" },
    rounds: { type: "string", default: "3" },
    only: { type: "string", default: "commands,start,idle,install" },
  },
});

print(describeMachine());
const baseline = fileURLToPath(buildCommit(values.baseline));
const rounds = Number(values.rounds);
await printComparison(values.baseline, values.only, {
  commands: () => repeat(rounds, () => runInTurns(measureCommands, baseline, checkout)),
  start: () => repeat(rounds, () => runInTurns(measureStart, baseline, checkout)),
  idle: () => repeat(rounds, () => Promise.all([measureIdle(baseline), measureIdle(checkout)])),
  install: () => repeat(rounds, () => runInTurns(measureInstall, values.baseline, "HEAD")),
});
