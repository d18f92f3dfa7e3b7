/** Applies the user's zoom, filter, sort order and row selection to the current view. */
import { compareText } from "../../platform/base/index.ts";
import { type Span, span, toPlainText } from "../cells.ts";
import { buildEventsView } from "./events-view.ts";
import { buildLabView } from "./lab/lab-view.ts";
import { buildLogsView } from "./logs-view.ts";
import type { DashboardTranslator } from "./messages.ts";
import type { ClusterModel } from "./model.ts";
import { buildOverviewView } from "./overview-view.ts";
import { buildResultsView } from "./results-view.ts";
import type { Focus, UiState } from "./state.ts";
import { buildTopologiesView } from "./topologies-view.ts";
import { buildComponentView, buildGraphView } from "./topology-views.ts";
import type { Row, View } from "./view.ts";
import { buildZooKeeperView } from "./zookeeper-view.ts";

export function buildCurrentView(model: ClusterModel, state: UiState, t: DashboardTranslator): View {
  const { empty = "", ...view } = applyZoom(buildUnfilteredView(state.frozen ?? model, state, t), state);
  const matching = view.rows.filter((row) => matchesFilter(row, state.filter));
  const by = state.sorts[state.view];
  const rows =
    by === undefined ? matching : [...matching].sort((a, b) => compare(a.cells[by]?.text, b.cells[by]?.text));
  const isFiltered = state.filter !== "" && view.rows.length > 0;
  return { ...view, rows, empty: isFiltered ? t("noMatch", { filter: state.filter }) : empty };
}

export function matchesFilter({ cells }: Row, filter: string): boolean {
  const requested = filter.toLowerCase();
  return requested === "" || cells.some(({ text }) => text.toLowerCase().includes(requested));
}

/**
 * Returns the selected row. Defaults to the view's proposed row, else the last row of a tailing view, else the first.
 */
export function getSelectedRowIndex(view: View, state: UiState): number {
  const requested = state.rows[state.view] ?? view.proposed ?? (view.isTail === true ? view.rows.length - 1 : 0);
  return Math.max(0, Math.min(requested, view.rows.length - 1));
}

/** Returns the selected row and the sorted column, for the table. */
export function getTableSelection(view: View, state: UiState) {
  return { chosen: getSelectedRowIndex(view, state), sortedBy: state.sorts[state.view] };
}

/** Returns what the feed must load. The list of topologies shows the graph of its selected row. */
export function getFocus(model: ClusterModel, state: UiState, t: DashboardTranslator): Focus {
  if (state.view !== "topologies") return state;
  const view = buildCurrentView(model, state, t);
  const { target } = view.rows[getSelectedRowIndex(view, state)] ?? {};
  return target?.to === "topology" ? { ...state, topology: target.id } : state;
}

function buildUnfilteredView(model: ClusterModel, state: UiState, t: DashboardTranslator): View {
  switch (state.view) {
    case "overview":
      return buildOverviewView(model, state, t);
    case "topologies":
      return buildTopologiesView(model, t);
    case "graph":
      return buildGraphView(model, t);
    case "component":
      return buildComponentView(model, t);
    case "results":
      return buildResultsView(model, t);
    case "zookeeper":
      return buildZooKeeperView(model, state, t);
    case "logs":
      return buildLogsView(model, state, t);
    case "lab":
      return buildLabView(model, t);
    case "class":
      return selectClassView(model, state.student, t);
    case "events":
      return buildEventsView(model, t);
  }
}

/** Reduces a view to its table, or to the lines below the table. If it has no such lines, the table is shown. */
function applyZoom(view: View, state: UiState): View {
  const { zoom } = state;
  if (zoom === "all" || view.isTail === true || state.view === "lab" || state.view === "class") return view;
  const { top: _, bottom = [], ...table } = view;
  if (zoom === "rows" || bottom.length === 0) return table;
  const rows = bottom.map((line): Row => ({ cells: [mergeSpans(line)] }));
  return { ...table, columns: [{ title: "", isWide: true }], rows };
}

function mergeSpans(line: readonly Span[]): Span {
  return span(toPlainText(line), line.find(({ text }) => text.trim() !== "")?.style);
}

/** Sorts numbers in descending order, and text alphabetically. */
function compare(a = "", b = ""): number {
  const first = Number.parseFloat(a);
  const second = Number.parseFloat(b);
  return Number.isNaN(first) || Number.isNaN(second) ? compareText(a, b) : second - first;
}

/** View 8 shows the same as `storm-lab class board`. If the selected student has left, it shows all students again. */
function selectClassView({ classViews }: ClusterModel, student: string | null, t: DashboardTranslator): View {
  const connecting = { crumbs: [t("class")], columns: [], rows: [], empty: t("connecting") };
  return classViews?.students.get(student ?? "") ?? classViews?.board ?? connecting;
}
