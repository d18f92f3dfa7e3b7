/** Changes a file as a lab's text tells the student to. */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import type { EditAction } from "./lab.ts";

/** Returns the edited text. Throws SL-LAB-VERIFY unless the text to replace occurs exactly once. */
export function applyEdit(text: string, { edit: name, from, to }: EditAction): string {
  const parts = text.split(from);
  if (parts.length === 2) return parts.join(to);
  throw actionFailedError(
    ["edit", name],
    [`${JSON.stringify(from)} is in the file ${parts.length - 1} times, but must be there once`],
  );
}

export const actionFailedError = defineError({
  code: "SL-LAB-VERIFY",
  meaning: {
    en: "A command in a lab's proof has failed during lab verify.",
    zh: "运行 lab verify 时，实验的 proof 里有一条命令失败了。",
  },
  hint: {
    en: "correct this action in the lab's definition (the step's proof), or the files that it uses",
    zh: "改正实验定义里的这个操作（这一步的 proof），或它用到的文件",
  },
  exitCode: exitCodes.labNotMet,
  describe: (command: readonly string[], lines: readonly string[]) => ({
    what: {
      en: `${command.join(" ")} did not do what the lab's author says it does`,
      zh: `${command.join(" ")} 的结果与实验作者所写的不符`,
    },
    why: { en: lines.join(" · ") || "it printed nothing", zh: lines.join(" · ") || "它什么都没有打印" },
  }),
});
