/**
 * `npm run bench -- shared-server [--baseline COMMIT] [--rounds N] [--only words,drpc]` compares the executable with an
 * earlier one. The builds take turns.
 */
import { parseArgs } from "node:util";
import { baselineOption, buildExecutable, exportCommit } from "../baseline.ts";
import { printComparison, repeat, runInTurns } from "../comparison.ts";
import { checkout, describeMachine, print } from "../kit.ts";
import { measureDrpc, measureWords } from "./throughput.ts";

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    baseline: baselineOption,
    rounds: { type: "string", default: "3" },
    only: { type: "string", default: "words,drpc" },
  },
});

print(describeMachine());
const baseline = buildExecutable(exportCommit(values.baseline));
const current = buildExecutable(checkout);
const rounds = Number(values.rounds);
await printComparison(values.baseline, values.only, {
  words: () => repeat(rounds, () => runInTurns(measureWords, baseline, current)),
  drpc: () => repeat(rounds, () => runInTurns(measureDrpc, baseline, current)),
});
