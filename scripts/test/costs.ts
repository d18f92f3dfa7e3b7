/** Shows where the time of a test run went. */
import type { Duration, Durations } from "./durations.ts";
import { getKind } from "./plan.ts";

const slowestJobs = 15;

/**
 * Returns a table with the minutes of each kind, of all tests, and of the slowest jobs. The simulations do the same
 * work in each run, so their row shows how fast the machine is.
 */
export function formatCosts(durations: Durations): string {
  const jobs = Object.entries(durations).map(([name, duration]) => ({ name, ...duration }));
  const kinds = [...Map.groupBy(jobs, ({ name }) => getKind(name))].map(([kind, own]) => addUp(kind, own));
  const rows = [...sortByCost(kinds), addUp("all", jobs), ...sortByCost(jobs).slice(0, slowestJobs)];
  const lines = rows.map((row) => `${formatMinutes(row.cpuSecs)} ${formatMinutes(row.clockSecs)}  ${row.name}\n`);
  return `processor     clock  (minutes; several files run at once)\n${lines.join("")}`;
}

type Row = Duration & { readonly name: string };

function addUp(name: string, rows: readonly Row[]): Row {
  const sum = (key: keyof Duration) => rows.reduce((total, row) => total + (row[key] ?? 0), 0);
  const isMeasured = rows.every(({ cpuSecs }) => cpuSecs !== undefined);
  return { name, clockSecs: sum("clockSecs"), ...(isMeasured && { cpuSecs: sum("cpuSecs") }) };
}

function sortByCost(rows: readonly Row[]): Row[] {
  return rows.toSorted((a, b) => (b.cpuSecs ?? b.clockSecs) - (a.cpuSecs ?? a.clockSecs));
}

function formatMinutes(seconds: number | undefined): string {
  return (seconds === undefined ? "-" : (seconds / 60).toFixed(1)).padStart(9);
}
