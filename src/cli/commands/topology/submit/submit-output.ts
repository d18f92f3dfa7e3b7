/** Prints the progress of a submission, its worker assignment, and suggested next commands. */

import { escapeControls, quoteTypedArg } from "../../../../platform/base/index.ts";
import { describeScheduling } from "../../../../platform/i18n/storm-texts.ts";
import type { ExecutorSummary } from "../../../../platform/wire/thrift/index.ts";
import { formatSlot, type NamedNode } from "../../../../storm/client/index.ts";
import type { SubmitEvent, SubmittedTopology, TupleFlow } from "../../../../storm/submit/index.ts";
import type { ComponentNames } from "../../../../storm/topology/index.ts";
import type { ForeignAddon } from "../../../../storm/user-code/index.ts";
import { createAdviceTranslator } from "../../../advice.ts";
import type { CommandContext } from "../../../command.ts";
import { phases } from "../../../phases.ts";
import { isInDashboard } from "../../../shell.ts";
import { getCommandTranslator, printText, warn } from "../../shared/texts.ts";
import { printDryRun } from "./submit-dry-run.ts";
import { printStateEvent } from "./submit-state.ts";

const uploadBarColumns = 30;

export const flowTexts = {
  awaitsTuples: {
    en: 'waiting for Storm to report the first tuples of topology "{name}"; this can take a minute',
    zh: "正在等待 Storm 上报 topology“{name}”的第一批 tuple，可能需要一分钟",
  },
  tuplesFlow: { en: 'topology "{name}" is processing tuples', zh: "topology“{name}”已开始处理 tuple" },
  tuplesIdle: {
    en: 'topology "{name}" is running without errors, but Storm has not counted any tuples yet',
    zh: "topology“{name}”正在运行且没有错误，但 Storm 尚未统计到 tuple",
  },
  tuplesUnknown: {
    en: 'not all workers of topology "{name}" have reported yet; check again with: storm-lab get-errors {name}',
    zh: "topology“{name}”的部分 worker 尚未上报；请稍后运行：storm-lab get-errors {name}",
  },
} as const;

const firstBatchTexts = {
  awaited: { en: 'waiting for the first batch of topology "{name}"', zh: "正在等待 topology“{name}”的第一个 batch" },
  committed: {
    en: 'topology "{name}" has committed its first batch and can now be queried with DRPC',
    zh: "topology“{name}”已提交第一个 batch，现在可以通过 DRPC 查询",
  },
  missing: {
    en: 'topology "{name}" has not committed a batch yet, so DRPC calls may return no data; see `storm-lab status`',
    zh: "topology“{name}”尚未提交任何 batch，DRPC 调用可能查不到数据；请查看 `storm-lab status`",
  },
} as const;

/** Prints one event of a submission. `cluster` is the cluster's display name. */
export function printSubmitEvent(
  context: CommandContext,
  cluster: string,
  event: SubmitEvent,
  nodes: readonly NamedNode[] = [],
): void {
  const translate = getCommandTranslator(context);
  const { language } = context.globals;
  switch (event.type) {
    case "warning":
      warn(context, event.text);
      break;
    case "featureLimited":
      warn(context, translate("lessThere", { feature: event.feature[language], reason: event.reason[language] }));
      break;
    case "killed":
      printText(context, `${translate("killedOld", { name: escapeControls(event.name) })}\n`);
      break;
    case "packageIncomplete":
      warn(context, translate("packageIncomplete", { name: event.packageName }));
      break;
    case "foreignAddons":
      warnAboutAddons(context, event.addons);
      break;
    case "draining":
      context.stderr.write(`${translate("draining", { name: event.name })}\n`);
      break;
    case "undrained":
      warn(context, translate("undrained", { name: event.name }));
      break;
    case "waitingForName":
      context.stderr.write(`${translate("awaitsEnd", { name: event.name })}\n`);
      break;
    case "uploadProgress":
      drawUploadBar(context, event.sentBytes, event.totalBytes);
      break;
    case "programUploaded":
      printText(context, `${translate("programCarried", { key: event.key })}\n`);
      break;
    case "programUnavailable":
      warn(context, translate("programNotCarried"));
      break;
    case "waitingForTuples":
      context.status.begin(phases.workers);
      printText(
        context,
        `${createAdviceTranslator(flowTexts, language)("awaitsTuples", { name: escapeControls(event.name) })}\n`,
      );
      break;
    case "firstBatch":
      if (event.state === "awaited") context.status.begin(phases.workers);
      else context.status.end();
      printText(
        context,
        `${createAdviceTranslator(firstBatchTexts, language)(event.state, { name: escapeControls(event.name) })}\n`,
      );
      break;
    case "tupleFlow":
      context.status.end();
      printTupleFlow(context, event.name, event.flow);
      break;
    case "dryRun":
      printDryRun(context, event.topology);
      break;
    case "submitted":
      // The user's program may keep running.
      context.status.end();
      printSubmitted(context, cluster, event.topology, event.names, nodes);
      break;
    default:
      printStateEvent(context, event);
  }
}

function printTupleFlow(context: CommandContext, name: string, flow: TupleFlow): void {
  const translate = createAdviceTranslator(flowTexts, context.globals.language);
  const values = { name: quoteTypedArg(name) };
  if (flow === "unknown") warn(context, translate("tuplesUnknown", values));
  else if (flow === "idle") printText(context, `${translate("tuplesIdle", values)}\n`);
  else printText(context, `${context.globals.ascii ? "ok" : "✓"} ${translate("tuplesFlow", values)}\n`);
}

function printSubmitted(
  context: CommandContext,
  cluster: string,
  { name, codeBytes: bytes, info }: SubmittedTopology,
  names: ComponentNames,
  nodes: readonly NamedNode[],
): void {
  const { globals, stdout } = context;
  const isText = globals.output === "text";
  const workers = groupByWorker(info?.executors ?? [], isText ? nodes : [], (id) => (isText ? names.getName(id) : id));
  if (!isText) {
    const { id = null, status = null, sched_status: scheduling = null } = info ?? {};
    stdout.write(`${JSON.stringify({ name, cluster, id, status, scheduling, codeBytes: bytes, workers })}\n`);
    return;
  }
  const t = getCommandTranslator(context);
  const size = Math.ceil(bytes / 1024);
  stdout.write(
    `${info === null ? t("submitted", { name, size, cluster }) : t("submittedAs", { name, size, cluster, id: info.id })}\n`,
  );
  for (const { slot, executors } of workers) stdout.write(`  ${slot}  ${executors.join("  ")}\n`);
  const detail = info?.sched_detail;
  const scheduling = describeScheduling(info?.sched_status, detail)[context.globals.language];
  if (info !== null && workers.length === 0)
    stdout.write(`  ${t("noWorkers", { reason: scheduling || t("notPlaced") })}\n`);
  else if (detail?.isWithheld === true || detail?.failure !== undefined)
    stdout.write(`  ! ${escapeControls(scheduling)}\n`);
  if (workers.length === 0 && detail?.lacksSlots === true)
    stdout.write(`  ${t("waitsForSlots", { command: context.formatCommand("storm-lab list") })}\n`);
}

function groupByWorker(
  executors: readonly ExecutorSummary[],
  nodes: readonly NamedNode[],
  getName: (id: string) => string,
): { readonly slot: string; readonly executors: string[] }[] {
  const sorted = executors.toSorted((a, b) => a.executor_info.task_start - b.executor_info.task_start);
  const formatExecutor = ({ component_id, executor_info: { task_start, task_end } }: ExecutorSummary) =>
    `${getName(component_id)}[${task_start}-${task_end}]`;
  return [...Map.groupBy(sorted, (executor) => formatSlot(nodes, executor))]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([slot, own]) => ({ slot, executors: own.map(formatExecutor) }));
}

export function printNextCommands(context: CommandContext, topology: string, hasResults = true): void {
  if (isInDashboard()) return;
  const suggestions = ["list", "status", `kill ${quoteTypedArg(topology)} -w 0`];
  const commands = suggestions.map((suggestion) => context.formatCommand(`storm-lab ${suggestion}`));
  const t = getCommandTranslator(context);
  printText(context, `\n${t("next")}  ${commands.join("   ")}\n`);
  if (!hasResults) return;
  const board = context.formatCommand(`storm-lab open --board ${quoteTypedArg(topology)}`);
  printText(context, `${t("boardHint", { command: board })}\n`);
  const command = context.formatCommand(`storm-lab results ${quoteTypedArg(topology)} --watch`);
  printText(context, `${t("resultsHint", { command })}\n`);
}

export function renderBar({ globals }: CommandContext, done: number, total: number): string {
  const full = Math.round((total === 0 ? 1 : Math.min(1, done / total)) * uploadBarColumns);
  return (globals.ascii ? "#" : "█").repeat(full).padEnd(uploadBarColumns);
}

/** Shows a progress bar until everything is sent. */
function drawUploadBar(context: CommandContext, sent: number, total: number): void {
  const t = getCommandTranslator(context);
  const bar = renderBar(context, sent, total);
  const text = t("uploading", { bar, sent: Math.ceil(sent / 1024), total: Math.ceil(total / 1024) });
  context.status.setDetail(sent === total ? null : text);
}

function warnAboutAddons(context: CommandContext, addons: readonly ForeignAddon[]): void {
  const translate = getCommandTranslator(context);
  for (const { name, systems, nodeSystem, install } of addons) {
    warn(context, translate("foreignAddon", { name, systems: systems.join(", "), nodeSystem }));
    if (install.length === 0) context.stderr.write(`  ${translate("addonBuild", { nodeSystem })}\n`);
  }
  // Suggest one command for all packages, because a second `npm install` would remove the first one's unsaved packages.
  const packages = addons.flatMap(({ install }) => install.map(quoteTypedArg)).join(" ");
  if (packages !== "") context.stderr.write(`  ${translate("addonInstall", { packages })}\n`);
}
