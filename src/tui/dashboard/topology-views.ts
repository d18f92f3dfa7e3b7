/** The views of one topology: the graph as text, with the tuples in a second on each stream, and one component. This code is pure. */
import { visibleText } from "../../base/index.ts";
import { edgeKey, shortNumber, type UiGraph, type UiTopology } from "../../client/index.ts";
import { isSystemId } from "../../client/ui-picture.ts";
import { type Line, type Style, span } from "../cells.ts";
import { type ClusterModel, countText, markOf, placeText, shortTime } from "./model.ts";
import { curveLines } from "./sparklines.ts";
import { cell, counted, numberLines, type Row, type View, type Words } from "./view.ts";

const errorsShown = 3;
const workersShown = 3;
/** Storm's name for the window of all time. */
const allTime = ":all-time";

export function graphView(model: ClusterModel, say: Words): View {
  const { topology, graph, rates, curves, picture, topologies } = model;
  const columns = [
    { title: say("graph"), isWide: true },
    ...[say("capacity"), say("latency"), say("failed")].map((title) => ({ title, align: "right" as const })),
  ];
  if (topology === null || graph === null) {
    const empty = topologies !== null && topologies.length === 0 ? say("noTopology") : say("connecting");
    return { crumbs: [say("graph")], columns, rows: [], empty };
  }
  const rows = inOrder(graph).flatMap((id) => componentRows(id, topology, graph, rates, say));
  return {
    crumbs: [visibleText(topology.name), say("graph")],
    top: [head(topology, picture, say)],
    columns,
    rows,
    bottom: [...coreLines(model, say), ...curveLines(curves, null, say)],
  };
}

/** Shows the busiest workers. */
function coreLines(model: ClusterModel, say: Words): Line[] {
  const { threads = [], heldBack = [] } = model.cores ?? {};
  const busiest = (all: typeof threads): number => Math.max(...all.map(({ busyPercent }) => busyPercent));
  const workers = [...Map.groupBy(threads, ({ host, port }) => placeText(model, host, port))];
  const shown = workers.sort(([, a], [, b]) => busiest(b) - busiest(a)).slice(0, workersShown);
  return [
    ...shown.map(
      ([place, all]): Line => [
        span(say("threads", { place, busy: all.map(({ busyPercent }) => `${busyPercent}%`).join(" ") }), "dim"),
      ],
    ),
    ...heldBack
      .slice(0, 1)
      .flatMap(({ component, command }): Line[] => [
        [span(say(command === null ? "needsTasks" : "heldBack", { component: visibleText(component) }), "warn")],
        ...(command === null ? [] : [[span(visibleText(command), "accent")]]),
      ]),
  ];
}

function head(topology: UiTopology, picture: ClusterModel["picture"], say: Words): Line {
  const seen = picture.topologies.find(({ id }) => id === topology.id);
  const [beating, slots] = [seen?.beating.length ?? topology.workersTotal, seen?.slots.length ?? topology.workersTotal];
  const [mark, style] = markOf(topology.status, beating, slots);
  const facts = [
    `${beating}/${slots} ${say("workers")}${topology.isJava ? " (Java)" : ""}`,
    counted(topology.executorsTotal, "executors", say),
    counted(topology.tasksTotal, "tasks", say),
    `${say("uptime")} ${shortTime(topology.uptime)}`,
  ];
  return [span(`${mark} ${topology.status}`, style), span(`   ${facts.join("   ")}`)];
}

/** Puts each component after those that it reads from, as far as the graph has no cycle. */
function inOrder(graph: UiGraph): string[] {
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

function componentRows(
  id: string,
  topology: UiTopology,
  graph: UiGraph,
  rates: ClusterModel["rates"],
  say: Words,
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
  const executors = counted(numbers?.executors ?? 0, "executors", say);
  return [
    {
      target: { to: "component", topology: topology.id, component: id },
      topology: topology.name,
      cells: [
        cell(
          `${isFailing ? "✗" : mark} ${visibleText(id)}  ${graph[id]?.[":type"] ?? ""}  ${executors}`,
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
      const rate = rateText(rates.get(edgeKey(id, stream, to)), say);
      return {
        topology: topology.name,
        cells: [
          cell(`  ${corner}─ ${visibleText(named)} ── ${rate} ──▶ ${visibleText(to)}`, "accent"),
          cell(""),
          cell(""),
          cell(""),
        ],
      };
    }),
  ];
}

/** A rate needs two steps of a count. Before that it is unknown. */
function rateText(rate: number | undefined, say: Words): string {
  return say("perSecond", { rate: rate === undefined ? "–" : shortNumber(rate) });
}

export function componentView(model: ClusterModel, say: Words): View {
  const { component, topologies } = model;
  const isBolt = component?.componentType !== "spout";
  const titles = [
    "id",
    say("where"),
    say("uptime"),
    say("emitted"),
    say(isBolt ? "executed" : "acked"),
    say("failed"),
    ...(isBolt ? [say("capacity")] : []),
    say("latency"),
  ];
  const columns = titles.map((title, index) => ({
    title,
    align: index >= 3 ? ("right" as const) : ("left" as const),
    isWide: index === 1,
  }));
  if (component === null) {
    const empty = topologies !== null && topologies.length === 0 ? say("noTopology") : say("connecting");
    return { crumbs: [say("component")], columns, rows: [], empty };
  }
  const windows = component.boltStats ?? component.spoutSummary ?? [];
  const top = numberLines(
    ["", say("emitted"), say("acked"), say("failed"), say("latency")],
    windows.map(({ window, windowPretty, emitted, acked, failed, executeLatency, completeLatency }) => [
      window === allTime ? say("allTime") : windowPretty.replace(/ 0[hms]/g, ""),
      countText(emitted),
      countText(acked),
      countText(failed),
      executeLatency ?? completeLatency?.toFixed(3) ?? "–",
    ]),
  );
  const errors = component.componentErrors.slice(0, errorsShown).map((each): Line => {
    const where = placeText(model, each.errorHost, each.errorPort);
    const [error = ""] = each.error.split("\n");
    return [span(`✗ ${say("errorAgo", { seconds: each.errorLapsedSecs, where, error: visibleText(error) })}`, "bad")];
  });
  const name = topologies?.find(({ id }) => id === component.topologyId)?.name ?? component.name;
  return {
    crumbs: [visibleText(name), `${visibleText(component.id)} ${component.componentType}`],
    top: [
      ...top,
      [span(`${counted(component.executors, "executors", say)}   ${counted(component.tasks, "tasks", say)}`, "dim")],
    ],
    columns,
    rows: component.executorStats.map(
      (each): Row => ({
        topology: name,
        cells: [
          cell(each.id),
          cell(placeText(model, each.host, each.port)),
          cell(shortTime(each.uptime)),
          cell(countText(each.emitted)),
          cell(countText(isBolt ? (each.executed ?? 0) : each.acked)),
          cell(countText(each.failed), each.failed > 0 ? "bad" : "plain"),
          ...(isBolt ? [cell(each.capacity ?? "")] : []),
          cell(each.executeLatency ?? each.completeLatency ?? ""),
        ],
      }),
    ),
    empty: say("nothing"),
    bottom: [
      ...(errors.length === 0 ? [[span(say("noError"), "dim")]] : errors),
      ...curveLines(model.curves, component.id, say),
    ],
  };
}
