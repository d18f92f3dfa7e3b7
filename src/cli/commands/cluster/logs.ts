/** `storm-lab logs` prints and follows the logs of a cluster's daemons and workers. */

import { defineCommand } from "../../define-command.ts";
import { integer } from "../shared/option-values.ts";
import { clusterOption } from "./provision-context.ts";

export const logsCommand = defineCommand({
  name: "logs",
  examples: [
    ["logs", { en: "the last lines of all logs", zh: "所有日志的最后几行" }],
    ["logs word-count -f", { en: "follow a topology's output", zh: "实时显示一个 topology 写的日志" }],
    [
      "logs nimbus --level warn -n 20",
      { en: "the last 20 warnings and errors of nimbus", zh: "nimbus 最近的 20 条警告和错误" },
    ],
  ],
  summary: {
    en: "show the logs of a cluster, a topology, a node, a role or one process",
    zh: "查看集群的日志：全部，或某个 topology、节点、角色、进程的",
  },
  description: {
    en:
      "A worker's log holds its own lines and what the topology's code prints. Lines from several logs are merged by time, each " +
      "with the name of its log in front.",
    zh: "worker 的日志里既有它自己的记录，也有 topology 代码打印的内容。多个日志的行按时间排列，每行前面是日志的名字。",
  },
  args: [
    {
      name: "[target]",
      summary: {
        en: "a topology's name or id, node2, node2:6700, nimbus, supervisor1 …",
        zh: "topology 的名字或 id、node2、node2:6700、nimbus、supervisor1……",
      },
      completes: "process",
    },
  ],
  options: [
    clusterOption,
    {
      flags: "-f, --follow",
      summary: { en: "keep printing new lines until Ctrl-C", zh: "继续显示新写入的内容，直到 Ctrl-C" },
    },
    {
      flags: "-n, --lines <count>",
      type: integer(0),
      summary: { en: "the number of recent entries to show", zh: "显示最后多少条" },
      default: 50,
    },
    {
      flags: "--grep <pattern>",
      summary: { en: "only entries that match this regular expression", zh: "只显示匹配这个正则表达式的条目" },
    },
    {
      flags: "--level <level>",
      summary: { en: "only entries of this level and those above", zh: "只显示这个级别及以上的条目" },
      choices: ["debug", "info", "warn", "error"],
    },
  ],
  run: async (context, input): Promise<number> => (await import("./logs-run.ts")).runLogs(context, input),
});
