/** Draws a topology as boxes and arrows. Dots move along an arrow while tuples flow. This code is pure. */
import { escapeControls } from "../../../platform/base/index.ts";
import { displayWidth, wrapText } from "../../../platform/i18n/index.ts";
import { fit, fitLine, type Line, span } from "../../cells.ts";
import type { DashboardTranslator } from "../messages.ts";
import type { ComponentSummary, StreamSummary, TopologySummary } from "../topology-summary.ts";
import { formatCountWithNoun } from "../view.ts";
import { Canvas } from "./canvas.ts";
import { type Box, type GraphLayout, layoutGraph, type Wire } from "./graph-layout.ts";
import { createPane, frameSize, measure, type SizedPane } from "./pane.ts";

export interface GraphPaneOptions {
  readonly nowMs: number;
  /** The pane's width and maximum height. */
  readonly width: number;
  readonly rowsMax: number;
  /** The component ids in table order, and the selected row. If omitted, boxes are not selectable. */
  readonly selection?: { readonly ids: readonly string[]; readonly chosen: number };
}

type Edge = StreamSummary & { readonly width: number };

/** The time that an animated dot takes to move one cell. */
export const dotStepMs = 250;
const fullBoxRows = 5;
const smallBoxRows = 3;
const nameWidthMax = 24;
/** A fixed width for `12.3k/s` plus a space, so that boxes do not move when a rate changes. */
const rateWidth = 8;
const gaugeWidth = 7;
/** The width of the gauge with its number. */
const factsWidth = gaugeWidth + 5;

/**
 * Creates the graph pane. If the graph is too large, the boxes show only their names. If it is still too large, the
 * pane shows the area around the selected box.
 */
export function createGraphPane(
  topology: TopologySummary,
  options: GraphPaneOptions,
  t: DashboardTranslator,
): SizedPane & { readonly isWhole: boolean } {
  const { nowMs, width, rowsMax, selection } = options;
  const room = { width: width - frameSize - 2, height: rowsMax - frameSize };
  const edges = topology.streams.map((each) => ({
    ...each,
    width: Math.max(rateWidth, displayWidth(shorten(each.label))),
  }));
  const notes = topology.watermarks.flatMap((line) => wrapText(line, room.width));
  const detailRows = Math.max(0, ...topology.components.map(({ details }) => details.length));
  const place = (boxRows: number) => {
    const nodes = topology.components.map((each) => ({
      id: each.id,
      width: Math.max(...renderBoxText(each, boxRows, t).map(measure), boxRows === fullBoxRows ? factsWidth : 5) + 4,
    }));
    const layout = layoutGraph(nodes, edges, { width: room.width, boxRows: boxRows + detailRows });
    const rows = layout.height + layout.backEdges.length + notes.length;
    return { layout, boxRows, rows, isWhole: layout.width <= room.width && rows <= room.height };
  };
  const full = place(fullBoxRows);
  const { layout, boxRows, rows, isWhole } = full.isWhole ? full : place(smallBoxRows);
  const chosenId = selection?.ids[selection.chosen];
  const legend = boxRows === fullBoxRows ? [span("█░", "good"), span(` ${t("gaugeLegend")}`)] : [];
  const partKey = selection === undefined ? "graphPart" : "graphPartMoves";
  const footer = isWhole ? legend : [span(t(partKey), "warn")];
  const pane = createPane({ title: topology.title, note: topology.facts, footer }, (columns, height) => {
    const box = layout.boxes.find(({ id }) => id === chosenId);
    const left = findOffset(layout.width, columns, box === undefined ? 0 : box.x + box.width / 2);
    const top = findOffset(rows, height, box === undefined ? 0 : box.y + box.height / 2);
    const canvas = new Canvas(columns, height, left, top);
    drawWires(canvas, layout, Math.floor(nowMs / dotStepMs));
    const components = new Map(topology.components.map((each) => [each.id, each]));
    for (const each of layout.boxes) {
      const component = components.get(each.id);
      const row = selection?.ids.indexOf(each.id) ?? -1;
      if (component !== undefined)
        drawBox(canvas, each, component, { text: renderBoxText(component, boxRows, t), row, isChosen: each === box });
    }
    for (const [index, { text }] of layout.backEdges.entries())
      canvas.write(Math.max(0, left), layout.height + index, span(t("backEdge", { stream: text }), "accent"));
    for (const [index, line] of notes.entries()) canvas.write(left + 1, rows - notes.length + index, span(line));
    return canvas.lines;
  });
  return { pane, rows: Math.min(rowsMax, rows + frameSize), isWhole };
}

/** Returns the viewport offset that centres a small drawing, or centres `focus` in a large one. */
function findOffset(size: number, room: number, focus: number): number {
  return Math.ceil(size <= room ? (size - room) / 2 : Math.max(0, Math.min(size - room, focus - room / 2)));
}

function shorten(text: string): string {
  return displayWidth(text) <= nameWidthMax ? text : fit(text, nameWidthMax);
}

function renderBoxText(component: ComponentSummary, boxRows: number, t: DashboardTranslator): Line[] {
  const { label, mark, style, executors, capacity, latencyMs } = component;
  const name = [span(`${mark} `, style), span(shorten(escapeControls(label)), "bold")];
  const details = component.details.map((line) => [span(line, "accent")]);
  if (boxRows < fullBoxRows) return [name, ...details];
  const filled = Math.min(gaugeWidth, Math.round(Number(capacity) * gaugeWidth));
  const load =
    capacity === null
      ? [span(latencyMs === null ? "" : fit(`${Number(latencyMs).toFixed(1)} ms`, factsWidth).trimEnd())]
      : [span("█".repeat(filled) + "░".repeat(gaugeWidth - filled), style), span(` ${Number(capacity).toFixed(2)}`)];
  return [name, [span(formatCountWithNoun(executors, "executors", t))], load, ...details];
}

/** Draws a component's box. A spout has round corners, as in the web UI. `row` is the box's row in the table, or -1. */
function drawBox(
  canvas: Canvas,
  { x, y, width, height }: Box,
  { type, style }: ComponentSummary,
  { text, row, isChosen }: { readonly text: readonly Line[]; readonly row: number; readonly isChosen: boolean },
): void {
  const thinBorder = type === "spout" ? "─│╭╮╰╯" : "─│┌┐└┘";
  const [across = "", down = "", ...corners] = isChosen ? "═║╔╗╚╝" : thinBorder;
  const inner = width - frameSize;
  const above = Math.floor((height - frameSize - text.length) / 2);
  const inside = Array.from({ length: height - frameSize }, (_, index): Line => {
    const line = text[index - above] ?? [];
    const centred = [span(" ".repeat(Math.floor((inner - measure(line)) / 2))), ...line];
    return [span(down, style), ...fitLine(centred, inner), span(down, style)];
  });
  const lines: Line[] = [
    [span(`${corners[0]}${` ${type} `.padEnd(inner, across)}${corners[1]}`, style)],
    ...inside,
    [span(`${corners[2]}${across.repeat(inner)}${corners[3]}`, style)],
  ];
  for (const [index, line] of lines.entries())
    canvas.write(x, y + index, ...line.map((each) => (row < 0 ? each : { ...each, press: `row ${row}` })));
}

const up = 1;
const right = 2;
const down = 4;
const left = 8;
/** The box-drawing characters, indexed by a bit mask of the directions in which lines leave the cell. */
const junctions = " │─└││┌├─┘─┴┐┤┬┼";

function drawWires(canvas: Canvas, { wires }: GraphLayout<Edge>, step: number): void {
  // Draw junctions only between wires from the same source. Other wires cross without a junction.
  const sources = [...Map.groupBy(wires, ({ start }) => `${start.x} ${start.y}`).values()];
  for (const own of sources) for (const wire of own) drawRow(canvas, wire.start.y, wire.start.x, wire.laneX - 1);
  for (const own of sources) drawLane(canvas, own);
  for (const { edge, laneX, end, labelX } of wires) {
    drawRow(canvas, end.y, laneX + 1, end.x);
    if (labelX === null) continue;
    const rate = edge.rate ?? 0;
    // Each tenfold increase in rate moves the dots one cell closer together.
    const gap = Math.max(3, 7 - Math.floor(Math.log10(Math.max(1, rate))));
    if (rate > 0) for (let x = labelX + (step % gap); x < end.x; x += gap) canvas.write(x, end.y, span("●", "warn"));
    canvas.write(end.x, end.y, span("▶", "accent"));
    const writeCentred = (y: number, text: string, style: "bold" | "plain") =>
      canvas.write(labelX + Math.max(0, Math.floor((end.x - labelX - displayWidth(text)) / 2)), y, span(text, style));
    writeCentred(end.y - 1, edge.rateText, "bold");
    writeCentred(end.y + 1, shorten(edge.label), "plain");
  }
}

function drawRow(canvas: Canvas, y: number, from: number, to: number): void {
  canvas.write(from, y, span("─".repeat(Math.max(0, to - from + 1)), "accent"));
}

/** Draws the vertical line that the wires from one source share. */
function drawLane(canvas: Canvas, wires: readonly Wire<Edge>[]): void {
  const [first] = wires;
  if (first === undefined) return;
  const ends = new Set(wires.map(({ end }) => end.y));
  const top = Math.min(first.start.y, ...ends);
  const bottom = Math.max(first.start.y, ...ends);
  for (let y = top; y <= bottom; y++) {
    const vertical = (y > top ? up : 0) + (y < bottom ? down : 0);
    const horizontal = (y === first.start.y ? left : 0) + (ends.has(y) ? right : 0);
    canvas.write(first.laneX, y, span(junctions[vertical + horizontal] ?? "", "accent"));
  }
}
