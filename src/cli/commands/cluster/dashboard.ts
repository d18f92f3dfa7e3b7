/** `storm-lab dashboard` shows the cluster in this terminal. Without a terminal it prints the status line by line. */

import type { ProvisionContext } from "../../../../provision/index.ts";
import { buildShellArgv, type StormLabError, suggest, wrongUsageError } from "../../../platform/base/index.ts";
import { resolve } from "../../../platform/base/paths.ts";
import { pause, Scope } from "../../../runtime/index.ts";
import type { CommandContext } from "../../command.ts";
import { type CommandInput, defineCommand } from "../../define-command.ts";
import { canUseFullScreen, createRestoreHook, resolveTheme } from "../../full-screen.ts";
import { buildAlias, dashboardEnvironment, getProgramFile } from "../../shell.ts";
import { promptSecret } from "./confirm.ts";
import { clusterOption, openProvisionContext } from "./provision-context.ts";
import { handBuiltOption, openWatchedCluster, type WatchedCluster } from "./watched-cluster.ts";

export const dashboardCommand = defineCommand({
  name: "dashboard",
  summary: { en: "monitor and control a cluster in this terminal", zh: "在终端中监控和管理集群" },
  description: {
    en: "Press ? for keyboard shortcuts. Without a terminal, or with TERM=dumb, the cluster status is printed whenever it changes.",
    zh: "按 ? 查看快捷键。输出不是终端或 TERM 为 dumb 时，会在集群状态每次变化时打印状态。",
  },
  examples: [
    [
      "dashboard",
      {
        en: "open the dashboard; q quits and leaves the cluster running",
        zh: "打开仪表盘；按 q 退出，集群继续运行",
      },
    ],
    ["dashboard --read-only", { en: "view the cluster without changing it", zh: "以只读方式查看集群" }],
  ],
  options: [
    clusterOption,
    handBuiltOption,
    {
      flags: "--read-only",
      summary: { en: "disable commands that change the cluster", zh: "禁止修改集群的操作" },
    },
    {
      flags: "--theme <theme>",
      summary: { en: "colour theme (env: NO_COLOR disables colour)", zh: "配色主题（环境变量 NO_COLOR 可禁用颜色）" },
      choices: ["dark", "light", "plain"],
      default: "dark",
    },
  ],
  run: (context, input): Promise<void> => run(context, input),
});

const pollIntervalMs = 2000;

async function run(context: CommandContext, input: CommandInput<typeof dashboardCommand>): Promise<void> {
  if (context.globals.output !== "text") throw unsupportedFormatError(context.globals.output);
  const provisionContext = openProvisionContext(context, "dashboard", { isReadOnly: true });
  const cluster = await openWatchedCluster(context, provisionContext, input);
  const { theme, readOnly } = input.options;
  await showDashboard(context, provisionContext, cluster, { theme, readOnly, view: "overview" });
}

/** Shows the dashboard in full screen until the user quits. `view` is the initial view. */
export async function showDashboard(
  context: CommandContext,
  provisionContext: ProvisionContext,
  cluster: WatchedCluster,
  options: {
    readonly view: "overview" | "lab";
    readonly theme: "dark" | "light" | "plain";
    readonly readOnly: boolean;
  },
): Promise<void> {
  if (!canUseFullScreen(context)) return runPlainDashboard(context, provisionContext, cluster);
  const { openHandBuiltSource, openOwnSource } = await import("./dashboard-sources.ts");
  await using scope = new Scope(provisionContext.runtime);
  const source =
    cluster.layout === null
      ? await openHandBuiltSource(scope, cluster.client, cluster.confFile, context.commandTable)
      : await openOwnSource(context, provisionContext, cluster.layout);
  const [{ runDashboard }, { createClassReader, hasJoinedClass }] = await Promise.all([
    import("../../../tui/dashboard/index.ts"),
    import("../teachers/class/reader.ts"),
  ]);
  const { LabStandbys } = await import("../students/lab/standbys.ts");
  context.status.end();
  const exitMessage = await runDashboard({
    runtime: provisionContext.runtime,
    ...source,
    language: context.globals.language,
    view: options.view,
    theme: resolveTheme(options.theme),
    isReadOnly: options.readOnly,
    onlyAscii: context.globals.ascii,
    folder: resolve(),
    shell: buildShellArgv(null, process.env)[0],
    alias: buildAlias(getProgramFile()),
    readClass: await createClassReader(provisionContext.runtime, context.globals.language),
    hasJoinedClass: () => hasJoinedClass(provisionContext.runtime),
    waitForEnter: (text) => promptSecret(context, text),
    commands: context.commandTable.filter(({ hidden }) => hidden !== true).map(({ name }) => name),
    starter: scope.use(new LabStandbys(provisionContext.runtime)),
    environment: { ...dashboardEnvironment, ...(await import("./open-hosts.ts")).getSshPasswordEnv() },
    signal: context.interrupted,
    onOpen: createRestoreHook(context),
  });
  if (exitMessage !== null) context.stdout.write(`${exitMessage}\n`);
  if (cluster.layout === null || !(await hasJoinedClass(provisionContext.runtime))) return;
  const { openLabContext } = await import("../students/lab/lab-context.ts");
  const { getClassTranslator } = await import("../teachers/class/texts.ts");
  const labContext = await openLabContext(context, source.cluster);
  await (await import("../students/lab/class-link.ts")).reportToClass(labContext);
  if (labContext.student?.isShared === true)
    context.stdout.write(`${getClassTranslator(context.globals.language)("leaveByCommand")}\n`);
}

/** Prints the cluster's status whenever it changes, until the command is interrupted. */
async function runPlainDashboard(
  context: CommandContext,
  provisionContext: ProvisionContext,
  cluster: WatchedCluster,
): Promise<void> {
  context.status.end();
  const { formatHealth } = await import("../shared/problem-lines.ts");
  const { stdout, interrupted } = context;
  let lastPrinted = "";
  while (!interrupted.aborted) {
    const status = await cluster.fetchStatus();
    const lines = [
      formatHealth(context, status).trimEnd(),
      ...status.topologies.map(
        ({ name, status, workers, executors }) => `  ${name} ${status} workers ${workers} executors ${executors}`,
      ),
    ];
    const text = `${lines.join("\n")}\n`;
    if (text !== lastPrinted)
      stdout.write(`${new Date(provisionContext.runtime.clock.nowMs()).toISOString()} ${status.name}\n${text}`);
    lastPrinted = text;
    await pause(provisionContext.runtime.timers, pollIntervalMs, interrupted);
  }
}

function unsupportedFormatError(format: string): StormLabError {
  return wrongUsageError({
    what: { en: `the dashboard does not support ${format} output`, zh: `仪表盘不支持 ${format} 格式的输出` },
    why: { en: "the dashboard is an interactive, full-screen view", zh: "仪表盘是交互式的全屏界面" },
    hint: suggest(
      {
        en: "use `{0}`, or the event stream at /api/v1/events (see `{1}`)",
        zh: "请使用 `{0}`，或 /api/v1/events 事件流（参见 `{1}`）",
      },
      "storm-lab status -o json",
      'storm-lab docs "ui#events"',
    ),
  });
}
