/** The background process in which `lab start` prepares Java. */
import { defineCommand } from "../../define-command.ts";

export const labPrepareCommand = defineCommand({
  name: "lab-prepare",
  summary: {
    en: "build the Java class archives (run in the background by `storm-lab lab start`)",
    zh: "生成 Java 的类归档；由 storm-lab lab start 在后台启动",
  },
  hidden: true,
  args: [
    { name: "[cluster]", summary: { en: "the cluster whose nodes should be prepared", zh: "需要准备节点的集群" } },
  ],
  run: async (context, { args }): Promise<void> =>
    (await import("./lab/prepare-java.ts")).runPreparation(context, args.cluster ?? null),
});
