/**
 * `npm run bench -- lesson [--baseline COMMIT] [--rounds N]` measures a first lesson in Java on three hosts like
 * CentOS 7, against an earlier commit. It needs root, a JDK and Maven.
 */
import { parseArgs } from "node:util";
import { createTemporaryDirectory } from "../../test/kit/index.ts";
import { baselineOption, exportCommit } from "../baseline.ts";
import { printComparison, repeat, runInTurns } from "../comparison.ts";
import { checkout, describeMachine, print } from "../kit.ts";
import { exportBundle } from "./bundle.ts";
import { measureLesson } from "./lesson.ts";

const { values } = parseArgs({
  allowPositionals: true,
  options: { baseline: baselineOption, rounds: { type: "string", default: "1" } },
});

print(describeMachine());
await using folder = await createTemporaryDirectory();
// Each bundle has the format that the teacher's guide of its commit recommends.
const baseline = await exportBundle(exportCommit(values.baseline), folder.join("baseline.tar.gz"));
const current = await exportBundle(checkout, folder.join("current.tar"));
await printComparison(values.baseline, "lesson", {
  lesson: () => repeat(Number(values.rounds), () => runInTurns(measureLesson, baseline, current)),
});
