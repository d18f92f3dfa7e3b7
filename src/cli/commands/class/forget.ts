/** `storm-lab class forget` deletes the class that this machine has served, and all earlier ones. */
import { basename, dirname, join } from "node:path";
import { ClassBook } from "../../../../labs/class/index.ts";
import { namesIn } from "../../../base/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { canAsk, confirm, needsYes, notAgreed } from "../cluster/confirm.ts";
import { answer } from "../texts.ts";
import { openClassRuntime, servedFolder } from "./place.ts";
import { isServed } from "./serve.ts";
import { classSay } from "./texts.ts";

export async function runForget(context: CommandContext, { options }: CommandInput): Promise<void> {
  const { stdout, globals } = context;
  const say = classSay(globals.language);
  const runtime = openClassRuntime(context);
  const book = await ClassBook.open(runtime, servedFolder());
  if (book?.isServed === true) throw isServed(book);
  const [parent, prefix] = [dirname(servedFolder()), basename(servedFolder())];
  const folders = (await namesIn(runtime.fs, parent))
    .filter((name) => name === prefix || name.startsWith(`${prefix}-until-`))
    .map((name) => join(parent, name));
  if (folders.length > 0 && options.yes !== true) {
    if (!canAsk(context)) throw needsYes(folders.map((folder) => ({ en: `delete ${folder}`, zh: `删除 ${folder}` })));
    stdout.write(`${folders.join("\n")}\n`);
    if (!(await confirm(context, say("askForget"))))
      throw notAgreed({
        en: "storm-lab class export --to class.csv   saves the results first",
        zh: "storm-lab class export --to class.csv   可以先保存结果",
      });
  }
  for (const folder of folders) await runtime.fs.remove(folder);
  answer(
    context,
    { v: 1, type: "class-forgotten", folders },
    `${say(folders.length > 0 ? "allForgotten" : "nothingKept")}\n`,
  );
}
