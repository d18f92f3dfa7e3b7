/** Lays out a topology's charts as lines and labels, for the web page and for SVG and PNG files. This code is pure. */
import { formatShortNumber } from "./rates.ts";
import type { UiCurves, UiResultCurve } from "./ui-responses.ts";

export type ChartPoint = readonly [x: number, y: number];

/** Positions are pixels from the top left. Colours are `#rrggbb`, and default to the text or grid colour. */
export type ChartShape =
  | { readonly points: readonly ChartPoint[]; readonly colour?: string; readonly isDashed?: boolean }
  | { readonly text: string; readonly at: ChartPoint; readonly anchor: "start" | "middle" | "end" };

export interface Chart {
  readonly title: keyof typeof chartTexts;
  readonly shapes: readonly ChartShape[];
}

export interface LegendEntry {
  readonly text: string;
  readonly colour: string;
  readonly isDashed: boolean;
}

export const chartSize = { width: 520, height: 190 } as const;

export const chartTexts = {
  tuplesPerSecond: { en: "Tuples per second", zh: "每秒 tuple 数" },
  completeMs: { en: "Complete latency (ms)", zh: "完成延迟（ms）" },
  executeMs: { en: "Execute latency (ms)", zh: "执行延迟（ms）" },
  capacity: { en: "Capacity", zh: "负载" },
  "worker-ended-mark": { en: "worker offline", zh: "worker 离线" },
  "rebalance-mark": { en: "rebalance", zh: "重新平衡" },
  "kill-mark": { en: "kill", zh: "终止" },
  "error-mark": { en: "error", zh: "错误" },
} as const;

type Mark = UiCurves["marks"][number];

/** These colours are legible on both light and dark backgrounds. */
const curveColours = ["#1f77d0", "#e07b00", "#1b9e5a", "#c0459e", "#00a0b0", "#9a7b2e", "#7f68e0", "#7d8a97"];
const markColours: Readonly<Record<Mark["kind"], string>> = {
  "worker-ended": "#8a8a8a",
  rebalance: "#9467bd",
  kill: "#a0522d",
  error: "#e0352b",
};
const left = 60;
const right = chartSize.width - 36;
const top = 10;
const bottom = chartSize.height - 26;
const rows = 4;
const columns = 4;
const spanMsMin = 60_000;
/** The possible intervals between ticks on the time axis. */
const timeStepsMs = [15_000, 30_000, 60_000, 120_000, 300_000, 600_000, 900_000];

export function buildCharts(curves: UiCurves): Chart[] {
  const buildChart = (
    title: Chart["title"],
    measure: "tuplesPerSecond" | "latencyMs" | "capacity",
    type?: string,
  ): Chart => {
    const series = curves.components.flatMap((each, index) =>
      (type ?? each.type) === each.type ? [{ values: each[measure], colour: getSeriesColour(index) }] : [],
    );
    return { title, shapes: buildShapes(curves, series, measure === "capacity" ? 1 : 0) };
  };
  return [
    buildChart("tuplesPerSecond", "tuplesPerSecond"),
    buildChart("capacity", "capacity", "bolt"),
    buildChart("completeMs", "latencyMs", "spout"),
    buildChart("executeMs", "latencyMs", "bolt"),
  ];
}

/** Builds the legend: first the components, then the kinds of event marks in the chart. */
export function buildLegend(
  { components, marks }: UiCurves,
  t: (key: keyof typeof chartTexts) => string,
): LegendEntry[] {
  const kinds = [...new Set(marks.map(({ kind }) => kind))];
  return [
    ...components.map(({ id, label = id }, index) => ({
      text: label,
      colour: getSeriesColour(index),
      isDashed: false,
    })),
    ...kinds.map((kind) => ({ text: t(`${kind}-mark`), colour: markColours[kind], isDashed: true })),
  ];
}

/** Returns the local time, such as `14:05:30`. */
export function formatClockTime(timeMs: number): string {
  return new Date(timeMs).toTimeString().slice(0, 8);
}

interface Series {
  readonly values: readonly (number | null)[];
  readonly colour: string;
}

/** The value axis extends at least to `topMin`. */
function buildShapes({ timesMs, marks }: UiCurves, series: readonly Series[], topMin: number): ChartShape[] {
  const endMs = Math.max(timesMs.at(-1) ?? 0, marks.at(-1)?.atMs ?? 0);
  const startMs = Math.min(timesMs[0] ?? endMs, endMs - spanMsMin);
  const highest = series.reduce((max, { values }) => Math.max(max, ...values.map((value) => value ?? 0)), topMin);
  const step = roundUpForAxis((highest || 1) / rows);
  const toX = (timeMs: number) => roundToTenths(left + ((timeMs - startMs) / (endMs - startMs)) * (right - left));
  const toY = (value: number) => roundToTenths(bottom - (value / (step * rows)) * (bottom - top));
  const buildVerticalLine = (timeMs: number, from: number, to: number): ChartPoint[] =>
    [from, to].map((at) => [toX(timeMs), at]);
  const shapes: ChartShape[] = [];
  for (let row = 0; row <= rows; row++) shapes.push(...buildGridLine(row * step, toY));
  const tickMs = timeStepsMs.find((ms) => ms * columns >= endMs - startMs) ?? (endMs - startMs) / columns;
  for (let timeMs = Math.ceil(startMs / tickMs) * tickMs; timeMs <= endMs; timeMs += tickMs) {
    shapes.push({ points: buildVerticalLine(timeMs, bottom, bottom + 4) });
    shapes.push({ text: formatClockTime(timeMs), at: [toX(timeMs), bottom + 19], anchor: "middle" });
  }
  for (const { atMs, kind } of marks)
    if (atMs >= startMs)
      shapes.push({ points: buildVerticalLine(atMs, top, bottom), colour: markColours[kind], isDashed: true });
  for (const { values, colour } of series) {
    const runs: ChartPoint[][] = [[]];
    for (const [index, value] of values.entries()) {
      if (value === null) runs.push([]);
      else runs.at(-1)?.push([toX(timesMs[index] ?? 0), toY(value)]);
    }
    // A point between two gaps is drawn as a dot.
    for (const run of runs)
      if (run.length > 0) shapes.push({ points: run.length > 1 ? run : [...run, ...run], colour });
  }
  return shapes;
}

/** Returns the lowest and the highest value of a curve. The range always includes zero. */
export function findValueRange({ series }: UiResultCurve): readonly [low: number, high: number] {
  const values = series.flatMap(({ points }) => points.map(({ value }) => value));
  return [values.reduce((a, b) => Math.min(a, b), 0), values.reduce((a, b) => Math.max(a, b), 0)];
}

/** Lays out the curve of a stored table. */
export function buildResultChart(curve: UiResultCurve): { shapes: ChartShape[]; legend: LegendEntry[] } {
  const [low, high] = findValueRange(curve);
  const step = roundUpForAxis((high - low || 1) / rows);
  const first = Math.floor(low / step);
  const last = Math.max(first + 1, Math.ceil(high / step));
  const toY = (value: number) => roundToTenths(bottom - ((value / step - first) / (last - first)) * (bottom - top));
  const shapes: ChartShape[] = [
    { text: curve.from, at: [left, bottom + 19], anchor: "start" },
    { text: curve.to, at: [right, bottom + 19], anchor: "end" },
  ];
  for (let row = first; row <= last; row++) shapes.push(...buildGridLine(row * step, toY));
  for (const [index, { points }] of curve.series.entries()) {
    const run = points.map(({ x, value }): ChartPoint => [roundToTenths(left + x * (right - left)), toY(value)]);
    shapes.push({ points: run.length > 1 ? run : [...run, ...run], colour: getSeriesColour(index) });
  }
  const legend = curve.series.map(({ name }, at) => ({ text: name, colour: getSeriesColour(at), isDashed: false }));
  return { shapes, legend: legend.filter(({ text }) => text !== "") };
}

function buildGridLine(exact: number, toY: (value: number) => number): ChartShape[] {
  const value = Number(exact.toPrecision(3));
  return [
    { points: [left, right].map((at) => [at, toY(value)]) },
    { text: value < 100 ? `${value}` : formatShortNumber(value), at: [left - 6, toY(value) + 4], anchor: "end" },
  ];
}

function getSeriesColour(index: number): string {
  return curveColours[index % curveColours.length] ?? "";
}

/** Rounds a value up to a number that makes a good axis label, such as 137 to 150. */
export function roundUpForAxis(value: number): number {
  const unit = 10 ** Math.floor(Math.log10(value));
  return unit * ([1, 1.5, 2, 2.5, 3, 4, 5, 7.5].find((factor) => factor * unit >= value) ?? 10);
}

function roundToTenths(value: number): number {
  return Math.round(value * 10) / 10;
}

/** Returns the SVG element for a shape: its name, its attributes, and its text. */
export function toSvgElement(shape: ChartShape): readonly [string, Record<string, string | number>, string] {
  if ("text" in shape)
    return ["text", { x: shape.at[0], y: shape.at[1], "text-anchor": shape.anchor, fill: "currentColor" }, shape.text];
  const { points, colour, isDashed = false } = shape;
  const line = colour === undefined ? { "stroke-opacity": 0.2 } : { "stroke-width": isDashed ? 1.5 : 2 };
  const ends = isDashed ? { "stroke-dasharray": "4 3" } : { "stroke-linecap": "round", "stroke-linejoin": "round" };
  const attributes = { points: points.join(" "), fill: "none", stroke: colour ?? "currentColor", ...line, ...ends };
  return ["polyline", attributes, ""];
}
