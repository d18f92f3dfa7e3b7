/** Lays out the whole screen: the header, the view tabs, the current view's panes, the last command and the key bar. */
import { escapeControls, escapeOutputLine, quoteTypedArg } from "../../platform/base/index.ts";
import { displayWidth } from "../../platform/i18n/index.ts";
import { fit, fitLine, type Line, type Span, span, toPlainText } from "../cells.ts";
import { type KeyHint, renderKeyHints, renderMenu } from "../keys.ts";
import { buildCurrentView } from "./current-view.ts";
import { renderLabKeyBar } from "./lab/lab-key-bar.ts";
import { createIntroPane } from "./lab/step-pane.ts";
import type { DashboardTranslator } from "./messages.ts";
import { dashboardKeys } from "./messages.ts";
import {
  type ClusterModel,
  type CommandRun,
  describeRunState,
  hasFailed,
  isLabCommand,
  listErrorLines,
} from "./model.ts";
import { arrangePanes } from "./panes/arrange.ts";
import type { ArrangeContext } from "./panes/arrange-context.ts";
import { createPane, measure, type Pane, wrapLine } from "./panes/pane.ts";
import { findNimbusProblem, findStartCommand, isOffline } from "./problem-marks.ts";
import { type Menu, offlineViews, resultsKey, startKey, type UiState, viewKeys } from "./state.ts";
import type { ScreenSize, View } from "./view.ts";

export interface Frame {
  readonly lines: readonly Line[];
  readonly cursor: { readonly x: number; readonly y: number } | null;
}

/** The rows for the header, the view tabs and the key bar. */
const reservedRows = 3;
/** The maximum fraction of the rows for an error message. View 9 shows the full text. */
const errorShareMax = 0.25;
/** How long a command's error stays expanded. */
const errorShownMs = 60_000;
/** The age at which the header marks the data as stale. */
const staleMs = 5000;
/** The width of the filter text in the key bar. */
const filterWidth = 12;

export function renderFrame(model: ClusterModel, state: UiState, size: ScreenSize, t: DashboardTranslator): Frame {
  const { width, height, status } = measureBody(model, state, size, t);
  const view = buildCurrentView(model, state, t);
  const cover = createCover(model, state, width, t);
  const body = cover?.(width, height) ?? arrangePanes({ model: state.frozen ?? model, state, view, width, height, t });
  const last = state.prompt === null ? renderKeyBar({ model, state, view, width, t }) : renderPrompt(state.prompt, t);
  const lines = [
    renderHeader(model, state, view, width, t),
    renderTabs(model, state, width, t),
    ...body,
    ...status,
    last,
  ];
  const shown = lines.slice(0, size.rows).map((line) => fitLine(line, width));
  const x = Math.min(width - 1, displayWidth(toPlainText(last)));
  return { lines: shown, cursor: state.prompt === null ? null : { x, y: shown.length - 1 } };
}

/** Returns the size that remains for the current view's panes, and the status lines below them. */
export function measureBody(model: ClusterModel, state: UiState, size: ScreenSize, t: DashboardTranslator) {
  const width = Math.max(20, size.columns);
  const status = [renderStatus(model, state, width, t), renderClassStatus(model, width)].flatMap((lines) =>
    lines.slice(0, Math.max(1, Math.floor(size.rows * errorShareMax))),
  );
  return { width, height: Math.max(1, size.rows - reservedRows - status.length), status };
}

/** Returns the overlay or the menu, or null if neither is open. */
function createCover({ lab }: ClusterModel, { overlay, menu }: UiState, width: number, t: DashboardTranslator) {
  if (overlay === "help") return createHelpPane(t);
  if (overlay === "intro" && lab?.activeLab != null)
    return createIntroPane(lab.activeLab, width, () => [span(t("anyKeyReturns"))]).pane;
  return menu === null ? null : createMenuPane(menu, t);
}

function renderHeader(model: ClusterModel, state: UiState, view: View, width: number, t: DashboardTranslator): Line {
  const statusText = describeConnection(model, t);
  const marks = [
    ...(state.isRecording ? [`● ${t("recording")}`] : []),
    ...(state.frozen === null ? [] : [`‖ ${t("frozen")}`]),
    ...(state.isReadOnly ? [t("readOnly")] : []),
    statusText,
  ];
  const right = ` ${marks.join("  ")} `;
  const left = ` storm-lab › ${[model.cluster, ...view.crumbs].join(" › ")}`;
  return [span(fit(left, Math.max(0, width - displayWidth(right))) + right, "bar")];
}

function describeConnection({ connection, nowMs, lastReceivedMs }: ClusterModel, t: DashboardTranslator): string {
  const seconds = Math.max(0, Math.round((nowMs - lastReceivedMs) / 1000));
  if (connection === "connecting") return `◐ ${t("connecting")}`;
  if (lastReceivedMs === 0) return connection === "live" ? `◐ ${t("connecting")}` : `✗ ${t("notConnected")}`;
  if (connection === "disconnected") return `✗ ${t("disconnected", { seconds })}`;
  return nowMs - lastReceivedMs > staleMs ? `◐ ${t("stale", { seconds })}` : `● ${t("live")}`;
}

function renderTabs({ lab }: ClusterModel, state: UiState, width: number, t: DashboardTranslator): Line {
  const names = Object.entries(viewKeys).map(([key, view]) => ({ key, view, text: t(view) }));
  // If there is room, put a space between each tab's number and name. At 80 columns, only the current tab gets one.
  const isRoomy = names.reduce((sum, { text }) => sum + displayWidth(text) + 3, 0) <= width;
  const isStepDone = lab?.activeLab?.isDone === true;
  const space = isRoomy ? " " : "";
  return names.flatMap(({ key, view, text }): Span[] => [
    { text: ` ${key}`, style: "key", press: key },
    view === state.view
      ? { text: `▸${text}`, style: "selected", press: key }
      : { text: `${view === "lab" && isStepDone ? "✓" : space}${text}`, style: "plain", press: key },
  ]);
}

/** Renders a failed request, or the last command with its result. An error expands to show its cause. */
function renderStatus(model: ClusterModel, state: UiState, width: number, t: DashboardTranslator): Line[] {
  if (state.message !== "") return wrapLine([span(state.message, "warn")], width);
  // A command that is repairing the cluster, or has just failed to, matters more than the failed requests.
  const [newest] = model.commands;
  const isCurrent =
    newest !== undefined && (newest.exitCode === null || (hasFailed(newest) && isExpanded(newest, model)));
  const failure = isCurrent && isOffline(model) ? null : describeFailure(model, state, t);
  if (failure !== null) return wrapLine([span(escapeControls(failure), "bad")], width);
  const lab = state.view === "lab" ? model.lab : null;
  const sinceMs = lab?.activeLab?.stepStartedMs ?? lab?.lastFinishedMs ?? 0;
  const last = model.commands.find(
    (run) => run.exitCode === null || (run.atMs >= sinceMs && (lab === null || !isLabCommand(run) || hasFailed(run))),
  );
  if (last === undefined)
    return [lab?.activeLab == null ? [] : [span(` ${t("labFolder", { folder: lab.activeLab.folder })}`, "dim")]];
  const { text, exitCode, output } = last;
  const end = `  ${describeRunState(last, model.nowMs, t)}`;
  const command = fit(`$ ${text}`, Math.min(displayWidth(text) + 2, Math.max(0, width - displayWidth(end))));
  const line = [span(command, "accent"), span(end, hasFailed(last) ? "bad" : "plain")];
  // The lab view and view 9 already show the output.
  if (lab !== null) return [line];
  if (!hasFailed(last))
    return [[...line, span(`  ${escapeOutputLine(output.at(exitCode === null ? 0 : -1)?.text ?? "")}`)]];
  const isOpen = state.view !== "events" && isExpanded(last, model);
  return [line, ...(isOpen ? listErrorLines(last) : []).flatMap((each) => wrapLine([span(each, "bad")], width))];
}

function isExpanded({ atMs, endedMs = atMs }: CommandRun, { nowMs }: ClusterModel): boolean {
  return nowMs - endedMs < errorShownMs;
}

/** Explains why the last request has failed. Returns null if it has not, or if the view itself says why. */
function describeFailure(model: ClusterModel, { view }: UiState, t: DashboardTranslator): string | null {
  if (!isOffline(model)) return model.failure && `✗ ${(findNimbusProblem(model)?.what ?? model.failure)[t.language]}`;
  const [problem] = model.health.problems;
  if (!offlineViews.includes(view) || model.healthSource === "none" || problem === undefined) return null;
  const isOneKey = findStartCommand(model) !== null && problem.next?.en === problem.next?.commands[0];
  return t(isOneKey ? "pressToStart" : "pressForAdvice", { what: problem.what });
}

/** Renders the class status line: who is signed in, and which work the teacher has not received yet. */
function renderClassStatus({ lab }: ClusterModel, width: number): Line[] {
  if (lab?.classStatus == null) return [];
  const { text, isComplete } = lab.classStatus;
  return wrapLine([span(` ${isComplete ? "✓" : "!"} ${text}`, isComplete ? "dim" : "warn")], width);
}

const menuTitles = {
  fault: "faults",
  export: "exports",
  language: "chooseLanguage",
  file: "chooseFile",
  interrupt: "chooseCommand",
  offer: "cannotStartLab",
} as const;

function createMenuPane(menu: Menu, t: DashboardTranslator): Pane {
  const { kind, items, chosen } = menu;
  const reasons = menu.kind === "offer" ? [...menu.offer.reasons, ""] : [];
  const texts = items.map((item) => (kind === "fault" ? `storm-lab ${item}` : item));
  const [title = [], ...lines] = renderMenu(t(menuTitles[kind]), texts, chosen);
  return createPane({ title: toPlainText(title).trim() }, (width, rows) => {
    const above = reasons.flatMap((text) => wrapLine([span(escapeControls(text))], width - 2));
    return [...above.map((line) => [span(" "), ...line]), ...lines].slice(
      Math.max(0, above.length + chosen + 1 - rows),
    );
  });
}

function renderPrompt(prompt: NonNullable<UiState["prompt"]>, t: DashboardTranslator): Line {
  if (prompt.kind === "command") return [span(`:${prompt.text}`)];
  if (prompt.kind === "filter") return [span(`/${prompt.text}`)];
  const { name, args, text } = prompt;
  return [span(t("confirm", { name, command: `storm-lab ${args.map(quoteTypedArg).join(" ")}` }), "warn"), span(text)];
}

/** Renders the view's key bar. If it does not fit, the least important keys are omitted; the help lists them all. */
function renderKeyBar(context: Omit<ArrangeContext, "height">): Line {
  const { model, state, width, t } = context;
  const { filter, view } = state;
  const { lab, commands } = model;
  const isOfTopology = view === "topologies" || view === "graph" || view === "component";
  const isRunning = commands.some(({ exitCode }) => exitCode === null);
  const stop: KeyHint[] = isRunning ? [["C-c", t("interrupt"), "warn"]] : [];
  const canStart = !isRunning && isOffline(model) && findStartCommand(model) !== null;
  const start: KeyHint[] = canStart ? [[startKey, t("start"), "warn"]] : [];
  const join: KeyHint[] = view !== "class" && lab?.classStatus?.isComplete === false ? [["J", t("join"), "warn"]] : [];
  const search: KeyHint =
    filter === "" ? ["/", t("filter")] : ["/", fit(filter, Math.min(filterWidth, displayWidth(filter))), "warn"];
  if (view === "lab" && lab?.activeLab != null)
    return renderLabKeyBar(context, lab.activeLab, [...stop, ...start, ...join, ...(filter === "" ? [] : [search])]);
  const keys: KeyHint[] = [
    ...stop,
    ...start,
    ...(view === "graph" ? ([[resultsKey, t("results")]] as const) : []),
    ...(view === "class"
      ? ([
          ["J", t("join")],
          ["L", t("leave")],
        ] as const)
      : []),
    ...join,
    ...(isOfTopology
      ? ([
          ["K", "kill"],
          ["r", "rebalance"],
          ["p", "deactivate"],
          ["a", "activate"],
        ] as const)
      : []),
    ["f", "fault"],
    search,
    [":", t("commandLine")],
    ["?", t("help")],
    ["q", t("quit")],
  ];
  const render = (hidden: readonly string[]) =>
    renderKeyHints(
      keys.filter(([key]) => !hidden.includes(key)),
      width,
      { "C-c": "ctrl-c" },
    );
  // The graph view has too few rows to need a filter.
  const idleFilter = filter === "" ? ["/"] : [];
  const spare = [":", ...(view === "graph" ? idleFilter : [])];
  return [[], spare].map(render).find((line) => measure(line) <= width) ?? render([...spare, ...idleFilter, "f", "a"]);
}

function createHelpPane(t: DashboardTranslator): Pane {
  const keys = dashboardKeys.map(([key, messageKey]) => [key, t(messageKey)] as const);
  const half = Math.ceil(keys.length / 2);
  const toClickTarget = (key: string): Partial<Span> => (key.length === 1 ? { press: key } : {});
  const lines = keys.slice(0, half).map(([key, text], index): Line => {
    const [otherKey = "", otherText = ""] = keys[half + index] ?? [];
    return [
      span(" "),
      { ...span(fit(key, 14), "key"), ...toClickTarget(key) },
      { ...span(fit(text, 30)), ...toClickTarget(key) },
      { ...span(fit(otherKey, 7), "key"), ...toClickTarget(otherKey) },
      { ...span(otherText), ...toClickTarget(otherKey) },
    ];
  });
  return createPane({ title: t("help") }, () => lines);
}
