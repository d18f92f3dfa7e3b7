/** Draws a step-by-step simulation: servers or tasks as boxes, messages on arrows, and the tuple tree. */
import { displayWidth } from "../../../platform/i18n/index.ts";
import type {
  DiagramMessage,
  DiagramTuple,
  Tone,
  WalkDiagram,
} from "../../../teaching/simulation/playground/messages.ts";
import { h, type View } from "../view.ts";
import type { PlaygroundTranslator } from "./messages.ts";

type Point = readonly [x: number, y: number];
type Size = readonly [width: number, height: number];

const places: Readonly<Record<string, Point>> = {
  ...{ zk1: [500, 60], zk2: [135, 440], zk3: [865, 440] },
  ...{ spout: [135, 60], split: [500, 60], count: [865, 60], acker: [500, 440] },
};
const diagramSize: Size = [1000, 512];
const serverSize: Size = [250, 108];
const taskSize: Size = [200, 108];
const tupleSize: Size = [180, 84];
const lineHeight = 23;
/** The offset from the centre line for two messages in opposite directions. */
const laneOffset = 40;

/** `getDelivery` returns a message's click handler, or null if the message cannot be delivered. */
export function renderDiagram(
  { nodes, links, messages, tree }: WalkDiagram,
  getDelivery: (message: DiagramMessage) => (() => void) | null,
  t: PlaygroundTranslator,
): View {
  const size = tree.length === 0 ? serverSize : taskSize;
  const ways = messages.map((message) => {
    const isTwoWay = messages.some(({ from, to }) => from === message.to && to === message.from);
    const ends = findEnds(message, size, isTwoWay ? laneOffset : 0);
    // Move the labels of two opposite diagonal arrows away from the midpoint, where they would overlap.
    return { message, ends, share: isTwoWay && ends[0][1] !== ends[1][1] ? 0.33 : 0.5 };
  });
  const marker = {
    id: "head",
    viewBox: "0 0 10 10",
    refX: 9,
    refY: 5,
    markerWidth: 5,
    markerHeight: 5,
    orient: "auto",
  };
  return h(
    "svg",
    { class: "diagram", viewBox: `0 0 ${diagramSize.join(" ")}`, role: "img", "aria-label": t("diagram") },
    h("defs", null, h("marker", marker, h("path", { d: "M0 0L10 5L0 10z" }))),
    ...links.map((link) => renderLine(findEnds(link, size, 0), `link ${link.kind}`)),
    ...ways.map(({ message, ends }) => renderLine(ends, `way ${message.tone}`)),
    ...nodes.map(({ name, state, lines, tone }) =>
      h("g", { "data-name": name }, renderBox(getPlace(name), size, [`${name}  ${state}`.trim(), ...lines], tone)),
    ),
    ...ways.map(({ message, ends, share }) => renderMessage(message, interpolate(ends, share), getDelivery(message))),
  );
}

/** Renders the tuple tree, with one row per level. */
export function renderTupleTree(tree: readonly DiagramTuple[], t: PlaygroundTranslator): View {
  const width = 400;
  const rowHeight = 130;
  const getDepth = (index: number): number => (index < 0 ? -1 : getDepth(tree[index]?.parent ?? -1) + 1);
  const depths = tree.map((_, index) => getDepth(index));
  const centres = depths.map((depth, index): Point => {
    const count = (end: number) => depths.slice(0, end).filter((other) => other === depth).length;
    return [((count(index) + 0.5) / count(depths.length)) * width, depth * rowHeight + tupleSize[1] / 2 + 4];
  });
  const height = Math.max(1, ...depths) * rowHeight + tupleSize[1] + 8;
  return h(
    "svg",
    { class: "diagram tuple-tree", viewBox: `0 0 ${width} ${height}`, role: "img", "aria-label": t("tupleTree") },
    ...tree.map(({ parent }, index) =>
      parent < 0 ? null : renderLine([centres[parent] ?? [0, 0], centres[index] ?? [0, 0]], "link"),
    ),
    ...tree.map(({ title, lines, tone }, index) =>
      renderBox(centres[index] ?? [0, 0], tupleSize, [title, ...lines], tone),
    ),
  );
}

function getPlace(name: string): Point {
  return places[name] ?? [0, 0];
}

/** Returns the endpoints of the arrow between two boxes, shifted `offset` to the right of their centres. */
function findEnds(
  { from, to }: { readonly from: string; readonly to: string },
  [width, height]: Size,
  offset: number,
): [Point, Point] {
  const [fromX, fromY] = getPlace(from);
  const [toX, toY] = getPlace(to);
  const length = Math.hypot(toX - fromX, toY - fromY);
  const alongX = (toX - fromX) / length;
  const alongY = (toY - fromY) / length;
  const sideX = -alongY * offset;
  const sideY = alongX * offset;
  const leave = (x: number, y: number, sign: number): Point => {
    const getRoom = (half: number, side: number, along: number) =>
      (half + 4 - side * Math.sign(along)) / Math.abs(along);
    const distance = Math.min(getRoom(width / 2, sideX, sign * alongX), getRoom(height / 2, sideY, sign * alongY));
    return [x + sideX + sign * alongX * distance, y + sideY + sign * alongY * distance];
  };
  return [leave(fromX, fromY, 1), leave(toX, toY, -1)];
}

function interpolate([[x1, y1], [x2, y2]]: readonly [Point, Point], share: number): Point {
  return [x1 + (x2 - x1) * share, y1 + (y2 - y1) * share];
}

function renderLine([[x1, y1], [x2, y2]]: readonly [Point, Point], kind: string): View {
  return h("line", { x1, y1, x2, y2, class: kind });
}

/** Renders a box, with the first line as its title. */
function renderBox([x, y]: Point, [width, height]: Size, lines: readonly string[], tone: Tone): View {
  return h(
    "g",
    { class: `box ${tone}` },
    h("rect", { x: x - width / 2, y: y - height / 2, width, height, rx: 10 }),
    ...lines.map((line, index) => h("text", { x, y: y + (index - (lines.length - 1) / 2) * lineHeight }, line)),
  );
}

function renderMessage(
  { from, to, lines, tone, behind }: DiagramMessage,
  [x, y]: Point,
  onClick: (() => void) | null,
): View {
  // Estimate the width, because the text is not in the DOM yet.
  const width = Math.max(...lines.map(displayWidth)) * 8.2 + 24;
  const height = lines.length * lineHeight + 4;
  const cornerX = x + width / 2 + 6;
  const cornerY = y - height / 2 + 4;
  return h(
    "g",
    { class: onClick === null ? "message" : "message ready", "data-way": `${from} ${to}`, onClick },
    renderBox([x, y], [width, height], lines, tone),
    behind === 0
      ? null
      : [
          h("circle", { cx: cornerX, cy: cornerY, r: 14 }),
          h("text", { x: cornerX, y: cornerY, class: "behind" }, `+${behind}`),
        ],
  );
}
