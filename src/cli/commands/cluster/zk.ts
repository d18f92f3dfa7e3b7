/** `storm-lab zk` reads and edits the data of any ZooKeeper server. Without a subcommand it opens a shell. */

import { defineCommand } from "../../define-command.ts";
import { connectionOptions } from "./zk/zk-options.ts";
import { zkSubcommands } from "./zk/zk-subcommands.ts";

export const zkCommand = defineCommand({
  name: "zk",
  summary: {
    en: "open a zkCli-compatible ZooKeeper shell, or run one of its commands",
    zh: "ZooKeeper 的 shell，命令与 zkCli 相同；也可以只运行一条命令",
  },
  examples: [
    ["zk", { en: "a shell on your cluster's ZooKeeper", zh: "连接你的集群的 ZooKeeper，进入 shell" }],
    ["zk -server 127.0.0.1:2181", { en: "a shell on any server", zh: "连接指定的服务器，进入 shell" }],
  ],
  options: connectionOptions,
  subcommands: zkSubcommands,
  run: async (context, input): Promise<number> =>
    (await import("./zk/run-shell.ts")).runShell(context, input, zkCommand),
});
