/**
 * `npm run bench -- micro [WORD …]` measures each hot function by itself.
 * With words, it measures the cases whose names contain one of them.
 */
import { describeMachine, median, print, runForFigures } from "../kit.ts";
import { cases } from "./cases.ts";
import type { Timing } from "./harness.ts";

const filters = process.argv.slice(3);
const names = Object.keys(cases).filter(
  (name) => filters.length === 0 || filters.some((filter) => name.includes(filter)),
);
if (names.length === 0) throw new Error(`no case has such a name: ${Object.keys(cases).join(" | ")}`);
const script = new URL("case.ts", import.meta.url);

print(describeMachine());
print(`${"".padEnd(38)}${"ns an operation".padStart(28)}   speed`);
for (const name of names) print(formatRow(name, await runForFigures<Timing>(script, name)));

function formatRow(name: string, { ns, ratio, bareName, bytes }: Timing): string {
  const nsMedian = median(ns);
  const format = (value: number) => value.toLocaleString("en-US", { maximumFractionDigits: nsMedian < 100 ? 1 : 0 });
  const spread = `${format(nsMedian)} (${format(Math.min(...ns))} – ${format(Math.max(...ns))})`;
  const moved =
    bytes === null ? "" : `${format(1e9 / nsMedian)} frames/s, ${((bytes * 1000) / nsMedian).toFixed(0)} MB/s`;
  return `${name.padEnd(38)}${spread.padStart(28)}   ${ratio === null ? moved : `${ratio.toFixed(2)} × ${bareName}`}`.trimEnd();
}
