/**
 * The tasks' side of count-check.ts. The benchmark asks with an empty file in the topology's folder,
 * and each task answers with a file. flink/source.java and flink/counters.java write the same answers.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { writeWhole } from "./meter.ts";

/**
 * `stop`: the sources emit no more, and say what they have emitted.
 * `report`: the counting tasks say what they have counted.
 */
export type CheckRequest = "stop" | "report";

/** The rows that one task of a source has emitted. */
export interface RowRange {
  readonly first: number;
  readonly count: number;
}

const pollMs = 500;

/** Calls `answer` once, when the benchmark asks. */
export function onRequest(folder: string, request: CheckRequest, answer: () => unknown): void {
  const timer = setInterval(() => {
    if (!existsSync(join(folder, request))) return;
    clearInterval(timer);
    answer();
  }, pollMs).unref();
}

export function writeEmitted(folder: string, task: number, ranges: readonly RowRange[]): void {
  writeWhole(join(folder, `emitted-${task}`), JSON.stringify(ranges));
}

export function writeCounts(folder: string, task: number, counts: ReadonlyMap<string, number>): void {
  writeWhole(join(folder, `counts-${task}`), Array.from(counts, ([word, count]) => `${word} ${count}\n`).join(""));
}
