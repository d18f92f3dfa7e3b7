/**
 * Places the boxes and arrows of a topology on a grid of cells, with the spouts on the left. Each component is one
 * column to the right of its rightmost source. Each gap between columns has a vertical lane for each source whose
 * arrows change their row. This code is pure.
 */

export interface GraphNode {
  readonly id: string;
  readonly width: number;
}

export interface GraphEdge {
  readonly from: string;
  readonly to: string;
  /** The width of the edge's labels, in cells. */
  readonly width: number;
}

export interface Box {
  readonly id: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The part of an edge from one column to the next: to the right, along the lane, and to the right again. */
export interface Wire<Edge> {
  readonly edge: Edge;
  readonly start: { readonly x: number; readonly y: number };
  readonly laneX: number;
  readonly end: { readonly x: number; readonly y: number };
  /**
   * The x position of the labels above and below the wire's end. Null if the edge continues through the next column.
   */
  readonly labelX: number | null;
}

export interface GraphLayout<Edge> {
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly Box[];
  readonly wires: readonly Wire<Edge>[];
  /** The edges that close a cycle. They have no wire. */
  readonly backEdges: readonly Edge[];
}

/** A box, or an edge that passes through a column. */
interface Item<Edge> {
  readonly node: GraphNode | null;
  readonly inputs: { readonly edge: Edge; readonly source: Item<Edge> }[];
  y: number;
  height: number;
}

/** The rows for each input of a box: the rate, the arrow and the grouping. */
const inputRows = 3;
/** The maximum extra width of a gap, so that a small graph stays compact on a wide screen. */
const stretchMax = 20;

/** `nodes` must be in topological order, apart from cycles. The gaps stretch to fill `width`. */
export function layoutGraph<Edge extends GraphEdge>(
  nodes: readonly GraphNode[],
  edges: readonly Edge[],
  { width, boxRows }: { readonly width: number; readonly boxRows: number },
): GraphLayout<Edge> {
  const { columns, backEdges } = assignColumns(nodes, edges);
  for (const [index, column] of columns.entries()) placeColumn(column, columns[index - 1] ?? [], boxRows);
  const tight = connect(columns, 0);
  const stretch = Math.floor((width - tight.width) / Math.max(1, columns.length - 1));
  const height = columns.flat().reduce((max, { y, height }) => Math.max(max, y + height), 0);
  return { ...(stretch > 0 ? connect(columns, Math.min(stretch, stretchMax)) : tight), height, backEdges };
}

function assignColumns<Edge extends GraphEdge>(nodes: readonly GraphNode[], edges: readonly Edge[]) {
  const columns: Item<Edge>[][] = [];
  const placed = new Map<string, { readonly item: Item<Edge>; readonly column: number }>();
  const backEdges: Edge[] = [];
  const add = (column: number, node: GraphNode | null, inputs: Item<Edge>["inputs"]): Item<Edge> => {
    const item = { node, inputs, y: 0, height: 1 };
    columns[column] = [...(columns[column] ?? []), item];
    return item;
  };
  for (const node of nodes) {
    const own = edges.filter(({ to }) => to === node.id);
    const column = Math.max(-1, ...own.map(({ from }) => placed.get(from)?.column ?? -1)) + 1;
    const inputs = own.flatMap((edge) => {
      const from = placed.get(edge.from);
      if (from === undefined) {
        backEdges.push(edge);
        return [];
      }
      let source = from.item;
      for (let passed = from.column + 1; passed < column; passed++) source = add(passed, null, [{ edge, source }]);
      return [{ edge, source }];
    });
    placed.set(node.id, { item: add(column, node, inputs), column });
  }
  return { columns, backEdges };
}

/**
 * Orders a column's items by the position of their sources. The first arrow to an item is straight if the items above
 * it allow that.
 */
function placeColumn<Edge>(column: Item<Edge>[], previous: readonly Item<Edge>[], boxRows: number): void {
  const getWantedRow = ({ inputs }: Item<Edge>) =>
    inputs.reduce((sum, { source }) => sum + getMiddleRow(source), 0) / Math.max(1, inputs.length);
  const sources = new Map(previous.map((item) => [getMiddleRow(item), item]));
  column.sort((a, b) => getWantedRow(a) - getWantedRow(b));
  let free = 0;
  for (const item of column) {
    item.inputs.sort((a, b) => a.source.y - b.source.y);
    item.height = item.node === null ? 1 : Math.max(boxRows, item.inputs.length * inputRows);
    const [first] = item.inputs;
    item.y =
      first === undefined ? free : Math.max(free, getMiddleRow(first.source) - getInputRow({ ...item, y: 0 }, 0));
    // Avoid the row of another source, or the arrow would seem to come from that source.
    while (item.inputs.some(({ source }, index) => (sources.get(getInputRow(item, index)) ?? source) !== source))
      item.y++;
    free = item.y + item.height;
  }
}

/** Positions the columns from left to right, adding `stretch` cells to each gap. */
function connect<Edge extends GraphEdge>(columns: readonly (readonly Item<Edge>[])[], stretch: number) {
  const boxes: Box[] = [];
  const wires: Wire<Edge>[] = [];
  let right = 0;
  for (const column of columns) {
    const inputs = column.flatMap((item) =>
      item.inputs.map((input, index) => ({ ...input, item, y: getInputRow(item, index) })),
    );
    const lanes = [
      ...new Set(inputs.filter(({ source, y }) => y !== getMiddleRow(source)).map(({ source }) => source)),
    ];
    const labelX = right + 1 + lanes.length * 2;
    const labelWidth = Math.max(0, ...inputs.map(({ edge, item }) => (item.node === null ? 0 : edge.width)));
    const x = inputs.length === 0 ? 0 : labelX + labelWidth + 2 + stretch;
    const width = Math.max(0, ...column.map(({ node }) => node?.width ?? 0));
    for (const { edge, source, item, y } of inputs)
      wires.push({
        edge,
        start: { x: right, y: getMiddleRow(source) },
        laneX: right + 1 + Math.max(0, lanes.indexOf(source)) * 2,
        end: { x: (item.node === null ? x + width : x) - 1, y },
        labelX: item.node === null ? null : labelX,
      });
    for (const { node, y, height } of column) if (node !== null) boxes.push({ id: node.id, x, y, width, height });
    right = x + width;
  }
  return { width: right, boxes, wires };
}

function getMiddleRow({ y, height }: Pick<Box, "y" | "height">): number {
  return y + Math.floor((height - 1) / 2);
}

function getInputRow<Edge>(item: Item<Edge>, index: number): number {
  return item.inputs.length === 1 ? getMiddleRow(item) : item.y + 1 + index * inputRows;
}
