/** Writes the current view with all its rows, as text or as JSON. This code is pure. */
import { type Line, toPlainText } from "../cells.ts";
import { buildCurrentView, getTableSelection } from "./current-view.ts";
import type { DashboardTranslator } from "./messages.ts";
import type { ClusterModel } from "./model.ts";
import type { UiState } from "./state.ts";
import { computeNaturalWidth, renderView } from "./table.ts";

export function exportViewAsText(model: ClusterModel, state: UiState, t: DashboardTranslator): string {
  const view = buildCurrentView(model, state, t);
  const lines = renderView(
    view,
    getTableSelection(view, state),
    computeNaturalWidth(view),
    Number.POSITIVE_INFINITY,
  ).map((line) => toPlainText(line).replace(/^▸/, " "));
  const head = `${["storm-lab", model.cluster, ...view.crumbs].join(" › ")}   ${new Date(model.nowMs).toISOString()}`;
  return `${[head, "", ...lines].map((line) => line.trimEnd()).join("\n")}\n`;
}

/** `t` must return English texts, since programs read the result. */
export function exportViewAsJson(model: ClusterModel, state: UiState, t: DashboardTranslator): string {
  const view = buildCurrentView(model, state, t);
  const titles = view.columns.map(({ title }) => title);
  const toTextLines = (lines: readonly Line[] = []) =>
    lines.map((line) => toPlainText(line).trim()).filter((line) => line !== "");
  const data = {
    v: 1,
    type: "dashboard-view",
    cluster: model.cluster,
    at: new Date(model.nowMs).toISOString(),
    view: state.view,
    path: view.crumbs,
    above: toTextLines(view.top),
    rows: view.rows.map(({ cells }) =>
      Object.fromEntries(cells.map(({ text: value }, column) => [titles[column], value])),
    ),
    below: toTextLines(view.bottom),
  };
  return `${JSON.stringify(data, null, 2)}\n`;
}
