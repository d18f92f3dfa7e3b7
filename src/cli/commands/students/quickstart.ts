/** `storm-lab quickstart`, which is also `npm start`, runs a whole cluster with the word count on it. */
import { defineCommand } from "../../define-command.ts";

export const quickstartCommand = defineCommand({
  name: "quickstart",
  examples: [
    ["quickstart", { en: "start a cluster and run a word count", zh: "启动集群并运行词频统计" }],
    ["quickstart --ask", { en: "run the wizard first, as npm start does", zh: "先运行向导，与 npm start 相同" }],
    ["quickstart --keep", { en: "keep the cluster running afterwards", zh: "结束后集群继续运行" }],
  ],
  summary: {
    en: "start a cluster and run a word count on it",
    zh: "启动集群并运行词频统计",
  },
  description: {
    en:
      'Starts a cluster named "quickstart" on free ports, submits the word count, shows its progress and prints the ' +
      "totals. In a terminal, the cluster is left running for you to explore; otherwise, it is removed. An existing " +
      'cluster named "quickstart" and its topologies are left unchanged.',
    zh: "在空闲端口上启动名为“quickstart”的集群，提交词频统计，显示运行进度，最后打印统计结果。在终端中运行时，集群会保留以便继续体验；否则结束后自动删除。已存在的“quickstart”集群及其 topology 保持不变。",
  },
  args: [
    {
      name: "[file]",
      summary: {
        en: "a different topology to run; it must publish results and finish",
        zh: "改为运行其他 topology；该 topology 必须发布结果并能运行结束",
      },
    },
  ],
  options: [
    {
      flags: "--ask",
      summary: {
        en: "plan the cluster with the wizard first (requires a terminal)",
        zh: "先通过向导规划集群（需要终端）",
      },
    },
    {
      flags: "--keep",
      summary: { en: "keep the cluster running, even without a terminal", zh: "没有终端时也让集群继续运行" },
    },
    { flags: "-y, --yes", summary: { en: "do not prompt", zh: "不进行交互式询问" } },
  ],
  takesRest: true,
});
