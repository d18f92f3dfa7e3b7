/** The options that every command takes. Help, completion and the command reference show them. */
import { languages } from "../platform/i18n/index.ts";
import type { OptionSpec } from "./command.ts";

export interface GlobalOptionSpec extends OptionSpec {
  /** An environment variable that is read if the flag is not given. */
  readonly env?: string;
}

export const globalOptionSpecs: readonly GlobalOptionSpec[] = [
  {
    flags: "-o, --output <format>",
    summary: { en: "output format", zh: "输出格式" },
    choices: ["text", "json", "ndjson"],
    default: "text",
    env: "STORM_LAB_OUTPUT",
  },
  {
    flags: "-v, --verbose",
    summary: {
      en: "show stack traces for errors (env: STORM_LAB_VERBOSE)",
      zh: "出错时显示调用栈（环境变量 STORM_LAB_VERBOSE）",
    },
  },
  { flags: "--no-color", summary: { en: "disable colours (env: NO_COLOR)", zh: "禁用颜色（环境变量 NO_COLOR）" } },
  {
    flags: "--lang <language>",
    summary: {
      en: "display language (env: STORM_LAB_LANG; default: system locale)",
      zh: "显示语言（环境变量 STORM_LAB_LANG；默认跟随系统）",
    },
    choices: languages,
  },
  {
    flags: "--ascii",
    summary: {
      en: "use ASCII characters only (env: STORM_LAB_ASCII)",
      zh: "只用 ASCII 字符（环境变量 STORM_LAB_ASCII）",
    },
  },
];
