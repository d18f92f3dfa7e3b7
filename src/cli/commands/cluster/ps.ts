/** `storm-lab ps` and `storm-lab clusters` list what runs on this machine. */

import { escapeControls, isStormLabError } from "../../../platform/base/index.ts";
import type { CommandContext } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";
import { formatTextTable, getCommandTranslator, printResult, warn } from "../shared/texts.ts";
import type { ClusterInput } from "./provision-context.ts";
import { clusterOption, openProvisionContext, resolveLayout } from "./provision-context.ts";

export const psCommand = defineCommand({
  name: "ps",
  examples: [
    ["ps", { en: "list all processes in the cluster", zh: "列出集群的所有进程" }],
    ["ps -o json", { en: "print JSON, for scripts", zh: "输出 JSON，供脚本使用" }],
  ],
  summary: {
    en: "list a cluster's processes: role, node, process ID, ports, topology",
    zh: "列出集群的每个进程：角色、节点、进程号、端口、topology",
  },
  options: [clusterOption],
  run: runPs,
});

export const clustersCommand = defineCommand({
  name: "clusters",
  examples: [["clusters", { en: "see what is running on this machine", zh: "查看本机正在运行的集群" }]],
  summary: { en: "list the clusters on this machine", zh: "列出本机的集群" },
  run: runClusters,
});

async function runPs(context: CommandContext, input: ClusterInput): Promise<void> {
  const { createSite, getNodeHostName, toPortRanges } = await import("../../../../provision/index.ts");
  const provisionContext = openProvisionContext(context, "ps", { isReadOnly: true });
  const layout = await resolveLayout(provisionContext, input);
  const rows = await createSite(provisionContext, layout).list();
  const t = getCommandTranslator(context);
  const states = { running: t("running"), paused: t("isPaused"), stopped: t("notRunning"), lost: t("isLost") };
  const formatNode = (name: string) => {
    const host = getNodeHostName(layout, name);
    return host === name ? name : `${name} (${host})`;
  };
  const cells = rows.map(({ id, node, state, pid, ports, topology, isJava, isOrphan }) => [
    isJava ? `${id} (Java)` : id,
    formatNode(node),
    isOrphan ? t("isOrphan") : states[state],
    String(pid ?? "-"),
    toPortRanges(ports).join(" "),
    topology ?? "",
  ]);
  const heads = [t("processHead"), t("nodeHead"), t("stateHead"), t("pidHead"), t("portsHead"), "topology"];
  printResult(context, rows, formatTextTable([heads, ...cells]));
}

async function runClusters(context: CommandContext): Promise<void> {
  const t = getCommandTranslator(context);
  const { listClusterNames, listDeletedClusters, loadCluster, createSite, findOtherComputer, formatClusterFolder } =
    await import("../../../../provision/index.ts");
  const provisionContext = openProvisionContext(context, "clusters", { isReadOnly: true });
  const rows = [];
  for (const name of await listClusterNames(provisionContext)) {
    const layout = await loadCluster(provisionContext, name).catch((error: unknown) => {
      if (!isStormLabError(error, "SL-DATA-FORMAT")) throw error;
      warn(context, escapeControls(error.messages.what[context.globals.language]));
      return null;
    });
    if (layout === null) continue;
    const computer = await findOtherComputer(provisionContext, layout);
    const processes = computer === null ? await createSite(provisionContext, layout).list() : [];
    const running = processes.filter(({ pid }) => pid !== null).length;
    rows.push({
      name,
      running,
      processes: processes.length,
      ports: layout.spec.ports,
      folder: formatClusterFolder(layout),
      ...(computer === null ? {} : { computer }),
    });
  }
  for (const name of await listDeletedClusters(provisionContext))
    warn(context, escapeControls(t("deletedCluster", { name, command: `storm-lab down --cluster ${name}` })));
  const cells = rows.map(({ name, running, processes, ports, folder, computer }) => [
    name,
    computer === undefined
      ? t("someRun", { running, all: processes })
      : escapeControls({ en: `on ${computer}`, zh: `在 ${computer} 上` }[context.globals.language]),
    String(ports),
    folder,
  ]);
  const heads = [t("clusterHead"), t("processesHead"), t("portsHead"), t("folder")];
  printResult(context, rows, rows.length === 0 ? `${t("noClusters")}\n` : formatTextTable([heads, ...cells]));
}
