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
    ["playground", { en: "create playground.html in this folder", zh: "在当前文件夹生成 playground.html" }],
    ["playground --to storm.html", { en: "use a different file name", zh: "使用另一个文件名" }],
  ],
  summary: {
    en: "create a web page that simulates a whole cluster in the browser",
    zh: "生成一个在浏览器中模拟完整集群的网页",
  },
  description: {
    en: `The page runs the same daemons as \`storm-lab simulate\`. Open the file directly or host it on any web server. \
It needs no network access.`,
    zh: "此网页运行的守护进程与 `storm-lab simulate` 相同。可以直接打开文件，也可以部署到任意 Web 服务器，无需联网。",
  },
  options: [{ flags: "--to <file>", summary: { en: "the output file", zh: "输出文件" }, default: "playground.html" }],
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
