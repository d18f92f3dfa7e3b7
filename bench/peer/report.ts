/** Writes the measurements as a table, with medians, spreads and ratios. */
import { median } from "../kit.ts";

/** Apache Storm is measured with its defaults, and with the settings that its documents recommend for the case. */
export const stormColumns = ["storm-lab", "Apache Storm", "Storm, tuned"] as const;
export const flinkColumns = ["storm-lab", "Flink", "Flink, tuned"] as const;
export type Columns = typeof stormColumns | typeof flinkColumns;
/** `baseline` is an earlier commit of storm-lab. */
export type Column = Columns[number] | "baseline";

export interface Measurement {
  readonly figures: Readonly<Record<string, number>>;
  /** `cores` is the share of one core. */
  readonly processes: readonly { readonly role: string; readonly pssMb: number; readonly cores: number }[];
}

export interface Entry extends Measurement {
  readonly round: number;
  readonly name: string;
  readonly column: Column;
}

/** A line of the table. The goal is for storm-lab's figure divided by that of the second column. */
export interface ReportRow {
  readonly name: string;
  readonly figure: string;
  readonly goal?: { readonly sign: "≥" | "≤"; readonly ratio: number };
}

/** Parses a run's file, which has one entry on each line. */
export function parseEntries(text: string): Entry[] {
  return text.split("\n").flatMap((line) => (line === "" ? [] : [JSON.parse(line) as Entry]));
}

export function formatTable(
  lines: readonly ReportRow[],
  entries: readonly Entry[],
  columns: Columns = stormColumns,
): string {
  const header = formatLine("", "", columns, ["ratio", "tuned"], "goal");
  const rows = lines.map(({ name, figure, goal }, index) => {
    const getValues = (column: Column) => listValues(entries, { name, figure }, column);
    const ours = median(getValues("storm-lab"));
    const ratios = [ours / median(getValues(columns[1])), ours / median(getValues(columns[2]))];
    const title = lines[index - 1]?.name === name ? "" : name;
    return formatLine(
      title,
      figure,
      columns.map((column) => formatSpread(getValues(column))),
      ratios.map((ratio) => formatShort(ratio, 2)),
      formatVerdict(goal, ratios[0]!),
    );
  });
  return [header, ...rows].join("\n");
}

/** Returns one side's figure from each round. */
export function listValues(entries: readonly Entry[], { name, figure }: ReportRow, column: Column): number[] {
  return entries.flatMap((entry) =>
    entry.name === name && entry.column === column ? (entry.figures[figure] ?? []) : [],
  );
}

/** Returns the cost of each kind of process, added up. If no case has measured processes, the text is empty. */
export function formatCosts(
  names: readonly string[],
  entries: readonly Entry[],
  columns: Columns = stormColumns,
): string {
  const sides = columns.slice(0, 2);
  const header = `${"".padEnd(56)}${sides.map((side) => `${side}, MB`.padStart(20) + "cores".padStart(8)).join("")}`;
  const rows = names.flatMap((name) => {
    const roles = new Set(
      entries.filter((entry) => entry.name === name).flatMap((entry) => entry.processes.map(({ role }) => role)),
    );
    return [...roles].map((role) => {
      const cells = sides.map((side) => {
        const same = entries
          .filter((entry) => entry.name === name && entry.column === side)
          .map(({ processes }) => processes.filter((each) => each.role === role));
        const sum = (key: "pssMb" | "cores") =>
          median(same.map((all) => all.reduce((total, each) => total + each[key], 0)));
        const none = same.every((all) => all.length === 0);
        return none
          ? "–".padStart(20) + "–".padStart(8)
          : sum("pssMb").toFixed(0).padStart(20) + sum("cores").toFixed(2).padStart(8);
      });
      return `${name.padEnd(42)}${role.padEnd(14)}${cells.join("")}`;
    });
  });
  return rows.length === 0 ? "" : [header, ...rows].join("\n");
}

/** Returns a table of the cases that name their guarantees. Without such a case the text is empty. */
export function formatGuarantees(
  cases: readonly { readonly name: string; readonly guarantees?: readonly [string, string] }[],
  columns: Columns,
): string {
  const format = (name: string, ours: string, theirs: string) => `${name.padEnd(34)}${ours.padEnd(48)}${theirs}`;
  const rows = cases.flatMap(({ name, guarantees }) => (guarantees ? [format(name, ...guarantees)] : []));
  return rows.length === 0 ? "" : [format("guarantee", columns[0], columns[1]), ...rows].join("\n");
}

function formatLine(
  name: string,
  figure: string,
  cells: readonly string[],
  ratios: readonly string[],
  goal: string,
): string {
  const middle = cells.map((cell) => ` ${cell}`.padStart(19)).join("");
  return `${name.padEnd(34)}${figure.padEnd(21)}${middle}${ratios.map((text) => text.padStart(7)).join("")}  ${goal}`.trimEnd();
}

export function formatVerdict(goal: ReportRow["goal"], ratio: number): string {
  if (goal === undefined) return "";
  const reached = goal.sign === "≥" ? ratio >= goal.ratio : ratio <= goal.ratio;
  return `${goal.sign} ${formatShort(goal.ratio)} ${reached ? "✓" : "✗"}`;
}

export function formatSpread(all: readonly number[]): string {
  if (all.length < 2) return all.length === 0 ? "–" : formatShort(all[0]!);
  return `${formatShort(median(all))} (${formatShort(Math.min(...all))}–${formatShort(Math.max(...all))})`;
}

/** Keeps this many significant digits. */
export function formatShort(value: number, digits = 3): string {
  return Number.isFinite(value) ? String(Number(value.toPrecision(digits))) : "–";
}
