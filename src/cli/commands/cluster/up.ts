/** `storm-lab up` creates a cluster, or updates it to match its cluster.yaml. */

import type { ClusterRequest, UpOptions } from "../../../../provision/index.ts";
import { isOnPath, type Runtime } from "../../../runtime/index.ts";
import { allServices } from "../../../services/index.ts";
import type { CommandContext } from "../../command.ts";
import { type CommandInput, defineCommand, type OptionsInput } from "../../define-command.ts";
import { badOptionError, integer } from "../shared/option-values.ts";
import { choiceList, parseServiceRequest, sqlOption } from "../shared/service-options.ts";
import { printText } from "../shared/texts.ts";
import {
  acceptStateLossOption,
  clusterOption,
  dryRunOption,
  getClusterOption,
  openProvisionContext,
  paceOption,
  portsOption,
  retainOption,
  yesOption,
} from "./provision-context.ts";

export const upCommand = defineCommand({
  name: "up",
  offersJdk: true,
  examples: [
    ["up", { en: "a cluster of the default size", zh: "默认规模的集群" }],
    ["up --dry-run", { en: "only show what would be done", zh: "只显示会做什么" }],
    [
      "up --file cluster.yaml --ports free",
      { en: "as described in the file, on free ports", zh: "按文件所写，用空闲端口" },
    ],
    ["up --cluster two --supervisors 4", { en: "a second cluster", zh: "再启动一个集群" }],
    ["up --with kafka,redis", { en: "with Kafka and Redis", zh: "同时启动 Kafka 和 Redis" }],
    ["up --with prometheus", { en: "monitored by Prometheus", zh: "并由 Prometheus 监控" }],
  ],
  summary: {
    en: "start a cluster, or update it to match its cluster.yaml",
    zh: "启动集群，或按集群文件修改它",
  },
  description: {
    en:
      "Reads the file of --file, else cluster.yaml here, else the file of the only cluster. Without a file it takes the default size. It " +
      "changes only the folders, configurations and processes that differ from the file. A second run changes nothing. " +
      "Other options are written into the file. On a terminal it asks before it stops or removes anything; elsewhere it removes " +
      "nothing without --yes. The cluster stays up afterwards; storm-lab down removes it.",
    zh:
      "依次查找 --file 指定的文件、当前文件夹的 cluster.yaml、本机唯一集群的文件；都没有就使用默认规模。然后与正在运行的集群比较，只修改有差异的文件夹、配置和进程。重复运行不会再有改动。" +
      "其他选项的值会写进这个文件。在终端上，停止或删除任何东西之前都会先问；不在终端上时，没有 --yes 就不删除任何东西。命令结束后集群继续运行；storm-lab down 会删除它。",
  },
  options: [
    { flags: "-f, --file <file>", summary: { en: "the cluster file", zh: "集群文件" } },
    clusterOption,
    dryRunOption,
    yesOption,
    acceptStateLossOption,
    retainOption,
    paceOption,
    portsOption,
    { flags: "--supervisors <count>", type: integer(0), summary: { en: "how many supervisors", zh: "supervisor 数" } },
    {
      flags: "--zookeeper <count>",
      type: integer(0),
      summary: { en: "how many ZooKeeper servers", zh: "ZooKeeper 服务器数" },
    },
    {
      flags: "--scheduler <file>",
      summary: {
        en: "a .ts or .js file with a scheduler of your own; the value default restores Storm's",
        zh: "你自己写的调度器（.ts 或 .js 文件）；写 default 则换回 Storm 的",
      },
    },
    {
      flags: "--with <services>",
      type: choiceList([...allServices, "prometheus"]),
      repeatable: true,
      summary: {
        en: "add kafka, redis or mysql; prometheus writes files for it and Grafana, and starts it if it is installed",
        zh: "加上 kafka、redis 或 mysql；prometheus 会写出它和 Grafana 的文件，如果已安装就启动它",
      },
    },
    sqlOption,
  ],
  run: (context, input): Promise<void> => run(context, input),
});

async function run(context: CommandContext, input: CommandInput<typeof upCommand>): Promise<void> {
  const { createSite, up } = await import("../../../../provision/index.ts");
  const { createUpCallbacks, nextCommands, offerFirewall, printUpResult } = await import("./up-output.ts");
  const provisionContext = openProvisionContext(context, "up");
  const { runtime } = provisionContext;
  const { sql } = input.options;
  const sqlFiles =
    sql.length === 0 ? [] : await (await import("../../../services/servers.ts")).readSqlFiles(runtime, sql);
  const result = await up(
    provisionContext,
    await parseRequest(runtime, input),
    parseUpOptions(input),
    createUpCallbacks(context),
  );
  printUpResult(context, result);
  if (result.outcome !== "up") return;
  if (sqlFiles.length > 0) {
    const client = await createSite(provisionContext, result.layout).openServices();
    await (await import("../shared/run-services.ts")).prepareDatabases(context, client, sqlFiles, []);
  }
  await offerFirewall(context, provisionContext, result.layout);
  printText(context, await nextCommands(context, provisionContext, result.layout.spec.name));
}

/** Reads the options that all commands which change a cluster share. */
export function parseUpOptions({ options }: UpInput): UpOptions {
  return {
    dryRun: options.dryRun,
    yes: options.yes,
    acceptStateLoss: options.acceptStateLoss,
    retain: options.retain ?? false,
  };
}

/** Converts the options of `up` to a cluster request. Throws SL-COMMAND-VALUE. */
async function parseRequest(runtime: Runtime, input: CommandInput<typeof upCommand>): Promise<ClusterRequest> {
  const { findSchedulerFile } = await import("../../../storm/conf/index.ts");
  const { options } = input;
  const scheduler = options.scheduler;
  if (
    scheduler !== undefined &&
    scheduler !== "default" &&
    findSchedulerFile({ "storm.scheduler": scheduler }) === null
  )
    throw badOptionError("--scheduler", scheduler, {
      en: "a .ts or .js file, or default",
      zh: " .ts 或 .js 文件，或 default",
    });
  return {
    name: getClusterOption(input),
    file: options.file ?? null,
    pace: options.pace,
    ports: parseNumberOrText(options.ports),
    supervisors: options.supervisors,
    zooKeeperServers: options.zookeeper,
    scheduler,
    services: parseServiceRequest(input).services,
    prometheus: options.with.flat().includes("prometheus")
      ? { isInstalled: await isOnPath(runtime, "prometheus") }
      : undefined,
  };
}

/** Non-numeric text is returned unchanged, so that the schema of cluster.yaml reports the error. */
function parseNumberOrText(text: string | undefined): number | string | undefined {
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : text;
}

/** The input of a command that changes a cluster. `upgrade` has no `--retain`. */
export type UpInput = OptionsInput<
  typeof clusterOption | typeof dryRunOption | typeof yesOption | typeof acceptStateLossOption
> & {
  readonly options: { readonly retain?: boolean };
};
