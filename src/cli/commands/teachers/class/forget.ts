/** `storm-lab class forget` deletes one or all of the teacher's classes. */

import { suggest } from "../../../../platform/base/index.ts";
import { forgetClasses } from "../../../../teaching/classroom/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { SubcommandInput } from "../../../define-command.ts";
import { canPrompt, confirm, needsYesError, notConfirmedError } from "../../cluster/confirm.ts";
import { printResult } from "../../shared/texts.ts";
import type { classCommand } from "../class.ts";
import { getClassesHome, openClassRuntime } from "./class-context.ts";
import { getClassTranslator } from "./texts.ts";

export async function runForget(
  context: CommandContext,
  { options }: SubcommandInput<typeof classCommand, "forget">,
): Promise<void> {
  const { stdout, globals } = context;
  const t = getClassTranslator(globals.language);
  const folders = await forgetClasses(openClassRuntime(context), getClassesHome(), options.class, async (folders) => {
    if (options.yes) return;
    if (!canPrompt(context))
      throw needsYesError(folders.map((folder) => ({ en: `delete ${folder}`, zh: `删除 ${folder}` })));
    stdout.write(`${folders.join("\n")}\n`);
    if (!(await confirm(context, t("askForget"))))
      throw notConfirmedError(
        suggest(
          { en: "{0}   saves the results first", zh: "{0}   可以先保存结果" },
          "storm-lab class export --to class.csv",
        ),
      );
  });
  printResult(
    context,
    { v: 1, type: "class-forgotten", folders },
    `${t(folders.length > 0 ? "allForgotten" : "nothingKept", { count: folders.length })}\n`,
  );
}
