/** The panes that hold text: the table of a view, the events, the results and the problems. This code is pure. */
import { formatResultsView } from "../../../storm/results/format.ts";
import { type Line, span } from "../../cells.ts";
import { renderEvent } from "../events-view.ts";
import type { DashboardTranslator } from "../messages.ts";
import type { ClusterModel } from "../model.ts";
import { resultsKey } from "../state.ts";
import { renderView, type TableSelection } from "../table.ts";
import type { View } from "../view.ts";
import {
  createPane,
  createTextPane,
  frameSize,
  measure,
  type Pane,
  type PaneOptions,
  type SizedPane,
  wrapLine,
} from "./pane.ts";

/** Shows a view's top lines and its table. The border shows the row count if not all rows fit. */
export function createTablePane(view: View, selection: TableSelection, options: PaneOptions): SizedPane {
  const { top = [], pinned = [], columns } = view;
  const headRows = columns.some(({ title }) => title !== "") && view.rows.length > 0 ? 1 : 0;
  const rows = top.length + headRows + pinned.length + Math.max(1, view.rows.length) + frameSize;
  const table = { ...view, top: top.map((line) => [span(" "), ...line]), bottom: [] };
  const pane: Pane = (width, height) => {
    const position = [span(`${selection.chosen + 1}/${view.rows.length}`)];
    const own = height < rows ? { ...options, footer: position } : options;
    return createPane(own, (...size) =>
      renderView(table, selection, ...size).map((line) => widenSelection(line, size[0])),
    )(width, height);
  };
  return { pane, rows };
}

/** Creates the pane of events, newest first. */
export function createEventsPane(model: ClusterModel, t: DashboardTranslator): Pane {
  return (width, height) => {
    const lines = model.events.slice(0, height).map((each) => renderEvent(model, each, t));
    return createTextPane({ title: t("events") }, lines, width).pane(width, height);
  };
}

/** Shows results first and the long notes last. The footer indicates whether there are notes. */
export function createResultsPane({ results, isHandBuilt }: ClusterModel, id: string, t: DashboardTranslator): Pane {
  if (isHandBuilt)
    return createPane({ title: t("results") }, (width) =>
      wrapLine([span(t("handBuiltLogs"))], width - 1).map((line) => [span(" "), ...line]),
    );
  const own = results?.id === id ? results : null;
  const hasNotes = own !== null && own.notes.length > 0 && own.tables.length + own.printed.length > 0;
  const footer = [
    span(resultsKey, "key"),
    span(` ${t(hasNotes ? "resultNotes" : "allResults")}`, hasNotes ? "warn" : "plain"),
  ];
  return createPane(
    { title: t("results"), footer: footer.map((each) => ({ ...each, press: resultsKey })) },
    (width) => {
      if (own === null) return [];
      const options = { language: t.language, columns: width };
      const values = formatResultsView({ ...own, notes: [] }, options);
      const notes = formatResultsView({ ...own, tables: [], printed: [] }, options);
      return [...values.map(renderResultLine), ...notes.map((note) => [span(note)])]
        .flatMap((line) => wrapLine(line, width - 1))
        .map((line) => [span(" "), ...line]);
    },
  );
}

/** Creates the pane of problems, or returns null if `lines` is empty. */
export function createProblemsPane(lines: readonly Line[], width: number, t: DashboardTranslator): SizedPane | null {
  // The first line describes the most severe problem.
  const style = lines[0]?.[0]?.style;
  return style === undefined ? null : createTextPane({ title: [span(t("problems"), style)], style }, lines, width);
}

function widenSelection(line: Line, width: number): Line {
  const last = line.at(-1);
  return last?.style === "selected"
    ? [...line, { ...last, text: " ".repeat(Math.max(0, width - measure(line))) }]
    : line;
}

/** Unindented lines are titles. Bars are drawn shorter than a cell, so that adjacent bars do not merge. */
export function renderResultLine(line: string): Line {
  if (/^\S/.test(line)) return [span(line, "bold")];
  const bar = /█*$/.exec(line)?.[0] ?? "";
  return bar === "" ? [span(line)] : [span(line.slice(0, -bar.length)), span("▇".repeat(bar.length), "accent")];
}
