/** Reads and writes test/durations.json. It holds only what was measured; scripts/test/jobs.ts has the defaults. */
import { readFileSync, renameSync, writeFileSync } from "node:fs";

export interface Duration {
  readonly clockSecs: number;
  /** The CPU time of all the job's processes, including daemons and containers. Absent without a cgroup. */
  readonly cpuSecs?: number;
  /** A lower bound on the part of `clockSecs` spent waiting for a core. Absent if the kernel does not report it. */
  readonly stalledSecs?: number;
}

/** Durations by job name: a test file, or a folder whose files share a process. */
export type Durations = Readonly<Record<string, Duration>>;

export function readDurations(file: string): Durations {
  return JSON.parse(readFileSync(file, "utf8")) as Durations;
}

/** Sets the row of the job `name`, and drops the rows that are not in `jobNames`. Each row is a line, for git. */
export function recordDuration(file: string, name: string, duration: Duration, jobNames: ReadonlySet<string>): void {
  const rows = Object.entries({ ...readDurations(file), [name]: duration }).filter(([job]) => jobNames.has(job));
  const round = (_: string, value: unknown) => (typeof value === "number" ? Number(value.toFixed(1)) : value);
  const lines = rows.map(([job, row]) => `  "${job}": ${JSON.stringify(row, round)}`).sort();
  writeFileSync(`${file}.new`, `{\n${lines.join(",\n")}\n}\n`);
  renameSync(`${file}.new`, file);
}
