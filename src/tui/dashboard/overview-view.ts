/**
 * View 1 shows the nodes with their processes, the topologies that need attention, and the latest events.
 * This code is pure.
 */
import { escapeControls } from "../../platform/base/index.ts";
import { type Line, type Span, span } from "../cells.ts";
import { renderEvent } from "./events-view.ts";
import {
  type ClusterModel,
  formatSlotUse,
  formatUptime,
  getStatusMark,
  sortByUrgency,
  topologiesShown,
} from "./model.ts";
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
      host,
      cells: [
        cell(node ?? host, "bold"),
        renderNimbusCell(model, host, t),
        supervised.length === 0
          ? renderAbsentCell(model, host, "supervisor", t)
          : cell(`● ${t("up")}${uptime === "" ? "" : ` ${uptime}`}`, "good"),
        renderMemberCell(model, host),
        renderSlotsCell(model, host),
      ],
    };
  });
  const columns = [t("node"), "nimbus", "supervisor", "ZooKeeper", t("slots")].map((title, index) => ({
    title,
    isWide: index === 4,
  }));
  return {
    crumbs: [t("overview")],
    top: [[span(formatSlotUse(model, t))]],
    columns,
    rows,
    empty: t("noNode"),
    bottom: [
      ...renderTopologies(model, zoom === "below", t),
      ...(model.events.length === 0 ? [] : [[span(t("events"), "heading")]]),
      ...model.events.slice(0, eventsShown).map((each): Line => [span("  "), ...renderEvent(model, each, t)]),
    ],
  };
}

const eventsShown = 30;

/** Shows how long a topology takes for a whole tuple tree, and which bolt is nearest to its limit. */
export function renderTopologies({ snapshot, loads }: ClusterModel, isAll: boolean, t: DashboardTranslator): Line[] {
  const topologies = sortByUrgency(snapshot);
  if (topologies.length === 0) return [[span(t("noTopology"))]];
  const shown = isAll ? topologies : topologies.slice(0, topologiesShown);
  const more = topologies.length - shown.length;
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
  const table = renderNumbers([t("name"), t("workers"), t("complete"), t("busiest")], rows);
  return more > 0 ? [...table, [span(`  ${t("more", { more })}`)]] : table;
}

/** The events tell whether the node has had such a daemon. */
function renderAbsentCell(
  { events }: ClusterModel,
  host: string,
  role: "nimbus" | "supervisor",
  t: DashboardTranslator,
): Span {
  const isLost = events.some((each) => each.event === `${role}-lost` && each.host === host);
  return isLost ? cell(`✗ ${t("gone")}`, "bad") : cell("–", "dim");
}

function renderNimbusCell(model: ClusterModel, host: string, t: DashboardTranslator): Span {
  const { nimbuses, leader } = model.snapshot;
  if (!nimbuses.some((each) => each.host === host)) return renderAbsentCell(model, host, "nimbus", t);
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
 * Shows a mark for each slot: used, silent (used, but without heartbeats) or free.
 * If there are many slots, they are counted, but silent ones are still named.
 */
function renderSlotsCell(model: ClusterModel, host: string): Span {
  const { used, free } = listSlots(model, host);
  const silent = used.filter(({ isAlive }) => !isAlive);
  const style = silent.length > 0 ? "bad" : "plain";
  if (used.length + free <= slotsShown) {
    const marks = used.map(({ port, isAlive }) => `${isAlive ? "■" : "✗"}${port}`);
    return cell([...marks, "□".repeat(free)].join(" "), style);
  }
  const named = silent.slice(0, silentShown).map(({ port }) => `✗${port}`);
  const more = silent.length > silentShown ? [`✗×${silent.length}`] : named;
  return cell([...more, `■×${used.length - silent.length}`, `□×${free}`].join(" "), style);
}

/** Returns the used slots of a host, and the number of its free ones. */
export function listSlots({ snapshot }: ClusterModel, host: string) {
  const total = snapshot.supervisors.filter((each) => each.host === host).reduce((sum, { slots }) => sum + slots, 0);
  const used = snapshot.topologies.flatMap(({ name: topology, slots, beating }) =>
    slots
      .filter((slot) => slot.host === host)
      .map(({ port }) => ({
        port,
        topology,
        isAlive: beating.some((each) => each.host === host && each.port === port),
      })),
  );
  return { used: used.sort((a, b) => a.port - b.port), free: Math.max(0, total - used.length) };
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
