/**
 * `npm run bench -- word-count [--rounds N] [--quick]` runs every case in its own process, in turns.
 * It prints a table, the important ratios and one JSON object. Absolute figures depend on this machine at this minute,
 * but the ratios of one run can be compared.
 */
import { loadavg } from "node:os";
import { parseArgs } from "node:util";
import { describeMachine, median, print, runForFigures } from "../kit.ts";

interface Row {
  readonly name: string;
  /** One figure for each round. */
  readonly figures: ReadonlyArray<Readonly<Record<string, number>>>;
}

const goals: ReadonlyArray<readonly [string, string, number]> = [
  ["one process", "bare loop", 0.5],
  ["one process, acked", "bare loop, acked", 0.5],
  ["two processes", "bare loop", 0.4],
  ["two processes, acked", "bare loop, acked", 0.25],
];

const throughputCases = [...new Set(goals.flatMap(([name, yardstick]) => [yardstick, name]))];

const { values } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: "string", default: "3" }, quick: { type: "boolean", default: false } },
});
const scale = values.quick ? 0.2 : 1;
const rounds = Number(values.rounds);

print(describeMachine());
const throughput = await runAlternating(throughputCases, rounds, 3000 * scale, 5000 * scale);
const latency = await runAlternating(["two processes, 1,000/s"], rounds, 3000 * scale, 10_000 * scale);
const memory = await runAlternating(["slow bolt, two processes"], 1, 10_000 * scale, 60_000 * scale);
for (const row of throughput) print(`${row.name.padEnd(26)} ${formatSpread(row, "sentencesPerSecond", 0)} sentences/s`);
for (const [name, yardstick, goal] of goals) {
  const ratio = median(listValues(name)) / median(listValues(yardstick));
  print(`${`${name} / ${yardstick}`.padEnd(46)} ${ratio.toFixed(2)}   goal ${goal}`);
}
for (const row of latency)
  print(
    `${row.name.padEnd(26)} p99 ${formatSpread(row, "p99Ms", 2)} ms, mean ${formatSpread(row, "meanMs", 2)} ms   goal p99 5`,
  );
for (const { name, figures } of memory) {
  const { firstMb = 0, lastMb = 0, slopeKbPerSecond = 0, waiting = 0 } = figures[0] ?? {};
  print(
    `${name}   ${firstMb.toFixed(0)} MB → ${lastMb.toFixed(0)} MB, ${slopeKbPerSecond.toFixed(1)} kB/s, ${waiting} tuples wait`,
  );
}
print(JSON.stringify({ throughput, latency, memory, load: loadavg() }));

/** Runs the cases A B C, A B C …, so that other programs on the machine affect all alike. */
async function runAlternating(
  names: readonly string[],
  times: number,
  warmUpMs: number,
  measureMs: number,
): Promise<Row[]> {
  const script = new URL("case.ts", import.meta.url);
  const rows = names.map((name) => ({ name, figures: [] as Array<Readonly<Record<string, number>>> }));
  for (let round = 0; round < times; round++)
    for (const { name, figures } of rows) figures.push(await runForFigures(script, name, warmUpMs, measureMs));
  return rows;
}

function listValues(name: string): number[] {
  return throughput.find((row) => row.name === name)?.figures.map((figures) => figures.sentencesPerSecond ?? 0) ?? [];
}

function formatSpread(row: Row, figure: string, digits: number): string {
  const all = row.figures.map((figures) => figures[figure] ?? 0);
  const format = (value: number) => value.toLocaleString("en-US", { maximumFractionDigits: digits });
  return `${format(median(all))} (${format(Math.min(...all))} – ${format(Math.max(...all))})`;
}
