/** The sinks write a real process's log. */

import { formatJsonLine, formatPlainLine, type LogSink } from "../log.ts";

const guarded = new Set<NodeJS.WriteStream>();

/**
 * One line each to this process's own output. Pipes and files take them before the call returns. A reader that has
 * gone does not end the process: its lines are lost.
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
