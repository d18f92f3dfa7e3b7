/** `storm-lab logs` prints and follows the logs of a cluster's daemons and workers. */

import { defineCommand } from "../../define-command.ts";
import { integer } from "../shared/option-values.ts";
import { clusterOption } from "./provision-context.ts";

export const logsCommand = defineCommand({
  name: "logs",
  examples: [
    ["logs", { en: "show the last lines of all logs", zh: "显示所有日志的最后几行" }],
    ["logs word-count -f", { en: "follow a topology's output", zh: "实时显示 topology 的输出" }],
    [
      "logs nimbus --level warn -n 20",
      { en: "show the last 20 warnings and errors from nimbus", zh: "nimbus 最近的 20 条警告和错误" },
    ],
  ],
  summary: {
    en: "show logs for a cluster, topology, node, role or process",
    zh: "查看集群、topology、节点、角色或进程的日志",
  },
  description: {
    en:
      "A worker log contains the worker's own messages and anything printed by the topology code. Lines from several " +
      "logs are merged in time order and prefixed with the log name.",
    zh: "worker 日志包含 worker 自身的记录和 topology 代码的输出。多个日志的内容按时间合并，每行以日志名称开头。",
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
      summary: { en: "number of recent entries to show", zh: "显示的最近条目数" },
      default: 50,
    },
    {
      flags: "--grep <pattern>",
      summary: { en: "only show entries that match this regular expression", zh: "只显示匹配这个正则表达式的条目" },
    },
    {
      flags: "--level <level>",
      summary: { en: "only show entries at this level or above", zh: "只显示这个级别及以上的条目" },
      choices: ["debug", "info", "warn", "error"],
    },
  ],
});
