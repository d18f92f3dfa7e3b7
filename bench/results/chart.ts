/** Draws the advantage of each compared row as a bar on a logarithmic axis. This code is pure. */
import { escapeXml } from "../growth/plot.ts";
import { formatShort } from "../peer/report.ts";
import { computeAdvantage, type MeasuredSection, type Row } from "./page.ts";

const width = 760;
const lineHeight = 18;
/** The position of an advantage of 1. */
const axisX = 480;
const pixelsPerDoubling = 45;
/** Longer bars are cut off at these advantages. Their labels stay exact. */
const range = { min: 1 / 8, max: 32 };

const style = `text { font: 12px system-ui, sans-serif; fill: #444 } .title { font-weight: 600 } line { stroke: #888 }
.ahead { fill: #0969da } .behind { fill: #d4760a }`;

export function drawChart(sections: readonly MeasuredSection[]): string {
  const comparisons = sections.filter(({ columns }) => columns.length > 1);
  const lines = [
    `<text x="${axisX - 8}" text-anchor="end">← the peer is ahead</text><text x="${axisX + 8}">storm-lab is ahead →</text>`,
    ...comparisons.flatMap(({ title, rows }) => [
      `<text x="8" class="title">${escapeXml(title)}</text>`,
      ...rows.map(drawBar),
    ]),
  ];
  const height = (lines.length + 1) * lineHeight;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" role="img">`,
    `<title>The advantage of storm-lab</title><style>${style}</style><rect width="100%" height="100%" fill="#fff"/>`,
    ...lines.map((line, index) => `<g transform="translate(0 ${(index + 1) * lineHeight})">${line}</g>`),
    `<line x1="${axisX}" x2="${axisX}" y2="${height}"/></svg>\n`,
  ].join("\n");
}

function drawBar(row: Row): string {
  const advantage = computeAdvantage(row);
  const length = Math.round(Math.log2(Math.min(Math.max(advantage, range.min), range.max)) * pixelsPerDoubling);
  return (
    `<text x="20">${escapeXml(row.title)}</text>` +
    `<rect class="${length < 0 ? "behind" : "ahead"}" x="${axisX + Math.min(length, 0)}" y="-10" ` +
    `width="${Math.abs(length)}" height="12"/>` +
    `<text x="${axisX + Math.max(length, 0) + 5}">${formatShort(advantage, 2)}</text>`
  );
}
