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
    summary: { en: "the format of standard output", zh: "标准输出的格式" },
    choices: ["text", "json", "ndjson"],
    default: "text",
    env: "STORM_LAB_OUTPUT",
  },
  {
    flags: "-v, --verbose",
    summary: {
      en: "show stack traces with errors (env: STORM_LAB_VERBOSE)",
      zh: "出错时显示调用栈（环境变量 STORM_LAB_VERBOSE）",
    },
  },
  { flags: "--no-color", summary: { en: "no colours (env: NO_COLOR)", zh: "不用颜色（环境变量 NO_COLOR）" } },
  {
    flags: "--lang <language>",
    summary: {
      en: "language of texts (env: STORM_LAB_LANG; else the locale)",
      zh: "显示文本的语言（环境变量 STORM_LAB_LANG；否则按系统语言）",
    },
    choices: languages,
  },
  {
    flags: "--ascii",
    summary: { en: "plain characters only (env: STORM_LAB_ASCII)", zh: "只用 ASCII 字符（环境变量 STORM_LAB_ASCII）" },
  },
];
