/** `storm-lab savepoint NAME --to FILE` writes a topology's states and its sources' positions into one file. */
import { defineCommand } from "../../define-command.ts";
import { integer } from "../shared/option-values.ts";
import { clientOptions } from "../shared/storm-conf.ts";

export const savepointCommand = defineCommand({
  name: "savepoint",
  summary: { en: "save a topology's states and positions in a file", zh: "把 topology 的状态和位置保存到一个文件里" },
  description: {
    en:
      "Pauses the spouts, waits until nothing is pending, writes the states and the sources' positions as one file, and resumes. " +
      "storm-lab submit --from FILE restores it, also on another cluster, on Apache Storm, and into another database.",
    zh:
      "暂停 spout，等到没有在途的 tuple，把状态和数据源的位置写成一个文件，然后继续运行。" +
      "storm-lab submit --from FILE 可以恢复它，也可以恢复到别的集群、Apache Storm 或别的数据库。",
  },
  examples: [
    ["savepoint word-count --to monday.savepoint", { en: "a backup", zh: "做一个备份" }],
    [
      "savepoint word-count --to last.savepoint --kill",
      { en: "before moving the topology elsewhere", zh: "在迁移到别处之前" },
    ],
  ],
  args: [{ name: "<name>", summary: { en: "the topology's name", zh: "topology 的名字" }, completes: "topology" }],
  options: [
    ...clientOptions,
    {
      flags: "--to <file>",
      summary: { en: "the new file. Default: NAME.savepoint", zh: "要写的新文件；默认是 名字.savepoint" },
    },
    { flags: "--kill", summary: { en: "kill the topology while it is at rest", zh: "在 topology 静止时终止它" } },
    {
      flags: "--timeout <secs>",
      type: integer(1),
      summary: {
        en: "the timeout for pending tuples to finish. Default: two message timeouts plus 30 seconds",
        zh: "等待它静止的最长时间；默认是两个消息超时再加 30 秒",
      },
    },
  ],
  run: async (context, input): Promise<void> => (await import("./savepoint-run.ts")).runSavepoint(context, input),
});
