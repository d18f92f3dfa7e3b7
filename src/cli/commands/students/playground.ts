/** `storm-lab playground` writes the playground: one HTML file with a whole simulated cluster inside. */

import { pathToFileURL } from "node:url";
import { join, resolve } from "../../../platform/base/paths.ts";
import { findSshLogin, getPackageFolder } from "../../../runtime/index.ts";
import type { CommandContext } from "../../command.ts";
import { type CommandInput, defineCommand } from "../../define-command.ts";
import { getCommandTranslator, printResult, printText } from "../shared/texts.ts";
import { requireNewFile } from "../topology/new-file.ts";

export const playgroundCommand = defineCommand({
  name: "playground",
  examples: [
    ["playground", { en: "writes playground.html into this folder", zh: "在当前文件夹写出 playground.html" }],
    ["playground --to storm.html", { en: "under another name", zh: "使用另一个文件名" }],
  ],
  summary: {
    en: "write a web page with a whole simulated cluster inside; it needs only a browser",
    zh: "写出一个网页，里面有一个完整的模拟集群；只需要浏览器",
  },
  description: {
    en: "The page runs the same daemons as storm-lab simulate. Open the file, or put it on any web server. It uses no network.",
    zh: "这个网页运行的守护进程与 storm-lab simulate 相同。可以直接打开文件、复制给别人，或者放到任何网站上。它不使用网络。",
  },
  options: [
    { flags: "--to <file>", summary: { en: "the file to write", zh: "要写的文件" }, default: "playground.html" },
  ],
  run: (context, input): Promise<void> => run(context, input),
});

async function run(context: CommandContext, { options }: CommandInput<typeof playgroundCommand>): Promise<void> {
  const file = resolve(options.to);
  await requireNewFile(file, /<title>storm-lab playground</);
  const { fs } = context.openRuntime({ name: "playground" });
  await fs.writeFile(file, await fs.readFile(join(getPackageFolder(), "dist", "playground.html")));
  const url = pathToFileURL(file).href;
  const text = { en: `Open this in a browser: ${url}\n`, zh: `请在浏览器里打开：${url}\n` };
  printResult(context, { v: 1, type: "playground", file, url }, text[context.globals.language]);
  if (findSshLogin(process.env) !== null) printText(context, `${getCommandTranslator(context)("copyFromLogin")}\n`);
}
