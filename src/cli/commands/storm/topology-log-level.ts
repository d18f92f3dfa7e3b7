/** `storm-lab set_log_level NAME` changes the log levels of a topology's workers, with Storm's options. */

import type { LogLevel } from "../../../platform/wire/thrift/index.ts";
import { type CommandInput, defineCommand } from "../../define-command.ts";
import { checkNames, withNimbus } from "../shared/nimbus-call.ts";
import { badOptionError, integer } from "../shared/option-values.ts";
import { clientOptions } from "../shared/storm-conf.ts";
import { printResult } from "../shared/texts.ts";

const levels = ["ALL", "TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL", "OFF"];

export const setLogLevelCommand = defineCommand({
  name: "set_log_level",
  examples: [
    [
      "set_log_level word-count -l ROOT=DEBUG:30",
      { en: "log in more detail for 30 seconds", zh: "在 30 秒内输出更详细的日志" },
    ],
    ["set_log_level word-count -r ROOT", { en: "restore the default level", zh: "恢复原来的级别" }],
  ],
  summary: { en: "set the log levels of a topology's workers", zh: "设置 topology 的 worker 的日志级别" },
  args: [{ name: "<name>", summary: { en: "topology name", zh: "topology 名称" }, completes: "topology" }],
  options: [
    ...clientOptions,
    {
      flags: "-l, --log-setting <logger=LEVEL[:seconds]>",
      type: { parse: parseSetting },
      summary: {
        en: "a log level, such as ROOT=DEBUG:30 (repeatable)",
        zh: "日志级别，例如 ROOT=DEBUG:30（可多次指定）",
      },
      repeatable: true,
    },
    {
      flags: "-r, --remove-log-setting <logger>",
      summary: { en: "reset a logger to its default level (repeatable)", zh: "将 logger 恢复为默认级别（可多次指定）" },
      repeatable: true,
    },
  ],
  run: async (context, input): Promise<void> => {
    const name = input.args.name;
    await checkNames([name]);
    const settings = parseSettings(input);
    await withNimbus(context, input, "set_log_level", async (calls) => {
      const { id } = await calls.getTopologySummaryByName({ name });
      await calls.setLogConfig({ name: id, config: { named_logger_level: settings } });
    });
    const changes = [...settings].map(([logger, { target_log_level }]) => `${logger}=${target_log_level ?? "reset"}`);
    const data = { topology: name, settings: Object.fromEntries(settings) };
    const text = {
      en: `Log config ${changes.join(", ")} is sent for topology ${name}\n`,
      zh: `已把日志配置 ${changes.join(", ")} 发给 topology ${name}\n`,
    };
    printResult(context, data, text[context.globals.language]);
  },
});

function parseSettings({ options }: CommandInput<typeof setLogLevelCommand>): Map<string, LogLevel> {
  const set = options.logSetting;
  const removed = options.removeLogSetting.map((logger): [string, LogLevel] => [logger, { action: "REMOVE" }]);
  if (set.length + removed.length === 0)
    throw badOptionError("--log-setting", "", {
      en: "specified (for example, ROOT=DEBUG:30) unless you use --remove-log-setting",
      zh: "非空的值，或者改用 --remove-log-setting",
    });
  return new Map([...set, ...removed]);
}

function parseSetting(arg: string): [string, LogLevel] {
  const [, logger = "", level = "", , seconds] = /^([^=]+)=([^:=]+)(:([^:=]+))?$/.exec(arg) ?? [];
  if (!levels.includes(level))
    throw badOptionError("--log-setting", arg, {
      en: `LOGGER=LEVEL[:SECONDS] (LEVEL: ${levels.join(" ")})`,
      zh: `LOGGER=LEVEL[:SECONDS]（LEVEL：${levels.join(" ")}）`,
    });
  const timeout = integer(0).parse(seconds ?? "0", "--log-setting");
  return [logger, { action: "UPDATE", target_log_level: level, reset_log_level_timeout_secs: timeout }];
}
