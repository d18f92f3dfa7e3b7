/** Puts a topology's report into words. This code does not know what the topology computes, and formats results by their type. */
import { visibleText } from "../../../base/index.ts";
import { leftTable, type Row, table, widthOf } from "../../../language/index.ts";
import type { ResultValue, TopologyReport } from "../../../local/index.ts";
import type { CommandSay } from "../texts.ts";

export type Components = TopologyReport["components"];
type Metrics = Components[string];

const shownEntries = 8;

interface Column {
  readonly head: Parameters<CommandSay>[0];
  /** True: this part is omitted if the line would be too long. */
  readonly spare?: boolean;
  cell(metrics: Metrics, rate: number): string;
}

const columns: readonly Column[] = [
  { head: "tasksHead", cell: (metrics) => count(metrics.tasks) },
  { head: "emittedHead", cell: (metrics) => count(metrics.emitted) },
  { head: "executedHead", cell: (metrics) => (metrics.kind === "spout" ? "" : count(metrics.executed)) },
  { head: "ackedHead", cell: (metrics) => count(metrics.acked) },
  { head: "failedHead", cell: (metrics) => count(metrics.failed) },
  { head: "rateHead", cell: (_metrics, rate) => count(Math.round(rate)) },
  {
    head: "executeMsHead",
    spare: true,
    cell: (metrics) => (metrics.kind === "spout" ? "" : metrics.executeLatencyMs.toFixed(3)),
  },
  {
    head: "completeMsHead",
    spare: true,
    cell: (metrics) => (metrics.completeLatencyMs > 0 ? metrics.completeLatencyMs.toFixed(1) : ""),
  },
  { head: "capacityHead", cell: (metrics) => (metrics.kind === "spout" ? "" : metrics.capacity.toFixed(2)) },
];

/** `flow` holds the component ids in the order of the rows. `rateOf` returns a component's tuples in a second. */
export function componentTable(
  components: Components,
  flow: readonly string[],
  rateOf: (id: string) => number,
  terminalColumns: number,
  say: CommandSay,
): string[] {
  const lines = tableOf(columns, components, flow, rateOf, say);
  if (lines.every((line) => widthOf(line) < terminalColumns)) return lines;
  return tableOf(
    columns.filter(({ spare }) => spare !== true),
    components,
    flow,
    rateOf,
    say,
  );
}

function tableOf(
  shown: readonly Column[],
  components: Components,
  flow: readonly string[],
  rateOf: (id: string) => number,
  say: CommandSay,
): string[] {
  const rows: Row[] = [[say("componentHead"), ...shown.map((column) => say(column.head))]];
  for (const id of flow) {
    const metrics = components[id];
    if (metrics !== undefined) rows.push([visibleText(id), ...shown.map((column) => column.cell(metrics, rateOf(id)))]);
  }
  return table(rows);
}

/** Returns what a component has handled: a spout's emitted tuples, or a bolt's executed ones. */
export function handled(metrics: Metrics | undefined): number {
  if (metrics === undefined) return 0;
  return metrics.kind === "spout" ? metrics.emitted : metrics.executed;
}

export function progressLine(
  components: Components,
  flow: readonly string[],
  seconds: number,
  say: CommandSay,
): string {
  const parts = flow.map((id) => `${visibleText(id)} ${count(handled(components[id]))}`);
  return `${say("elapsed", { seconds: seconds.toFixed(0).padStart(4) })}  ${parts.join("  ")}`;
}

/** Formats each published result: a number, a map's sum, size and largest entries, or JSON. */
export function resultLines({ results }: Pick<TopologyReport, "results">, say: CommandSay): string[] {
  return Object.entries(results).flatMap(([name, value]) => resultOf(visibleText(name), value, say));
}

function resultOf(name: string, value: ResultValue, say: CommandSay): string[] {
  const entries = numbersOf(value);
  if (entries === null)
    return [`${name}: ${typeof value === "number" ? count(value) : visibleText(JSON.stringify(value))}`];
  const total = entries.reduce((sum, [, number]) => sum + number, 0);
  const top = entries.sort((a, b) => b[1] - a[1]).slice(0, shownEntries);
  const rows = top.map(([key, number]) => [`  ${visibleText(key)}`, count(number)]);
  return [say("inAll", { name, total: count(total), count: count(entries.length) }), ...table(rows)];
}

/** Formats the components' own metrics: a counter's sum, and a gauge's value for each task. */
export function metricLines(components: Components, flow: readonly string[], say: CommandSay): string[] {
  const rows: Row[] = [];
  for (const id of flow) {
    for (const [name, sum] of Object.entries(components[id]?.counters ?? {})) rows.push([id, name, count(sum)]);
    for (const [name, readings] of Object.entries(components[id]?.gauges ?? {}))
      rows.push([id, name, gaugeText(readings)]);
  }
  if (rows.length === 0) return [];
  return [say("metrics"), ...leftTable(rows.map((row) => row.map(visibleText))).map((line) => `  ${line}`)];
}

function gaugeText(readings: Readonly<Record<number, number>>): string {
  const entries = Object.entries(readings);
  const shown = entries.slice(0, shownEntries).map(([taskId, value]) => `${count(value)} (task ${taskId})`);
  return [...shown, ...(entries.length > shown.length ? ["…"] : [])].join(", ");
}

function numbersOf(value: ResultValue): Array<[string, number]> | null {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return null;
  const entries = Object.entries(value);
  const numbers = entries.every((entry): entry is [string, number] => typeof entry[1] === "number");
  return numbers ? entries : null;
}

function count(value: number): string {
  return value.toLocaleString("en-US");
}
