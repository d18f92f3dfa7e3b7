/**
 * Turns one result into the chart that a panel asks for. If that chart would mislead, the panel gets a table and a
 * note instead. This code is pure.
 */
import { verbatim } from "../../../platform/base/index.ts";
import { fillStoredText, type Text } from "../../../platform/i18n/index.ts";
import { describeRowOrder } from "../../../platform/i18n/storm-texts.ts";
import type { BoardPanelLayout, UiBoardPanel, UiResultTable } from "../../client/index.ts";
import { formatNumber, formatStoredCell, formatStoredTable } from "../numbers.ts";
import { buildSeries } from "../stored/chart.ts";
import { texts as resultTexts } from "../texts.ts";
import { describeMissingKey, type Reading, type Readings, toReadings } from "./readings.ts";
import { texts } from "./texts.ts";

type Drawn = Pick<UiBoardPanel, "content" | "note">;

/** As many as can be read from the back of a room. A small panel shows fewer. */
const rowsMax = 10;
const slicesMax = 7;

export function drawResult(table: UiResultTable, layout: BoardPanelLayout): Drawn {
  const chart = layout.chart ?? chooseChart(table, layout);
  if (chart === "table") return drawTable(table, layout);
  const isCountable = chart === "number" && layout.key === undefined && layout.column === undefined;
  // Even the numbers in a set are ids, whose sum means nothing.
  if (isCountable && table.collection === "set") return drawCount(table);
  const text = chart === "number" && table.collection === undefined ? findText(table, layout) : null;
  if (text !== null) return { content: { chart: "number", text: formatStoredCell(text, layout.decimals) }, note: null };
  const readings = toReadings(table, layout);
  if (isCountable && readings === texts.noNumbers) return drawCount(table);
  if (readings === texts.noNumbers && table.text === null && table.size === 0) return drawTable(table, layout);
  if (!("rows" in readings)) return { ...drawTable(table, layout), note: readings };
  const drawn = drawChart(chart, readings, table, layout);
  if ("content" in drawn) return noteSkipped(drawn, readings);
  return {
    ...drawTable(table, layout),
    note: layout.chart === undefined && drawn === texts.repeatedKeys ? null : drawn,
  };
}

/** Says how many entries a chart lacks because they aren't numbers. Those older than what it shows don't count. */
function noteSkipped({ content, note }: Drawn, { rows, skipped }: Readings): Drawn {
  const fromMs = content.chart === "line" ? Number.NEGATIVE_INFINITY : (rows[0]?.time?.ms ?? 0);
  const count = skipped.filter((time) => time === null || time.ms >= fromMs).length;
  if (count === 0) return { content, note };
  const own = count === 1 ? texts.skippedOne : fillStoredText(texts.skipped, { count: formatNumber(count) });
  return { content, note: note === null ? own : { en: `${note.en} · ${own.en}`, zh: `${note.zh} · ${own.zh}` } };
}

/** Draws only what `storm-lab results` draws too, unless the layout selects a value. */
function chooseChart(table: UiResultTable, { key, column }: BoardPanelLayout): NonNullable<BoardPanelLayout["chart"]> {
  const { text, rows, curve, isNewestFirst } = table;
  if (curve !== undefined) return "line";
  if (table.collection !== undefined) return "table";
  if (text !== null || key !== undefined) return "number";
  if (column !== undefined) return isNewestFirst ? "line" : "top";
  if (rows.length === 1 && rows[0]?.cells.length === 1) return "number";
  return rows.some(({ share }) => share !== null) ? "top" : "table";
}

/** Returns a single value, which need not be a number. */
function findText({ text, head, rows }: UiResultTable, { key }: BoardPanelLayout): string | null {
  if (text !== null) return text;
  if (key === undefined) return rows.length === 1 && rows[0]?.cells.length === 1 ? (rows[0].cells[0] ?? null) : null;
  const [row, ...more] = rows.filter(({ cells }) => cells[0] === key);
  return head.length === 0 && row?.cells.length === 2 && more.length === 0 ? (row.cells[1] ?? null) : null;
}

function drawCount({ size }: UiResultTable): Drawn {
  return { content: { chart: "number", text: formatNumber(size) }, note: texts.count };
}

function drawTable(table: UiResultTable, { key, decimals }: BoardPanelLayout): Drawn {
  const wanted = table.rows.filter(({ cells }) => key === undefined || cells.includes(key));
  if (key !== undefined && wanted.length === 0)
    return { content: { chart: "none" }, note: describeMissingKey(table, key) };
  const { head, text, rows, size } = formatStoredTable({ ...table, rows: wanted.slice(0, rowsMax) }, decimals);
  const cells = text === null ? rows.map((row) => row.cells) : [[text]];
  const count = key === undefined ? size : wanted.length;
  return { content: { chart: "table", head, rows: cells, count, order: describeRowOrder(table) }, note: null };
}

function drawChart(
  chart: "number" | "top" | "line" | "pie",
  readings: Readings,
  table: UiResultTable,
  { decimals }: BoardPanelLayout,
): Drawn | Text {
  const tooManyRows = fillStoredText(texts.tooManyRows, { count: formatNumber(table.size) });
  if (!readings.isLeading) return tooManyRows;
  const time = readings.rows[0]?.time ?? null;
  if (chart === "line" && time !== null) return drawLine(readings);
  // Of a result with times, the other charts show the latest.
  const rows = readings.rows.filter((row) => row.time?.ms === time?.ms);
  if (new Set(rows.map(({ label }) => label)).size < rows.length) return texts.repeatedKeys;
  const isWhole = readings.isComplete || rows.length < readings.rows.length;
  if (time !== null && !isWhole) return tooManyRows;
  const count = isWhole ? rows.length : table.size;
  const toEntry = ({ label, value, cell }: Reading) => ({ label, value, text: formatStoredCell(cell, decimals) });
  const timeNote = time && verbatim(time.text);
  if (chart === "top")
    return { content: { chart, entries: rows.slice(0, rowsMax).map(toEntry), count }, note: timeNote };
  if (chart === "line") {
    const entries = rows.slice(0, slicesMax).map(toEntry);
    const part = fillStoredText(texts.top, { shown: entries.length, count: formatNumber(count) });
    return { content: { chart: "history", entries }, note: count > entries.length ? part : null };
  }
  const total = isWhole ? sum(rows) : Number(table.total?.replaceAll(",", ""));
  if (Number.isNaN(total)) return tooManyRows;
  if (chart === "number") {
    const text = count === 1 ? formatStoredCell(rows[0]?.cell ?? "", decimals) : formatNumber(total, decimals);
    const note = timeNote ?? (count === 1 ? null : fillStoredText(texts.sum, { count: formatNumber(count) }));
    return { content: { chart, text }, note };
  }
  if (rows.some(({ value }) => value < 0)) return texts.negative;
  if (total === 0) return texts.allZero;
  const slices = rows.slice(0, count > slicesMax ? slicesMax - 1 : slicesMax);
  const value = total - sum(slices);
  const rest = count > slices.length ? { label: "", value, text: formatNumber(value, decimals) } : null;
  return { content: { chart, entries: slices.map(toEntry), rest }, note: timeNote };
}

function drawLine({ rows, isComplete, isWallClock }: Readings): Drawn | Text {
  const points = rows.flatMap(({ label, time, value }) =>
    time ? { key: label, time: time.text, ms: time.ms, value } : [],
  );
  const curve = buildSeries(points, isComplete);
  if (curve === "ambiguous") return texts.repeatedKeys;
  if (curve === "short") return texts.onePoint;
  const { series, seriesCount: count, first, last } = curve;
  return {
    content: { chart: "line", series, fromMs: first.ms, toMs: last.ms, isWallClock },
    note: count > series.length ? fillStoredText(resultTexts.someSeries, { shown: series.length, count }) : null,
  };
}

function sum(rows: readonly Reading[]): number {
  return rows.reduce((total, { value }) => total + value, 0);
}
