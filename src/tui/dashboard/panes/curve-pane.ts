/** Draws the last minutes of one metric as an area chart, with a scale, a time axis and event markers. */
import { escapeControls } from "../../../platform/base/index.ts";
import { displayWidth } from "../../../platform/i18n/index.ts";
import { formatShortNumber, type UiCurves } from "../../../storm/client/index.ts";
import { roundUpForAxis } from "../../../storm/client/ui-snapshot.ts";
import { type Line, type Style, span } from "../../cells.ts";
import type { DashboardTranslator } from "../messages.ts";
import { Canvas } from "./canvas.ts";
import { createPane, type Pane } from "./pane.ts";

export type Measure = "tuplesPerSecond" | "latencyMs" | "capacity";

/** The minimum height of a readable chart. */
export const curveRowsMin = 6;

const blocks = " ▁▂▃▄▅▆▇█";
const minutesMax = 3;
const minuteMs = 60_000;
const scaleWidth = 6;
const markLetters = { "worker-ended": "w", rebalance: "r", kill: "k", error: "e" } as const;
const styles: Readonly<Record<Measure, Style>> = { tuplesPerSecond: "good", latencyMs: "accent", capacity: "warn" };

export function createCurvePane(
  curves: UiCurves | null,
  component: string,
  measure: Measure,
  t: DashboardTranslator,
): Pane {
  const own = curves?.components.find(({ id }) => id === component);
  const values = own?.[measure] ?? [];
  const { timesMs = [], marks: allMarks = [] } = curves ?? {};
  const endMs = Math.max(timesMs.at(-1) ?? 0, allMarks.at(-1)?.atMs ?? 0);
  // Use a shorter time span for a new topology, so that its chart fills the pane sooner.
  const minutes = Math.max(1, Math.min(minutesMax, Math.ceil((endMs - (timesMs[0] ?? endMs)) / minuteMs)));
  const spanMs = minutes * minuteMs;
  const startMs = endMs - spanMs;
  const marks = allMarks.filter(({ atMs }) => atMs > startMs);
  const name = { tuplesPerSecond: t("tuplesPerSecond"), latencyMs: t("latency"), capacity: t("capacity") }[measure];
  const latest = values.at(-1) ?? null;
  const legend = [...new Set(marks.map(({ kind }) => kind))].map(
    (kind) => `${markLetters[kind]}: ${t(`${kind}-mark`)}`,
  );
  const options = {
    title: `${escapeControls(own?.label ?? component)} · ${name}`,
    note: latest === null ? [] : [span(formatValue(latest), "bold")],
    footer: legend.length === 0 ? [] : [span(legend.join("  "), "bad")],
  };
  return createPane(options, (width, height) => {
    const columns = width - scaleWidth - 1;
    const rows = height - 1;
    if (columns < 1 || rows < 1) return [];
    // Each point covers the interval before its timestamp.
    const shown = Array.from({ length: columns }, (_, x) => {
      const atMs = startMs + ((x + 1) * spanMs) / columns;
      const index = timesMs.findIndex((timeMs) => timeMs >= atMs);
      return atMs <= (timesMs[0] ?? 0) - (curves?.stepMs ?? 0) ? null : (values.at(index) ?? null);
    });
    const top = roundUpForAxis(Math.max(...shown.map((value) => value ?? 0), measure === "capacity" ? 1 : 0) || 1);
    const canvas = new Canvas(width, height);
    for (const [y, line] of renderArea(shown, top, rows, styles[measure]).entries()) canvas.write(0, y, ...line);
    canvas.write(0, rows, span("0".padStart(scaleWidth - 1)), span(`└${"─".repeat(columns)}`, "frame"));
    const past = ` ${t("minutesAgo", { minutes })} `;
    const now = ` ${t("now")} `;
    if (displayWidth(past + now) < columns) {
      canvas.write(scaleWidth, rows, span(past));
      canvas.write(width - displayWidth(now), rows, span(now));
    }
    for (const { atMs, kind } of marks) {
      const x = scaleWidth + Math.min(columns - 1, Math.floor(((atMs - startMs) / spanMs) * columns));
      // Stop the marker line above the filled area, where it would look like a gap.
      const lineRows = Math.max(1, Math.floor(rows * (1 - (shown[x - scaleWidth] ?? 0) / top)));
      for (let y = 0; y < lineRows; y++) canvas.write(x, y, span(y === 0 ? markLetters[kind] : "│", "bad"));
    }
    return canvas.lines;
  });
}

/** Draws the area with block characters, which give each cell eight levels of height. */
function renderArea(values: readonly (number | null)[], top: number, rows: number, style: Style): Line[] {
  const levels = blocks.length - 1;
  const heights = values.map((value) => (value ? Math.max(1, Math.round((value / top) * rows * levels)) : 0));
  return Array.from({ length: rows }, (_, y) => {
    const below = (rows - 1 - y) * levels;
    const isNamed = y === 0 || (rows >= 4 && y === Math.floor(rows / 2));
    return [
      span((isNamed ? formatValue(y === 0 ? top : top / 2) : "").padStart(scaleWidth - 1)),
      span(isNamed ? "┤" : "│", "frame"),
      span(heights.map((height) => blocks[Math.max(0, Math.min(levels, height - below))]).join(""), style),
    ];
  });
}

function formatValue(value: number): string {
  return value < 10 ? `${Number(Number(value.toPrecision(2)).toFixed(3))}` : formatShortNumber(value);
}
