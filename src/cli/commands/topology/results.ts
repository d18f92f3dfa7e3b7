/** `storm-lab results` shows what the tasks of a running topology publish and print. */

import { defineCommand } from "../../define-command.ts";
import { integer } from "../shared/option-values.ts";
import { clientOptions } from "../shared/storm-conf.ts";

export const resultsCommand = defineCommand({
  name: "results",
  examples: [
    ["results word-count", { en: "show the results so far", zh: "显示当前的结果" }],
    ["results word-count --watch", { en: "update the results as they change", zh: "实时显示结果的变化" }],
    ["results word-count --all -o json", { en: "print every entry as JSON", zh: "以 JSON 输出所有条目" }],
  ],
  summary: { en: "show what a running topology publishes and prints", zh: "查看正在运行的 topology 发布和打印的内容" },
  description: {
    en:
      "Shows the values passed to context.publish as tables or bars, and the last lines printed by each task, " +
      "including Java tasks. Also shows what the topology has stored in its state and in the cluster's Redis and " +
      "MySQL. With engine: apache-storm, only workers whose files are on this machine are shown.",
    zh:
      "以表格或条形图显示 context.publish 的值，以及每个 task（包括 Java task）最近输出的几行；还会显示 topology 保存在状态中以及集群的 Redis 和 MySQL 中的数据。使用 " +
      "engine: apache-storm 时，只显示文件位于本机的 worker。",
  },
  args: [
    {
      name: "[name]",
      summary: {
        en: "topology name, optional if only one is running",
        zh: "topology 的名字；只有一个在运行时可以省略",
      },
      completes: "topology",
    },
  ],
  options: [
    ...clientOptions,
    { flags: "-w, --watch", summary: { en: "show each change until Ctrl-C", zh: "持续显示变化，直到 Ctrl-C" } },
    {
      flags: "-n, --rows <count>",
      type: integer(1, 10_000),
      summary: { en: "the maximum number of rows per table", zh: "每个表格最多显示多少行" },
      default: 10,
    },
    {
      flags: "--all",
      summary: {
        en: "show every entry, even for large values; cannot be used with --watch",
        zh: "显示所有条目，包括很大的值；不能与 --watch 同时使用",
      },
    },
  ],
});
