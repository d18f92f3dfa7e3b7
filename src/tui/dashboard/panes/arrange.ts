/** Selects and lays out the panes of each view. A small screen shows fewer panes. */
import { emptyUiSnapshot } from "../../../storm/client/ui-snapshot.ts";
import { fitLine, type Line, span } from "../../cells.ts";
import { getTableSelection } from "../current-view.ts";
import { arrangeLab } from "../lab/arrange-lab.ts";
import { formatSlotUse } from "../model.ts";
import { buildOverviewView, renderFunctions, renderTopologies } from "../overview-view.ts";
import { isOffline, renderProblems } from "../problem-marks.ts";
import { offlineViews } from "../state.ts";
import { computeNaturalWidth, renderView } from "../table.ts";
import { summarizeTopology, type TopologySummary } from "../topology-summary.ts";
import { renderThreads } from "../topology-views.ts";
import type { ArrangeContext } from "./arrange-context.ts";
import { createCurvePane, curveRowsMin, type Measure } from "./curve-pane.ts";
import { createGraphPane } from "./graph-pane.ts";
import { createNodePanes } from "./node-panes.ts";
import {
  createTextPane,
  frameSize,
  limitRows,
  measure,
  type Pane,
  type PaneOptions,
  placeSideBySide,
  type SizedPane,
  stack,
} from "./pane.ts";
import { createEventsPane, createProblemsPane, createResultsPane, createTablePane } from "./text-panes.ts";

/** The width that tables are designed for. */
const tableWidth = 80;
/** The minimum screen width for a pane next to a table. */
const wideMin = tableWidth + 30;
const eventRowsMin = 5;
const graphRowsMin = 5;
const tableRowsMin = 6;
const problemRowsMax = 8;

export function arrangePanes(context: ArrangeContext): Line[] {
  return choosePanes(context)(context.width, context.height);
}

function choosePanes(context: ArrangeContext): Pane {
  const { state, model, t } = context;
  if (isOffline(model) && !offlineViews.includes(state.view)) return arrangeOffline(context);
  if (state.zoom !== "all" && state.view !== "lab") return createTable(context).pane;
  const topology = summarizeTopology(model, t);
  switch (state.view) {
    case "overview":
      return arrangeOverview(context, topology);
    case "topologies":
      return arrangeTopologies(context, topology);
    case "graph":
      return topology === null ? createTable(context).pane : arrangeGraph(context, topology);
    case "component":
      return arrangeComponent(context);
    case "results":
      return arrangeResults(context, topology);
    case "zookeeper":
      return arrangeZooKeeper(context);
    case "lab":
      return arrangeLab(context, createTable(context));
    case "class":
      return arrangeClass(context);
    default:
      return createTable(context).pane;
  }
}

/** Shows only the diagnosis. The topologies and slots that the ui daemon last reported may be gone. */
function arrangeOffline({ model: outdated, state, width, height, t }: ArrangeContext): Pane {
  const model = { ...outdated, snapshot: emptyUiSnapshot, supervisors: [] };
  const problems = createProblemsPane(renderProblems(model, t), width, t);
  const room = { chosen: -1, width, rowsMax: height - (problems?.rows ?? 0) };
  const nodes =
    model.healthSource === "own" ? createNodePanes(model, buildOverviewView(model, state, t), room, t) : null;
  return stack(problems, nodes, createEventsPane(model, t));
}

function createTable({ view, state, t }: ArrangeContext, options: Partial<PaneOptions> = {}): SizedPane {
  return createTablePane(view, getTableSelection(view, state), { title: t(state.view), isChosen: true, ...options });
}

/** Places the nodes and problems above one topology's graph. The topology list is omitted if there is only one. */
function arrangeOverview(context: ArrangeContext, topology: TopologySummary | null): Pane {
  const { model, state, view, width, height, t } = context;
  const room = { ...getTableSelection(view, state), width, rowsMax: Math.max(7, Math.floor(height * 0.4)) };
  const nodes =
    createNodePanes(model, view, room, t) ??
    limitRows(createTable({ ...context, view: { ...view, top: [] } }, { title: t("nodes") }), room.rowsMax);
  const allProblems = createProblemsPane(renderProblems(model, t), width, t);
  const problems = allProblems && limitRows(allProblems, Math.floor((height - nodes.rows) / 2));
  const slots = [span(formatSlotUse(model, t))];
  const list = createTextPane({ title: t("topologies"), note: slots }, renderTopologies(model, false, t), width);
  const events = createEventsPane(model, t);
  const isOnly = model.snapshot.topologies.length === 1;
  const isWide = width >= wideMin;
  const rowsWithList = isWide ? Math.max(list.rows, eventRowsMin) : list.rows + eventRowsMin;
  const functionLines = renderFunctions(model, false, t);
  const functions = functionLines.length === 0 ? null : createTextPane({ title: "DRPC" }, functionLines, width);
  const lastRows = isOnly ? eventRowsMin + (functions?.rows ?? 0) : rowsWithList;
  let last = functions === null ? events : stack(functions, events);
  if (!isOnly) last = isWide ? placeSideBySide([list.pane, events]) : stack(list, events);
  const rowsMax = height - nodes.rows - (problems?.rows ?? 0) - lastRows;
  const graph = topology && createPreview(context, isOnly ? { ...topology, facts: slots } : topology, rowsMax);
  if (topology === null || graph === null) return stack(nodes, problems, list, events);
  const rest = rowsMax - graph.rows;
  // On a tall screen, reserve some rows for the events.
  const rows = rest - Math.floor(Math.max(0, rest - 2 * curveRowsMin) / 3);
  return stack(
    nodes,
    problems,
    graph,
    rest < curveRowsMin ? null : { pane: placeCurveAndResults(context, topology), rows },
    last,
  );
}

/** The chosen topology is shown below the list. */
function arrangeTopologies(context: ArrangeContext, topology: TopologySummary | null): Pane {
  const { model, state, view, width, height, t } = context;
  const table = createTable(context, { note: [span(formatSlotUse(model, t))] });
  const { target } = view.rows[getTableSelection(view, state).chosen] ?? {};
  if (target === undefined) return stack(table, createEventsPane(model, t));
  const list = limitRows(table, Math.max(tableRowsMin, height - graphRowsMin - 2 * curveRowsMin));
  if (target.to !== "topology" || target.id !== topology?.id)
    return stack(list, createTextPane({ title: t("connecting") }, [], width).pane);
  const graph = createPreview(context, topology, height - list.rows);
  return stack(
    list,
    graph,
    height - list.rows - (graph?.rows ?? 0) < curveRowsMin ? null : placeCurveAndResults(context, topology),
  );
}

/** Draws a preview of the graph for other views. Returns null if too little of it would be visible. */
function createPreview(
  { model, width, t }: ArrangeContext,
  topology: TopologySummary,
  rowsMax: number,
): SizedPane | null {
  const graph = createGraphPane(topology, { nowMs: model.nowMs, width, rowsMax }, t);
  return graph.isWhole || rowsMax >= 2 * graphRowsMin ? graph : null;
}

function placeCurveAndResults({ model, t }: ArrangeContext, { id, components }: TopologySummary): Pane {
  const curve = createCurvePane(model.curves, components[0]?.id ?? "", "tuplesPerSecond", t);
  return placeSideBySide([curve, createResultsPane(model, id, t)], [3, 2]);
}

/** Lays out the graph view, with charts for the selected component. */
function arrangeGraph(context: ArrangeContext, topology: TopologySummary): Pane {
  const { model, state, view, width, height, t } = context;
  const ids = view.rows.map(({ target }) => (target?.to === "component" ? target.component : ""));
  const { chosen } = getTableSelection(view, state);
  const allProblems = createProblemsPane(topology.problems, width, t);
  const problems = allProblems && limitRows(allProblems, Math.min(problemRowsMax, Math.floor(height / 3)));
  const rowsMax = height - (problems?.rows ?? 0) - tableRowsMin;
  const graph = createGraphPane(
    { ...topology, facts: [] },
    { nowMs: model.nowMs, width, rowsMax, selection: { ids, chosen } },
    t,
  );
  const footer = renderThreads(model, t)[0] ?? [];
  const table = createTable(
    { ...context, view: { ...view, top: [] } },
    { title: t("components"), note: topology.facts, footer },
  );
  const rest = height - graph.rows - (problems?.rows ?? 0);
  const list = limitRows(table, Math.max(tableRowsMin, Math.floor(rest / 2)));
  const createCurve = (kind: Measure) => createCurvePane(model.curves, ids[chosen] ?? "", kind, t);
  const results = createResultsPane(model, topology.id, t);
  const isWide = width >= wideMin;
  const curves = placeSideBySide([createCurve("tuplesPerSecond"), isWide ? createCurve("latencyMs") : results]);
  const numbers = rest - list.rows < curveRowsMin || ids.length === 0 ? table.pane : stack(list, curves);
  const left = Math.max(tableWidth, Math.floor((width * 2) / 3));
  return stack(graph, problems, isWide ? placeSideBySide([numbers, results], [left, width - left]) : numbers);
}

function arrangeComponent(context: ArrangeContext): Pane {
  const { model, view, width, height, t } = context;
  const { component } = model;
  if (component === null) return createTable(context).pane;
  const note = component.componentErrors.length === 0 ? [span(t("noError"), "good")] : [];
  const table = createExecutorPanes(context, { title: view.crumbs.at(-1) ?? "", note });
  const allProblems = createProblemsPane(view.bottom ?? [], width, t);
  const problems = allProblems && limitRows(allProblems, Math.floor(height / 3));
  const rest = height - (problems?.rows ?? 0);
  const list = limitRows(table, Math.max((view.top?.length ?? 0) + tableRowsMin, rest - 2 * curveRowsMin));
  if (rest - list.rows < curveRowsMin) return stack(table.pane, problems);
  const hasCapacity = component.componentType === "bolt" && width >= wideMin;
  const kinds: Measure[] = ["tuplesPerSecond", "latencyMs", ...(hasCapacity ? ["capacity" as const] : [])];
  return stack(
    list,
    problems,
    placeSideBySide(kinds.map((kind) => createCurvePane(model.curves, component.id, kind, t))),
  );
}

/** Places the component's totals next to its executors' metrics if both fit, and otherwise above them. */
function createExecutorPanes(context: ArrangeContext, options: PaneOptions): SizedPane {
  const { view, width, t } = context;
  const { top = [] } = view;
  const left = Math.max(...top.map(measure)) + 2 * frameSize;
  const rowsOnly = { ...view, top: [], bottom: [] };
  if (left + computeNaturalWidth(rowsOnly) - view.columns.length > width) return createTable(context, options);
  const whole = createTextPane(options, top, left);
  const executors = createTable({ ...context, view: rowsOnly }, { title: t("executors") });
  return {
    pane: placeSideBySide([whole.pane, executors.pane], [left, width - left]),
    rows: Math.max(whole.rows, executors.rows),
  };
}

function arrangeResults(context: ArrangeContext, topology: TopologySummary | null): Pane {
  const { model, view, width, height, t } = context;
  const { pane, rows } = createTable({ ...context, view: { ...view, columns: [{ title: "", isWide: true }] } });
  if (topology === null) return pane;
  const graph = createPreview(context, topology, height - rows);
  const curve = createCurvePane(model.curves, topology.components[0]?.id ?? "", "tuplesPerSecond", t);
  return stack(graph, width >= wideMin ? placeSideBySide([pane, curve], [tableWidth, width - tableWidth]) : pane);
}

function arrangeZooKeeper(context: ArrangeContext): Pane {
  const { view, width, height, t } = context;
  const { top = [], bottom = [] } = view;
  // The last line of `top` is the znode's stat.
  const tree = createTable({ ...context, view: { ...view, top: [] } }, { title: t("tree"), footer: top.at(-1) ?? [] });
  const servers = createTextPane({ title: t("servers") }, top.slice(0, -1), width);
  const sessions = createTextPane({ title: t("sessionsTitle") }, bottom, width);
  const sessionsWidth = Math.max(tableWidth, ...bottom.map((line) => measure(line) + 4));
  if (width >= sessionsWidth + tableWidth)
    return placeSideBySide([tree.pane, stack(servers, sessions)], [width - sessionsWidth, sessionsWidth]);
  const rest = height - servers.rows;
  return stack(servers, tree.pane, limitRows(sessions, Math.max(rest - tree.rows, Math.floor(rest / 3))));
}

/** Omits the border on a small screen, because the board needs a column for each step. */
function arrangeClass(context: ArrangeContext): Pane {
  const { state, view } = context;
  if (context.width >= tableWidth + frameSize) return createTable(context).pane;
  return (width, height) => {
    const lines = [
      [span("─".repeat(width), "frame")],
      ...renderView(view, getTableSelection(view, state), width, height - 1),
    ];
    return Array.from({ length: height }, (_, y) => fitLine(lines[y] ?? [], width));
  };
}
