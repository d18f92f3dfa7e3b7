/** Formats bench/RESULTS.md. This code is pure. */
import { median } from "../kit.ts";
import { formatShort, formatSpread } from "../peer/report.ts";
import { describeSettings } from "../settings.ts";
import { growthSection } from "./growth.ts";
import type { Section } from "./sections.ts";

export interface Row {
  /** The case, and then the unit. */
  readonly title: string;
  /** For each column, the figure of each round. A side that does not run this case has none. */
  readonly values: readonly (readonly number[])[];
  /** The same figure of a bare loop that does only the user's work. */
  readonly floor?: readonly number[];
}

export interface Table {
  /** storm-lab, and then the peers. */
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
}

/** The rows that were measured together. Each line of measured.jsonl is one group. */
export interface Group extends Table {
  readonly name: string;
  /** The line of `describeMachine`, and the peer's version. */
  readonly origin: string;
}

export interface MeasuredSection extends Section, Table {
  /** For each group, a sentence that says where its rows come from. */
  readonly origins: readonly string[];
}

/** Fills the sections with their groups, and leaves out those that have never been measured. */
export function joinGroups(sections: readonly Section[], groups: readonly Group[]): MeasuredSection[] {
  return sections.flatMap((section) => {
    const own = section.groups.flatMap((name) => groups.filter((group) => group.name === name));
    const columns = [...new Set(own.flatMap((group) => group.columns))];
    const rows: Row[] = [];
    const origins: string[] = [];
    for (const group of own) {
      const first = rows.length + 1;
      for (const row of group.rows)
        rows.push({ ...row, values: columns.map((column) => row.values[group.columns.indexOf(column)] ?? []) });
      const range = first === rows.length ? `Row ${first}` : `Rows ${first}–${rows.length}`;
      origins.push(`${own.length > 1 ? range : "Measured"}: ${group.origin}.`);
    }
    return own.length === 0 ? [] : [{ ...section, columns, rows, origins }];
  });
}

export function formatPage(sections: readonly MeasuredSection[]): string {
  const introduction = [
    "# Results",
    "`npm run bench -- results` writes this page. Each figure is the median of three rounds, with their range, or else a " +
      "single round. Absolute figures hold only for the machine that their section names.\n" +
      "The **advantage** compares storm-lab with the best other column: 2 means twice the rate, or half the time or memory. " +
      "Below 1, storm-lab loses.\n" +
      "The **floor** is a bare loop that does only the user's work, and **÷ floor** is storm-lab's processor time divided " +
      "by the floor's.",
    "![The advantage of storm-lab in each row of the tables below](../docs/benchmarks.svg)",
  ];
  return `${[...introduction, ...sections.map(formatSection), growthSection].join("\n\n")}\n`;
}

/** Returns how many times better storm-lab is than the best peer. More is better for a rate, and less for the rest. */
export function computeAdvantage({ title, values: [ours = [], ...others] }: Row): number {
  const theirs = others.filter((rounds) => rounds.length > 0).map(median);
  if (ours.length === 0 || theirs.length === 0) throw new Error(`"${title}" was not measured on both sides`);
  return isRate(title) ? median(ours) / Math.max(...theirs) : Math.min(...theirs) / median(ours);
}

function isRate(title: string): boolean {
  return /\/(cpu )?s$/.test(title);
}

function formatFloor({ title, values: [ours = []], floor }: Row): string[] {
  if (floor === undefined) return ["–", "–"];
  const ratio = median(ours) / median(floor);
  return [formatSpread(floor), formatShort(isRate(title) ? 1 / ratio : ratio, 2)];
}

function formatSection({ title, benchmark, note, columns, rows, origins }: MeasuredSection): string {
  const hasPeer = columns.length > 1;
  const hasFloor = rows.some(({ floor }) => floor !== undefined);
  const header = ["", ...columns, ...(hasPeer ? ["advantage"] : []), ...(hasFloor ? ["floor", "÷ floor"] : [])];
  const table = [
    header,
    header.map(() => "---"),
    ...rows.map((row) => [
      row.title,
      ...row.values.map(formatSpread),
      ...(hasPeer ? [formatShort(computeAdvantage(row), 2)] : []),
      ...(hasFloor ? formatFloor(row) : []),
    ]),
  ];
  return [
    `## ${title}`,
    table.map((cells) => `| ${cells.join(" | ")} |`).join("\n"),
    `${note} \`npm run bench -- ${benchmark}\` has more cases. ${origins.join(" ")}\n${describeSettings(benchmark)}`,
  ].join("\n\n");
}
