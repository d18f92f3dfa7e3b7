/**
 * Runs `storm-lab quickstart`: starts a cluster, submits a topology and watches it until it finishes. The cluster is
 * removed afterwards, unless the session is interactive.
 */

import {
  type ClusterLayout,
  callAnyNimbus,
  converge,
  createSite,
  defaultSpec,
  formatClusterFile,
  listClusterNames,
  loadCluster,
  type ProvisionContext,
  readRunningFile,
  readWorkerResults,
  withClusterLock,
} from "../../../../provision/index.ts";
import { defineError, exitCodes, quoteTypedArg, type StormLabError, suggest } from "../../../platform/base/index.ts";
import { join, resolve } from "../../../platform/base/paths.ts";
import { formatLeftTable } from "../../../platform/i18n/index.ts";
import { getPackageFolder } from "../../../runtime/index.ts";
import { NimbusClient } from "../../../storm/client/index.ts";
import { parseStormYaml, StormConf } from "../../../storm/conf/index.ts";
import { sortByFlow } from "../../../storm/local/index.ts";
import {
  killMatching,
  listWithMatches,
  type ReplaceFilter,
  removeMatching,
  type SubmittedFromFile,
  submitFile,
} from "../../../storm/submit/index.ts";
import { watchUntilFinished } from "../../../storm/worker/index.ts";
import { type Answers, findFreeName, newDraft, toClusterFileText } from "../../../tui/wizard/index.ts";
import type { CommandContext } from "../../command.ts";
import type { CommandInput } from "../../define-command.ts";
import { exitAtHangup } from "../../interruption.ts";
import { buildAlias, getProgramFile, isUserCommand } from "../../shell.ts";
import { offerUserCommand } from "../administrators/path-run.ts";
import { removeCluster } from "../cluster/down.ts";
import { finish } from "../cluster/init-run.ts";
import { formatClusterCommand, openProvisionContext } from "../cluster/provision-context.ts";
import { createUpCallbacks, printUpResult } from "../cluster/up-output.ts";
import { canRunWizard, promptForCluster } from "../cluster/wizard.ts";
import { getCommandTranslator, printText } from "../shared/texts.ts";
import { LiveTable } from "../topology/local/live-table.ts";
import { renderProgress } from "../topology/local/report-text.ts";
import { endRun } from "../topology/local/screen.ts";
import { printSubmitEvent } from "../topology/submit/submit-output.ts";
import type { quickstartCommand } from "./quickstart.ts";

const usualName = "quickstart";
const usualTopology = "word-count";
/** The conf key that marks topologies submitted by quickstart, so that a later run can replace them. */
const runKey = "storm-lab.quickstart";
const plainLineMs = 2000;
/** Counting the bundled text takes seconds, so a run that reaches this timeout is stuck. */
const timeoutMs = 90_000;

const isOwnTopology: ReplaceFilter = (conf) => conf[runKey] !== undefined;

export async function runQuickstart(
  context: CommandContext,
  input: CommandInput<typeof quickstartCommand>,
): Promise<number> {
  const provisionContext = openProvisionContext(context, "quickstart");
  const keeps = context.stdout.interactive || input.options.keep;
  const names = await listClusterNames(provisionContext);
  const again = names.includes(usualName) && (await canCount(provisionContext));
  const asks = !again && input.options.ask && canRunWizard(context, input.options);
  const wizardAnswers = asks ? await runWizardFirst(context, provisionContext) : null;
  if (typeof wizardAnswers === "number") return wizardAnswers;
  const name = wizardAnswers?.name ?? (again ? usualName : findFreeName(names, usualName));
  const isMade = await withClusterLock(provisionContext, name, () =>
    ensureClusterUp(context, provisionContext, name, wizardAnswers),
  );
  try {
    await count(context, provisionContext, name, input);
  } finally {
    if (isMade && !keeps) await removeIfUnused(context, provisionContext, name);
  }
  const mayOffer = input.options.ask && canRunWizard(context, input.options) && !isUserCommand();
  const pathNote = mayOffer ? await offerUserCommand(context) : null;
  if (keeps) printText(context, await nextCommands(context, provisionContext, name, pathNote !== null));
  // Print this note last, because none of the commands above works until the user follows it.
  if (pathNote !== null && pathNote !== "") printText(context, `\n${pathNote}`);
  return exitCodes.done;
}

/** Returns the cluster to start, or an exit code if the user interrupts the wizard or declines. */
async function runWizardFirst(context: CommandContext, provisionContext: ProvisionContext): Promise<Answers | number> {
  const name = findFreeName(await listClusterNames(provisionContext), usualName);
  const answers = await promptForCluster(context, provisionContext, {
    draft: { ...newDraft, start: { ...newDraft.start, name, ports: "free", ending: "up" } },
    // A new user's first cluster runs on this machine.
    given: { target: "processes" },
    clusterExists: false,
  });
  if (answers === null) return exitCodes.interrupted;
  return answers.ending === "up"
    ? answers
    : finish(context, provisionContext, { draft: newDraft, file: null, clusterExists: false, yes: true }, answers);
}

/**
 * Returns true if the word count can use the existing default cluster. The cluster must use storm-lab's engine and run
 * on this machine, so that the results can be read.
 */
async function canCount(provisionContext: ProvisionContext): Promise<boolean> {
  const layout = await loadCluster(provisionContext, usualName);
  return createSite(provisionContext, layout).localLayout !== null && layout.spec.engine === "storm-lab";
}

/** Returns true if the cluster was newly created. In an existing cluster, only stopped daemons are started. */
async function ensureClusterUp(
  context: CommandContext,
  provisionContext: ProvisionContext,
  name: string,
  wizardAnswers: Answers | null,
): Promise<boolean> {
  const isThere = (await listClusterNames(provisionContext)).includes(name);
  if (isThere) {
    const rows = await createSite(provisionContext, await loadCluster(provisionContext, name)).list();
    if (rows.every(({ state }) => state === "running")) return false;
  }
  const file = isThere
    ? await readRunningFile(provisionContext, name)
    : { text: buildClusterFileText(name, wizardAnswers), source: null };
  const options = { yes: !isThere, skipIfUnchanged: true };
  printUpResult(context, await converge(provisionContext, name, file, options, createUpCallbacks(context)));
  return !isThere;
}

function buildClusterFileText(name: string, wizardAnswers: Answers | null): string {
  if (wizardAnswers !== null) return toClusterFileText(wizardAnswers);
  // The word count needs neither DRPC nor the UI.
  return formatClusterFile({ ...defaultSpec, name, ports: "free", drpc: { count: 0 }, ui: { count: 0 } });
}

/** Removes the cluster that this run created, unless another topology was submitted to it in the meantime. */
async function removeIfUnused(
  context: CommandContext,
  provisionContext: ProvisionContext,
  name: string,
): Promise<void> {
  if (!(await listClusterNames(provisionContext)).includes(name)) return;
  const there = await callAnyNimbus(provisionContext.runtime, await loadCluster(provisionContext, name), (calls) =>
    listWithMatches({ calls }, isOwnTopology),
  );
  const others = (there ?? [])
    .filter(({ matches, isKilled }) => !matches && !isKilled)
    .map((topology) => topology.name);
  if (others.length === 0) return removeCluster(context, provisionContext, name);
  printText(context, `${getCommandTranslator(context)("staysForOthers", { name, topologies: others.join(", ") })}\n`);
}

async function count(
  context: CommandContext,
  provisionContext: ProvisionContext,
  name: string,
  input: CommandInput<typeof quickstartCommand>,
): Promise<void> {
  const { runtime } = provisionContext;
  const file =
    input.args.file === undefined
      ? join(getPackageFolder(), "src", "examples", "word-count", "topology.ts")
      : resolve(input.args.file);
  const layout = await loadCluster(provisionContext, name);
  const yaml = Buffer.from(await runtime.fs.readFile(layout.clientYaml)).toString();
  const conf = new StormConf(parseStormYaml(yaml, layout.clientYaml).values);
  await using client = new NimbusClient({ runtime, conf, signal: context.interrupted });
  const others = await removeMatching(runtime, client, isOwnTopology, timeoutMs);
  const run = `${process.pid}-${runtime.clock.nowMs()}`;
  // Choose a name only for the bundled word count. A user's file names its own topologies.
  const names = input.args.file === undefined ? { name: findFreeName(others, usualTopology) } : {};
  const source = { path: file, args: input.rest, workingDirectory: resolve() };
  // On a terminal, the cluster and the topology keep running after the command exits.
  exitAtHangup(process);
  try {
    const [submitted] = await submitFile(
      {
        runtime,
        client,
        signal: context.interrupted,
        onEvent: (event) => printSubmitEvent(context, name, event, layout.nodes),
      },
      { ...source, ...names, conf: { [runKey]: run }, executable: provisionContext.executable },
    );
    if (submitted?.info == null) throw notWatchableError(file);
    if (submitted.info.executors.length === 0 && !context.interrupted.aborted)
      throw noSlotsError(submitted.name, name, others);
    await watch(context, provisionContext, layout, submitted, submitted.info.id);
  } finally {
    // This also runs after Ctrl-C, when the client above is no longer usable.
    if (!context.stdout.interactive)
      await callAnyNimbus(runtime, layout, (calls) => killMatching({ calls }, (running) => running[runKey] === run));
  }
}

/** Shows the progress of the topology, and at its end the results. */
async function watch(
  context: CommandContext,
  provisionContext: ProvisionContext,
  layout: ClusterLayout,
  submitted: SubmittedFromFile,
  topologyId: string,
): Promise<void> {
  const { runtime } = provisionContext;
  const { stdout, interrupted } = context;
  const t = getCommandTranslator(context);
  const flow = sortByFlow(submitted.topology.description.components);
  const live = stdout.interactive
    ? new LiveTable({ terminal: stdout, timers: runtime.timers, name: submitted.name, flow, t })
    : null;
  const workers = new Set(submitted.info?.executors.map(({ host, port }) => `${host}:${port}`)).size;
  let lineMs = 0;
  try {
    const { status, report, elapsedMs } = await watchUntilFinished(runtime, {
      readResults: (isWhole) => readWorkerResults(provisionContext, layout, topologyId, isWhole),
      workers,
      timeoutMs,
      signal: interrupted,
      onProgress: (progress, atMs) => {
        live?.draw(progress, atMs / 1000);
        if (live !== null || atMs - lineMs < plainLineMs) return;
        lineMs = atMs;
        printText(context, `${renderProgress(progress.components, flow, atMs / 1000, t)}\n`);
      },
    });
    if (status === "timedOut") throw timeoutError(submitted.name, layout);
    const seconds = elapsedMs / 1000;
    if (status === "finished")
      return endRun(context, { live, flow }, report, seconds, [t("counted", { seconds: seconds.toFixed(1) })]);
  } catch (error) {
    live?.restore();
    throw error;
  }
}

async function nextCommands(
  context: CommandContext,
  provisionContext: ProvisionContext,
  name: string,
  hasCommand: boolean,
): Promise<string> {
  const t = getCommandTranslator(context);
  const alias = hasCommand ? null : buildAlias(getProgramFile());
  const first = alias === null ? [] : ["", t("inEachTerminal"), `  ${alias}`];
  const commands = {
    dashboard: t("lookDashboard"),
    open: t("lookPage"),
    "lab start 1": t("lookFirstLab"),
    "lab start 2": t("lookSecondLab"),
    down: t("lookDown"),
  };
  const rows = Object.entries(commands).map(async ([command, use]) => [
    `  ${await formatClusterCommand(context, provisionContext, name, `storm-lab ${command}`)} `,
    use,
  ]);
  const suggestions = formatLeftTable(await Promise.all(rows));
  return `\n${[t("staysUp", { name }), ...first, "", t("lookAround"), ...suggestions].join("\n")}\n`;
}

const quickstartError = defineError({
  code: "SL-QUICKSTART",
  meaning: {
    en: "The file run by `quickstart` contains no topology, or its topology did not finish.",
    zh: "quickstart 使用的文件里没有 topology，或这个 topology 没有运行结束。",
  },
  hint: {
    en: "Start a cluster with `storm-lab up`, submit the topology and check its worker logs.",
    zh: "请用 `storm-lab up` 启动集群，提交该 topology，然后查看 worker 日志。",
  },
});

function notWatchableError(file: string): StormLabError {
  return quickstartError({
    what: { en: `${file} did not submit a topology that can be monitored`, zh: `${file} 没有提交可以观察的 topology` },
    why: {
      en: "quickstart shows the results of one topology until its spouts are exhausted",
      zh: "quickstart 显示一个 topology 的结果，直到它的 spout 没有更多数据",
    },
    hint: suggest(
      { en: "run `{0}`, then `{1}`", zh: "先运行 `{0}`，再运行 `{1}`" },
      "storm-lab up",
      `storm-lab submit ${quoteTypedArg(file)}`,
    ),
    exitCode: exitCodes.usage,
  });
}

/** `others` are the names of the cluster's other topologies. */
function noSlotsError(topology: string, cluster: string, others: readonly string[]): StormLabError {
  const names = others.map(quoteTypedArg).join(" ");
  return quickstartError({
    what: {
      en: `topology "${topology}" was not assigned any workers on cluster "${cluster}"`,
      zh: `topology“${topology}”在集群“${cluster}”上没有分到 worker`,
    },
    why:
      others.length === 0
        ? { en: "nimbus has not assigned it a slot", zh: "nimbus 未为其分配 slot" }
        : {
            en: `other topologies are using the slots: ${others.join(", ")}`,
            zh: `slot 被其他 topology 占用了：${others.join("、")}`,
          },
    hint:
      others.length === 0
        ? suggest(
            { en: "run `{0}` to see the cause", zh: "运行 `{0}` 查看原因" },
            `storm-lab status --cluster ${cluster}`,
          )
        : suggest(
            {
              en: "run `{0}` to free the slots, then run quickstart again",
              zh: "运行 `{0}` 释放 slot，然后重新运行 quickstart",
            },
            `storm-lab kill ${names} -w 0 --cluster ${cluster}`,
          ),
    exitCode: exitCodes.conflict,
  });
}

function timeoutError(topology: string, { folder }: ClusterLayout): StormLabError {
  return quickstartError({
    what: {
      en: `topology "${topology}" did not finish within ${timeoutMs / 1000} s`,
      zh: `topology“${topology}”未在 ${timeoutMs / 1000} 秒内运行结束`,
    },
    why: {
      en: "either its workers did not start, or its spouts never reported that they were exhausted",
      zh: "worker 未能启动，或 spout 一直未报告数据已发完",
    },
    hint: suggest(
      {
        en: `check the logs in ${folder}/node*/logs (\`{0}\` keeps them)`,
        zh: `查看 ${folder}/node*/logs 下的日志（\`{0}\` 会保留日志）`,
      },
      "storm-lab quickstart --keep",
    ),
    exitCode: exitCodes.deadline,
  });
}
