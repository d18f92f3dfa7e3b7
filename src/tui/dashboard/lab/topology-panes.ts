/** Draws the lab's topology beside the step, or as a line below it on a narrow screen. This code is pure. */
import { escapeControls } from "../../../platform/base/index.ts";
import { fitLine, type Line, span } from "../../cells.ts";
import type { DashboardTranslator } from "../messages.ts";
import type { ClusterModel } from "../model.ts";
import { createTextPane, frameSize, limitRows, measure, type Pane, stack } from "../panes/pane.ts";
import { createEventsPane } from "../panes/text-panes.ts";
import { createVerticalGraphPane, renderGraphInLines } from "../panes/vertical-graph-pane.ts";
import { summarizeTopology, type TopologySummary } from "../topology-summary.ts";
import type { LabResults } from "./lab-results.ts";
import type { ActiveLab } from "./snapshot.ts";

/** The minimum heights of the panes, including their borders. */
const valueRowsMin = 4;
const eventRowsMin = 6;

/** Returns the step's running topology, or null. A topology whose data cannot be updated is hidden. */
export function findLabTopology(model: ClusterModel, lab: ActiveLab, t: DashboardTranslator): TopologySummary | null {
  const topology = model.failure === null ? summarizeTopology(model, t) : null;
  const names = lab.submission === null ? lab.topologies : [lab.submission.topology];
  return topology !== null && names.includes(topology.name) ? topology : null;
}

/**
 * Returns true if the step gets room for a graph. After a `submit` or a `kill`, it keeps that room, so that nothing
 * moves when the topology starts or is replaced. A step in local mode has nothing to do with the cluster's topology.
 */
export function needsGraph({ commands }: ClusterModel, lab: ActiveLab, topology: TopologySummary | null): boolean {
  const { topologies, page, stepStartedMs } = lab;
  if (topologies.length === 0) return false;
  if (commands.some(({ text, atMs }) => atMs >= stepStartedMs && /^storm-lab (submit|kill) /.test(text))) return true;
  return topology !== null && !page.task.some(({ text }) => text.includes("    storm-lab local "));
}

/** Returns true if a column of this height has room for results below the smallest form of the graph. */
export function fitsResults(topology: TopologySummary | null, height: number): boolean {
  return height - getGraphRowsMin(topology) >= valueRowsMin;
}

/** Creates the column with the graph. The results and the events follow if there are any, and if they fit. */
export function createTopologyColumn(
  model: ClusterModel,
  lab: ActiveLab,
  { topology, results }: { readonly topology: TopologySummary | null; readonly results: LabResults | null },
  t: DashboardTranslator,
): Pane {
  return (width, height) => {
    const values =
      results === null || !fitsResults(topology, height)
        ? null
        : limitRows(createTextPane({ title: results.title }, results.lines, width), height - getGraphRowsMin(topology));
    const room = height - (values?.rows ?? 0);
    const title = topology?.title.slice(0, measure(topology.title) > width - 2 * frameSize ? -1 : undefined) ?? [];
    const graph =
      topology === null
        ? createTextPane({ title: t("graph") }, [[span(describeMissingGraph(model, t), "dim")]], width)
        : createVerticalGraphPane({ ...topology, title }, width, room);
    const events = model.events.filter(({ atMs }) => atMs >= lab.stepStartedMs);
    const hasEvents = events.length > 0 && room - graph.rows >= eventRowsMin;
    const panes = hasEvents ? [graph, values, createEventsPane({ ...model, events }, t)] : [graph.pane, values];
    return stack(...panes)(width, height);
  };
}

export function renderTopologyLines(
  model: ClusterModel,
  topology: TopologySummary | null,
  width: number,
  t: DashboardTranslator,
): Line[] {
  if (topology === null) return [fitLine([span(` ${t("graph")}: ${describeMissingGraph(model, t)}`, "dim")], width)];
  const name = span(` ${escapeControls(topology.name)}:`, "heading");
  return renderGraphInLines(topology, name, width).map((line) => fitLine(line, width));
}

export function getGraphRowsMin(topology: TopologySummary | null): number {
  return (topology?.components.length ?? 1) + frameSize;
}

function describeMissingGraph({ failure }: ClusterModel, t: DashboardTranslator): string {
  return t(failure === null ? "noGraphYet" : "noGraphData");
}
