/** The views of one topology: its components with their metrics, and one component. This code is pure. */
import { escapeControls, getErrorHeadline } from "../../platform/base/index.ts";
import type { UiComponent } from "../../storm/client/index.ts";
import { findLatencyMs, formatLatency } from "../../storm/client/ui-snapshot.ts";
import { type Line, span } from "../cells.ts";
import type { DashboardTranslator } from "./messages.ts";
import { type ClusterModel, countText, findNames, formatAddress, formatUptime } from "./model.ts";
import { summarizeTopology } from "./topology-summary.ts";
import { cell, formatCountWithNoun, type Row, renderNumbers, type View } from "./view.ts";

const errorsShown = 3;
/** Storm's name for the window of all time. */
const allTime = ":all-time";

export function buildGraphView(model: ClusterModel, t: DashboardTranslator): View {
  const titles = [t("executors"), t("emitted"), t("capacity"), t("latency"), t("failed")];
  const columns = [
    { title: t("component"), isWide: true },
    ...titles.map((title) => ({ title, align: "right" as const })),
  ];
  const topology = summarizeTopology(model, t);
  if (topology === null)
    return {
      crumbs: [t("graph")],
      columns,
      rows: [],
      empty: t(model.topologies?.length === 0 ? "noTopology" : "connecting"),
    };
  const rows = [...topology.components, ...topology.coordinators].map(
    ({ id, label, mark, style, executors, emitted, capacity, latencyMs, failed }): Row => ({
      target: { to: "component", topology: topology.id, component: id },
      topology: topology.name,
      cells: [
        cell(`${mark} ${escapeControls(label)}`, style),
        cell(executors),
        cell(countText(emitted)),
        cell(capacity ?? ""),
        cell(latencyMs ?? ""),
        cell(countText(failed), failed > 0 ? "bad" : "plain"),
      ],
    }),
  );
  return {
    crumbs: [escapeControls(topology.name), t("graph")],
    top: [[...topology.title, span("  "), ...topology.facts]],
    columns,
    rows,
    bottom: [
      ...topology.streams.map(({ text }) => [span(text, "accent")]),
      ...topology.watermarks.map((line) => [span(line)]),
      ...renderThreads(model, t),
      ...topology.problems,
    ],
  };
}

/** Returns a line for each worker. The busiest comes first. */
export function renderThreads(model: ClusterModel, t: DashboardTranslator): Line[] {
  const { threads = [] } = model.cores ?? {};
  const getMaxBusyPercent = (all: typeof threads): number => Math.max(...all.map(({ busyPercent }) => busyPercent));
  return [...Map.groupBy(threads, ({ host, port }) => formatAddress(model, host, port))]
    .sort(([, a], [, b]) => getMaxBusyPercent(b) - getMaxBusyPercent(a))
    .map(([place, all]) => [
      span(t("threads", { place, busy: all.map(({ busyPercent }) => `${busyPercent}%`).join(" ") })),
    ]);
}

/** Shows the newest errors, each once: what went wrong, its cause, and its source location. */
function renderErrors(model: ClusterModel, { componentErrors }: UiComponent, t: DashboardTranslator): Line[] {
  const newestFirst = componentErrors.toSorted((a, b) => a.errorLapsedSecs - b.errorLapsedSecs);
  const different = newestFirst.filter(
    (each, index) => index === newestFirst.findIndex(({ error }) => error === each.error),
  );
  return different.slice(0, errorsShown).map(({ error, errorHost, errorPort, errorLapsedSecs: seconds }) => {
    const where = formatAddress(model, errorHost, errorPort);
    return [span(`✗ ${t("errorAgo", { seconds, where, error: escapeControls(getErrorHeadline(error)) })}`, "bad")];
  });
}

export function buildComponentView(model: ClusterModel, t: DashboardTranslator): View {
  const { component, topologies } = model;
  const isBolt = component?.componentType !== "spout";
  const titles = [
    "id",
    t("where"),
    t("uptime"),
    t("emitted"),
    t(isBolt ? "executed" : "acked"),
    t("failed"),
    ...(isBolt ? [t("capacity")] : []),
    t("latency"),
  ];
  const columns = titles.map((title, index) => ({
    title,
    align: index >= 3 ? ("right" as const) : ("left" as const),
    isWide: index === 1,
  }));
  if (component === null) {
    const empty = topologies !== null && topologies.length === 0 ? t("noTopology") : t("connecting");
    return { crumbs: [t("component")], columns, rows: [], empty };
  }
  const windows = component.boltStats ?? component.spoutSummary ?? [];
  const top = renderNumbers(
    ["", t("emitted"), t("acked"), t("failed"), t("latency")],
    windows.map((row) => [
      row.window === allTime ? t("allTime") : row.windowPretty.replace(/ 0[hms]/g, ""),
      countText(row.emitted),
      countText(row.acked),
      countText(row.failed),
      formatLatency(findLatencyMs(row)),
    ]),
  );
  const sizes = (["executors", "tasks"] as const).map((noun) => formatCountWithNoun(component[noun], noun, t));
  const label = findNames(model, component.topologyId).getName(component.id);
  if (label !== component.id) sizes.push(`id ${escapeControls(component.id)}`);
  const name = topologies?.find(({ id }) => id === component.topologyId)?.name ?? component.name;
  return {
    crumbs: [escapeControls(name), `${escapeControls(label)} ${component.componentType}`],
    top: [...top, [span(sizes.join("   "))]],
    columns,
    rows: component.executorStats.map(
      (each): Row => ({
        topology: name,
        cells: [
          cell(each.id),
          cell(formatAddress(model, each.host, each.port)),
          cell(formatUptime(each.uptime)),
          cell(countText(each.emitted)),
          cell(countText(isBolt ? (each.executed ?? 0) : each.acked)),
          cell(countText(each.failed), each.failed > 0 ? "bad" : "plain"),
          ...(isBolt ? [cell(each.capacity ?? "")] : []),
          cell(formatLatency(findLatencyMs(each))),
        ],
      }),
    ),
    empty: t("nothing"),
    bottom: renderErrors(model, component, t),
  };
}
