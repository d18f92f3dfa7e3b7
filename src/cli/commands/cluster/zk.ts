/** `storm-lab zk` reads and edits the data of any ZooKeeper server. Without a subcommand it opens a shell. */

import type { CommandSpec } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";
import { connectionOptions } from "./zk/zk-options.ts";
import { zkSubcommands } from "./zk/zk-subcommands.ts";

export const zkCommand = defineCommand({
  name: "zk",
  summary: {
    en: "open a zkCli-compatible ZooKeeper shell, or run a single command",
    zh: "打开与 zkCli 兼容的 ZooKeeper shell，或执行单条命令",
  },
  examples: [
    ["zk", { en: "connect to your cluster's ZooKeeper", zh: "连接你的集群的 ZooKeeper，进入 shell" }],
    ["zk -server 127.0.0.1:2181", { en: "connect to a specific server", zh: "连接指定的服务器，进入 shell" }],
  ],
  options: connectionOptions,
  subcommands: zkSubcommands.map(
    (spec): CommandSpec => ({
      ...spec,
      run: async (context, input) => (await import("./zk/run-once.ts")).runOnce(context, spec.name, input),
    }),
  ),
  run: async (context, input): Promise<number> =>
    (await import("./zk/run-shell.ts")).runShell(context, input, zkCommand),
});
