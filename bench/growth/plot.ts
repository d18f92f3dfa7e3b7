/**
 * Draws points as an SVG: panels side by side with one line each.
 * Both axes are logarithmic, so a cost that grows in proportion is a straight line, and a sudden cost is a bend.
 */

export interface Panel {
  /** The title with the unit. */
  readonly title: string;
  /** Both numbers must be greater than 0, and x must ascend. */
  readonly points: readonly (readonly [x: number, y: number])[];
}

const panelWidth = 250;
const height = 210;
/** The margins around the plot. */
const margin = { left: 44, right: 16, top: 30, bottom: 40 };
const fieldWidth = panelWidth - margin.left - margin.right;
const fieldHeight = height - margin.top - margin.bottom;

/** Colours for light and dark backgrounds, selected by the browser's colour scheme. */
const style = `text { font: 11px system-ui, sans-serif; fill: #444 } .title { font-weight: 600 } .grid { stroke: #8884 }
.line { fill: none; stroke: #0969da; stroke-width: 2 } .dot { fill: #0969da }
@media (prefers-color-scheme: dark) { text { fill: #ccc } .line { stroke: #58a6ff } .dot { fill: #58a6ff } }`;

/** Renders the panels as SVG. `grows` labels the x axes. */
export function plot(grows: string, panels: readonly Panel[]): string {
  const width = panelWidth * panels.length;
  const name = escapeXml(`How cost grows with ${grows}`);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" role="img">`,
    `<title>${name}</title>`,
    `<style>${style}</style>`,
    ...panels.flatMap((panel, index) => [
      `<g transform="translate(${index * panelWidth})">`,
      ...renderPanel(panel),
      "</g>",
    ]),
    `<text x="${width / 2}" y="${height - 6}" text-anchor="middle">${escapeXml(grows)}</text>`,
    "</svg>\n",
  ].join("\n");
}

function renderPanel({ title, points }: Panel): string[] {
  const xs = points.map(([x]) => x);
  const across = createScale(Math.min(...xs), Math.max(...xs), margin.left, margin.left + fieldWidth);
  const [lowest, highest] = findDecades(points.map(([, y]) => y));
  const up = createScale(lowest, highest, margin.top + fieldHeight, margin.top);
  const coordinates = points.map(([x, y]) => [round(across(x)), round(up(y))] as const);
  const lines = [`<text class="title" x="${margin.left}" y="16">${escapeXml(title)}</text>`];
  for (let tick = lowest; tick <= highest * 1.001; tick *= 10) {
    const y = round(up(tick));
    lines.push(`<path class="grid" d="M${margin.left} ${y}h${fieldWidth}"/>`);
    lines.push(`<text x="${margin.left - 5}" y="${y + 4}" text-anchor="end">${formatShort(tick)}</text>`);
  }
  for (const [index, x] of xs.entries())
    lines.push(
      `<text x="${coordinates[index]?.[0]}" y="${margin.top + fieldHeight + 15}" text-anchor="middle">${formatShort(x)}</text>`,
    );
  lines.push(`<path class="line" d="M${coordinates.map((point) => point.join(" ")).join("L")}"/>`);
  for (const [index, [x, y]] of coordinates.entries())
    lines.push(
      `<circle class="dot" cx="${x}" cy="${y}" r="3"><title>${formatShort(points[index]?.[1] ?? 0)}</title></circle>`,
    );
  return lines;
}

/** Returns powers of ten that enclose the values, at least one decade apart. */
function findDecades(values: readonly number[]): [number, number] {
  const low = Math.floor(Math.log10(Math.min(...values)));
  return [10 ** low, 10 ** Math.max(low + 1, Math.ceil(Math.log10(Math.max(...values))))];
}

function createScale(from: number, to: number, start: number, end: number): (value: number) => number {
  const span = Math.log(to / from) || 1;
  return (value) => start + ((end - start) * Math.log(value / from)) / span;
}

/** Writes 1,500 as 1.5k. */
function formatShort(value: number): string {
  const magnitudes = [
    { size: 1e6, suffix: "M" },
    { size: 1e3, suffix: "k" },
  ];
  const { size, suffix } = magnitudes.find((each) => value >= each.size) ?? { size: 1, suffix: "" };
  return `${Number((value / size).toPrecision(3))}${suffix}`;
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}

export function escapeXml(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
}
