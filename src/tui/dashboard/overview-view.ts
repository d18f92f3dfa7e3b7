/**
 * View 1 shows the nodes with their daemons, the problems, the topologies, and the latest events.
 * This code is pure.
 */

import { escapeControls } from "../../platform/base/index.ts";
import { type DescribedDaemon, describeFunctionServers, findDaemonSeverity } from "../../storm/health/report.ts";
import { listSlotStates } from "../../storm/health/slot-states.ts";
import { type Line, type Span, span } from "../cells.ts";
import { renderEvent } from "./events-view.ts";
import type { DashboardTranslator } from "./messages.ts";
import { type ClusterModel, formatSlotUse, formatUptime, topologiesShown } from "./model.ts";
import {
  describeTopologyStatus,
  getDaemonMark,
  getTopologyMark,
  renderProblems,
  sortByUrgency,
} from "./problem-marks.ts";
import type { UiState } from "./state.ts";
import { cell, type Row, renderNumbers, type View } from "./view.ts";

/** The roles that get their own column. All other daemons share one. */
export const mainRoles = ["nimbus", "supervisor", "zookeeper"];

export function buildOverviewView(model: ClusterModel, { zoom }: UiState, t: DashboardTranslator): View {
  const { health, nodes } = model;
  const hosts = new Map([
    ...nodes.map(({ name, host }) => [name, host] as const),
    ...health.daemons.map(({ node, host }) => [node, host] as const),
  ]);
  const rows = [...hosts].map(([node, host]): Row => {
    const daemons = health.daemons.filter((each) => each.node === node);
    return {
      ...(nodes.some(({ name }) => name === node) && { node }),
      host,
      cells: [
        cell(escapeControls(node), "bold"),
        ...mainRoles.map((role) =>
          renderDaemonsCell(
            model,
            daemons.filter((each) => each.role === role),
            t,
          ),
        ),
        renderSlotsCell(model, host),
        renderDaemonsCell(
          model,
          daemons.filter(({ role }) => !mainRoles.includes(role)),
          t,
        ),
      ],
    };
  });
  const columns = [
    ...[t("node"), "nimbus", "supervisor", "ZooKeeper", t("slots")].map((title) => ({ title })),
    { title: t("otherDaemons"), isWide: true },
  ];
  return {
    crumbs: [t("overview")],
    top: [[span(formatSlotUse(model, t))]],
    columns,
    rows,
    empty: t("noNode"),
    bottom: [
      ...renderProblems(model, t),
      ...renderTopologies(model, zoom === "below", t),
      ...(model.events.length === 0 ? [] : [[span(t("events"), "heading")]]),
      ...model.events.slice(0, eventsShown).map((each): Line => [span("  "), ...renderEvent(model, each, t)]),
    ],
  };
}

const eventsShown = 30;
const functionsShown = 3;

/** Shows each topology's complete latency, and the bolt with the highest capacity. */
export function renderTopologies(model: ClusterModel, isAll: boolean, t: DashboardTranslator): Line[] {
  const topologies = sortByUrgency(model);
  const functions = renderFunctions(model, isAll, t);
  if (topologies.length === 0) return [[span(t("noTopology"))], ...functions];
  const shown = isAll ? topologies : topologies.slice(0, topologiesShown);
  const more = topologies.length - shown.length;
  const rows = shown.map(({ id, name, status, liveWorkers, slots }) => {
    const [mark, style] = getTopologyMark(model, { name, status });
    const state = describeTopologyStatus(model, { name, status }, t);
    const { latencyMs = null, busiest = null } = model.loads.get(id) ?? {};
    return [
      cell(`${mark} ${escapeControls(name)}${state === "ACTIVE" ? "" : ` ${state}`}`, style),
      cell(`${liveWorkers.length}/${slots.length}`, liveWorkers.length < slots.length ? style : "plain"),
      cell(latencyMs ?? ""),
      cell(
        busiest === null ? "" : `${escapeControls(busiest.bolt)} ${busiest.capacity.toFixed(3)}`,
        (busiest?.capacity ?? 0) >= 1 ? "bad" : "plain",
      ),
    ];
  });
  const table = renderNumbers([t("name"), t("workers"), t("complete"), t("busiest")], rows);
  return [...table, ...renderMore(more, t), ...functions];
}

/** Shows each DRPC function, its topology, and the servers where it is available. */
export function renderFunctions({ health }: ClusterModel, isAll: boolean, t: DashboardTranslator): Line[] {
  const { drpcFunctions } = health;
  const shown = isAll ? drpcFunctions : drpcFunctions.slice(0, functionsShown);
  const lines = shown.map((each): Line => {
    const servers = describeFunctionServers(each)[t.language];
    const text = t("drpcFunction", { name: each.name, topologies: each.topologies.join(", ") || "–", servers });
    return [span(escapeControls(text), each.servers?.length === 0 ? "warn" : "plain")];
  });
  return [...lines, ...renderMore(drpcFunctions.length - shown.length, t)];
}

function renderMore(more: number, t: DashboardTranslator): Line[] {
  return more > 0 ? [[span(`  ${t("more", { more })}`)]] : [];
}

function renderDaemonsCell(model: ClusterModel, daemons: readonly DescribedDaemon[], t: DashboardTranslator): Span {
  const marks = daemons.map((daemon) => getDaemonMark(model, daemon));
  const texts = daemons.map(
    (daemon, index) => `${marks[index]?.[0]} ${describeDaemon(model, daemon, t) || daemon.title}`,
  );
  const style = (["bad", "warn", "good"] as const).find((each) => marks.some(([, own]) => own === each));
  return cell(escapeControls(texts.join(" ")) || "–", style ?? "dim");
}

/** Returns the state of a nimbus, supervisor or ZooKeeper server, such as `leader`. Returns "" for other daemons. */
export function describeDaemon(model: ClusterModel, daemon: DescribedDaemon, t: DashboardTranslator): string {
  const { role, host, mode, isUp } = daemon;
  if (!mainRoles.includes(role)) return "";
  if (!isUp) return findDaemonSeverity(model.health.problems, daemon) === null ? "?" : t("down");
  if (mode !== null) return mode === "standby" || mode === "leader" ? t(mode) : mode;
  return `${t("up")} ${formatUptime(model.supervisors.find((each) => each.host === host)?.uptime ?? "")}`.trimEnd();
}

export function getMemberMark(mode: string): string {
  if (mode === "leader" || mode === "standalone") return "●";
  return mode === "follower" || mode === "observer" ? "○" : "✗";
}

/**
 * Shows a symbol per slot: used, silent (used, without heartbeats) or free. Many slots are shown as counts, but silent
 * ones are always listed.
 */
export function renderSlotsCell(model: ClusterModel, host: string): Span {
  const { used, free } = listSlots(model, host);
  const silent = used.filter(({ mark }) => mark === "✗");
  const style = silent.length > 0 ? "bad" : "plain";
  if (used.length + free <= slotsShown) {
    const marks = used.map(({ port, mark }) => `${mark}${port}`);
    return cell([...marks, "□".repeat(free)].join(" "), style);
  }
  const named = silent.slice(0, silentShown).map(({ port }) => `✗${port}`);
  const more = silent.length > silentShown ? [`✗×${silent.length}`] : named;
  const unknown = used.filter(({ mark }) => mark === "?").length;
  const counts = [...(unknown > 0 ? [`?×${unknown}`] : []), `■×${used.length - silent.length - unknown}`, `□×${free}`];
  return cell([...more, ...counts].join(" "), style);
}

/** Returns the used slots of a host, and the number of its free ones. */
export function listSlots({ snapshot, health }: ClusterModel, host: string) {
  const total = snapshot.supervisors.filter((each) => each.host === host).reduce((sum, { slots }) => sum + slots, 0);
  const used = snapshot.topologies.flatMap((topology) =>
    listSlotStates({ ...topology, slots: topology.slots.filter((slot) => slot.host === host) }, health).map(
      ({ port, state }) => ({ port, topology: topology.name, mark: slotMarks[state] }),
    ),
  );
  return { used: used.sort((a, b) => a.port - b.port), free: Math.max(0, total - used.length) };
}

const slotMarks = { used: "■", starting: "◐", dead: "✗", unknown: "?" } as const;
const slotsShown = 4;
const silentShown = 2;
