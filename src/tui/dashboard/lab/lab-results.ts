/** Extracts the results of the lab's topology: DRPC responses or counts. */
import { escapeControls } from "../../../platform/base/index.ts";
import type { UiResults, UiResultTable } from "../../../storm/client/index.ts";
import { formatResultsView, tabulate } from "../../../storm/results/format.ts";
import { parsePrintedCounts } from "../../../teaching/lab-engine/index.ts";
import { fitLine, type Line, type Span, span } from "../../cells.ts";
import type { DashboardTranslator } from "../messages.ts";
import { type ClusterModel, type CommandRun, describeRunState } from "../model.ts";
import { renderResultLine } from "../panes/text-panes.ts";
import type { ActiveLab } from "./snapshot.ts";

export interface LabResults {
  readonly title: string;
  readonly lines: readonly Line[];
  /** A one-line summary for narrow screens. */
  readonly summary: Line;
}

const callsMax = 3;
const countsMax = 6;
const callPrefix = "storm-lab drpc call ";

/** `columns` is the line width. Returns null if there are no results, or if they would reveal a prediction's answer. */
export function findLabResults(
  model: ClusterModel,
  lab: ActiveLab,
  columns: number,
  t: DashboardTranslator,
): LabResults | null {
  if (lab.choices.length > 0) return null;
  const calls = model.commands
    .filter(({ text, atMs }) => text.startsWith(callPrefix) && atMs >= lab.startedMs)
    .slice(0, callsMax)
    .map((run) => [span(run.text.slice(callPrefix.length)), renderAnswer(run, model.nowMs, t)]);
  if (calls[0] !== undefined)
    return {
      title: t("lastCalls"),
      lines: calls.flat().map((each) => fitLine([each], columns - 1)),
      summary: calls[0],
    };
  const { results, topology, failure } = model;
  // There is no room here for the note that explains old or partial counts.
  if (failure !== null || results?.lacksWorkers === true) return null;
  if (results == null || results.id !== topology?.id || !lab.topologies.includes(topology.name)) return null;
  const table = [...results.tables, ...tabulatePrintedCounts(results)].find(({ rows }) => rows.length > 0);
  if (table === undefined) return null;
  const rows = table.rows.slice(0, countsMax);
  // Drop the first line, because it contains the total that the student has to predict in lab 2.
  const [, ...lines] = formatResultsView(
    { ...results, tables: [{ ...table, rows }], printed: [], notes: [] },
    { language: t.language, columns },
  );
  const summary = `${table.name}: ${rows.map(({ cells }) => cells.join(" ")).join(" · ")}`;
  return {
    title: escapeControls(table.name),
    lines: lines.map(renderResultLine),
    summary: [span(escapeControls(summary), "accent")],
  };
}

function renderAnswer(run: CommandRun, nowMs: number, t: DashboardTranslator): Span {
  if (run.exitCode === 0) return span(` → ${escapeControls(run.output.at(-1)?.text ?? "")}`, "good");
  return span(` → ${run.exitCode === null ? t("callWaits") : describeRunState(run, nowMs, t)}`, "warn");
}

/**
 * Sums the word counts that the tasks printed last. Returns no table if a line is truncated, which would skew the sums.
 */
function tabulatePrintedCounts({ printed }: UiResults): UiResultTable[] {
  const lastLines = printed.flatMap(({ lines }) => lines.findLast((line) => line.includes(": {")) ?? []);
  const maps = parsePrintedCounts(lastLines.join("\n"));
  if (maps.length < lastLines.length) return [];
  const counts = new Map<string, number>();
  for (const [word, count] of maps.flatMap((map) => Object.entries(map)))
    counts.set(word, (counts.get(word) ?? 0) + count);
  return tabulate({ values: { counts: Object.fromEntries(counts) }, omitted: {} }, countsMax);
}
