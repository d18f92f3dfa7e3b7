/** The file in which a long run keeps what has ended, one JSON object a line. A later run reads it and goes on from there. */
import { appendFileSync, existsSync, readFileSync } from "node:fs";

export interface TestResult {
  /** A test file, relative to the repository, or the title of a step that runs no test files. */
  readonly name: string;
  readonly passed: number;
  readonly failed: number;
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
