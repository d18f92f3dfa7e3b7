/** Lays out a topology's charts in one figure, and renders it as SVG. */
import { escapeControls, escapeMarkup } from "../../platform/base/index.ts";
import { createTranslator, displayWidth, type Language } from "../../platform/i18n/index.ts";
import type { UiCurves } from "../../storm/client/index.ts";
import {
  buildCharts,
  buildLegend,
  type ChartPoint,
  type ChartShape,
  chartSize,
  chartTexts,
  formatClockTime,
  toSvgElement,
} from "../../storm/client/ui-snapshot.ts";

export interface Figure {
  readonly width: number;
  readonly height: number;
  readonly shapes: readonly ChartShape[];
}

/** The marker near the start of generated images. Only files with this marker may be overwritten. */
export const madeBy = "storm-lab plot";
export const ink = "#16202c";

const margin = 20;
const lineHeight = 22;
const charWidth = 8;
const listedMax = 8;

export function buildFigure(curves: UiCurves, language: Language): Figure {
  const t = createTranslator(chartTexts, language);
  const width = 2 * (chartSize.width + margin);
  const shapes: ChartShape[] = [];
  const write = (text: string, ...at: ChartPoint) => shapes.push({ text: escapeControls(text), at, anchor: "start" });
  let x = margin;
  let y = margin + 10;
  write(curves.id, x, y);
  y += lineHeight;
  for (const { text, ...line } of buildLegend(curves, t)) {
    const needed = 50 + displayWidth(text) * charWidth;
    if (x + needed > width) {
      x = margin;
      y = y + lineHeight;
    }
    shapes.push({ points: [x, x + 24].map((at) => [at, y - 4]), ...line });
    write(text, x + 30, y);
    x += needed;
  }
  y += 1.5 * lineHeight;
  for (const [index, chart] of buildCharts(curves).entries()) {
    x = margin + (index % 2) * chartSize.width;
    write(t(chart.title), x, y);
    const shiftPoint = ([ownX, ownY]: ChartPoint): ChartPoint => [x + ownX, y + 8 + ownY];
    for (const shape of chart.shapes)
      shapes.push(
        "text" in shape ? { ...shape, at: shiftPoint(shape.at) } : { ...shape, points: shape.points.map(shiftPoint) },
      );
    if (index % 2 === 1) y += chartSize.height + 1.5 * lineHeight;
  }
  for (const { atMs, kind, text } of curves.marks.slice(-listedMax)) {
    write(`${formatClockTime(atMs)} ${t(`${kind}-mark`)} ${text}`, margin, y);
    y += lineHeight;
  }
  return { width, height: y, shapes };
}

export function renderSvg({ width, height, shapes }: Figure): string {
  const elements = shapes.map(toSvgElement).map(([name, attributes, text]) => {
    const written = Object.entries(attributes).map(([key, value]) => ` ${key}="${value}"`);
    return `<${name}${written.join("")}>${escapeMarkup(text)}</${name}>\n`;
  });
  const size = `width="${width}" height="${height}"`;
  return `<!-- ${madeBy} -->
<svg xmlns="http://www.w3.org/2000/svg" ${size} viewBox="0 0 ${width} ${height}" font-family="sans-serif" font-size="13" color="${ink}">
<rect ${size} fill="#ffffff"/>
${elements.join("")}</svg>
`;
}
