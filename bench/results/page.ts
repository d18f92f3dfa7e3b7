/** Formats bench/RESULTS.md. This code is pure. */
import { median } from "../kit.ts";
import { formatShort, formatSpread } from "../peer/report.ts";
import { describeSettings } from "../settings.ts";
import { growthSection } from "./growth.ts";

export interface Row {
  /** The case, and then the unit. */
  readonly title: string;
  /** For each column, the figure of each round. A side that does not run this case has none. */
  readonly values: readonly (readonly number[])[];
}

export interface Section {
  readonly title: string;
  /** The arguments of `npm run bench` that measure these cases and more. */
  readonly benchmark: string;
  readonly note: string;
  /** storm-lab, and then the peers. */
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
}

/** `machine` is the line of `describeMachine`. */
export function formatPage(machine: string, sections: readonly Section[]): string {
  const introduction = `# Results

${machine}

\`npm run bench -- results\` writes this page from one run. Each figure is the median of three rounds, with their range.
Absolute figures hold only for this machine. The **advantage** compares storm-lab with the best other column: 2 means twice the rate,
or half the time or memory. Below 1, storm-lab loses.

![The advantage of storm-lab in each row of the tables below](../docs/benchmarks.svg)`;
  return `${[introduction, ...sections.map(formatSection), growthSection].join("\n\n")}\n`;
}

/** Returns how many times better storm-lab is than the best peer. More is better for a rate, and less for the rest. */
export function computeAdvantage({ title, values: [ours = [], ...others] }: Row): number {
  const theirs = others.filter((rounds) => rounds.length > 0).map(median);
  if (ours.length === 0 || theirs.length === 0) throw new Error(`"${title}" was not measured on both sides`);
  return /\/(cpu )?s$/.test(title) ? median(ours) / Math.max(...theirs) : Math.min(...theirs) / median(ours);
}

function formatSection({ title, benchmark, note, columns, rows }: Section): string {
  const hasPeer = columns.length > 1;
  const header = ["", ...columns, ...(hasPeer ? ["advantage"] : [])];
  const table = [
    header,
    header.map(() => "---"),
    ...rows.map((row) => [
      row.title,
      ...row.values.map(formatSpread),
      ...(hasPeer ? [formatShort(computeAdvantage(row), 2)] : []),
    ]),
  ];
  return [
    `## ${title}`,
    `${note}\n\`npm run bench -- ${benchmark}\` has more cases.`,
    table.map((cells) => `| ${cells.join(" | ")} |`).join("\n"),
    describeSettings(benchmark),
  ].join("\n\n");
}
