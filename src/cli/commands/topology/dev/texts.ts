/** The texts of `storm-lab dev`. */
import { type Catalogue, createTranslator } from "../../../../platform/i18n/index.ts";
import type { CommandContext } from "../../../command.ts";

export const devTexts = {
  watches: {
    en: "{file} will run again whenever you save. Press Ctrl-C to exit.",
    zh: "每次保存后都会重新运行 {file}。按 Ctrl-C 退出。",
  },
  changed: { en: "{files} changed", zh: "{files} 已修改" },
  ended: { en: "The run finished. Save a file to run it again.", zh: "本次运行已结束。保存文件即可重新运行。" },
  failed: { en: "The run failed. Save a file to run it again.", zh: "本次运行失败。保存文件即可重新运行。" },
  signalled: {
    en: "The run was terminated by {signal}. Save a file to run it again.",
    zh: "{signal} 终止了本次运行。保存文件即可重新运行。",
  },
  killed: { en: 'Killed topology "{name}".', zh: "已终止 topology“{name}”。" },
  noAnswer: { en: "nimbus did not respond within {seconds} s", zh: "nimbus 在 {seconds} 秒内未响应" },
  notKilled: {
    en: "The topology may still be running: {reason}. Run `{command}` to check.",
    zh: "topology 可能仍在运行：{reason}。可运行 `{command}` 查看。",
  },
} as const satisfies Catalogue;

export function getDevTranslator({ globals }: CommandContext) {
  return createTranslator(devTexts, globals.language);
}

/** Prints a status line. With JSON output it goes to standard error, so that standard output contains only results. */
export function printNote({ globals, stdout, stderr }: CommandContext, line: string): void {
  (globals.output === "text" ? stdout : stderr).write(`${line}\n`);
}
