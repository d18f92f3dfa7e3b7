/** `storm-lab savepoint NAME --to FILE` writes a topology's states and its sources' positions into one file. */
import { defineCommand } from "../../define-command.ts";
import { integer } from "../shared/option-values.ts";
import { clientOptions } from "../shared/storm-conf.ts";

export const savepointCommand = defineCommand({
  name: "savepoint",
  summary: {
    en: "save a topology's state and source positions to a file",
    zh: "将 topology 的状态和数据源位置保存到文件",
  },
  description: {
    en:
      "Pauses the spouts, waits until no tuples are pending, writes the state and source positions to a single file, " +
      "and resumes. Use `storm-lab submit --from FILE` to restore it, even on another cluster, on Apache Storm or " +
      "into another database.",
    zh:
      "暂停 spout，等到没有在途的 tuple，把状态和数据源的位置写成一个文件，然后继续运行。" +
      "storm-lab submit --from FILE 可以恢复它，也可以恢复到别的集群、Apache Storm 或别的数据库。",
  },
  examples: [
    ["savepoint word-count --to monday.savepoint", { en: "take a backup", zh: "创建备份" }],
    [
      "savepoint word-count --to last.savepoint --kill",
      { en: "save before moving the topology elsewhere", zh: "在迁移 topology 之前保存" },
    ],
  ],
  args: [{ name: "<name>", summary: { en: "topology name", zh: "topology 名称" }, completes: "topology" }],
  options: [
    ...clientOptions,
    {
      flags: "--to <file>",
      summary: { en: "the file to create (default: NAME.savepoint)", zh: "要创建的文件（默认：NAME.savepoint）" },
    },
    { flags: "--kill", summary: { en: "kill the topology while it is at rest", zh: "在 topology 静止时终止它" } },
    {
      flags: "--timeout <secs>",
      type: integer(1),
      summary: {
        en: "how long to wait for pending tuples (default: two message timeouts plus 30 seconds)",
        zh: "等待在途 tuple 处理完成的最长时间（默认：两倍消息超时再加 30 秒）",
      },
    },
  ],
});
