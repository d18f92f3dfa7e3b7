/** Splits a program's output into lines. */

import type { Readable } from "node:stream";
import { StringDecoder } from "node:string_decoder";

/** Longer lines are delivered in pieces, so that output without newlines cannot exhaust memory. */
const defaultLongestLine = 1 << 20;

export interface LineSplitter {
  write(bytes: Uint8Array | string): void;
  /** Flushes the last line, even if it has no newline. */
  end(): void;
}

/** Calls back with each line, without its newline. */
export function createLineSplitter(onLine: (line: string) => void, longestLine = defaultLongestLine): LineSplitter {
  const decoder = new StringDecoder("utf8");
  let rest = "";
  const take = (text: string): void => {
    const lines = (rest + text).split("\n");
    rest = lines.pop() ?? "";
    for (const line of lines) onLine(line.endsWith("\r") ? line.slice(0, -1) : line);
    while (rest.length > longestLine) {
      onLine(rest.slice(0, longestLine));
      rest = rest.slice(longestLine);
    }
  };
  return {
    write: (bytes) => take(typeof bytes === "string" ? bytes : decoder.write(bytes)),
    end: () => {
      take(decoder.end());
      if (rest !== "") onLine(rest);
      rest = "";
    },
  };
}

export function readLines(stream: Readable, onLine: (line: string) => void): void {
  const cutter = createLineSplitter(onLine);
  stream.on("data", (bytes: Buffer) => cutter.write(bytes));
  stream.on("end", () => cutter.end());
  // Treat a broken pipe as the end of the output. The child's exit status gives the reason.
  stream.on("error", () => {});
}
