/** Log sinks for real processes. */

import { formatJsonLine, formatPlainLine, type LogSink } from "../log.ts";

const guarded = new Set<NodeJS.WriteStream>();

/**
 * Creates a sink for stdout or stderr. Writes to pipes and files are synchronous. If the reader has closed the pipe,
 * lines are dropped and the process keeps running.
 */
export function createOutputSink(stream: "stdout" | "stderr", format: "plain" | "json"): LogSink {
  const text = format === "json" ? formatJsonLine : formatPlainLine;
  const output = stream === "stdout" ? process.stdout : process.stderr;
  if (!guarded.has(output)) {
    guarded.add(output);
    output.on("error", () => {});
  }
  return (line) => {
    output.write(`${text(line)}\n`);
  };
}
