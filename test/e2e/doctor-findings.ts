/** Reads the findings from the JSON of `storm-lab doctor`. */
import assert from "node:assert/strict";
import { type RunningProcess, startStormLab, timeouts } from "../kit/index.ts";

export interface ReportedFinding {
  readonly code: string;
  readonly severity: string;
  readonly what: string;
  readonly where: string;
  readonly fix: string;
}

/** Findings about the test machine itself, which these tests ignore. */
const ofMachine = new Set(["MEMORY", "DISK", "OPEN-FILES", "HOST-NAME", "ZK-FSYNC"].map((name) => `SL-DOCTOR-${name}`));

/**
 * Returns the doctor's findings. `exitCode` is the expected exit code, unless the test machine itself has a problem.
 */
export async function readFindings(child: RunningProcess, exitCode?: number): Promise<ReportedFinding[]> {
  await using running = child;
  const { code } = await running.exit(timeouts.command);
  assert.match(running.stdout, /^\{"findings":/, running.stderr);
  const { findings } = JSON.parse(running.stdout) as { findings: ReportedFinding[] };
  const own = findings.filter((one) => !ofMachine.has(one.code));
  if (exitCode !== undefined && own.length === findings.length) assert.equal(code, exitCode, running.stdout);
  return own;
}

/** Returns the findings' codes for files and folders, without `SL-DOCTOR-`. */
export async function fetchFindingCodes(...paths: string[]): Promise<string[]> {
  const found = await readFindings(startStormLab(["doctor", ...paths, "-o", "json"], { env: { NO_COLOR: "1" } }));
  return found.map(({ code }) => code.replace("SL-DOCTOR-", ""));
}
