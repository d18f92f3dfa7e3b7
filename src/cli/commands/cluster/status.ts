/** `storm-lab status` reports whether a cluster is healthy, and what runs on it. */

import type { ClusterLayout, ClusterStatus } from "../../../../provision/index.ts";
import { escapeControls, exitCodes } from "../../../platform/base/index.ts";
import { formatLeftTable, formatTable } from "../../../platform/i18n/index.ts";
import { describeScheduling } from "../../../platform/i18n/storm-texts.ts";
import type { NamedNode } from "../../../storm/client/index.ts";
import type { CommandContext } from "../../command.ts";
import { type CommandInput, defineCommand } from "../../define-command.ts";
import { formatTextTable, getCommandTranslator } from "../shared/texts.ts";
import { formatLoginHint } from "./access-texts.ts";
import { clusterOption, fileOption, openProvisionContext } from "./provision-context.ts";
import { handBuiltOption, openWatchedCluster } from "./watched-cluster.ts";

export const statusCommand = defineCommand({
  name: "status",
  examples: [
    ["status", { en: "check whether the cluster is healthy", zh: "检查集群是否正常" }],
    ["status --config storm.yaml", { en: "check a manually installed cluster", zh: "检查手动搭建的集群" }],
    [
      "status --exit-code",
      { en: "for scripts: exit with code 4 if there is a problem", zh: "用于脚本：有问题时退出码为 4" },
    ],
  ],
  summary: {
    en: "show whether a cluster is healthy: ZooKeeper, nimbus, supervisors, topologies",
    zh: "查看集群是否正常：ZooKeeper、nimbus、supervisor、topology",
  },
  options: [
    clusterOption,
    fileOption,
    handBuiltOption,
    { flags: "--exit-code", summary: { en: "exit with code 4 if there is a problem", zh: "有问题时退出码为 4" } },
  ],
  run: (context, input): Promise<number> => run(context, input),
});

/** The minimum load at which a single-threaded worker is listed. */
const shownPercent = 50;

async function run(context: CommandContext, input: CommandInput<typeof statusCommand>): Promise<number> {
  const provisionContext = openProvisionContext(context, "status", { isReadOnly: true });
  const { layout, fetchStatus } = await openWatchedCluster(context, provisionContext, input, input.options.file);
  const status = await fetchStatus();
  const { readForwarder, startForwarder } = await import("../../../../provision/index.ts");
  const { formatForwarded, listForwardedAddresses } = await import("./forwarder-output.ts");
  // Another machine, or a script, may have started the cluster.
  if (layout !== null && status.isHealthy) await startForwarder(provisionContext, layout);
  const ports = (layout && (await readForwarder(provisionContext, layout.spec.name)))?.ports ?? {};
  if (context.globals.output === "text") await show(context, layout, status, formatForwarded(context, ports));
  else
    context.stdout.write(
      `${JSON.stringify({ ...(await toJson(status)), forwarded: listForwardedAddresses(ports) })}\n`,
    );
  return input.options.exitCode && !status.isHealthy ? exitCodes.noCluster : exitCodes.done;
}

async function toJson(status: ClusterStatus): Promise<object> {
  const { toProblemJson } = await import("../../../storm/health/report.ts");
  return {
    ...status,
    parts: status.parts.map((part) => ({ ...part, text: part.text.en })),
    problems: status.problems.map(toProblemJson),
  };
}

async function show(
  context: CommandContext,
  layout: ClusterLayout | null,
  status: ClusterStatus,
  addresses: string,
): Promise<void> {
  const { formatHealth } = await import("../shared/problem-lines.ts");
  const { stdout } = context;
  const t = getCommandTranslator(context);
  stdout.write(`${t("cluster", { name: status.name })}\n`);
  stdout.write(formatHealth(context, status));
  if (status.isHealthy && layout !== null) stdout.write(formatLoginHint(context, layout));
  stdout.write(addresses);
  const { listInternalNodes } = await import("../../../../provision/index.ts");
  const nodes = listInternalNodes(layout);
  if (status.topologies.length > 0) await showTopologies(context, nodes, status);
  if (status.drpcFunctions.length > 0) await showFunctions(context, status);
}

async function showTopologies(
  context: CommandContext,
  nodes: readonly NamedNode[],
  status: ClusterStatus,
): Promise<void> {
  const { stdout, globals } = context;
  const t = getCommandTranslator(context);
  const cells = status.topologies.map(
    ({ name, status: state, workers, isJava, executors, uptimeSecs, scheduling, schedulingDetail }) => [
      name,
      state,
      `${workers}${isJava ? " (Java)" : ""}`,
      String(executors),
      t("seconds", { seconds: uptimeSecs }),
      // A scheduler's failure is shown once, in the status of the cluster.
      (schedulingDetail ?? describeScheduling(scheduling, undefined))[globals.language] || "-",
    ],
  );
  const heads = [
    "topology",
    t("statusHead"),
    t("workersHead"),
    t("executorsHead"),
    t("uptimeHead"),
    t("schedulingHead"),
  ];
  stdout.write(`\n${formatTextTable([heads, ...cells])}`);
  for (const topology of status.topologies) await showThreads(context, nodes, topology);
}

async function showFunctions(context: CommandContext, { drpcFunctions }: ClusterStatus): Promise<void> {
  const { describeFunctionServers } = await import("../../../storm/health/report.ts");
  const t = getCommandTranslator(context);
  const cells = drpcFunctions.map((each) =>
    [each.name, each.topologies.join(", ") || "-", describeFunctionServers(each)[context.globals.language]].map(
      escapeControls,
    ),
  );
  context.stdout.write(
    `\n${formatLeftTable([[t("functionHead"), "topology", t("availableHead")], ...cells]).join("\n")}\n`,
  );
}

/** Prints the load of each thread. Prints nothing if every worker has one lightly loaded thread. */
async function showThreads(
  context: CommandContext,
  nodes: readonly NamedNode[],
  { name, threads, bottlenecks }: ClusterStatus["topologies"][number],
): Promise<void> {
  if (!threads.some(({ thread, busyPercent }) => thread > 0 || busyPercent >= shownPercent)) return;
  const { formatSlot } = await import("../../../storm/client/slot-names.ts");
  const t = getCommandTranslator(context);
  const cells = threads.map(({ host, port, thread, busyPercent, executors }) => [
    formatSlot(nodes, { host, port }),
    String(thread),
    `${busyPercent}%`,
    escapeControls(
      Object.entries(executors)
        .map(([id, count]) => `${id} ${count}`)
        .join(", "),
    ),
  ]);
  const lines = formatTable([[t("workerOf", { name }), t("threadHead"), t("busyHead"), "executors"], ...cells]);
  for (const { component, command } of bottlenecks) {
    const values = { component: escapeControls(component) };
    lines.push(
      `! ${t(command === null ? "needsTasks" : "bottleneckHint", values)}`,
      ...(command === null ? [] : [`  ${context.formatCommand(escapeControls(command))}`]),
    );
  }
  context.stdout.write(`\n${lines.map((line) => `${line.trimEnd()}\n`).join("")}`);
}
