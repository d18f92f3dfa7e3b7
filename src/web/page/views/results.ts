/** Shows what a topology publishes and stores, as tables, bars and curves, and the last lines that it has printed. */

import { describeRowOrder } from "../../../platform/i18n/storm-texts.ts";
import type { UiResultCurve, UiResults, UiResultTable } from "../../../storm/client/index.ts";
import { buildResultChart } from "../../../storm/client/ui-snapshot.ts";
import { encodePathPart, useQuery } from "../client.ts";
import type { Translate } from "../messages.ts";
import { renderPanel } from "../panel.ts";
import { h, useState, type View } from "../view.ts";
import { count, renderCheckbox, renderCode, renderHeading } from "../widgets.ts";
import { renderChart, renderLegend } from "./curves.ts";

const everyMs = 1000;
const moreRows = 500;
const methodNames = /context\.publish\(.*?\)|console\.log|\b(?:prepare|execute|cleanup)\b/;
/** Makes cards focusable, so that a long card can be scrolled with the keyboard. */
const card = { tabindex: 0 };

interface ResultsProps {
  readonly t: Translate;
  readonly id: string;
  readonly name: string;
  /** True if the page already says why requests fail. */
  readonly isExplained: boolean;
}

export function ResultsView({ t, id, name, isExplained }: ResultsProps): View {
  const [showsMore, setShowsMore] = useState(false);
  const path = `storm-lab/topology/${encodePathPart(id)}/results${showsMore ? `?rows=${moreRows}` : ""}`;
  const query = useQuery<UiResults>(path, everyMs, { keepsValue: true });
  const isCut = query.value?.tables.some(({ size, rows, text }) => text === null && size > rows.length) === true;
  const renderCards = (cards: readonly View[]) => (cards.length === 0 ? null : h("div", { class: "cards" }, cards));
  return h(
    "section",
    { class: "results" },
    h(
      "div",
      { class: "heading-row" },
      renderHeading(t("results")),
      isCut || showsMore ? renderCheckbox(t("moreRows", { count: count(moreRows) }), showsMore, setShowsMore) : null,
      h("a", { href: `board#${encodePathPart(name)}` }, t("openBoard")),
    ),
    renderPanel(
      t,
      query,
      ({ notes, tables, printed }) => [
        notes.map((note) => h("p", { class: "note" }, renderCode(note[t.language], methodNames))),
        renderCards(tables.map((table) => renderResult(t, table))),
        renderCards(printed.map((output) => renderPrinted(t, output))),
      ],
      { isExplained },
    ),
  );
}

function renderResult(t: Translate, result: UiResultTable): View {
  const { name, text, total, size, isCut, head, rows, curve } = result;
  const order = describeRowOrder(result)?.[t.language] ?? "";
  const values = { total: total ?? "", count: count(size), shown: rows.length, order };
  const totalKey = isCut ? "resultTotalCut" : "resultTotal";
  const partKey = order === "" ? "resultRows" : "resultSortedRows";
  const keys = [...(total === null ? [] : ([totalKey] as const)), ...(size > rows.length ? ([partKey] as const) : [])];
  const caption = h(
    "figcaption",
    null,
    h("strong", null, name),
    " ",
    h("span", { class: "note" }, keys.map((key) => t(key, values)).join(" · ")),
  );
  if (text !== null) return h("figure", card, caption, h("pre", null, text));
  const getAttributes = (column: number) =>
    column > 0 && rows.every(({ cells }) => /^-?[\d,.]*$/.test(cells[column] ?? "")) ? { class: "number" } : null;
  const titles = head.map((title, column) => h("th", { scope: "col", ...getAttributes(column) }, title));
  const body = rows.map(({ cells, share }) =>
    h(
      "tr",
      null,
      cells.map((cell, column) => h("td", getAttributes(column), cell)),
      share === null ? null : h("td", { class: "share", "aria-hidden": "true" }, renderBar(share)),
    ),
  );
  const header = titles.length === 0 ? null : h("thead", null, h("tr", null, titles));
  const table = h("table", { "aria-label": name }, header, h("tbody", null, body));
  if (curve === undefined) return h("figure", card, caption, table);
  return h("figure", { ...card, class: "timed" }, caption, renderCurve(t, name, curve), table);
}

function renderCurve(t: Translate, name: string, curve: UiResultCurve): View {
  const { shapes, legend } = buildResultChart(curve);
  const { column, series, seriesCount } = curve;
  const part = seriesCount > series.length ? t("resultSeries", { shown: series.length, count: seriesCount }) : "";
  return [h("div", { class: "note" }, `${column} ${part}`), renderChart(name, shapes), renderLegend(legend)];
}

function renderBar(share: number): View {
  return h("svg", { viewBox: "0 0 1 1", preserveAspectRatio: "none" }, h("rect", { width: share, height: 1 }));
}

function renderPrinted(t: Translate, { task, lines, lastTime: time }: UiResults["printed"][number]): View {
  const title = task === null ? t("printedOutside") : t("printedBy", { task });
  const note = time ? h("span", { class: "note" }, t("printedLast", { time })) : null;
  return h(
    "figure",
    card,
    h("figcaption", null, h("strong", null, title), " ", note),
    h("pre", null, lines.join("\n")),
  );
}
