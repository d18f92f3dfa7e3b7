/**
 * `npm run bench -- lesson [--baseline COMMIT] [--rounds N] [--only lesson,saves,hosts]` measures a first lesson in
 * Java on machines like CentOS 7, against an earlier commit. `saves` and `hosts` measure the wait for a verdict, on a
 * local cluster and on three small hosts. `--out FILE` writes the figures of each round as JSON. It needs root, a JDK
 * and Maven.
 */
import { parseArgs } from "node:util";
import { createTemporaryDirectory } from "../../test/kit/index.ts";
import { baselineOption, exportCommit } from "../baseline.ts";
import { printComparison, repeat, runInTurns } from "../comparison.ts";
import { checkout, describeMachine, print } from "../kit.ts";
import { exportBundle } from "./bundle.ts";
import { measureLesson } from "./lesson.ts";
import { measureLocalSaves, measureSavesOnHosts } from "./saves.ts";

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    baseline: { ...baselineOption, default: "21fdf7d27" },
    rounds: { type: "string", default: "1" },
    only: { type: "string", default: "lesson,saves,hosts" },
    out: { type: "string" },
  },
});

print(describeMachine());
await using folder = await createTemporaryDirectory();
const baseline = await exportBundle(exportCommit(values.baseline), folder.join("baseline.tar"));
const current = await exportBundle(checkout, folder.join("current.tar"));
const compare = (measure: typeof measureLesson) => () =>
  repeat(Number(values.rounds), () => runInTurns(measure, baseline, current));
const parts = {
  lesson: compare(measureLesson),
  saves: compare(measureLocalSaves),
  hosts: compare(measureSavesOnHosts),
};
await printComparison(values.baseline, values.only, parts, values.out);
