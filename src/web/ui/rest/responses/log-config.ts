/**
 * Builds the response of `topology/{id}/logconfig`: the levels that were set for a topology's loggers, and for how
 * long. Source: UIHelpers of Storm 2.8.
 */

import type { LogConfig, LogLevel } from "../../../../platform/wire/thrift/index.ts";
import type { logConfigShape, logConfigWantedShape, ShapeType } from "../../../../storm/client/ui-api/index.ts";

export function logConfig({ named_logger_level: levels }: LogConfig): ShapeType<typeof logConfigShape> {
  const named = [...(levels ?? [])].map(([logger, each]) => [
    logger,
    {
      target_level: each.target_log_level ?? null,
      reset_level: each.reset_log_level ?? null,
      timeout: each.reset_log_level_timeout_secs ?? null,
      timeout_epoch: each.reset_log_level_timeout_epoch ?? null,
    },
  ]);
  return { namedLoggerLevels: Object.fromEntries(named) };
}

export function toLogConfig({ namedLoggerLevels }: ShapeType<typeof logConfigWantedShape>): LogConfig {
  const named = Object.entries(namedLoggerLevels).map(([logger, { target_level: target, timeout }]) => {
    const level: LogLevel =
      target === null || target === undefined
        ? { action: "REMOVE" }
        : { action: "UPDATE", target_log_level: target, reset_log_level_timeout_secs: timeout ?? 0 };
    return [logger, level] as const;
  });
  return { named_logger_level: new Map(named) };
}
