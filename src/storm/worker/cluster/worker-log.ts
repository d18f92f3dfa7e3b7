/**
 * Writes the lines of worker.log in Storm's order: time, logger, thread, level, message. What user code prints appears
 * under the logger STDIO, with the thread name of the running executor.
 */
import { createLog, type LogLine, type LogSink, type Runtime } from "../../../runtime/index.ts";
import { runOutsideUserCode } from "../../executor/index.ts";
import { LogLevels } from "./log-levels.ts";

export interface WorkerLogOptions {
  readonly nowMs: () => number;
  /** Receives a line without a trailing newline. */
  readonly write: (text: string) => void;
}

export class WorkerLog {
  readonly levels = new LogLevels();
  /** The thread whose code runs now. Set once there are executors. */
  threadName: () => string | null = () => null;
  readonly #options: WorkerLogOptions;

  constructor(options: WorkerLogOptions) {
    this.#options = options;
  }

  /** Receives the worker's own log lines. The runtime's logger must not filter by level. */
  readonly sink: LogSink = (line) => {
    if (!this.levels.isEnabled("worker", line.level)) return;
    this.#options.write(formatStormLine(line, "worker", this.threadName() ?? "main"));
  };

  /** Writes a line that user code has printed. */
  writeOutput(text: string): void {
    if (!this.levels.isEnabled("STDIO", "info")) return;
    const line: LogLine = { timeMs: this.#options.nowMs(), level: "info", name: "", message: text, fields: {} };
    this.#options.write(formatStormLine(line, "STDIO", this.threadName() ?? "main"));
  }
}

/**
 * Returns a runtime whose log lines belong to no task. A connection that all tasks share inherits the scope of the one
 * whose call has opened it, and so do its callbacks.
 */
export function detachLogFromTasks(runtime: Runtime): Runtime {
  const { name, clock, log } = runtime;
  const sink: LogSink = ({ level, message, fields }) => runOutsideUserCode(() => log.write(level, message, fields));
  return { ...runtime, log: createLog({ name, level: "trace", nowMs: () => clock.nowMs(), sink }) };
}

/**
 * Returns `2026-01-31 12:00:00.000 worker main [INFO] Worker has finished loading`, followed by the fields. Newlines in
 * the message are preserved.
 */
function formatStormLine({ timeMs, level, message, fields }: LogLine, logger: string, thread: string): string {
  const time = new Date(timeMs).toISOString().replace("T", " ").slice(0, 23);
  const shown = Object.entries(fields).map(([key, value]) => ` ${key}=${formatValue(value)}`);
  return `${time} ${logger} ${thread} [${level.toUpperCase()}] ${message}${shown.join("")}`;
}

function formatValue(value: unknown): string {
  if (value instanceof Error) return value.stack ?? value.message;
  return typeof value === "object" && value !== null ? JSON.stringify(value) : String(value);
}
