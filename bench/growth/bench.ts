/**
 * `npm run bench -- growth [--rounds N] [--only NAME] [--write]` measures how cost grows with the number of executors,
 * tasks, components, workers and topologies. Each size is measured in its own process, once per round, and the median
 * is reported. `--write` plots the results in docs/growth/NAME.svg.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { describeMachine, median, print, runForFigures } from "../kit.ts";
import { type Part, parts } from "./parts.ts";
import { plot } from "./plot.ts";

type Figures = Readonly<Record<string, number>>;

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: "string", default: "3" },
    only: { type: "string" },
    write: { type: "boolean", default: false },
  },
});
const names = values.only === undefined ? Object.keys(parts) : [values.only];
print(describeMachine());
for (const name of names) {
  const part = parts[name];
  if (part === undefined) throw new Error(`nothing is called ${name}: ${Object.keys(parts).join(", ")}`);
  const steps = await measurePart(name, part);
  show(part, steps);
  if (values.write) write(name, part, steps);
}
print("\ngoal: nimbus places 1,000 topologies on 1,000 supervisors in ≤ 2,000 ms");

async function measurePart(name: string, { steps }: Part): Promise<ReadonlyMap<number, Figures>> {
  const all = steps.map((step) => ({ step, rounds: [] as Figures[] }));
  const script = new URL("case.ts", import.meta.url);
  for (let round = 0; round < Number(values.rounds); round++)
    for (const { step, rounds } of all) rounds.push(await runForFigures<Figures>(script, name, step));
  return new Map(all.map(({ step, rounds }) => [step, computeMedians(rounds)]));
}

function computeMedians(rounds: readonly Figures[]): Figures {
  const names = Object.keys(rounds[0] ?? {});
  return Object.fromEntries(names.map((name) => [name, median(rounds.map((figures) => figures[name] ?? Number.NaN))]));
}

function show({ grows, units }: Part, steps: ReadonlyMap<number, Figures>): void {
  const formatCell = (text: string) => text.padStart(24);
  print(`\n${grows}`);
  print(
    `${"".padStart(8)}${Object.entries(units)
      .map(([name, unit]) => formatCell(`${name}, ${unit}`))
      .join("")}`,
  );
  for (const [step, figures] of steps) {
    const cells = Object.keys(units).map((name) => formatCell(formatNumber(figures[name] ?? Number.NaN)));
    print(`${formatNumber(step).padStart(8)}${cells.join("")}`);
  }
}

function write(name: string, { grows, units }: Part, steps: ReadonlyMap<number, Figures>): void {
  const panels = Object.entries(units).map(([figure, unit]) => ({
    title: `${figure}, ${unit}`,
    points: [...steps].map(([step, figures]) => [step, figures[figure] ?? Number.NaN] as const),
  }));
  const folder = fileURLToPath(new URL("../../docs/growth/", import.meta.url));
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}${name}.svg`, plot(grows, panels));
}

function formatNumber(value: number): string {
  return value.toLocaleString("en-US", { maximumFractionDigits: value < 10 ? 1 : 0 });
}
