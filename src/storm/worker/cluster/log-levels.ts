/**
 * Manages a worker's log levels. `set_log_level` sets a level for a logger, possibly for a limited time. A worker has
 * the loggers `ROOT`, `worker` and `STDIO`; the last one gets what user code prints, at INFO. Source: LogConfigManager
 * of Storm 2.8. This code is pure.
 */

import type { LogConfig } from "../../../platform/wire/thrift/index.ts";
import type { LogLevel } from "../../../runtime/index.ts";

/** Log4j's levels, from most to least verbose. */
const levels = ["ALL", "TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL", "OFF"] as const;
type Level = (typeof levels)[number];

const rootLogger = "ROOT";
const loggers = [rootLogger, "worker", "STDIO"] as const;

interface Setting {
  readonly level: Level;
  readonly resetLevel: Level;
  /** When the level expires, in epoch milliseconds, or null if it never does. */
  readonly untilMs: number | null;
}

export class LogLevels {
  #settings = new Map<string, Setting>();

  /**
   * Applies the whole `config`, or null if there is none. Returns lines for the log: what changes, and which loggers do
   * not exist.
   */
  apply(config: LogConfig | null, nowMs: number): string[] {
    const desired = new Map<string, Setting>();
    const messages: string[] = [];
    for (const [name, requested] of config?.named_logger_level ?? []) {
      const logger = name === "" ? rootLogger : name;
      const level = parseLevel(requested.target_log_level);
      if (requested.action === "REMOVE" || level === null) continue;
      const epochMs = requested.reset_log_level_timeout_epoch ?? 0;
      const untilMs = epochMs > 0 ? epochMs : null;
      if (untilMs !== null && untilMs <= nowMs) continue;
      desired.set(logger, { level, resetLevel: parseLevel(requested.reset_log_level) ?? "INFO", untilMs });
      if (this.#settings.get(logger)?.level === level) continue;
      const isKnown = loggers.some((known) => known === logger);
      messages.push(
        isKnown
          ? `Setting ${logger} log level to: ${level}`
          : `Logger ${logger} does not exist in this worker; available loggers: ${loggers.join(", ")}`,
      );
    }
    for (const [logger, { resetLevel }] of this.#settings) {
      if (!desired.has(logger)) messages.push(`Resetting ${logger} log level to ${resetLevel}`);
    }
    this.#settings = desired;
    return messages;
  }

  /** Resets expired levels, and returns the lines to log. */
  expire(nowMs: number): string[] {
    const messages: string[] = [];
    for (const [logger, { untilMs, resetLevel }] of this.#settings) {
      if (untilMs === null || untilMs > nowMs) continue;
      this.#settings.delete(logger);
      messages.push(`Resetting ${logger} log level to ${resetLevel}`);
    }
    return messages;
  }

  /** Returns whether the logger writes a line of this level. */
  isEnabled(logger: string, level: LogLevel): boolean {
    const lowest = this.#settings.get(logger)?.level ?? this.#settings.get(rootLogger)?.level ?? "INFO";
    return levels.indexOf(level.toUpperCase() as Level) >= levels.indexOf(lowest);
  }
}

function parseLevel(name: string | undefined): Level | null {
  return levels.find((level) => level === name?.toUpperCase()) ?? null;
}
