/** Chooses how a stored table is shown: numbers by key as bars, and rows with a time as a curve. This code is pure. */
import { findMax } from "../../../platform/base/index.ts";
import type { StoredColumn, StoredTable } from "../../../services/tables/index.ts";
import { type ChartInput, formatTime, parseTime } from "../../../services/tables/index.ts";
import type { UiResultCurve, UiResultTable } from "../../client/index.ts";

type Row = StoredTable["rows"][number];
type Column = StoredColumn & { readonly at: number };

interface Axes {
  readonly time: Column | undefined;
  readonly value: Column | undefined;
  readonly labels: readonly Column[];
}

const seriesMax = 8;
const pointsMax = 240;
const decimal = /^-?\d{1,30}(\.\d+)?(e[-+]?\d\d?)?$/i;

/** Cells keep the database's text. Rows are never added up by key, since their numbers may be averages or totals. */
export function chartTable(table: ChartInput): UiResultTable {
  const { name, columns, rows, isTruncated: isCut } = table;
  const axes = chooseAxes(table);
  const { time, value, labels } = axes;
  const head = columns.every((column) => column.name === "") ? [] : columns.map((column) => column.name);
  const common = { name, text: null, total: null, size: rows.length, isCut, head };
  const toRow = (row: Row, share: number | null = null) => ({ cells: row.map((cell) => cell ?? "NULL"), share });
  if (head.length === 0 && columns.length === 1 && rows.length === 1)
    return { ...common, text: rows[0]?.[0] ?? "", rows: [] };
  const timed = rows.map((row) => ({ row, ms: parseTime(getCell(row, time)) ?? 0 })).sort((a, b) => a.ms - b.ms);
  const curve = buildCurve(timed, axes);
  if (curve !== null) return { ...common, curve, rows: timed.toReversed().map(({ row }) => toRow(row)) };
  if (value === undefined || labels.length === 0) return { ...common, rows: rows.map((row) => toRow(row)) };
  const bars = rows.map((row) => ({ row, length: Number(getCell(row, value)) })).sort((a, b) => b.length - a.length);
  const longest = bars.some(({ length }) => length < 0) ? 0 : findMax(bars.map(({ length }) => length));
  const hasTotal = !isCut && columns.every((column, at) => column.isKey || at === value.at);
  return {
    ...common,
    total: hasTotal ? bars.reduce((sum, { length }) => sum + length, 0).toLocaleString("en-US") : null,
    rows: bars.map(({ row, length }) => toRow(row, longest > 0 ? length / longest : null)),
  };
}

function chooseAxes({ columns, rows }: ChartInput): Axes {
  const all = columns.map((column, at) => ({ ...column, at }));
  const holds = ({ at }: Column, test: (cell: string) => boolean) => {
    const cells = rows.flatMap((row) => row[at] ?? []);
    return cells.length > 0 && cells.every(test);
  };
  const isNumeric = (column: Column) => holds(column, (cell) => decimal.test(cell));
  const isId = ({ name }: Column) => /(^|_)(id|ID)$|[a-z]Id$/.test(name);
  // A large sum looks like a count of seconds.
  const mayBeTime = (column: Column) =>
    column.isKey || !isNumeric(column) || /time|date|day|hour|minute|window|^ts$|_at$/i.test(column.name);
  const times = all.filter((each) => !isId(each) && mayBeTime(each) && holds(each, (cell) => parseTime(cell) !== null));
  const others = all.filter((column) => !times.includes(column) && !column.isGenerated);
  const value = others.findLast((column) => !column.isKey && !isId(column) && isNumeric(column));
  const keys = others.filter(({ isKey }) => isKey);
  const names = others.filter((column) => isId(column) || !isNumeric(column));
  return {
    time: times.find(({ isKey }) => isKey) ?? times.find(({ isGenerated }) => !isGenerated) ?? times[0],
    value,
    labels: keys.length > 0 ? keys : names.slice(0, 1),
  };
}

/** `timed`: oldest first. Returns null unless some label has values at two times. */
function buildCurve(timed: readonly { row: Row; ms: number }[], { time, value, labels }: Axes): UiResultCurve | null {
  const points = timed
    .filter(({ row }) => getCell(row, time) !== "" && getCell(row, value) !== "")
    .map((point) => ({ ...point, value: Number(getCell(point.row, value)) }));
  const groups = Map.groupBy(points, ({ row }) => labels.map((label) => getCell(row, label)).join(" "));
  if ([...groups.values()].every((own) => own[0]?.ms === own.at(-1)?.ms)) return null;
  // The highest ones are chosen. Their order is that of their names, so each keeps its colour.
  const series = [...groups]
    .map(([name, own]) => ({ name, own: own.slice(-pointsMax), peak: findMax(own.map((point) => point.value)) }))
    .sort((a, b) => b.peak - a.peak)
    .slice(0, seriesMax)
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  const shown = series.flatMap(({ own }) => own).sort((a, b) => a.ms - b.ms);
  const first = shown[0];
  const last = shown.at(-1);
  if (first === undefined || last === undefined || first.ms === last.ms) return null;
  return {
    column: value?.name ?? "",
    from: formatTime(getCell(first.row, time)),
    to: formatTime(getCell(last.row, time)),
    seriesCount: groups.size,
    series: series.map(({ name, own }) => ({
      name,
      points: own.map((point) => ({ x: (point.ms - first.ms) / (last.ms - first.ms), value: point.value })),
    })),
  };
}

function getCell(row: Row, column: Column | undefined): string {
  return column === undefined ? "" : (row[column.at] ?? "");
}
