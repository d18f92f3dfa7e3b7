/**
 * `npm run bench -- shared-server [--baseline COMMIT] [--rounds N] [--only words,drpc,students]` compares the
 * executable with an earlier one. The builds take turns. The part `students` has one round, and needs root, a JDK and
 * Maven.
 */
import { parseArgs } from "node:util";
import { createTemporaryDirectory } from "../../test/kit/index.ts";
import { baselineOption, buildExecutable, exportCommit } from "../baseline.ts";
import { printComparison, repeat, runInTurns } from "../comparison.ts";
import { checkout, describeMachine, print } from "../kit.ts";
import { exportBundle } from "../lesson/bundle.ts";
import { measureStudents } from "./students.ts";
import { measureDrpc, measureWords } from "./throughput.ts";

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    baseline: { ...baselineOption, default: "21fdf7d27" },
    rounds: { type: "string", default: "3" },
    only: { type: "string", default: "words,drpc,students" },
  },
});

print(describeMachine());
const baselineFolder = exportCommit(values.baseline);
const baseline = buildExecutable(baselineFolder);
const current = buildExecutable(checkout);
const rounds = Number(values.rounds);
await printComparison(values.baseline, values.only, {
  words: () => repeat(rounds, () => runInTurns(measureWords, baseline, current)),
  drpc: () => repeat(rounds, () => runInTurns(measureDrpc, baseline, current)),
  students: async () => {
    await using folder = await createTemporaryDirectory();
    const before = { bundle: await exportBundle(baselineFolder, folder.join("baseline.tar")), isShared: false };
    const now = { bundle: await exportBundle(checkout, folder.join("current.tar")), isShared: true };
    return [await runInTurns(measureStudents, before, now)];
  },
});
