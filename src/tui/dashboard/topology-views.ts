/** The views of one topology: the graph as text, with the tuples in a second on each stream, and one component. This code is pure. */
import { escapeControls, splitLines } from "../../platform/base/index.ts";
import { formatShortNumber, getEdgeKey, type UiGraph, type UiTopology } from "../../storm/client/index.ts";
import { isSystemId } from "../../storm/client/ui-snapshot.ts";
import { type Line, type Style, span } from "../cells.ts";
import { type ClusterModel, countText, formatAddress, formatUptime, getStatusMark } from "./model.ts";
import { renderSparklines } from "./sparklines.ts";
import { cell, type DashboardTranslator, formatCountWithNoun, type Row, renderNumbers, type View } from "./view.ts";

const errorsShown = 3;
const workersShown = 3;
/** Storm's name for the window of all time. */
const allTime = ":all-time";

export function buildGraphView(model: ClusterModel, t: DashboardTranslator): View {
  const { topology, graph, rates, curves, snapshot, topologies } = model;
  const columns = [
    { title: t("graph"), isWide: true },
    ...[t("capacity"), t("latency"), t("failed")].map((title) => ({ title, align: "right" as const })),
  ];
  if (topology === null || graph === null) {
    const empty = topologies !== null && topologies.length === 0 ? t("noTopology") : t("connecting");
    return { crumbs: [t("graph")], columns, rows: [], empty };
  }
  const rows = sortComponents(graph).flatMap((id) => buildComponentRows(id, topology, graph, rates, t));
  return {
    crumbs: [escapeControls(topology.name), t("graph")],
    top: [renderHeader(topology, snapshot, t)],
    columns,
    rows,
    bottom: [...renderCores(model, t), ...renderSparklines(curves, null, t)],
  };
}

/** Shows the busiest workers. */
function renderCores(model: ClusterModel, t: DashboardTranslator): Line[] {
  const { threads = [], heldBack = [] } = model.cores ?? {};
  const getMaxBusyPercent = (all: typeof threads): number => Math.max(...all.map(({ busyPercent }) => busyPercent));
  const workers = [...Map.groupBy(threads, ({ host, port }) => formatAddress(model, host, port))];
  const shown = workers.sort(([, a], [, b]) => getMaxBusyPercent(b) - getMaxBusyPercent(a)).slice(0, workersShown);
  return [
    ...shown.map(
      ([address, all]): Line => [
        span(t("threads", { place: address, busy: all.map(({ busyPercent }) => `${busyPercent}%`).join(" ") }), "dim"),
      ],
    ),
    ...heldBack
      .slice(0, 1)
      .flatMap(({ component, command }): Line[] => [
        [span(t(command === null ? "needsTasks" : "heldBack", { component: escapeControls(component) }), "warn")],
        ...(command === null ? [] : [[span(escapeControls(command), "accent")]]),
      ]),
  ];
}

function renderHeader(topology: UiTopology, snapshot: ClusterModel["snapshot"], t: DashboardTranslator): Line {
  const seen = snapshot.topologies.find(({ id }) => id === topology.id);
  const [beating, slots] = [seen?.beating.length ?? topology.workersTotal, seen?.slots.length ?? topology.workersTotal];
  const [mark, style] = getStatusMark(topology.status, beating, slots);
  const facts = [
    `${beating}/${slots} ${t("workers")}${topology.isJava ? " (Java)" : ""}`,
    formatCountWithNoun(topology.executorsTotal, "executors", t),
    formatCountWithNoun(topology.tasksTotal, "tasks", t),
    `${t("uptime")} ${formatUptime(topology.uptime)}`,
  ];
  return [span(`${mark} ${topology.status}`, style), span(`   ${facts.join("   ")}`)];
}

/** Puts each component after those that it reads from, as far as the graph has no cycle. */
function sortComponents(graph: UiGraph): string[] {
  const left = new Set(Object.keys(graph).filter((id) => !isSystemId(id)));
  const placed: string[] = [];
  while (left.size > 0) {
    const ready = [...left].filter((id) =>
      (graph[id]?.[":inputs"] ?? []).every(({ ":component": from }) => !left.has(from) || from === id),
    );
    for (const id of ready.length > 0 ? ready : [...left].slice(0, 1)) {
      left.delete(id);
      placed.push(id);
    }
  }
  return placed;
}

function buildComponentRows(
  id: string,
  topology: UiTopology,
  graph: UiGraph,
  rates: ClusterModel["rates"],
  t: DashboardTranslator,
): Row[] {
  const spout = topology.spouts.find(({ spoutId }) => spoutId === id);
  const bolt = topology.bolts.find(({ boltId }) => boltId === id);
  const numbers = spout ?? bolt;
  const capacity = Number(bolt?.capacity ?? 0);
  const [mark, style]: [string, Style] =
    capacity >= 0.8 ? ["●", "bad"] : capacity >= 0.5 ? ["◐", "warn"] : ["○", "good"];
  const isFailing = numbers !== undefined && numbers.lastError !== "";
  const outputs = Object.entries(graph).flatMap(([to, { ":inputs": inputs }]) =>
    inputs
      .filter((each) => each[":component"] === id && !isSystemId(to) && !isSystemId(each[":stream"]))
      .map((each) => ({ to, ...each })),
  );
  const executors = formatCountWithNoun(numbers?.executors ?? 0, "executors", t);
  return [
    {
      target: { to: "component", topology: topology.id, component: id },
      topology: topology.name,
      cells: [
        cell(
          `${isFailing ? "✗" : mark} ${escapeControls(id)}  ${graph[id]?.[":type"] ?? ""}  ${executors}`,
          isFailing ? "bad" : style,
        ),
        cell(bolt?.capacity ?? ""),
        cell(bolt?.executeLatency ?? spout?.completeLatency ?? ""),
        cell(numbers?.failed ?? 0, (numbers?.failed ?? 0) > 0 ? "bad" : "plain"),
      ],
    },
    ...outputs.map(({ to, ":stream": stream, ":grouping": grouping }, index): Row => {
      const corner = index === outputs.length - 1 ? "└" : "│";
      const named = stream === "default" ? grouping : `${stream}: ${grouping}`;
      const rate = formatRate(rates.get(getEdgeKey(id, stream, to)), t);
      return {
        topology: topology.name,
        cells: [
          cell(`  ${corner}─ ${escapeControls(named)} ── ${rate} ──▶ ${escapeControls(to)}`, "accent"),
          cell(""),
          cell(""),
          cell(""),
        ],
      };
    }),
  ];
}

/** A rate needs two steps of a count. Before that it is unknown. */
function formatRate(rate: number | undefined, t: DashboardTranslator): string {
  return t("perSecond", { rate: rate === undefined ? "–" : formatShortNumber(rate) });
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
    windows.map(({ window, windowPretty, emitted, acked, failed, executeLatency, completeLatency }) => [
      window === allTime ? t("allTime") : windowPretty.replace(/ 0[hms]/g, ""),
      countText(emitted),
      countText(acked),
      countText(failed),
      executeLatency ?? completeLatency?.toFixed(3) ?? "–",
    ]),
  );
  const errors = component.componentErrors.slice(0, errorsShown).map((each): Line => {
    const where = formatAddress(model, each.errorHost, each.errorPort);
    const [error = ""] = splitLines(each.error);
    return [span(`✗ ${t("errorAgo", { seconds: each.errorLapsedSecs, where, error: escapeControls(error) })}`, "bad")];
  });
  const sizes = (["executors", "tasks"] as const).map((noun) => formatCountWithNoun(component[noun], noun, t));
  const name = topologies?.find(({ id }) => id === component.topologyId)?.name ?? component.name;
  return {
    crumbs: [escapeControls(name), `${escapeControls(component.id)} ${component.componentType}`],
    top: [...top, [span(sizes.join("   "), "dim")]],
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
          cell(each.executeLatency ?? each.completeLatency ?? ""),
        ],
      }),
    ),
    empty: t("nothing"),
    bottom: [
      ...(errors.length === 0 ? [[span(t("noError"), "dim")]] : errors),
      ...renderSparklines(model.curves, component.id, t),
    ],
  };
}
