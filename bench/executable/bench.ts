/**
 * `npm run bench -- executable [--baseline COMMIT] [--rounds N]` compares the single executable with that of an earlier
 * commit: its size, and the CPU time of `storm-lab status`. Both builds query the same local cluster.
 */
import { execFileSync } from "node:child_process";
import { statSync } from "node:fs";
import { parseArgs } from "node:util";
import { createTemporaryDirectory } from "../../test/kit/temporary.ts";
import { checkout, describeMachine, median, print } from "../kit.ts";
import { readChildrenCpuSeconds } from "../processes.ts";
import { buildExecutable, exportCommit } from "../regression/baseline.ts";

const { values } = parseArgs({
  allowPositionals: true,
  options: { baseline: { type: "string", default: "eb3eacc05" }, rounds: { type: "string", default: "7" } },
});
/** The runs per round. One run is too short to measure, because Linux counts CPU time in steps of 10 ms. */
const runs = 5;

const before = { program: buildExecutable(exportCommit(values.baseline)), timesMs: [] as number[] };
const now = { program: buildExecutable(checkout), timesMs: [] as number[] };
await using home = await createTemporaryDirectory();
try {
  run(before.program, "up", "--yes", "--ports", "free");
  // The first start unpacks the program.
  for (const { program } of [before, now]) run(program, "status");
  for (let round = 0; round < Number(values.rounds); round++)
    for (const { program, timesMs } of round % 2 === 0 ? [before, now] : [now, before])
      timesMs.push(await measureStatusMs(program));
} finally {
  run(before.program, "down", "--yes");
}
print(describeMachine());
print(`${"".padEnd(24)}${[values.baseline, "now", "ratio"].map((text) => text.padStart(12)).join("")}`);
printRow("file, MB", ({ program }) => statSync(program).size / 1_000_000);
printRow("status, processor ms", ({ timesMs }) => median(timesMs));

function run(program: string, ...args: string[]): void {
  const env = { ...process.env, HOME: home.path, STORM_LAB_HOME: home.join("lab"), STORM_LAB_CLUSTER: undefined };
  execFileSync(program, args, { cwd: home.path, env });
}

async function measureStatusMs(program: string): Promise<number> {
  const start = await readChildrenCpuSeconds();
  for (let count = 0; count < runs; count++) run(program, "status");
  return (((await readChildrenCpuSeconds()) - start) * 1000) / runs;
}

function printRow(name: string, read: (build: typeof now) => number): void {
  const cells = [read(before).toFixed(0), read(now).toFixed(0), (read(now) / read(before)).toFixed(2)];
  print(`${name.padEnd(24)}${cells.map((text) => text.padStart(12)).join("")}`);
}
