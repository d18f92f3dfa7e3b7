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
    ["up", { en: "start a cluster of the default size", zh: "启动默认规模的集群" }],
    ["up --dry-run", { en: "only show what would be done", zh: "只显示将要执行的操作" }],
    [
      "up --file cluster.yaml --ports free",
      { en: "start the cluster described in the file, on free ports", zh: "按文件启动集群，使用空闲端口" },
    ],
    ["up --cluster two --supervisors 4", { en: "start a second cluster", zh: "再启动一个集群" }],
    ["up --with kafka,redis", { en: "also start Kafka and Redis", zh: "同时启动 Kafka 和 Redis" }],
    ["up --with prometheus", { en: "monitor the cluster with Prometheus", zh: "使用 Prometheus 监控集群" }],
  ],
  summary: {
    en: "start a cluster, or update it to match its cluster.yaml",
    zh: "启动集群，或按 cluster.yaml 更新集群",
  },
  description: {
    en:
      "Reads the file given by --file, or cluster.yaml in the current folder, or the file of the only existing " +
      "cluster, in that order. If there is no file, uses the default size. Only the folders, configuration and " +
      "processes that differ from the file are changed, so running it again changes nothing. Other options are saved " +
      "to the file. In a terminal, asks before stopping or removing anything; otherwise, nothing is removed without " +
      "--yes. The cluster keeps running after the command exits; use `storm-lab down` to remove it.",
    zh:
      "依次查找 --file 指定的文件、当前文件夹的 cluster.yaml、本机唯一集群的文件；均不存在时使用默认规模。只修改与文件不一致的文件夹、配置和进程，因此重复运行不会产生改动。其他选项的值会保存到该文件。在终端中，" +
      "停止或删除前会请求确认；否则，未指定 --yes 时不会删除任何内容。命令结束后集群继续运行，可用 `storm-lab down` 删除。",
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
    { flags: "--supervisors <count>", type: integer(0), summary: { en: "number of supervisors", zh: "supervisor 数" } },
    {
      flags: "--zookeeper <count>",
      type: integer(0),
      summary: { en: "number of ZooKeeper servers", zh: "ZooKeeper 服务器数" },
    },
    {
      flags: "--scheduler <file>",
      summary: {
        en: 'a .ts or .js file with a custom scheduler, or "default" to restore Storm\'s scheduler',
        zh: "自定义调度器（.ts 或 .js 文件）；指定 default 可恢复 Storm 的默认调度器",
      },
    },
    {
      flags: "--with <services>",
      type: choiceList([...allServices, "prometheus"]),
      repeatable: true,
      summary: {
        en: "add kafka, redis, mysql or prometheus; the last generates Prometheus and Grafana files, and starts Prometheus if installed",
        zh: "添加 kafka、redis、mysql 或 prometheus；prometheus 会生成 Prometheus 和 Grafana 的配置文件，并在已安装时启动 Prometheus",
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
