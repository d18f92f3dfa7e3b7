/** `storm-lab class forget` deletes the class that this machine has served, and all earlier ones. */
import { forgetClasses } from "../../../../labs/class/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { canAsk, confirm, needsYes, notAgreed } from "../cluster/confirm.ts";
import { answer } from "../texts.ts";
import { openClassRuntime, servedFolder } from "./place.ts";
import { classSay } from "./texts.ts";

export async function runForget(context: CommandContext, { options }: CommandInput): Promise<void> {
  const { stdout, globals } = context;
  const say = classSay(globals.language);
  const folders = await forgetClasses(openClassRuntime(context), servedFolder(), async (folders) => {
    if (options.yes === true) return;
    if (!canAsk(context)) throw needsYes(folders.map((folder) => ({ en: `delete ${folder}`, zh: `删除 ${folder}` })));
    stdout.write(`${folders.join("\n")}\n`);
    if (!(await confirm(context, say("askForget"))))
      throw notAgreed({
        en: "storm-lab class export --to class.csv   saves the results first",
        zh: "storm-lab class export --to class.csv   可以先保存结果",
      });
  });
  answer(
    context,
    { v: 1, type: "class-forgotten", folders },
    `${say(folders.length > 0 ? "allForgotten" : "nothingKept")}\n`,
  );
}
