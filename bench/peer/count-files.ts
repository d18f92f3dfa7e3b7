/**
 * The tasks' side of count-check.ts. A request is an empty file in the topology's folder, and each task responds with a
 * file. flink/source.java and flink/counters.java write the same responses.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { writeWhole } from "./meter.ts";

/** `stop`: the sources stop and report what they emitted. `report`: the counting tasks report their counts. */
export type CheckRequest = "stop" | "report";

/** The rows that one task of a source has emitted. */
export interface RowRange {
  readonly first: number;
  readonly count: number;
}

const pollMs = 500;

/** Calls `answer` once, when the request arrives. */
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

export function writeCounts(folder: string, task: number, counts: Iterable<readonly [string, number]>): void {
  writeWhole(join(folder, `counts-${task}`), Array.from(counts, ([word, count]) => `${word} ${count}\n`).join(""));
}
