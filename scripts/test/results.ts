/** Stores a long run's completed results as JSON Lines, so that a later run can resume. */
import { appendFileSync, existsSync, readFileSync } from "node:fs";

export interface TestResult {
  /** A test file, relative to the repository, or the title of a step that runs no test files. */
  readonly name: string;
  readonly passed: number;
  readonly failed: number;
  /** A test file's wall-clock time in a parallel run. Files that share a process share its time. Absent for a step. */
  readonly durationMs?: number;
}

/** Returns the results in `file`, and none if it is missing. A last line that a kill has cut off is left out. */
export function readResults(file: string): TestResult[] {
  if (!existsSync(file)) return [];
  const lines = readFileSync(file, "utf8").split("\n").slice(0, -1);
  return lines.map((line) => JSON.parse(line) as TestResult);
}

export function appendResults(file: string, results: readonly TestResult[]): void {
  appendFileSync(file, results.map((result) => `${JSON.stringify(result)}\n`).join(""));
}

/** Returns lines with the minutes of each kind of tests, and of the `count` slowest files. The longest come first. */
export function formatDurations(results: readonly TestResult[], count: number): string {
  const files = results.flatMap(({ name, durationMs }) => (durationMs === undefined ? [] : [{ name, durationMs }]));
  const kinds = [...Map.groupBy(files, ({ name }) => name.split("/", 2).join("/"))].map(([name, own]) => ({
    name,
    durationMs: own.reduce((sum, { durationMs }) => sum + durationMs, 0),
  }));
  const sort = (rows: typeof files) => rows.toSorted((a, b) => b.durationMs - a.durationMs);
  const rows = [...sort(kinds), ...sort(files).slice(0, count)];
  return rows.map(({ name, durationMs }) => `${(durationMs / 60_000).toFixed(1).padStart(6)} min  ${name}\n`).join("");
}
