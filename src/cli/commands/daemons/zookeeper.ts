/** `storm-lab zookeeper` runs one ZooKeeper server in the foreground until Ctrl-C. */

import { findAllowList, type Runtime, releaseMemory, waitForAbort } from "../../../runtime/index.ts";
import type { RunningServer } from "../../../zookeeper/index.ts";
import type { CommandContext } from "../../command.ts";
import { type CommandInput, defineCommand } from "../../define-command.ts";
import { lazyCommands } from "../../lazy-commands.ts";
import { getCommandTranslator, printResult } from "../shared/texts.ts";
import { apacheOption, execApacheDaemon } from "./apache-daemon.ts";
import { unlessInterrupted } from "./interrupted-start.ts";
import { pidFileOption, withPidFile } from "./pid-file.ts";
import { releaseMemoryWhenIdle } from "./release-memory.ts";

export const zookeeperCommand = defineCommand({
  name: "zookeeper",
  examples: [
    ["zookeeper", { en: "use zoo.cfg in the current folder", zh: "使用当前文件夹的 zoo.cfg" }],
    [
      "zookeeper --config zk-cluster/8001/conf/zoo.cfg",
      { en: "run one server of an ensemble", zh: "运行集群中的一台服务器" },
    ],
  ],
  summary: { en: "run a ZooKeeper server in the foreground", zh: "在前台运行 ZooKeeper 服务器" },
  description: {
    en:
      "Reads zoo.cfg the same way as ZooKeeper. Runs a standalone server or, if the file lists several servers, the " +
      "ensemble member identified by myid in dataDir. Compatible with Apache ZooKeeper 3.8 clients, servers and data " +
      "folders.",
    zh: "读取 zoo.cfg 的方式与 ZooKeeper 相同：默认以单机模式运行；文件列出多台服务器时，作为集群成员运行（由 dataDir 中的 myid 确定编号）。兼容 Apache ZooKeeper 3.8 的客户端、服务器和数据文件夹。",
  },
  options: [
    { flags: "--config <file>", summary: { en: "the configuration file", zh: "配置文件" }, default: "zoo.cfg" },
    pidFileOption,
    apacheOption,
  ],
  run: (context, input): Promise<void> => run(context, input),
  subcommands: [lazyCommands.ensemble],
});

async function run(context: CommandContext, input: CommandInput<typeof zookeeperCommand>): Promise<void> {
  if (input.options.apache !== undefined) return execApacheDaemon(context, input, "zookeeper", input.options.apache);
  const { loadZooKeeperServer } = await import("../../../zookeeper/index.ts");
  const { readZooConfig, startServer } = await loadZooKeeperServer();
  const runtime = context.openRuntime({
    name: "zookeeper",
    keepsFilesPrivate: true,
    allowList: findAllowList(input.options.config),
  });
  const config = await readZooConfig(runtime, input.options.config);
  return withPidFile(runtime, input, async () => {
    const running = await unlessInterrupted(context, startServer(runtime, config, context.interrupted));
    if (running === null) return;
    printStarted(context, runtime, running);
    releaseMemoryWhenIdle(runtime, releaseMemory, false);
    try {
      await Promise.race([running.failed, waitForAbort(context.interrupted)]);
    } finally {
      await running.stop();
    }
  });
}

function printStarted(
  context: CommandContext,
  runtime: Runtime,
  { clientPort, adminPort, server }: RunningServer,
): void {
  const t = getCommandTranslator(context);
  let message: string;
  if (clientPort === null) message = t("servesNobody");
  else if (server.role === null) message = t("looksForEnsemble", { id: server.serverId, port: clientPort });
  else message = t("serves", { port: clientPort });
  printResult(
    context,
    { clientPort, adminPort, serverId: server.serverId, pid: runtime.processes.pid },
    `${message}\n`,
  );
}
