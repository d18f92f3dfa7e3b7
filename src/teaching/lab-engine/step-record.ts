/**
 * Stores what a step's check observed, so that `lab report` works after the cluster is gone.
 * The records live in the student's folder, and move with it to another computer.
 */
import { truncateText } from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";
import { dataFormats, type FileSystem } from "../../runtime/index.ts";
import type { StepResult } from "./lab.ts";

/** The report's files, relative to the student's folder. */
export const reportPaths = { page: "report/report.html", summary: "report/summary.md", steps: "report/steps" } as const;

/** Limits for the output of one run, which keep the printed report short. */
const linesMax = 30;
const lineLengthMax = 400;

export interface StepRecord extends Required<Pick<StepResult, "met" | "seen" | "runs">> {
  readonly atMs: number;
}

/** Returns true for the files that belong to the report rather than to the student's program. */
export function isReportPath(path: string): boolean {
  return Object.values(reportPaths).some((each) => `${path}/`.startsWith(`${each}/`));
}

/**
 * Replaces the step's record. The middle of long output is omitted. A student's folder that was deleted is not
 * recreated.
 */
export async function writeStepRecord(fs: FileSystem, folder: string, step: string, record: StepRecord): Promise<void> {
  if (folder === "" || (await fs.stat(folder)) === null) return;
  const runs = record.runs.map((run) => ({
    ...run,
    output: { en: shorten(run.output.en), zh: shorten(run.output.zh) },
  }));
  const path = getRecordPath(folder, step);
  await fs.makeDirectory(dirname(path));
  await fs.writeFile(path, Buffer.from(`${JSON.stringify({ v: dataFormats.labProgress, ...record, runs })}\n`));
}

export function getRecordPath(folder: string, step: string): string {
  return `${folder}/${reportPaths.steps}/${encodeURIComponent(step)}.json`;
}

function shorten(output: string): string {
  const lines = output.split("\n").map((line) => truncateText(line, lineLengthMax));
  if (lines.length > linesMax) lines.splice(linesMax / 2, lines.length - linesMax, "…");
  return lines.join("\n");
}
