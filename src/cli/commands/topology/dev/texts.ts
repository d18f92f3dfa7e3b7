/** The texts of `storm-lab dev`. */
import { type Catalogue, createTranslator } from "../../../../platform/i18n/index.ts";
import type { CommandContext } from "../../../command.ts";

const texts = {
  watches: {
    en: "{file} runs again whenever you save. Ctrl-C ends this command.",
    zh: "每次保存后，{file} 都会重新运行。按 Ctrl-C 结束这条命令。",
  },
  changed: { en: "{files} changed", zh: "{files} 已修改" },
  ended: { en: "The run has ended. Save a file to run it again.", zh: "本次运行已结束。保存文件即可重新运行。" },
  failed: { en: "The run has failed. Save a file to run it again.", zh: "本次运行失败。保存文件即可重新运行。" },
  signalled: {
    en: "{signal} has ended the run. Save a file to run it again.",
    zh: "{signal} 终止了本次运行。保存文件即可重新运行。",
  },
  killed: { en: "Killed {name}.", zh: "已终止 {name}。" },
  noAnswer: { en: "nimbus did not respond within {seconds} s", zh: "nimbus 在 {seconds} 秒内没有应答" },
  notKilled: {
    en: "The topology may still run: {reason}. {command}   shows it",
    zh: "topology 可能还在运行：{reason}。用 {command}   查看",
  },
} as const satisfies Catalogue;

export function getDevTranslator({ globals }: CommandContext) {
  return createTranslator(texts, globals.language);
}

/** Prints a status line. With JSON output it goes to standard error, so that standard output contains only results. */
export function printNote({ globals, stdout, stderr }: CommandContext, line: string): void {
  (globals.output === "text" ? stdout : stderr).write(`${line}\n`);
}
