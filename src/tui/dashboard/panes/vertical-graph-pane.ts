/** Draws a topology from top to bottom, for a narrow pane. This code is pure. */
import { escapeControls } from "../../../platform/base/index.ts";
import { type Line, span } from "../../cells.ts";
import type { ComponentSummary, TopologySummary } from "../topology-summary.ts";
import { createPane, frameSize, measure, type SizedPane } from "./pane.ts";

/** Creates the pane. If boxes would need more than `rowsMax` rows, each component is drawn as a single line. */
export function createVerticalGraphPane(topology: TopologySummary, rowsMax: number): SizedPane {
  const draw = (drawComponent: (component: ComponentSummary) => Line[]) =>
    topology.components.flatMap((component, index) => [...drawInputs(topology, index), ...drawComponent(component)]);
  const boxes = draw(drawBox);
  const lines = boxes.length + frameSize <= rowsMax ? boxes : draw((component) => [renderLabel(component)]);
  const rows = lines.length + frameSize;
  const footer = rows > rowsMax ? [span("…")] : [];
  return { pane: createPane({ title: topology.title, footer }, () => lines), rows: Math.min(rows, rowsMax) };
}

/**
 * Draws one arrow for each source of a component. If a source has several streams, the one with the shortest label (the
 * default stream) is shown. An arrow names its source unless the source is directly above.
 */
function drawInputs({ components, streams }: TopologySummary, index: number): Line[] {
  const inputs = streams
    .filter(({ to }) => to === components[index]?.id)
    .sort((a, b) => b.label.length - a.label.length);
  return [...new Map(inputs.map((stream) => [stream.from, stream])).values()].map(({ from, label, rateText }) => [
    span(
      from === components[index - 1]?.id
        ? "   ▼ "
        : `   ${escapeControls(components.find(({ id }) => id === from)?.label ?? from)} ▶ `,
      "accent",
    ),
    span(rateText, "bold"),
    span(`  ${label}`),
  ]);
}

function renderLabel({ label, details, mark, style, executors }: ComponentSummary): Line {
  const services = details.slice(0, 1).map((line) => span(`${line} `, "accent"));
  return [span(` ${mark} `, style), span(escapeControls(label), "bold"), span(` (${executors}) `), ...services];
}

/** Draws a component's box, with round corners for a spout. */
function drawBox(component: ComponentSummary): Line[] {
  const { type, style } = component;
  const label = renderLabel(component);
  const corners = type === "spout" ? "╭╮╰╯" : "┌┐└┘";
  return [
    [span(` ${corners[0]}${` ${type} `.padEnd(measure(label), "─")}${corners[1]}`, style)],
    [span(" │", style), ...label, span("│", style)],
    [span(` ${corners[2]}${"─".repeat(measure(label))}${corners[3]}`, style)],
  ];
}
