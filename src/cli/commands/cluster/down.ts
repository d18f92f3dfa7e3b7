/** `storm-lab down` removes a cluster with everything that belongs to it. */

import type { DownOptions, Plan, ProvisionContext } from "../../../../provision/index.ts";
import { escapeControls, suggest } from "../../../platform/base/index.ts";
import { localize } from "../../../platform/i18n/index.ts";
import { listFolderIfExists } from "../../../runtime/index.ts";
import type { CommandContext } from "../../command.ts";
import { type CommandInput, defineCommand } from "../../define-command.ts";
import { getCommandTranslator, printResult, printText, warn } from "../shared/texts.ts";
import { canPrompt, confirm, createConsent, needsYesError, notConfirmedError } from "./confirm.ts";
import {
  acceptStateLossOption,
  clusterOption,
  dryRunOption,
  fileOption,
  openProvisionContext,
  resolveTargetCluster,
  yesOption,
} from "./provision-context.ts";

export const downCommand = defineCommand({
  name: "down",
  examples: [
    ["down", { en: "remove the only cluster, after confirmation", zh: "确认后删除本机唯一的集群" }],
    ["down --keep-data", { en: "stop the processes but keep the data", zh: "只停止进程，保留数据" }],
    ["down --all --yes", { en: "remove all clusters without confirmation", zh: "删除所有集群，跳过确认" }],
  ],
  summary: { en: "stop a cluster and remove its folder", zh: "停止集群并删除其文件夹" },
  description: {
    en: "Stops the cluster's processes, including workers, and removes its folder with all data and logs.",
    zh: "停止集群的所有进程（包括 worker），并删除集群文件夹及其中的全部数据和日志。",
  },
  options: [
    clusterOption,
    fileOption,
    { flags: "--all", summary: { en: "all clusters on this machine", zh: "本机的所有集群" } },
    {
      flags: "--keep-data",
      summary: {
        en: "stop the processes but keep the data; `storm-lab up` starts them again",
        zh: "只停止进程，保留数据；可用 `storm-lab up` 重新启动",
      },
    },
    {
      flags: "--forget",
      summary: {
        en: "remove the cluster even if a host is unreachable; the files on that host remain",
        zh: "即使有主机无法连接也删除集群；该主机上的文件会保留",
      },
    },
    {
      flags: "--if-idle",
      summary: {
        en: "like --keep-data, but only if the cluster has exceeded its idle limit (used by the daemons)",
        zh: "同 --keep-data，但仅在集群闲置超过时限时生效（供守护进程使用）",
      },
    },
    dryRunOption,
    yesOption,
    acceptStateLossOption,
  ],
  run: (context, input): Promise<void> => run(context, input),
});

async function run(context: CommandContext, input: CommandInput<typeof downCommand>): Promise<void> {
  const { listClusterNames, listDeletedClusters } = await import("../../../../provision/index.ts");
  const { all, file, keepData, forget, dryRun, yes, acceptStateLoss } = input.options;
  // Stopping a cluster is not use, and must not reset the time that `--if-idle` looks at.
  const provisionContext = { ...openProvisionContext(context, "down"), onUse: undefined };
  const options = { keepData, forget, dryRun, yes, consent: createConsent(context, acceptStateLoss) };
  const names = all
    ? [...(await listClusterNames(provisionContext)), ...(await listDeletedClusters(provisionContext))]
    : [await resolveTargetCluster(provisionContext, input, file)];
  for (const name of names)
    if (input.options.ifIdle) await takeDownIfIdle(context, provisionContext, name, dryRun);
    else await takeDown(context, options, provisionContext, name);
}

async function takeDownIfIdle(
  context: CommandContext,
  provisionContext: ProvisionContext,
  name: string,
  dryRun: boolean,
): Promise<void> {
  const { stopIfIdle } = await import("../../../../provision/index.ts");
  const stop = () => takeDown(context, { keepData: true, consent: { isGiven: true }, dryRun }, provisionContext, name);
  if (await stopIfIdle(provisionContext, name, stop, dryRun)) return;
  const text = {
    en: `Cluster "${name}" is not idle, so nothing was stopped.`,
    zh: `集群“${name}”没有闲置，所以没有停止任何进程。`,
  };
  printResult(context, { v: 1, type: "not-idle", name }, `${text[context.globals.language]}\n`);
}

/** Removes a cluster without confirmation. For temporary clusters that the command created itself. */
export async function removeCluster(
  context: CommandContext,
  provisionContext: ProvisionContext,
  name: string,
): Promise<void> {
  const { listClusterNames } = await import("../../../../provision/index.ts");
  if ((await listClusterNames(provisionContext)).includes(name))
    await takeDown(context, { yes: true }, provisionContext, name, false);
}

async function takeDown(
  context: CommandContext,
  options: DownOptions,
  provisionContext: ProvisionContext,
  name: string,
  listsLosses = true,
): Promise<void> {
  const { formatLosses } = await import("./loss-output.ts");
  const { down, listClusterNames } = await import("../../../../provision/index.ts");
  const { StepPrinter, showPlan, toStepsJson } = await import("./steps.ts");
  const { keepData = false, dryRun = false } = options;
  const lines = new StepPrinter(context);
  const plan = await down(provisionContext, name, options, {
    confirmRemoval: (planned) => confirmRemoval(context, planned, name),
    openClientContext: () => openProvisionContext(context, "down", { isReadOnly: true }),
    stopDrained: async () => {
      const { selectProcesses, stopDrainedWorkers } = await import("./stop-processes.ts");
      const consent = options.consent ?? { isGiven: false };
      // Best effort: a cluster whose file is broken, or whose host is off, must still be able to stop.
      const selection = await selectProcesses(context, provisionContext, name, { consent }).catch(() => null);
      if (selection !== null) await stopDrainedWorkers(selection);
    },
    onPlan: ({ losses = [] }) => {
      if (listsLosses) printText(context, formatLosses(context.globals.language, losses, false));
    },
    onStep: (step) => lines.step(step),
    onStepsEnd: () => lines.flush(),
    onWarning: (warning) => warn(context, localize(context.globals.language, warning)),
  });
  if (dryRun) return showPlan(context, plan, true);
  const t = getCommandTranslator(context);
  // If the cluster's folder was deleted, there was no data to keep.
  const text = t((await listClusterNames(provisionContext)).includes(name) ? "isStopped" : "isGone", { name });
  const stateFiles = keepData ? [] : await listKeptFiles(provisionContext, plan);
  const files = escapeControls(
    stateFiles.map(({ path, host }) => (host === null ? path : `${path} (${host})`)).join(", "),
  );
  const kept = files === "" ? "" : `${t("stateFilesStay", { files })}\n${t("stateNeedsPosition")}\n`;
  printResult(
    context,
    { v: 1, type: "down", name, keepData, stateFiles, steps: toStepsJson(plan) },
    `${text}\n${kept}`,
  );
}

/**
 * Lists the files that `down` keeps. If the cluster is unreachable, only the default files of a local cluster are
 * listed, with a null host.
 */
async function listKeptFiles(
  { runtime, home }: ProvisionContext,
  { losses = [], actions }: Plan,
): Promise<{ readonly path: string; readonly host: string | null }[]> {
  const isUnasked = losses?.some((loss) => loss.kind === "service" && loss.usedBy === null);
  if (losses !== null && !isUnasked)
    return losses.flatMap((loss) =>
      loss.kind === "file" && loss.outcome === "kept" ? [{ path: loss.path, host: loss.host }] : [],
    );
  if (actions.some(({ kind }) => kind === "hosts")) return [];
  const names = await listFolderIfExists(runtime.fs, `${home}/state`);
  return names.filter((name) => name.endsWith(".db")).map((name) => ({ path: `${home}/state/${name}`, host: null }));
}

async function confirmRemoval(context: CommandContext, plan: Plan, name: string): Promise<void> {
  if (!canPrompt(context))
    throw needsYesError([{ en: `remove cluster "${name}" and its data`, zh: `删除集群“${name}”及其数据` }]);
  (await import("./steps.ts")).showPlan(context, plan);
  if (await confirm(context, getCommandTranslator(context)("remove"))) return;
  throw notConfirmedError(
    suggest(
      { en: "run `{0}` to stop the processes but keep the data", zh: "运行 `{0}` 可只停止进程并保留数据" },
      "storm-lab down --keep-data",
    ),
  );
}
