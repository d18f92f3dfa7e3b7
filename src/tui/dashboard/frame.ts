/**
 * Builds the whole screen from lines of cells: the head, the names of the views, the current view, the last command, and the keys. This
 * code is pure.
 */
import { escapeControls, quoteTypedArg } from "../../platform/base/index.ts";
import { displayWidth } from "../../platform/i18n/index.ts";
import { fit, fitLine, type Line, type Span, span, toPlainText } from "../cells.ts";
import { renderKeyHints, renderMenu } from "../keys.ts";
import { buildCurrentView, getTableSelection } from "./current-view.ts";
import { dashboardKeys } from "./messages.ts";
import type { ClusterModel } from "./model.ts";
import { resultsKey, type UiState, viewKeys } from "./state.ts";
import { renderView } from "./table.ts";
import type { DashboardTranslator, View } from "./view.ts";

export interface Frame {
  readonly lines: readonly Line[];
  readonly cursor: { readonly x: number; readonly y: number } | null;
}

/** The rows for the head, the names of the views, a line, the last command and the keys. */
const reservedRows = 5;
/** If the data is older than this, the head says so. */
const staleMs = 5000;
/** The width of the filter among the keys. */
const filterWidth = 12;

export function renderFrame(
  model: ClusterModel,
  state: UiState,
  size: { readonly columns: number; readonly rows: number },
  t: DashboardTranslator,
): Frame {
  const width = Math.max(20, size.columns);
  const height = Math.max(1, size.rows - reservedRows);
  const view = buildCurrentView(model, state, t);
  const body = state.isHelp
    ? renderHelp(t)
    : state.menu !== null
      ? renderMenu(
          t(state.menu.kind === "fault" ? "faults" : "exports"),
          state.menu.items.map((item) => (state.menu?.kind === "fault" ? `storm-lab ${item}` : item)),
          state.menu.chosen,
        )
      : renderView(view, getTableSelection(view, state), width, height);
  const filled = Array.from({ length: height }, (_, index) => body[index] ?? []);
  const last = state.prompt === null ? renderKeyBar(model, state, width, t) : renderPrompt(state.prompt, t);
  const lines = [
    renderHeader(model, state, view, width, t),
    renderTabs(model, state, width, t),
    [span("─".repeat(width), "dim")],
    ...filled,
    logLine(model, state, t),
    last,
  ];
  const shown = lines.slice(0, size.rows).map((line) => fitLine(line, width));
  const x = Math.min(width - 1, displayWidth(toPlainText(last)));
  return { lines: shown, cursor: state.prompt === null ? null : { x, y: shown.length - 1 } };
}

function renderHeader(model: ClusterModel, state: UiState, view: View, width: number, t: DashboardTranslator): Line {
  const seconds = Math.max(0, Math.round((model.nowMs - model.lastReceivedMs) / 1000));
  const statusText =
    model.connection === "connecting"
      ? `◐ ${t("connecting")}`
      : model.connection === "away"
        ? `✗ ${t("away", { seconds })}`
        : model.nowMs - model.lastReceivedMs > staleMs
          ? `◐ ${t("stale", { seconds })}`
          : `● ${t("live")}`;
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

function renderTabs({ lab }: ClusterModel, state: UiState, width: number, t: DashboardTranslator): Line {
  const names = Object.entries(viewKeys).map(([key, view]) => ({ key, view, text: t(view) }));
  // If there is room, each name stands apart from its number. At 80 columns, only the current view's does.
  const isRoomy = names.reduce((sum, { text }) => sum + displayWidth(text) + 3, 0) <= width;
  const isStepDone = lab?.activeLab?.isDone === true;
  return names.flatMap(({ key, view, text }): Span[] => [
    { text: ` ${key}`, style: "key", press: key },
    view === state.view
      ? { text: `▸${text}`, style: "bold", press: key }
      : { text: `${view === "lab" && isStepDone ? "✓" : isRoomy ? " " : ""}${text}`, style: "plain", press: key },
  ]);
}

/** Shows a request that has failed, or the last command with its result. */
function logLine(model: ClusterModel, state: UiState, t: DashboardTranslator): Line {
  const [last] = model.commands;
  if (state.message !== "") return [span(state.message, "warn")];
  if (model.failure !== null) return [span(`✗ ${escapeControls(model.failure)}`, "bad")];
  if (last === undefined) return [];
  const end = last.exitCode === null ? t("running") : t("exited", { code: last.exitCode });
  // The lab view already shows the output of a lab's command.
  const isShown = state.view === "lab" && last.exitCode === 0 && last.text.startsWith("storm-lab lab ");
  const outputLine = isShown ? "" : (last.output.at(last.exitCode === 0 ? -1 : 0) ?? "");
  return [
    span(`$ ${last.text}`, "accent"),
    span(`  ${end}  ${escapeControls(outputLine)}`, last.exitCode === null || last.exitCode === 0 ? "dim" : "bad"),
  ];
}

function renderPrompt(prompt: NonNullable<UiState["prompt"]>, t: DashboardTranslator): Line {
  if (prompt.kind === "command") return [span(`:${prompt.text}`)];
  if (prompt.kind === "filter") return [span(`/${prompt.text}`)];
  const { name, args, text } = prompt;
  return [span(t("confirm", { name, command: `storm-lab ${args.map(quoteTypedArg).join(" ")}` }), "warn"), span(text)];
}

/** Shows the keys of this view. If there is not enough room, the key for the command line is left out, and only the help tells it. */
function renderKeyBar({ lab }: ClusterModel, { filter, view }: UiState, width: number, t: DashboardTranslator): Line {
  const isOfTopology = view === "topologies" || view === "graph" || view === "component";
  const keys: (readonly [string, string, Span["style"]?])[] = [
    ...(view === "graph" ? ([[resultsKey, t("results")]] as const) : []),
    ...(isOfTopology
      ? ([
          ["K", "kill"],
          ["r", "rebalance"],
          ["p", "deactivate"],
          ["a", "activate"],
        ] as const)
      : []),
    ...(view === "lab" && lab?.activeLab != null
      ? ([
          ["h", t("hint")],
          ["n", t("next")],
          ["!", t("shell")],
        ] as const)
      : []),
    ["f", "fault"],
    filter === "" ? ["/", t("filter")] : ["/", fit(filter, Math.min(filterWidth, displayWidth(filter))), "warn"],
    [":", t("commandLine")],
    ["?", t("help")],
    ["q", t("quit")],
  ];
  const needed = keys.reduce((sum, [key, text]) => sum + displayWidth(key + text) + 2, 0);
  // A graph has too few rows to need a filter.
  const spare = view === "graph" && filter === "" ? [":", "/"] : [":"];
  return renderKeyHints(needed > width ? keys.filter(([key]) => !spare.includes(key)) : keys, width);
}

function renderHelp(t: DashboardTranslator): Line[] {
  const keys = dashboardKeys.map(([key, messageKey]) => [key, t(messageKey)] as const);
  const half = Math.ceil(keys.length / 2);
  const toClickTarget = (key: string): Partial<Span> => (key.length === 1 ? { press: key } : {});
  const lines = keys.slice(0, half).map(([key, text], index): Line => {
    const [otherKey = "", otherText = ""] = keys[half + index] ?? [];
    return [
      span(" "),
      { ...span(fit(key, 14), "key"), ...toClickTarget(key) },
      { ...span(fit(text, 31)), ...toClickTarget(key) },
      { ...span(fit(otherKey, 7), "key"), ...toClickTarget(otherKey) },
      { ...span(otherText), ...toClickTarget(otherKey) },
    ];
  });
  return [[span(` ${t("help")}`, "bold")], [], ...lines];
}
