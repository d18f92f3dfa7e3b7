/** `storm-lab results` shows what the tasks of a running topology publish and print. */

import { defineCommand } from "../../define-command.ts";
import { integer } from "../shared/option-values.ts";
import { clientOptions } from "../shared/storm-conf.ts";

export const resultsCommand = defineCommand({
  name: "results",
  examples: [
    ["results word-count", { en: "the results so far", zh: "到目前为止的结果" }],
    ["results word-count --watch", { en: "update the results as they change", zh: "实时显示结果的变化" }],
    ["results word-count --all -o json", { en: "every entry, as JSON", zh: "所有条目，供程序使用" }],
  ],
  summary: { en: "show what a running topology publishes and prints", zh: "查看正在运行的 topology 发布和打印的内容" },
  description: {
    en:
      "It shows the values of context.publish as tables or bars, and the last lines that each task has printed, also in Java. " +
      "It draws what the topology has stored in its states, and in the cluster's Redis and MySQL. " +
      "With engine: apache-storm it shows only the workers whose files are on this machine.",
    zh:
      "context.publish 的值显示为表格或条形图；同时显示每个 task 最近打印的几行，Java 也一样。" +
      "它还会画出 topology 存在状态里以及集群的 Redis 和 MySQL 里的数据。" +
      "使用 engine: apache-storm 时，只显示文件在本机上的 worker。",
  },
  args: [
    {
      name: "[name]",
      summary: {
        en: "the topology's name. Default: the only one that runs",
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
        en: "every entry, also of large values; not with --watch",
        zh: "所有条目，很大的值也不例外；不能和 --watch 一起用",
      },
    },
  ],
  run: async (context, input): Promise<void> => (await import("./results-run.ts")).runResults(context, input),
});
