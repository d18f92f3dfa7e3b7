/**
 * `npm run bench -- java-cost [--baseline COMMIT] [--rounds N] [--only start,speed,…]` measures the resource
 * usage of Java topologies, compared with an earlier commit. The builds take turns, except in `late`. It needs a JDK,
 * Maven, Redis, MariaDB, and the services' ports. `workloads`, `first-minutes` and `saves` run only if `--only` names
 * them, and `--quick` shortens the first two to a trial. `--out FILE` writes the figures of each round as JSON.
 *
 * Each build keeps its jars and class archives in the system's temporary folder. They are made first if they are
 * missing, or if the commit changes the Java classes. `--only warm` does nothing else.
 */
import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { baselineOption, buildCommit } from "../baseline.ts";
import { printComparison, repeat, runInTurns, toRounds } from "../comparison.ts";
import { checkout, describeMachine, print } from "../kit.ts";
import { measureClassroom, measureFullSpeed, measureLate, measureStart, warmUp } from "./parts.ts";
import { measureFirstMinutes, measureWorkloads } from "./peer-parts.ts";
import { measureSaves } from "./saves.ts";
import type { Side } from "./side.ts";

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    baseline: baselineOption,
    rounds: { type: "string", default: "3" },
    only: { type: "string", default: "start,classroom,speed,late" },
    quick: { type: "boolean", default: false },
    out: { type: "string" },
  },
});
const rounds = Number(values.rounds);

print(describeMachine());
// Make the JVM size its heap as if it ran on a student's virtual machine with 2 GB of memory.
process.env.JDK_JAVA_OPTIONS = "-XX:MaxRAM=2g";
const before = await prepareSide(fileURLToPath(buildCommit(values.baseline)), values.baseline);
const now = await prepareSide(checkout, "HEAD");
const comparison = { sides: [before, now], rounds, scale: values.quick ? 0.05 : 1 };
const parts = {
  warm: async () => [],
  start: () => repeat(rounds, () => runInTurns(measureStart, before, now)),
  classroom: () => repeat(rounds, () => runInTurns(measureClassroom, before, now)),
  speed: () => repeat(rounds, () => runInTurns(measureFullSpeed, before, now)),
  workloads: () => measureWorkloads(comparison),
  "first-minutes": () => measureFirstMinutes(comparison),
  saves: () => measureSaves(comparison),
  late: async () => {
    const started = Promise.withResolvers<void>();
    const second = started.promise.then(() => measureLate(before, rounds));
    return toRounds(await Promise.all([second, measureLate(now, rounds, started.resolve)]));
  },
};
await printComparison(values.baseline, values.only, parts, values.out);

async function prepareSide(root: string, commit: string): Promise<Side> {
  const side = { root, home: join(tmpdir(), "storm-lab-java-cost", commit) };
  await mkdir(side.home, { recursive: true });
  const sources = execFileSync("git", ["ls-tree", commit, "src/java/agent", "src/java/rewriter"], { cwd: checkout });
  const mark = join(side.home, `warm-${hash("sha1", sources)}`);
  if (!existsSync(mark)) await warmUp(side);
  await writeFile(mark, "");
  return side;
}
