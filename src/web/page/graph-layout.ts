/** Places the components of a topology in its graph, with the spouts on the left or at the top. This code is pure. */
import { Graph, layout } from "@dagrejs/dagre";
import type { UiGraph } from "../../storm/client/index.ts";
import { getEdgeKey, toUserGraph } from "../../storm/client/ui-snapshot.ts";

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
  readonly width: number;
  readonly height: number;
  readonly nodes: readonly LayoutNode[];
  readonly edges: readonly LayoutEdge[];
}

export const nodeWidth = 170;
export const nodeHeight = 76;
/** An edge has its rate above it, and its grouping below. */
const edgeLabel = { width: 90, height: 40, labelpos: "c" } as const;

/** With `withSystem`, system streams and components are placed too. With `isVertical`, tuples flow downwards. */
export function layoutGraph(
  whole: UiGraph,
  withSystem: boolean,
  isVertical = false,
  boxHeight = nodeHeight,
): GraphLayout {
  const shape = withSystem ? whole : toUserGraph(whole);
  const graph = new Graph({ multigraph: true });
  const direction = isVertical ? ({ rankdir: "TB", ranksep: 56 } as const) : ({ rankdir: "LR", ranksep: 130 } as const);
  graph.setGraph({ ...direction, nodesep: 36, marginx: 12, marginy: 24 });
  graph.setDefaultEdgeLabel(() => ({}));
  const ids = Object.keys(shape);
  for (const id of ids) graph.setNode(id, { width: nodeWidth, height: boxHeight });
  const inputs = ids.flatMap((to) =>
    (shape[to]?.[":inputs"] ?? [])
      .filter((input) => ids.includes(input[":component"]))
      .map((input) => ({ to, from: input[":component"], stream: input[":stream"], grouping: input[":grouping"] })),
  );
  for (const { from, to, stream } of inputs) graph.setEdge(from, to, { ...edgeLabel }, stream);
  layout(graph);
  const { width = 0, height = 0 } = graph.graph();
  return {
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
      points: graph.edge({ v: from, w: to, name: stream }).points ?? [],
    })),
  };
}
