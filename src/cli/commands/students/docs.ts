/** `storm-lab docs` shows the book and all other documents in a browser. It needs no network. */

import { findSshLogin, loopbackAddress, requirePackagePart, waitForAbort } from "../../../runtime/index.ts";
import type { CommandContext } from "../../command.ts";
import { type CommandInput, defineCommand } from "../../define-command.ts";
import { showPageToLogin } from "../shared/login-page.ts";
import { openBrowser } from "../shared/open-browser.ts";
import { integer } from "../shared/option-values.ts";
import { getCommandTranslator, printResult } from "../shared/texts.ts";

export const docsCommand = defineCommand({
  name: "docs",
  examples: [
    ["docs", { en: "open the book, with contents and search", zh: "打开文档首页（含目录和搜索）" }],
    ["docs book/03-acking", { en: "open a specific page", zh: "打开指定页面" }],
    ["docs fields grouping", { en: "search for these words", zh: "搜索关键词" }],
    [
      "docs --no-open --port 8000",
      { en: "serve on this port without opening a browser", zh: "在指定端口提供服务，不打开浏览器" },
    ],
  ],
  summary: { en: "read the book and documentation in a browser", zh: "在浏览器中阅读教材和全部文档" },
  description: {
    en:
      "Serves the documentation until you press Ctrl-C. It is accessible from this machine or, in an SSH session, from " +
      "your own computer. No internet connection or cluster is required.",
    zh: "启动文档服务，按 Ctrl-C 停止。文档可从本机访问；通过 SSH 登录时，可从你的电脑访问。无需联网，也无需集群。",
  },
  args: [
    {
      name: "[page...]",
      summary: {
        en: "the name of a file in docs/, such as book/03-acking, or words to search for",
        zh: "docs/ 里的文件名，例如 book/03-acking；或者要搜索的词",
      },
    },
  ],
  options: [
    {
      flags: "--port <port>",
      summary: { en: "port to listen on (0 picks a free port)", zh: "端口；0 表示任意空闲端口" },
      type: integer(0, 65535),
      default: 0,
    },
    { flags: "--no-open", summary: { en: "print the URL without opening a browser", zh: "只打印网址，不启动浏览器" } },
  ],
  run: (context, input): Promise<void> => run(context, input),
});

/** The default port in an SSH login, next to that of `storm-lab open`. */
const loginPort = 7881;

const servingText = {
  en: "The documentation is available at this URL until you press Ctrl-C. Use another terminal to run other commands.",
  zh: "按 Ctrl-C 之前，可通过此网址访问文档。如需运行其他命令，请另开一个终端。",
};

async function run(context: CommandContext, { args, options }: CommandInput<typeof docsCommand>): Promise<void> {
  const { collectDocumentFiles, Documents, findPageUrl, serveDocuments } = await import("../../../web/docs/index.ts");
  const { language } = context.globals;
  const runtime = context.openRuntime({ name: "docs" });
  const files = await collectDocumentFiles(runtime.fs, await requirePackagePart("docs"));
  const documents = new Documents(files);
  const page = findPageUrl(documents, args.page.join(" "), language);
  const login = findSshLogin(process.env);
  await using server = await serveDocuments(runtime, documents, { port: login === null ? options.port : 0, language });
  if (login !== null) {
    const target = { host: loopbackAddress, port: server.port };
    const preferredPort = options.port === 0 ? loginPort : options.port;
    return await showPageToLogin(context, runtime, { type: "docs", path: page, login, target, preferredPort });
  }
  const url = `http://${loopbackAddress}:${server.port}${page}`;
  printResult(context, { v: 1, type: "docs", url }, `${url}\n`);
  context.stderr.write(`${servingText[language]}\n`);
  const open = async (): Promise<void> => {
    const failure = await openBrowser(runtime, url);
    if (failure !== null) context.stderr.write(`${getCommandTranslator(context)("noBrowser", { failure })}\n`);
  };
  // Do not wait, because some browsers exit only when their window is closed.
  if (options.open) void open();
  await waitForAbort(context.interrupted);
}
