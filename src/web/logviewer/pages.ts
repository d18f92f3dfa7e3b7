/** Reads one page of a log: a number of bytes, or whole lines when lines are requested. */
import { splitLines } from "../../platform/base/index.ts";
import type { LogBytes } from "./log-bytes.ts";

/** The size of Storm's pages. */
export const pageBytes = 51_200;
export const pageBytesMax = 10 * 1024 * 1024;

export interface Page {
  readonly start: number;
  readonly text: string;
}

/** Reads one page from `start`, or the last page if `start` is null. */
export async function readPage(log: LogBytes, start: number | null, length: number): Promise<Page> {
  const { size } = log;
  const from = Math.min(start ?? Math.max(0, size - length), size);
  return { start: from, text: (await log.read(from, length)).toString("utf8") };
}

/** Keeps only lines that contain `searchString`. */
export function grep(text: string, searchString: string): string {
  const lines = splitLines(text).filter((line) => line.includes(searchString));
  return lines.length === 0 ? "" : `${lines.join("\n")}\n`;
}
