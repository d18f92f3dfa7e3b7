/**
 * `npm run bench -- keyed-state [NAME …] [--before COMMIT] [--rounds N] [--quick]` measures the processor time of large
 * keyed states in this build and an earlier commit, alternately. A wrong count fails the run. `--quick` uses a tenth of
 * the keys.
 */
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { checkout, describeMachine, median, print } from "../kit.ts";
import { formatShort, formatSpread, formatVerdict } from "../peer/report.ts";
import { buildCommit } from "../regression/baseline.ts";
import { type Case, listCases, type Side } from "./cases.ts";
import { LocalProcess } from "./local-process.ts";

const { values, positionals } = parseArgs({
  args: process.argv.slice(3),
  allowPositionals: true,
  options: {
    // The default is a commit that has no changelog yet.
    before: { type: "string", default: "e84f5853" },
    rounds: { type: "string", default: "3" },
    quick: { type: "boolean", default: false },
  },
});
const allCases = listCases(values.quick ? 0.1 : 1);
const names = allCases.map(({ name }) => name);
const unknown = positionals.find((name) => !names.includes(name));
if (unknown !== undefined) throw new Error(`no case is called ${unknown}: ${names.join(", ")}`);
const cases = allCases.filter(({ name }) => positionals.length === 0 || positionals.includes(name));
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(1));

print(`${describeMachine()}, beside commit ${values.before}`);
let earlier: string | undefined;
for (const each of cases) await measureCase(each);
print(
  "\nTimes are processor time of all workers, but a load is real time. Memory is PSS. Every key had its right value.",
);

interface Runner {
  readonly side: Side;
  readonly label: string;
  readonly local: LocalProcess;
  /** The measurements of each figure. */
  readonly costs: number[][];
}

function getCheckout({ build }: Side): string {
  if (build === "present") return checkout;
  earlier ??= fileURLToPath(buildCommit(values.before));
  return earlier;
}

async function measureCase({ name, title, figures, per, sides }: Case): Promise<void> {
  print(`\n${name}: ${title}`);
  using started = new DisposableStack();
  const runners: Runner[] = [];
  for (const side of sides) {
    const local = started.use(new LocalProcess(getCheckout(side), side.workload));
    await local.work(side.warmUpUnits);
    const label = `${side.build === "earlier" ? values.before : "present"} ${side.label}`;
    runners.push({ side, label, local, costs: figures.map(() => []) });
  }
  for (let round = 0; round < Number(values.rounds); round++) {
    for (const runner of runners) if (round < (runner.side.roundsMax ?? Infinity)) await takeTurn(runner, per);
  }
  const remarks: string[] = [];
  for (const runner of runners) remarks.push(await finish(runner, name));
  for (const [index, figure] of figures.entries()) {
    const first = median(runners[0]!.costs[index]!);
    for (const [place, { side, label, costs }] of runners.entries()) {
      const ratio = median(costs[index]!) / first;
      const goal = side.ratioMax === undefined ? undefined : ({ sign: "≤", ratio: side.ratioMax } as const);
      const comparison = place === 0 ? "" : `${formatShort(ratio, 2)} of the first  ${formatVerdict(goal, ratio)}`;
      const cost = `${formatSpread(costs[index]!).padStart(20)} ${figure.padEnd(22)}`;
      print(`  ${label.padEnd(24)}${cost}${comparison.padEnd(31)}${index === 0 ? remarks[place] : ""}`.trimEnd());
    }
  }
}

async function takeTurn({ side, local, costs }: Runner, per: Case["per"]): Promise<void> {
  for (const [index, units] of side.turnUnits.entries()) {
    const ms = await local.work(units);
    costs[index]!.push(per === "turn" ? ms : (ms * 1000) / units);
  }
}

/** Checks the counts, and returns the figures that are measured once. */
async function finish({ side, label, local }: Runner, name: string): Promise<string> {
  const remarks = [`${Math.round(await local.readMemoryMb())} MB`];
  if (side.reloads) remarks.push(`loads in ${formatShort((await local.reload()) / 1000, 2)} s`);
  await local.check(`${name}, ${label}`);
  return remarks.join(", ");
}
