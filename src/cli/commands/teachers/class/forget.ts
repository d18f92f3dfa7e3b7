/** `storm-lab class forget` deletes one or all of the teacher's classes. */

import { isStormLabError, suggest } from "../../../../platform/base/index.ts";
import type { Text } from "../../../../platform/i18n/index.ts";
import type { Runtime } from "../../../../runtime/index.ts";
import { ClassStore, forgetClasses } from "../../../../teaching/classroom/index.ts";
import { describeStudents } from "../../../../teaching/homework/grading/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { SubcommandInput } from "../../../define-command.ts";
import { canPrompt, confirm, needsYesError, notConfirmedError } from "../../cluster/confirm.ts";
import { printResult, printText } from "../../shared/texts.ts";
import type { classCommand } from "../class.ts";
import { getClassesHome, openClassRuntime } from "./class-context.ts";
import { getClassTranslator } from "./texts.ts";

export async function runForget(
  context: CommandContext,
  { options }: SubcommandInput<typeof classCommand, "forget">,
): Promise<void> {
  const { globals } = context;
  const t = getClassTranslator(globals.language);
  const runtime = openClassRuntime(context);
  const folders = await forgetClasses(runtime, getClassesHome(), options.class, async (folders) => {
    for (const folder of folders)
      printText(context, `${folder}  ${(await describeClass(runtime, folder))[globals.language]}\n`);
    if (options.yes) return;
    if (!canPrompt(context))
      throw needsYesError(folders.map((folder) => ({ en: `delete ${folder}`, zh: `删除 ${folder}` })));
    if (!(await confirm(context, t("askForget"))))
      throw notConfirmedError(
        suggest(
          { en: "run `{0}` to save the results first", zh: "可先运行 `{0}` 保存结果" },
          "storm-lab class export --files term",
        ),
      );
  });
  printResult(
    context,
    { v: 1, type: "class-forgotten", folders },
    `${t(folders.length > 0 ? "allForgotten" : "nothingKept", { count: folders.length })}\n`,
  );
}

/** Names the students whose work the class holds, including the removed ones. */
async function describeClass(runtime: Runtime, folder: string): Promise<Text> {
  try {
    const { students = [], removals = [] } = (await ClassStore.open(runtime, folder)) ?? {};
    return describeStudents([...students, ...removals.map(({ student }) => student)]);
  } catch (error) {
    if (!isStormLabError(error)) throw error;
    return { en: "its student list cannot be read", zh: "无法读取学生名单" };
  }
}
