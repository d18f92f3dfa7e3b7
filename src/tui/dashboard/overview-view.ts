/** View 1 shows the nodes with their processes, the topologies that need attention, and the latest events. This code is pure. */
import { escapeControls } from "../../platform/base/index.ts";
import type { UiSnapshotTopology } from "../../storm/client/index.ts";
import { type Line, type Span, span } from "../cells.ts";
import { renderEvent } from "./events-view.ts";
import { type ClusterModel, formatUptime, getStatusMark, sortByUrgency, topologiesShown } from "./model.ts";
import type { UiState } from "./state.ts";
import { cell, type DashboardTranslator, type Row, renderNumbers, type View } from "./view.ts";

export function buildOverviewView(model: ClusterModel, { zoom }: UiState, t: DashboardTranslator): View {
  const { snapshot, supervisors, members, nodes } = model;
  const hosts = new Set([
    ...nodes.map(({ host }) => host),
    ...snapshot.nimbuses.map(({ host }) => host),
    ...snapshot.supervisors.map(({ host }) => host),
    ...members.map(({ server }) => findNodeHost(model, server)),
  ]);
  const rows = [...hosts].map((host): Row => {
    const node = nodes.find((each) => each.host === host)?.name;
    const supervised = snapshot.supervisors.filter((each) => each.host === host);
    const uptime = formatUptime(supervisors.find((each) => each.host === host)?.uptime ?? "");
    return {
      ...(node === undefined ? {} : { node }),
      cells: [
        cell(node ?? host, "bold"),
        renderNimbusCell(model, host, t),
        supervised.length === 0 ? cell("–", "dim") : cell(`● ${t("up")}${uptime === "" ? "" : ` ${uptime}`}`, "good"),
        renderMemberCell(model, host),
        renderSlotsCell(model, host),
      ],
    };
  });
  const total = snapshot.supervisors.reduce((sum, { slots }) => sum + slots, 0);
  const used = snapshot.topologies.reduce((sum, { slots }) => sum + slots.length, 0);
  const columns = [t("node"), "nimbus", "supervisor", "ZooKeeper", t("slots")].map((title, index) => ({
    title,
    isWide: index === 4,
  }));
  const topologies = sortByUrgency(snapshot);
  const shown = zoom === "below" ? topologies : topologies.slice(0, topologiesShown);
  const more = topologies.length - shown.length;
  return {
    crumbs: [t("overview")],
    top: [[span(t("used", { used, total }))]],
    columns,
    rows,
    empty: t("noNode"),
    bottom: [
      ...(topologies.length === 0
        ? [[span(t("topologies"), "bold")], [span(`  ${t("noTopology")}`, "dim")]]
        : renderTopologies(model, shown, t)),
      ...(more > 0 ? [[span(`  ${t("more", { more })}`, "dim")]] : []),
      ...(model.events.length === 0 ? [] : [[span(t("events"), "bold")]]),
      ...model.events.slice(0, eventsShown).map((each): Line => [span("  "), ...renderEvent(model, each, t)]),
    ],
  };
}

const eventsShown = 30;

/** Shows how long a topology takes for a whole tuple tree, and which bolt is nearest to its limit. */
function renderTopologies(
  { loads }: ClusterModel,
  shown: readonly UiSnapshotTopology[],
  t: DashboardTranslator,
): Line[] {
  const rows = shown.map(({ id, name, status, beating, slots }) => {
    const [mark, style] = getStatusMark(status, beating.length, slots.length);
    const { latencyMs = null, busiest = null } = loads.get(id) ?? {};
    return [
      cell(`${mark} ${escapeControls(name)}${status === "ACTIVE" ? "" : ` ${status}`}`, style),
      cell(`${beating.length}/${slots.length}`, beating.length < slots.length ? "bad" : "plain"),
      cell(latencyMs ?? ""),
      cell(
        busiest === null ? "" : `${escapeControls(busiest.bolt)} ${busiest.capacity.toFixed(3)}`,
        (busiest?.capacity ?? 0) >= 1 ? "bad" : "plain",
      ),
    ];
  });
  return renderNumbers([t("topologies"), t("workers"), t("complete"), t("busiest")], rows);
}

function renderNimbusCell(
  { snapshot: { nimbuses, leader } }: ClusterModel,
  host: string,
  t: DashboardTranslator,
): Span {
  if (!nimbuses.some((each) => each.host === host)) return cell("–", "dim");
  return leader?.host === host ? cell(`● ${t("leader")}`, "good") : cell(`○ ${t("standby")}`, "plain");
}

function renderMemberCell(model: ClusterModel, host: string): Span {
  const here = model.members.filter(({ server }) => findNodeHost(model, server) === host);
  if (here.length === 0) return cell("–", "dim");
  const text = here.map(({ mode }) => `${getMemberMark(mode)} ${mode}`).join(" ");
  return cell(text, here.some(({ mode }) => getMemberMark(mode) === "✗") ? "bad" : "good");
}

export function getMemberMark(mode: string): string {
  if (mode === "leader" || mode === "standalone") return "●";
  return mode === "follower" || mode === "observer" ? "○" : "✗";
}

/**
 * Shows a mark for each slot: used, silent (used, but without heartbeats) or free. If there are many slots, they are counted, but silent
 * ones are still named.
 */
function renderSlotsCell({ snapshot }: ClusterModel, host: string): Span {
  const total = snapshot.supervisors.filter((each) => each.host === host).reduce((sum, { slots }) => sum + slots, 0);
  const used = snapshot.topologies.flatMap(({ slots, beating }) =>
    slots
      .filter((slot) => slot.host === host)
      .map(({ port }) => ({ port, isAlive: beating.some((each) => each.host === host && each.port === port) })),
  );
  used.sort((a, b) => a.port - b.port);
  const silent = used.filter(({ isAlive }) => !isAlive);
  const free = Math.max(0, total - used.length);
  const style = silent.length > 0 ? "bad" : "plain";
  if (total <= slotsShown) {
    const marks = used.map(({ port, isAlive }) => `${isAlive ? "■" : "✗"}${port}`);
    return cell([...marks, "□".repeat(free)].join(" "), style);
  }
  const named = silent.slice(0, silentShown).map(({ port }) => `✗${port}`);
  const more = silent.length > silentShown ? [`✗×${silent.length}`] : named;
  return cell([...more, `■×${used.length - silent.length}`, `□×${free}`].join(" "), style);
}

const slotsShown = 4;
const silentShown = 2;

/** Servers may share an address or a port. The other of the two then tells which node a server is on. */
function findNodeHost({ nodes }: ClusterModel, server: string): string {
  const port = Number(/:(\d+)$/.exec(server)?.[1] ?? 0);
  const host = server.replace(/:\d+$/, "").replace(/^\[(.*)\]$/, "$1");
  const owners = nodes.filter(({ zooKeeperPorts }) => zooKeeperPorts.includes(port));
  return (owners.find((node) => node.host === host) ?? owners[0])?.host ?? host;
}
