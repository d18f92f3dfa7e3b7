/**
 * Formats a topology's report. Results are formatted by their type, without knowledge of what the topology computes.
 */
import { escapeControls } from "../../../../platform/base/index.ts";
import { displayWidth, formatLeftTable, formatTable, type Row } from "../../../../platform/i18n/index.ts";
import { describeWatermark } from "../../../../storm/client/ui-snapshot.ts";
import type { TopologyReport } from "../../../../storm/local/index.ts";
import { formatValues } from "../../../../storm/results/format.ts";
import type { CommandTextKey, CommandTranslator } from "../../shared/texts.ts";

export type Components = TopologyReport["components"];
type Metrics = Components[string];

const shownEntries = 8;

interface Column {
  readonly head: CommandTextKey;
  /** True means that this part is omitted if the line would be too long. */
  readonly spare?: boolean;
  formatCell(metrics: Metrics, rate: number): string;
}

const columns: readonly Column[] = [
  { head: "tasksHead", formatCell: (metrics) => count(metrics.tasks) },
  { head: "emittedHead", formatCell: (metrics) => count(metrics.emitted) },
  { head: "executedHead", formatCell: (metrics) => (metrics.kind === "spout" ? "" : count(metrics.executed)) },
  { head: "ackedHead", formatCell: (metrics) => count(metrics.acked) },
  { head: "failedHead", formatCell: (metrics) => count(metrics.failed) },
  { head: "rateHead", formatCell: (_metrics, rate) => count(Math.round(rate)) },
  {
    head: "executeMsHead",
    spare: true,
    formatCell: (metrics) =>
      metrics.kind === "spout" || metrics.executed === 0 ? "" : metrics.executeLatencyMs.toFixed(3),
  },
  {
    head: "completeMsHead",
    spare: true,
    formatCell: (metrics) => (metrics.completeLatencyMs > 0 ? metrics.completeLatencyMs.toFixed(1) : ""),
  },
  { head: "capacityHead", formatCell: (metrics) => (metrics.kind === "spout" ? "" : metrics.capacity.toFixed(2)) },
];

/**
 * Formats a table with a row for each component. `flow` lists the component ids in row order, and `getRate` returns a
 * component's tuples per second.
 */
export function renderComponentTable(
  components: Components,
  flow: readonly string[],
  getRate: (id: string) => number,
  terminalColumns: number,
  t: CommandTranslator,
): string[] {
  const lines = renderTable(columns, components, flow, getRate, t);
  if (lines.every((line) => displayWidth(line) < terminalColumns)) return lines;
  return renderTable(
    columns.filter(({ spare }) => spare !== true),
    components,
    flow,
    getRate,
    t,
  );
}

function renderTable(
  shown: readonly Column[],
  components: Components,
  flow: readonly string[],
  getRate: (id: string) => number,
  t: CommandTranslator,
): string[] {
  const rows: Row[] = [[t("componentHead"), ...shown.map((column) => t(column.head))]];
  for (const id of flow) {
    const metrics = components[id];
    if (metrics !== undefined)
      rows.push([escapeControls(id), ...shown.map((column) => column.formatCell(metrics, getRate(id)))]);
  }
  return formatTable(rows);
}

/** Returns the number of tuples that a spout has emitted, or that a bolt has executed. */
export function countHandled(metrics: Metrics | undefined): number {
  if (metrics === undefined) return 0;
  return metrics.kind === "spout" ? metrics.emitted : metrics.executed;
}

export function renderProgress(
  components: Components,
  flow: readonly string[],
  seconds: number,
  t: CommandTranslator,
): string {
  const parts = flow.map((id) => `${escapeControls(id)} ${count(countHandled(components[id]))}`);
  return `${t("elapsed", { seconds: seconds.toFixed(0).padStart(4) })}  ${parts.join("  ")}`;
}

/** Formats each published result like `storm-lab results`, but without the bar charts. */
export function renderResults(
  { results, omitted }: Pick<TopologyReport, "results" | "omitted">,
  t: CommandTranslator,
): string[] {
  return formatValues(results, { language: t.language }, omitted);
}

/** Returns a line for each event-time operation, as `storm-lab results` does. */
export function renderWatermarks(components: Components, t: CommandTranslator): string[] {
  return Object.entries(components).flatMap(([id, { watermarks = [], counters }]) => {
    const late = counters["late-tuples"] ?? 0;
    return watermarks.map((status) => escapeControls(describeWatermark(id, { late, ...status })[t.language]));
  });
}

/** Formats the components' own metrics: a counter's sum, and a gauge's value for each task. */
export function renderMetrics(components: Components, flow: readonly string[], t: CommandTranslator): string[] {
  const rows: Row[] = [];
  for (const id of flow) {
    for (const [name, sum] of Object.entries(components[id]?.counters ?? {})) rows.push([id, name, count(sum)]);
    for (const [name, readings] of Object.entries(components[id]?.gauges ?? {}))
      rows.push([id, name, formatGauge(readings)]);
  }
  if (rows.length === 0) return [];
  return [t("metrics"), ...formatLeftTable(rows.map((row) => row.map(escapeControls))).map((line) => `  ${line}`)];
}

function formatGauge(readings: Readonly<Record<number, number>>): string {
  const entries = Object.entries(readings);
  const shown = entries.slice(0, shownEntries).map(([taskId, value]) => `${count(value)} (task ${taskId})`);
  return [...shown, ...(entries.length > shown.length ? ["…"] : [])].join(", ");
}

function count(value: number): string {
  return value.toLocaleString("en-US");
}
