/**
 * The graph of a topology. Tuples move along its edges at their real rate, and components are marked by their capacity.
 */
import type { UiBoltNumbers, UiGraph, UiPipeline, UiSpoutNumbers, UiTopology } from "../../../storm/client/index.ts";
import {
  type ComponentNames,
  describeGrouping,
  describeNode,
  findLatencyMs,
  formatShortNumber,
} from "../../../storm/client/ui-snapshot.ts";
import { type DescribedProblem, findSeverity, selectProblems, severityMarks } from "../../../storm/health/report.ts";
import {
  computeScale,
  fitGraph,
  type GraphLayout,
  getEdgePath,
  getNodeBox,
  type LayoutEdge,
  type LayoutNode,
  nodeHeight,
  shortenNodeName,
} from "../graph-layout.ts";
import type { Translate } from "../messages.ts";
import { formatRoute } from "../route.ts";
import { h, useMemo, type View } from "../view.ts";
import { getProblemLevel } from "../widgets.ts";

interface GraphProps {
  readonly t: Translate;
  readonly page: UiTopology;
  readonly names: ComponentNames;
  readonly shape: UiGraph;
  /** Tuples per second, keyed by `getEdgeKey`. */
  readonly rates: ReadonlyMap<string, number>;
  /** Null means that the graph shows no services. */
  readonly pipeline: UiPipeline | null;
  /** The problems whose components are highlighted. */
  readonly problems: readonly DescribedProblem[];
  readonly withSystem: boolean;
}

export function GraphView({ t, page, names, shape, rates, pipeline, problems, withSystem }: GraphProps): View {
  const form = JSON.stringify(Object.entries(shape).map(([id, each]) => [id, each[":inputs"]]));
  const detailRows = Math.max(
    0,
    ...Object.keys(shape).map((id) => describeNode(pipeline, id, t.language).details.length),
  );
  const height = nodeHeight + detailRows * detailHeight;
  const graph = useMemo(() => fitGraph(shape, withSystem, height), [form, withSystem, height]);
  const label = t("graphLabel", { name: page.name, nodes: graph.nodes.length, edges: graph.edges.length });
  return h(
    "div",
    { class: graph.isVertical ? "graph vertical" : "graph", tabindex: 0, role: "group", "aria-label": label },
    h(
      "svg",
      {
        viewBox: `0 0 ${graph.width} ${graph.height}`,
        style: computeWidths(graph),
      },
      h(
        "defs",
        null,
        h(
          "marker",
          {
            id: "arrow",
            viewBox: "0 0 10 10",
            refX: 8,
            refY: 5,
            markerWidth: 14,
            markerHeight: 14,
            markerUnits: "userSpaceOnUse",
            orient: "auto",
          },
          h("path", { d: "M0 0L10 5L0 10z" }),
        ),
      ),
      graph.edges.map((edge) => {
        const grouping = describeGrouping(pipeline, edge.from, edge.grouping, t.language);
        return renderEdge(
          t,
          { ...edge, from: names.getName(edge.from), to: names.getName(edge.to), grouping },
          rates.get(edge.key) ?? null,
          graph.isVertical,
        );
      }),
      graph.nodes.map((node) => renderNode(t, node, height, { page, names, pipeline, problems })),
    ),
    renderLegend(t),
  );
}

/**
 * Returns the graph's CSS width limits. The minimum keeps its text at 11 pixels or more. They are in rem, so that they
 * grow in projector mode.
 */
function computeWidths(graph: GraphLayout): { minWidth: string; maxWidth: string } {
  const toRem = (scale: number) => `${(graph.width * scale) / 16}rem`;
  return { minWidth: toRem(scaleMin), maxWidth: toRem(Math.min(scaleMax, computeScale(graph))) };
}

const scaleMin = 0.92;
const scaleMax = 1.25;

function renderLegend(t: Translate): View {
  const renderMark = (level: Level, mark: string, text: string) =>
    h("span", null, h("b", { class: level }, mark), ` ${text}`);
  return h(
    "ul",
    { class: "plain legend", "aria-label": t("legend") },
    h("li", null, h("i", { class: "spout" }), "spout"),
    h("li", null, h("i", { class: "bolt" }), "bolt"),
    h("li", null, h("i", { class: "stream" }), t("legendArrow")),
    h(
      "li",
      null,
      t("legendCapacity"),
      renderMark("good", marks.good, t("legendGood")),
      renderMark("warn", marks.warn, t("legendWarn")),
      renderMark("bad", marks.bad, t("legendBad")),
    ),
    h(
      "li",
      null,
      renderMark("warn", severityMarks.warning, t("legendWarning")),
      renderMark("bad", severityMarks.error, t("legendError")),
    ),
  );
}

/** `rate` is null until it has been measured. */
function renderEdge(
  t: Translate,
  { key, from, to, grouping, points }: LayoutEdge,
  rate: number | null,
  isVertical: boolean,
): View {
  const { path, middle } = getEdgePath(points);
  const shown = rate === null ? "?" : formatShortNumber(rate);
  const text = t("perSecond", { rate: shown });
  const label = t("edgeLabel", { from, to, grouping, rate: shown });
  const isMoving = rate !== null && rate > 0;
  return h(
    "g",
    { key, class: isMoving ? "edge moving" : "edge", role: "img", "aria-label": label },
    h("title", null, label),
    h("path", { d: path, class: "line", "marker-end": "url(#arrow)" }),
    isMoving
      ? h("path", { d: path, class: "tuples", style: { animationDuration: `${computeDashSecs(rate)}s` } })
      : null,
    h("text", { ...middle, ...(isVertical ? { dx: -12, dy: 4 } : { dy: -8 }), class: "rate" }, text),
    h("text", { ...middle, ...(isVertical ? { dx: 12, dy: 4 } : { dy: 16 }), class: "grouping" }, grouping),
  );
}

/** Returns the animation period: one dash per tuple, limited to a speed that is still visible. */
function computeDashSecs(rate: number): number {
  return Math.round(Math.min(4, Math.max(0.15, 1 / rate)) * 100) / 100;
}

function renderNode(
  t: Translate,
  { id, type, x, y }: LayoutNode,
  height: number,
  { page, names, pipeline, problems }: Pick<GraphProps, "page" | "names" | "pipeline" | "problems">,
): View {
  const title = names.getName(id);
  const { details } = describeNode(pipeline, id, t.language);
  const bolt = page.bolts.find(({ boltId }) => boltId === id);
  const numbers: UiSpoutNumbers | UiBoltNumbers | undefined = bolt ?? page.spouts.find(({ spoutId }) => spoutId === id);
  const capacity = Number(bolt?.capacity ?? 0);
  const severity = findSeverity(problems, { component: id });
  const isRunning = page.workersTotal > 0;
  const ownLevel = isRunning ? getCapacityLevel(capacity) : "idle";
  const level = severity === null ? ownLevel : getProblemLevel(severity);
  const { executors = 0, tasks = 0 } = numbers ?? {};
  const latencyMs = findLatencyMs(numbers ?? {});
  // Storm measures a call only when it returns, so a bolt that is stuck in one would look idle.
  const isStuck = selectProblems(problems, { component: id }).some(({ code }) => stuckCodes.includes(code));
  const shown = isStuck || !isRunning ? "?" : capacity.toFixed(2);
  let below = "";
  if (!isRunning) below = t("nodeUnassigned");
  else if (bolt !== undefined)
    below = `${marks[isStuck ? "bad" : getCapacityLevel(capacity)]} ${t("nodeCapacity", { capacity: shown })}`;
  else if (latencyMs !== null) below = t("nodeLatency", { ms: latencyMs.toFixed(1) });
  const name = severity === null ? title : `${severityMarks[severity]} ${title}`;
  const label = t("nodeLabel", { type, id: title, executors, tasks, capacity: shown });
  const renderLine = (dy: number, kind: string, text: string) =>
    h("text", { x, y: y + dy - (details.length * detailHeight) / 2, class: kind, "aria-hidden": "true" }, text);
  return h(
    "a",
    {
      key: id,
      href: formatRoute({ view: "component", id: page.id, component: title }),
      class: `component ${type} ${level}`,
    },
    h("title", null, [label, ...details].join("; ")),
    h("rect", getNodeBox({ type, x, y }, height)),
    renderLine(-3, "id", shortenNodeName(name)),
    renderLine(14, "small", [t("nodeSize", { executors, tasks }), below].filter(Boolean).join(" · ")),
    details.map((text, index) => renderLine(14 + (index + 1) * detailHeight, "detail", text)),
  );
}

const detailHeight = 17;
const stuckCodes: readonly string[] = ["SL-DOCTOR-TUPLES-STUCK", "SL-DOCTOR-CALL-ENDLESS"];

type Level = "good" | "warn" | "bad";
const marks: Readonly<Record<Level, string>> = { good: "○", warn: "◐", bad: "●" };

/** Rates a bolt's capacity. From 0.5 the bolt needs attention, and near 1 it slows down the whole topology. */
function getCapacityLevel(capacity: number): Level {
  if (capacity >= 0.8) return "bad";
  return capacity >= 0.5 ? "warn" : "good";
}
