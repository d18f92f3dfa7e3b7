/** Draws the board's line and pie charts with Chart.js. Only the registered parts of the library are bundled. */
import {
  ArcElement,
  Chart,
  type ChartConfiguration,
  DoughnutController,
  LinearScale,
  LineController,
  LineElement,
  PointElement,
  Tooltip,
} from "chart.js";
import type { Language } from "../../../platform/i18n/index.ts";
import { h, useEffect, useRef, type View } from "../view.ts";
import type { LineSeries } from "./history.ts";
import { layOutTimeAxis } from "./time-axis.ts";

Chart.register(ArcElement, DoughnutController, LinearScale, LineController, LineElement, PointElement, Tooltip);

interface LineProps {
  readonly title: string;
  readonly series: readonly LineSeries[];
  readonly isWallClock: boolean;
  readonly language: Language;
  /** Points that are further apart are not joined. Default: all are. */
  readonly gapMs?: number;
}

interface PieProps {
  readonly title: string;
  readonly slices: readonly { label: string; value: number; text: string; colour: string }[];
}

/** These colours are legible on both themes. The last is grey. */
const colours = ["#2f8be6", "#f08c1a", "#22a868", "#d453ab", "#14b3c4", "#8b72f0", "#c9a227", "#8894a1"];
const common = { animation: false, maintainAspectRatio: false, locale: "en-US" } as const;
/** Longer series have no dots. */
const dottedPointsMax = 30;
/** The room for one label of the time axis, in multiples of the font size. */
const tickWidth = 7;

/** Index -1 is grey. */
export function getColour(index: number): string {
  return colours.at(index % colours.length) ?? "";
}

export function LineChart({ title, series, isWallClock, language, gapMs }: LineProps): View {
  const times = series.flatMap(({ points }) => points.map(({ x }) => x));
  const min = Math.min(...times);
  const max = Math.max(...times, min + 1000);
  const shortNumbers = new Intl.NumberFormat(language, { notation: "compact", maximumSignificantDigits: 4 });
  const canvas = useChart<"line">(title, (style, width) => {
    const size = Number.parseFloat(style.fontSize);
    const axis = layOutTimeAxis(min, max, isWallClock, width / (size * tickWidth));
    const grid = { color: style.getPropertyValue("--line") };
    return {
      type: "line",
      data: {
        datasets: series.map(({ name, points }, at) => ({
          label: name,
          data: [...points],
          clip: false,
          spanGaps: gapMs ?? false,
          borderColor: getColour(at),
          backgroundColor: getColour(at),
          borderWidth: size / 6,
          pointRadius: points.length > dottedPointsMax ? 0 : size / 6,
        })),
      },
      options: {
        ...common,
        interaction: { mode: "nearest", axis: "x", intersect: false },
        plugins: { tooltip: { callbacks: { title: ([item]) => axis.formatExact(item?.parsed.x ?? 0) } } },
        scales: {
          x: {
            type: "linear",
            min,
            max,
            grid: { display: false },
            border: grid,
            afterBuildTicks: (scale) => {
              scale.ticks = axis.ticks.map((value) => ({ value }));
            },
            ticks: { maxRotation: 0, callback: (value) => axis.format(Number(value)) },
          },
          y: {
            beginAtZero: true,
            grid,
            border: { display: false },
            ticks: { maxTicksLimit: 6, callback: (value) => shortNumbers.format(Number(value)) },
          },
        },
      },
    };
  });
  const renderEntry = ({ name }: LineSeries, at: number) =>
    h(
      "li",
      null,
      h("span", { class: "dot", style: { background: getColour(at) } }),
      h("span", { class: "label" }, name),
    );
  return [
    canvas,
    series.every(({ name }) => name === "") ? null : h("ul", { class: "series" }, series.map(renderEntry)),
  ];
}

export function PieChart({ title, slices }: PieProps): View {
  return useChart<"doughnut">(title, (style) => ({
    type: "doughnut",
    data: {
      labels: slices.map(({ label }) => label),
      datasets: [
        {
          data: slices.map(({ value }) => value),
          backgroundColor: slices.map(({ colour }) => colour),
          borderColor: style.getPropertyValue("--card"),
        },
      ],
    },
    options: { ...common, plugins: { tooltip: { callbacks: { label: ({ dataIndex }) => slices[dataIndex]?.text } } } },
  }));
}

/** Returns a canvas whose chart is updated at each render. `configure` gets the canvas' style and width. */
function useChart<Type extends "line" | "doughnut">(
  title: string,
  configure: (style: CSSStyleDeclaration, width: number) => ChartConfiguration<Type>,
): View {
  const canvas = useRef<HTMLCanvasElement | null>(null);
  const chart = useRef<Chart<Type> | null>(null);
  useEffect(() => {
    if (canvas.current === null) return;
    const style = getComputedStyle(canvas.current);
    Chart.defaults.color = style.color;
    Object.assign(Chart.defaults.font, { family: style.fontFamily, size: Number.parseFloat(style.fontSize) });
    const config = configure(style, canvas.current.parentElement?.clientWidth ?? 0);
    if (chart.current === null) chart.current = new Chart(canvas.current, config);
    else Object.assign(chart.current, { data: config.data, options: config.options }).update();
  });
  useEffect(() => () => chart.current?.destroy(), []);
  return h("div", { class: "canvas" }, h("canvas", { ref: canvas, role: "img", "aria-label": title }));
}
