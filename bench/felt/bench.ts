/**
 * `npm run bench -- felt [--baseline COMMIT] [--rounds N] [--only commands,start,idle,install]` measures what a
 * student waits for, beside an earlier commit: commands, `up` and `submit`, and the first installation in turns;
 * nearly idle clusters at the same time.
 */
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { checkout, describeMachine, median, print } from "../kit.ts";
import { buildCommit } from "../regression/baseline.ts";
import { type Figures, measureCommands, measureIdle, measureStart } from "./cluster.ts";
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
const parts: Readonly<Record<string, () => Promise<Figures[]>>> = {
  commands: () => runInTurns(measureCommands, baseline, checkout),
  start: () => runInTurns(measureStart, baseline, checkout),
  idle: () => Promise.all([measureIdle(baseline), measureIdle(checkout)]),
  install: () => runInTurns(measureInstall, values.baseline, "HEAD"),
};

print(formatRow(["", values.baseline, "now", "ratio"]));
for (const name of values.only.split(",")) {
  const measure = parts[name];
  if (measure === undefined) throw new Error(`--only ${name}: there are ${Object.keys(parts).join(", ")}`);
  const rounds: Figures[][] = [];
  for (let round = 0; round < Number(values.rounds); round++) rounds.push(await measure());
  for (const figure of Object.keys(rounds[0]?.[0] ?? {})) {
    const [before = 0, now = 0] = [0, 1].map((side) =>
      median(rounds.map((round) => round[side]?.[figure] ?? Number.NaN)),
    );
    print(formatRow([figure, ...[before, now, now / before].map((value) => value.toFixed(value < 100 ? 2 : 0))]));
  }
}

async function runInTurns(measure: (side: string) => Promise<Figures>, first: string, second: string) {
  return [await measure(first), await measure(second)];
}

function formatRow([figure = "", ...cells]: readonly string[]): string {
  return `${figure.padEnd(52)}${cells.map((cell) => cell.padStart(10)).join("")}`;
}
