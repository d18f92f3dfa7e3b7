/** Combines several daemon responses into the summary of a topology for the graph and the table. */

import { escapeControls } from "../../platform/base/index.ts";
import { formatShortNumber, getEdgeKey, type UiGraph, type UiTopology } from "../../storm/client/index.ts";
import {
  type ComponentNames,
  describeGrouping,
  describeNode,
  findLatencyMs,
  isCoordinationId,
  isHiddenId,
  listWatermarkLines,
  toUserGraph,
} from "../../storm/client/ui-snapshot.ts";
import { type Line, type Style, span } from "../cells.ts";
import type { DashboardTranslator } from "./messages.ts";
import { type ClusterModel, findNames, findPipeline, formatUptime } from "./model.ts";
import {
  describeTopologyStatus,
  findProblemMark,
  getTopologyMark,
  type Mark,
  renderProblems,
} from "./problem-marks.ts";
import { formatCountWithNoun } from "./view.ts";

export interface ComponentSummary {
  readonly id: string;
  /** The component's readable name, and lines with its services, lag and watermark. */
  readonly label: string;
  readonly details: readonly string[];
  readonly type: "spout" | "bolt";
  readonly mark: string;
  readonly style: Style;
  readonly executors: number;
  readonly emitted: number;
  readonly failed: number;
  /** Null for a spout. */
  readonly capacity: string | null;
  readonly latencyMs: string | null;
}

export interface StreamSummary {
  readonly from: string;
  readonly to: string;
  /** The grouping, with the stream's name if it is not the default stream. */
  readonly label: string;
  /** Tuples per second. Null until the count has been updated twice. */
  readonly rate: number | null;
  readonly rateText: string;
  /** All of the above in one line. */
  readonly text: string;
}

export interface TopologySummary {
  readonly id: string;
  readonly name: string;
  /** The name, the status and the workers. */
  readonly title: Line;
  readonly facts: Line;
  /** The components in topological order, apart from cycles. */
  readonly components: readonly ComponentSummary[];
  /** The components that coordinate Trident's batches. They appear only in the table. */
  readonly coordinators: readonly ComponentSummary[];
  readonly watermarks: readonly string[];
  readonly streams: readonly StreamSummary[];
  /** The topology's problems, most severe first, and any bolt that is limited by a single core. */
  readonly problems: readonly Line[];
}

type InputLabeller = (from: string, stream: string, grouping: string) => string;

/** Returns null if no topology is loaded. */
export function summarizeTopology(model: ClusterModel, t: DashboardTranslator): TopologySummary | null {
  const { topology, graph: whole, snapshot } = model;
  if (topology === null || whole === null) return null;
  const graph = toUserGraph(whole);
  const pipeline = findPipeline(model, topology.id);
  const names = findNames(model, topology.id);
  const summarize = (id: string): ComponentSummary => ({
    ...summarizeComponent(
      id,
      (graph[id] ?? whole[id])?.[":type"] ?? "bolt",
      topology,
      findProblemMark(model, { topology: topology.name, component: id }),
    ),
    ...describeNode(pipeline, id, t.language),
    label: names.getName(id),
  });
  const coordinators = Object.keys(whole)
    .filter((id) => isCoordinationId(id) && !isHiddenId(id))
    .map(summarize);
  const labelInput: InputLabeller = (from, stream, grouping) =>
    // Hide Trident's stream names, because they are generated.
    stream === "default" || coordinators.length > 0
      ? describeGrouping(pipeline, from, grouping, t.language)
      : `${stream}: ${grouping}`;
  const seen = snapshot.topologies.find(({ id }) => id === topology.id);
  const liveWorkers = seen?.liveWorkers.length ?? topology.workersTotal;
  const slots = seen?.slots.length ?? topology.workersTotal;
  const [mark, style] = getTopologyMark(model, topology);
  const facts = [
    formatCountWithNoun(topology.executorsTotal, "executors", t),
    formatCountWithNoun(topology.tasksTotal, "tasks", t),
    `${t("uptime")} ${formatUptime(topology.uptime)}`,
  ];
  const ids = sortComponents(graph);
  return {
    id: topology.id,
    name: topology.name,
    title: [
      span(escapeControls(topology.name), "heading"),
      span(`  ${mark} ${describeTopologyStatus(model, topology, t)}`, style),
      span(
        `  ${liveWorkers}/${slots} ${t("workers")}${topology.isJava ? " (Java)" : ""}`,
        liveWorkers < slots ? style : "plain",
      ),
    ],
    facts: [span(facts.join("  "))],
    components: ids.map(summarize),
    coordinators,
    watermarks: listWatermarkLines(pipeline, t.language).map(escapeControls),
    streams: ids.flatMap((to) => summarizeInputs(to, graph, model.rates, { labelInput, names }, t)),
    problems: [...renderProblems(model, t, topology.name), ...renderAdvice(model, topology.id, t)],
  };
}

/** Sorts the components in reverse postorder from the spouts, so that only the edges of a cycle point backwards. */
function sortComponents(graph: UiGraph): string[] {
  const ids = Object.keys(graph).reverse();
  const isSpout = (id: string) => graph[id]?.[":type"] === "spout";
  const seen = new Set<string>();
  const sorted: string[] = [];
  const visit = (id: string): void => {
    if (seen.has(id)) return;
    seen.add(id);
    for (const to of ids) if (graph[to]?.[":inputs"].some((input) => input[":component"] === id)) visit(to);
    sorted.unshift(id);
  };
  for (const id of [...ids.filter(isSpout), ...ids]) visit(id);
  return [...sorted.filter(isSpout), ...sorted.filter((id) => !isSpout(id))];
}

function summarizeComponent(
  id: string,
  type: ComponentSummary["type"],
  topology: UiTopology,
  problemMark: Mark | null,
): Omit<ComponentSummary, "label" | "details"> {
  const spout = topology.spouts.find(({ spoutId }) => spoutId === id);
  const bolt = topology.bolts.find(({ boltId }) => boltId === id);
  const { executors = 0, emitted = 0, failed = 0 } = spout ?? bolt ?? {};
  const load = Number(bolt?.capacity ?? 0);
  const [mark, style] = problemMark ?? chooseLoadMark(load);
  const latencyMs = findLatencyMs(bolt ?? spout ?? {})?.toFixed(3) ?? null;
  return { id, type, mark, style, executors, emitted, failed, capacity: bolt?.capacity ?? null, latencyMs };
}

function chooseLoadMark(load: number): Mark {
  if (load >= 0.8) return ["●", "bad"];
  return load >= 0.5 ? ["◐", "warn"] : ["○", "good"];
}

function summarizeInputs(
  to: string,
  graph: UiGraph,
  rates: ClusterModel["rates"],
  { labelInput, names }: { readonly labelInput: InputLabeller; readonly names: ComponentNames },
  t: DashboardTranslator,
): StreamSummary[] {
  return (graph[to]?.[":inputs"] ?? []).map(({ ":component": from, ":stream": stream, ":grouping": grouping }) => {
    const label = escapeControls(labelInput(from, stream, grouping));
    const rate = rates.get(getEdgeKey(from, stream, to)) ?? null;
    const rateText = t("perSecond", { rate: rate === null ? "–" : formatShortNumber(rate) });
    const text = `${escapeControls(names.getName(from))} ── ${label} ── ${rateText} ──▶ ${escapeControls(names.getName(to))}`;
    return { from, to, label, rate, rateText, text };
  });
}

/** Reports Kafka lags that could not be read, and any bolt that would benefit from more cores. */
function renderAdvice(model: ClusterModel, id: string, t: DashboardTranslator): Line[] {
  return [
    ...(findPipeline(model, id)?.problems ?? []).map((text) => [span(`? ${escapeControls(text[t.language])}`, "warn")]),
    ...(model.cores?.bottlenecks ?? []).slice(0, 1).flatMap(({ component, command }): Line[] => [
      [
        span(
          t(command === null ? "needsTasks" : "bottleneckHint", {
            component: escapeControls(findNames(model, id).getName(component)),
          }),
          "warn",
        ),
      ],
      ...(command === null ? [] : [[span(escapeControls(command), "accent")]]),
    ]),
  ];
}
