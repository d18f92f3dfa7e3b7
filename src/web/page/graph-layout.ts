/** Places the components of a topology in its graph, with the spouts on the left or at the top. This code is pure. */
import { Graph, layout } from "@dagrejs/dagre";
import type { UiGraph } from "../../storm/client/index.ts";
import { getEdgeKey, toUserGraph } from "../../storm/client/ui-snapshot.ts";

/** The part of a `UiGraph` that determines its layout. */
type GraphShape = Readonly<
  Record<
    string,
    {
      readonly ":type": LayoutNode["type"];
      readonly ":inputs": readonly Readonly<Record<":component" | ":stream" | ":grouping", string>>[];
    }
  >
>;

export interface LayoutNode {
  readonly id: string;
  readonly type: "spout" | "bolt";
  readonly x: number;
  readonly y: number;
}

export interface LayoutEdge {
  readonly key: string;
  readonly from: string;
  readonly to: string;
  readonly stream: string;
  readonly grouping: string;
  readonly points: readonly { readonly x: number; readonly y: number }[];
}

export interface GraphLayout {
  readonly isVertical: boolean;
  readonly width: number;
  readonly height: number;
  readonly nodes: readonly LayoutNode[];
  readonly edges: readonly LayoutEdge[];
}

const nodeWidth = 290;
export const nodeHeight = 42;
const nameLengthMax = 27;
/** The rate and the grouping are drawn on both sides of a vertical edge, and above and below a horizontal one. */
const vertical = { graph: { rankdir: "TB", marginy: 8 }, label: { width: 130, height: 14 } } as const;
const horizontal = { graph: { rankdir: "LR", marginy: 24 }, label: { width: 90, height: 40 } } as const;
/**
 * The gap between ranks in pixels, excluding the label. Wide gaps show moving tuples best; long chains need narrow
 * ones.
 */
const gaps = { wide: 56, print: 24, narrow: 8 };
/** The space for the graph next to the results, in pixels, on a 1366 × 768 screen. */
const room = { width: 780, height: 510 };

/** Returns the scale at which a layout fills the available space on a laptop without scrolling. */
export function computeScale({ width, height }: GraphLayout): number {
  return Math.min(room.width / width, room.height / height);
}

/** Chooses the direction that allows the larger scale: vertical for a chain, and horizontal for a wide fan-out. */
export function fitGraph(whole: UiGraph, withSystem: boolean, boxHeight = nodeHeight): GraphLayout {
  const shape = withSystem ? whole : toUserGraph(whole);
  const wide = layoutGraph(shape, true, boxHeight);
  if (computeScale(wide) >= 1) return wide;
  const down = layoutGraph(shape, true, boxHeight, gaps.narrow);
  if (computeScale(down) >= 1) return down;
  const right = layoutGraph(shape, false, boxHeight);
  return computeScale(right) > computeScale(down) ? right : down;
}

/** Lays the graph out downwards, which suits a sheet of paper. */
export function layoutForPrint(shape: GraphShape): GraphLayout {
  return layoutGraph(shape, true, nodeHeight, gaps.print);
}

/** Returns the SVG path of an edge, and the position of its labels. */
export function getEdgePath(points: LayoutEdge["points"]) {
  const path = points.map(({ x, y }, index) => `${index === 0 ? "M" : "L"}${x} ${y}`).join(" ");
  return { path, middle: points[Math.floor(points.length / 2)] ?? { x: 0, y: 0 } };
}

/** Returns the attributes of a component's SVG rectangle. A spout has round ends. */
export function getNodeBox({ type, x, y }: Omit<LayoutNode, "id">, height: number) {
  return {
    x: x - nodeWidth / 2,
    y: y - height / 2,
    width: nodeWidth,
    height,
    rx: type === "spout" ? nodeHeight / 2 : 10,
  };
}

/** Truncates a component's name to fit its box. */
export function shortenNodeName(name: string): string {
  return name.length > nameLengthMax ? `${name.slice(0, nameLengthMax - 1)}…` : name;
}

/** Computes the layout, from top to bottom if `isVertical`, and otherwise from left to right. */
function layoutGraph(shape: GraphShape, isVertical: boolean, boxHeight: number, gap = gaps.wide): GraphLayout {
  const graph = new Graph({ multigraph: true });
  const direction = isVertical ? vertical : horizontal;
  graph.setGraph({ ...direction.graph, ranksep: gap, nodesep: 16, marginx: 12 });
  graph.setDefaultEdgeLabel(() => ({}));
  const ids = Object.keys(shape);
  for (const id of ids) graph.setNode(id, { width: nodeWidth, height: boxHeight });
  const inputs = ids.flatMap((to) =>
    (shape[to]?.[":inputs"] ?? [])
      .filter((input) => ids.includes(input[":component"]))
      .map((input) => ({ to, from: input[":component"], stream: input[":stream"], grouping: input[":grouping"] })),
  );
  for (const { from, to, stream } of inputs) graph.setEdge(from, to, { ...direction.label, labelpos: "c" }, stream);
  layout(graph);
  // Straighten the ends of each edge. Dagre aims them at the box's centre, so they could cross the labels.
  const straighten = (points: LayoutEdge["points"], from: string, to: string) =>
    points.map((point, index) => {
      if (!isVertical || from === to || (index > 0 && index < points.length - 1)) return point;
      const { x = 0, y = 0 } = graph.node(index === 0 ? from : to);
      const next = points.at(index === 0 ? 1 : -2) ?? point;
      const reach = (nodeWidth - nodeHeight) / 2;
      return { x: Math.min(x + reach, Math.max(x - reach, next.x)), y: y + (Math.sign(next.y - y) * boxHeight) / 2 };
    });
  const { width = 0, height = 0 } = graph.graph();
  return {
    isVertical,
    width,
    height,
    nodes: ids.map((id) => {
      const { x = 0, y = 0 } = graph.node(id);
      return { id, type: shape[id]?.[":type"] ?? "bolt", x, y };
    }),
    edges: inputs.map(({ from, to, stream, grouping }) => ({
      key: getEdgeKey(from, stream, to),
      from,
      to,
      stream,
      grouping,
      points: straighten(graph.edge({ v: from, w: to, name: stream }).points ?? [], from, to),
    })),
  };
}
