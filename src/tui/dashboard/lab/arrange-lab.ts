/** Lays out the panes of the lab view, giving priority to the step's text. */

import { formatClockTime } from "../../../storm/client/ui-snapshot.ts";
import { pageColumns } from "../../../teaching/lab-engine/index.ts";
import { fitLine, span } from "../../cells.ts";
import type { ArrangeContext } from "../panes/arrange.ts";
import {
  createTextPane,
  frameSize,
  limitRows,
  measure,
  type Pane,
  placeSideBySide,
  type SizedPane,
  stack,
} from "../panes/pane.ts";
import { createEventsPane } from "../panes/text-panes.ts";
import { createVerticalGraphPane } from "../panes/vertical-graph-pane.ts";
import type { TopologySummary } from "../topology-summary.ts";
import { findLabResults } from "./lab-results.ts";
import { createOutputPane } from "./output-pane.ts";
import { renderResultLines } from "./result-lines.ts";
import { createStepPane } from "./step-pane.ts";

const stepWidth = pageColumns + 2 * frameSize;
const sideWidthMin = 30;
/** The minimum heights of the panes, including their borders. */
const checkRowsMin = 4;
const outputRowsMin = 4;
const valueRowsMin = 4;
const eventRowsMin = 6;
/** The maximum share of the height that a check's main lines may take from the step's text. */
const checkShareMax = 0.4;
/** From this age on, a check's result shows its time. */
const oldResultMs = 10_000;

/** `list` is the pane of all labs, which is shown while no lab is in progress. */
export function arrangeLab(context: ArrangeContext, topology: TopologySummary | null, list: SizedPane): Pane {
  const { model, state, view, width, height, t } = context;
  const lab = model.lab?.activeLab ?? null;
  const output = createOutputPane(model, width, t);
  const [title = [], ...evidence] = view.bottom ?? [];
  const checkedMs = lab?.checkedMs ?? model.nowMs;
  const age =
    model.nowMs - checkedMs < oldResultMs ? [] : [span(t("checkedAt", { time: formatClockTime(checkedMs) }), "dim")];
  if (state.zoom === "below" && (lab !== null || output !== null))
    return stack(lab && createTextPane({ title, note: age }, evidence, width), output?.pane ?? null);
  if (lab === null) return stack(list.pane, output && limitRows(output, Math.floor(height / 2)));
  const sideWidth = width - stepWidth >= sideWidthMin ? width - stepWidth : 0;
  const step = createStepPane(context, lab, width - sideWidth);
  const results = findLabResults(model, lab, sideWidth - frameSize, t);
  const summary = sideWidth === 0 ? (results?.summary ?? []) : [];
  const footer = fitLine(summary, Math.min(measure(summary), width - 2 * frameSize));
  const check = createTextPane({ title }, evidence, width - sideWidth);
  const outputRows = state.zoom === "rows" ? 0 : (output?.rows ?? 0);
  const spare = height - step.rowsMin;
  const mainRows = Math.min(
    check.rows - renderResultLines(lab.page, t).details.length,
    Math.floor(height * checkShareMax),
  );
  const checkRows = Math.min(check.rows, Math.max(checkRowsMin, mainRows, spare - Math.min(outputRows, outputRowsMin)));
  // Hide the graph while it cannot be updated.
  const shown = model.failure === null && topology !== null && lab.topologies.includes(topology.name) ? topology : null;
  const graphRowsMin = shown === null ? 0 : shown.components.length + frameSize;
  const allValues =
    results && sideWidth > 0 ? createTextPane({ title: results.title }, results.lines, sideWidth) : null;
  // If there are side panes, leave at least half of the height to them.
  const sideRows = sideWidth === 0 ? 0 : Math.max(Math.ceil(height * 0.55), graphRowsMin + (allValues?.rows ?? 0));
  const outputRowsMax = Math.min(spare - checkRows, height - sideRows);
  const below = output && limitRows(output, Math.min(outputRows, Math.max(outputRowsMin, outputRowsMax)));
  const note = checkRows < check.rows ? [...age, span(` + ${t("moreText")}`, "warn")] : age;
  const main = stack(
    step.pane,
    limitRows(createTextPane({ title, note, footer }, evidence, width - sideWidth), checkRows),
  );
  if (sideWidth === 0) return stack(main, below);
  const sideHeight = height - (below?.rows ?? 0);
  const values = allValues && limitRows(allValues, Math.max(valueRowsMin, sideHeight - graphRowsMin));
  const room = sideHeight - (values?.rows ?? 0);
  const graph = shown && createVerticalGraphPane(shown, room);
  const events = model.events.filter(({ atMs }) => atMs >= lab.startedMs);
  const side = stack(
    values,
    graph,
    room - (graph?.rows ?? 0) < eventRowsMin ? null : createEventsPane({ ...model, events }, t),
  );
  return stack(placeSideBySide([main, side], [stepWidth, sideWidth]), below);
}
