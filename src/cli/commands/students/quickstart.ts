/** `storm-lab quickstart`, which is also `npm start`, runs a whole cluster with the word count on it. */
import { defineCommand } from "../../define-command.ts";

export const quickstartCommand = defineCommand({
  name: "quickstart",
  examples: [
    ["quickstart", { en: "a cluster that counts words", zh: "一个数单词的集群" }],
    ["quickstart --ask", { en: "run the wizard first, as npm start does", zh: "在终端上先提问，和 npm start 一样" }],
    ["quickstart --keep", { en: "keep the cluster running afterwards", zh: "结束后集群继续运行" }],
  ],
  summary: {
    en: "bring a cluster up and count the words of a text on it",
    zh: "启动一个集群，并在上面统计一段文本的词频",
  },
  description: {
    en:
      "Brings the cluster quickstart up on free ports, submits the word count, shows it at work until the text is counted, and prints " +
      "the totals. " +
      "On a terminal the cluster stays up for you to explore; otherwise it is removed. An existing cluster named quickstart is left " +
      "as it is, with its topologies.",
    zh: "在空闲端口上启动名为 quickstart 的集群，提交 word count，显示它的运行过程直到文本数完，最后打印总数。在终端上集群会继续运行，可以四处看看；否则结束后自动删除。已经存在的 quickstart 集群，连同上面运行的一切，都保持不变。",
  },
  args: [
    {
      name: "[file]",
      summary: {
        en: "another topology to run; it must publish results and finish",
        zh: "另一个 topology 文件；它要发布结果，并且会运行结束",
      },
    },
  ],
  options: [
    {
      flags: "--ask",
      summary: {
        en: "plan the cluster with the wizard first; this needs a terminal",
        zh: "在终端上先由 init 的向导询问要什么样的集群",
      },
    },
    {
      flags: "--keep",
      summary: { en: "keep the cluster running, even without a terminal", zh: "没有终端时也让集群继续运行" },
    },
    { flags: "-y, --yes", summary: { en: "do not prompt", zh: "不提问" } },
  ],
  takesRest: true,
  run: async (context, input): Promise<number> => (await import("./quickstart-run.ts")).runQuickstart(context, input),
});
