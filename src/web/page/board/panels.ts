/** Draws one panel of the board. Names and values are text nodes or canvas text, never HTML. */
import type { UiBoardPanel } from "../../../storm/client/index.ts";
import { h, mount, useMemo, useRef, type View } from "../view.ts";
import { getColour, LineChart, PieChart } from "./charts.ts";
import { countDigitWidths, type Room, useRoom } from "./fit.ts";
import { extendHistory, type LineSeries, listCurrentSeries } from "./history.ts";
import type { Translate } from "./messages.ts";

type Content<Chart> = Extract<UiBoardPanel["content"], { chart: Chart }>;

interface PanelProps {
  readonly t: Translate;
  readonly panel: UiBoardPanel;
  /** When the panel's values arrived. */
  readonly updatedMs: number;
  /** True if the values lack those of a worker. */
  readonly lacksWorkers: boolean;
}

/** A hidden tab polls every five seconds, so a longer pause is an outage. */
const historyGapMs = 10_000;
/** The room for a bar and the gaps around it. */
const barDigitsMin = 10;

export function PanelView(props: PanelProps): View {
  const { title, unit, note, content } = props.panel;
  const { ref, room } = useRoom();
  const history = useHistory(props);
  const remarks = [note?.[props.t.language], ...describePart(props.t, content, room)].filter(Boolean).join(" · ");
  const remark = remarks === "" ? null : h("p", { class: "remark" }, remarks);
  const heading = h("h2", null, title, unit === "" || content.chart === "number" ? null : h("small", null, unit));
  const isEmpty = content.chart === "none";
  return h(
    "section",
    { class: `tile ${content.chart}-tile` },
    h("div", { class: "caption" }, heading, isEmpty ? null : remark),
    h("div", { class: "content", ref }, isEmpty ? remark : renderContent(props, room, history)),
  );
}

/** Says how many rows are shown, if some are left out. */
function describePart(t: Translate, content: UiBoardPanel["content"], room: Room): (string | undefined)[] {
  if (content.chart !== "top" && content.chart !== "table") return [];
  const shown = content.chart === "top" ? fitRanking(content, room).entries.length : fitRows(content, room).length;
  if (shown >= content.count) return [];
  const values = { shown, count: content.count.toLocaleString("en-US") };
  return content.chart === "top" ? [t("someEntries", values)] : [t("someRows", values), content.order?.[t.language]];
}

/** A ranking that is too long for its panel continues in a second column, if there is room for one. */
function fitRanking({ entries }: Content<"top">, { lines, digits }: Room) {
  const widest = Math.max(0, ...entries.map(({ label, text }) => countDigitWidths(label + text)));
  const columns = entries.length > lines && digits >= 2 * (widest + barDigitsMin) ? 2 : 1;
  return { columns, entries: entries.slice(0, columns * lines) };
}

function fitRows({ head, rows }: Content<"table">, { lines }: Room) {
  return rows.slice(0, lines - Math.sign(head.length));
}

function renderContent(
  { t, panel: { title, unit, content } }: PanelProps,
  room: Room,
  history: readonly LineSeries[],
): View {
  switch (content.chart) {
    case "number":
      return renderFigure(content, unit);
    case "top":
      return renderRanking(content, room);
    case "pie":
      return renderPie(t, title, content, room);
    case "line": {
      const { fromMs, toMs, isWallClock } = content;
      const series = content.series.map(({ name, points }) => ({
        name,
        points: points.map(({ x, value }) => ({ x: Math.round(fromMs + x * (toMs - fromMs)), y: value })),
      }));
      return mount(LineChart, { title, series, isWallClock, language: t.language });
    }
    case "history":
      return mount(LineChart, {
        title,
        series: history,
        isWallClock: false,
        language: t.language,
        gapMs: historyGapMs,
      });
    case "table":
      return renderTable(content, room);
    default:
      return null;
  }
}

/** A number that is too long for one line at the smallest font breaks after a comma. */
function renderFigure({ text }: Content<"number">, unit: string): View {
  const length = countDigitWidths(text) + (unit === "" ? 0 : (countDigitWidths(unit) + 1) / 2);
  return h(
    "p",
    { class: "figure", style: { "--length": length } },
    text.split(/(?<=,)/).map((group) => [group, h("wbr", null)]),
    unit === "" ? null : h("small", null, unit),
  );
}

function renderRanking(content: Content<"top">, room: Room): View {
  const { columns, entries } = fitRanking(content, room);
  const lines = Math.ceil(entries.length / columns);
  // All bars start at zero, and those of negative values extend to the left.
  const lowest = Math.min(0, entries.at(-1)?.value ?? 0);
  const range = Math.max(0, entries[0]?.value ?? 0) - lowest;
  const toPercent = (length: number) => `${range > 0 ? (100 * length) / range : 0}%`;
  const renderBar = (value: number) =>
    h("span", {
      class: value < 0 ? "negative" : null,
      style: { marginLeft: toPercent(Math.min(0, value) - lowest), width: toPercent(Math.abs(value)) },
    });
  const rows = entries.map(({ label, value, text }, at) =>
    h(
      "li",
      { class: at < lines ? null : "continued", style: { gridRow: `${(at % lines) + 1}` } },
      h("span", { class: "label", title: label }, label),
      h("span", { class: "track" }, renderBar(value)),
      h("span", { class: "amount" }, text),
    ),
  );
  return h("ol", { class: "ranking", style: { "--rows": lines, "--parts": columns } }, rows);
}

function renderPie(t: Translate, title: string, content: Content<"pie">, { lines }: Room): View {
  const isWhole = content.rest === null && content.entries.length <= lines;
  const entries = isWhole ? content.entries : content.entries.slice(0, lines - 1);
  const others = [...content.entries.slice(entries.length), ...(content.rest === null ? [] : [content.rest])];
  const value = others.reduce((sum, other) => sum + other.value, 0);
  const rest = others.length > 1 ? { value, text: value.toLocaleString("en-US") } : (others[0] ?? null);
  // Colours follow the names, so that two slices don't swap them when one overtakes the other.
  const names = entries.map(({ label }) => label).sort();
  const slices = [
    ...entries.map((entry) => ({ ...entry, colour: getColour(names.indexOf(entry.label)) })),
    ...(rest === null ? [] : [{ ...rest, label: t("others"), colour: getColour(-1) }]),
  ];
  const total = slices.reduce((sum, { value }) => sum + value, 0);
  const rows = slices.map(({ label, value, colour }) =>
    h(
      "li",
      null,
      h("span", { class: "dot", style: { background: colour } }),
      h("span", { class: "label", title: label }, label),
      h("span", { class: "amount" }, `${((100 * value) / (total || 1)).toFixed(1)}%`),
    ),
  );
  return [mount(PieChart, { title, slices }), h("ul", { class: "slices" }, rows)];
}

/** The history outlasts a moment without values, as when the only worker restarts. */
function useHistory({ panel: { content }, updatedMs, lacksWorkers }: PanelProps): readonly LineSeries[] {
  const history = useRef<readonly LineSeries[]>([]);
  return useMemo(() => {
    const entries = content.chart === "history" ? content.entries : [];
    history.current = extendHistory(history.current, { entries, updatedMs, lacksWorkers });
    return listCurrentSeries(history.current);
  }, [updatedMs]);
}

function renderTable(content: Content<"table">, room: Room): View {
  const { head } = content;
  const rows = fitRows(content, room);
  const width = Math.max(head.length, rows[0]?.length ?? 0);
  const columns = Array.from({ length: width }, (_, at) => rows.map((row) => row[at] ?? ""));
  const isAmount = columns.map((cells, at) => at > 0 && cells.every((cell) => /^(-?[\d,.]*|NULL)$/.test(cell)));
  const renderRow = (tag: string, cells: readonly string[]) =>
    h(
      "tr",
      null,
      cells.map((cell, at) => h(tag, { class: isAmount[at] ? "amount" : null, title: cell }, cell)),
    );
  // The font shrinks until the longest cells and their padding fit. At its smallest size, the cells are cut instead.
  const widths = columns.map((cells, at) => 2 + Math.max(...[head[at] ?? "", ...cells].map(countDigitWidths)));
  const length = widths.reduce((sum, each) => sum + each, 0);
  // Amounts keep all their digits.
  const renderColumn = (digits: number, at: number) =>
    h("col", { style: { width: isAmount[at] ? `${digits}ch` : `${(100 * digits) / length}%` } });
  const isTight = length > room.digits;
  return h(
    "table",
    { class: isTight ? "tight" : null, style: { "--rows": rows.length + Math.sign(head.length), "--length": length } },
    isTight ? h("colgroup", null, widths.map(renderColumn)) : null,
    head.length === 0 ? null : h("thead", null, renderRow("th", head)),
    h(
      "tbody",
      null,
      rows.map((row) => renderRow("td", row)),
    ),
  );
}
