/** Charts the last hour of a topology's metrics, with markers for its events. */
import type { UiCurves } from "../../../storm/client/index.ts";
import {
  buildCharts,
  buildLegend,
  type ChartShape,
  chartSize,
  formatClockTime,
  type LegendEntry,
  toSvgElement,
} from "../../../storm/client/ui-snapshot.ts";
import { encodePathPart, useQuery } from "../client.ts";
import type { Translate } from "../messages.ts";
import { h, useMemo, type View } from "../view.ts";
import { renderHeading } from "../widgets.ts";

/** The interval at which the daemon adds a data point. */
const everyMs = 5000;
const listedMax = 5;

export function CurvesView({ t, id }: { readonly t: Translate; readonly id: string }): View {
  const curves = useQuery<{ curves: UiCurves | null }>(`storm-lab/topology/${encodePathPart(id)}/curves`, everyMs).value
    ?.curves;
  const drawn = useMemo(
    () => (curves?.components.length ? renderCharts(t, curves) : h("p", { class: "note" }, t("noCurves"))),
    [t, curves],
  );
  return h("section", { class: "curves" }, renderHeading(t("curves")), drawn);
}

function renderCharts(t: Translate, curves: UiCurves): View {
  const figures = buildCharts(curves).map(({ title, shapes }) =>
    h("figure", null, h("figcaption", null, t(title)), renderChart(t(title), shapes)),
  );
  const marks = curves.marks.slice(-listedMax).map(({ atMs, kind, text, textZh = text }) => {
    const subject = kind === "worker-ended" ? t.formatWorker(text) : { en: text, zh: textZh }[t.language];
    return h("li", null, `${formatClockTime(atMs)} ${t(`${kind}-mark`)} ${subject}`);
  });
  return [
    renderLegend(buildLegend(curves, t)),
    h("div", { class: "charts" }, figures),
    marks.length === 0 ? null : h("ul", { class: "note" }, marks),
  ];
}

export function renderChart(label: string, shapes: readonly ChartShape[]): View {
  const viewBox = `0 0 ${chartSize.width} ${chartSize.height}`;
  return h("svg", { viewBox, role: "img", "aria-label": label }, shapes.map(renderShape));
}

export function renderLegend(entries: readonly LegendEntry[]): View {
  const sample = [0, 24].map((x) => [x, 5] as const);
  const items = entries.map(({ text, ...line }) =>
    h(
      "li",
      null,
      h("svg", { viewBox: "0 0 24 10", "aria-hidden": "true" }, renderShape({ points: sample, ...line })),
      text,
    ),
  );
  return h("ul", { class: "legend" }, items);
}

function renderShape(shape: ChartShape): View {
  return h(...toSvgElement(shape));
}
