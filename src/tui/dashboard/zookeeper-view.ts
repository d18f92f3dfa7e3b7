/** View 5 shows the ensemble's leader, ZooKeeper's tree, and the sessions with their owners. This code is pure. */
import { escapeControls } from "../../platform/base/index.ts";
import { fit, type Line, span } from "../cells.ts";
import type { DashboardTranslator } from "./messages.ts";
import { type ClusterModel, formatAddress } from "./model.ts";
import { getMemberMark } from "./overview-view.ts";
import type { UiState } from "./state.ts";
import { cell, type Row, renderNumbers, type View } from "./view.ts";

type Session = NonNullable<ClusterModel["sessions"]>[number];

const dataLinesMax = 200;
/** The fields of a znode's stat that are shown. */
const statShown = ["version", "numChildren", "dataLength", "ephemeralOwner"];
/** The longest mode is `not serving`. */
const modeWidth = 11;

export function buildZooKeeperView(model: ClusterModel, { znode: path }: UiState, t: DashboardTranslator): View {
  const { members, znode } = model;
  const top = members.map(({ server, mode, zxid, connections }): Line => {
    const mark = getMemberMark(mode);
    const facts = zxid === null ? "" : `  zxid ${zxid}  ${t("connections")} ${connections ?? 0}`;
    const label = mode === "no answer" ? t("down") : mode;
    return [span(`${mark} ${server}  ${fit(label, modeWidth)}`, mark === "✗" ? "bad" : "good"), span(facts)];
  });
  // Do not show the previous znode after the path has changed.
  const here = znode?.path === path ? znode : undefined;
  const prefix = path === "/" ? "/" : `${path}/`;
  const children = (here?.children ?? []).map(
    (name): Row => ({ target: { to: "znode", path: `${prefix}${name}` }, cells: [cell(`${escapeControls(name)}/`)] }),
  );
  const data = here === undefined || here.data === null || here.data === "" ? [] : formatData(here.data);
  const stat = here === undefined ? "" : statShown.map((name) => `${name} ${here.stat[name] ?? "–"}`).join("   ");
  return {
    crumbs: ["ZooKeeper", escapeControls(path)],
    top: [...top, [span(stat)]],
    columns: [{ title: `${t("znode")} ${escapeControls(path)}`, isWide: true }],
    rows: [...children, ...data.map((line): Row => ({ cells: [cell(escapeControls(line), "accent")] }))],
    empty: znode === null ? t("noZnode") : t("nothing"),
    bottom: renderSessions(model, t),
  };
}

function formatData(data: unknown): string[] {
  const text = typeof data === "string" ? data : JSON.stringify(data, null, 2);
  return text.split("\n").slice(0, dataLinesMax);
}

/** Renders the sessions, starting with those that own ephemeral znodes. */
function renderSessions(model: ClusterModel, t: DashboardTranslator): Line[] {
  const { sessions } = model;
  if (sessions === undefined) return [];
  if (sessions === null) return [[span(t("noSessions"))]];
  const held = [...sessions].sort((a, b) => b.ephemerals.length - a.ephemerals.length);
  return renderNumbers(
    [t("sessions", { count: sessions.length }), "id", t("server"), t("timeout"), t("ephemerals")],
    held.map((session) => [
      describeOwner(session, model, t),
      session.id,
      session.server,
      String(session.timeoutMs / 1000),
      String(session.ephemerals.length),
    ]),
  );
}

/** Identifies a daemon's session by the ephemeral znode that the daemon registered. */
function describeOwner({ ephemerals }: Session, model: ClusterModel, t: DashboardTranslator): string {
  const { snapshot } = model;
  const supervisor = snapshot.supervisors.find(({ id }) =>
    ephemerals.some((path) => path.endsWith(`/supervisors/${id}`)),
  );
  if (supervisor !== undefined) return `supervisor ${formatAddress(model, supervisor.host, null)}`;
  // The znode name of Apache Storm's nimbus has no port.
  const nimbus = snapshot.nimbuses.find(({ host, port }) =>
    [host, `${host}:${port}`].some((name) => ephemerals.some((path) => path.endsWith(`/nimbuses/${name}`))),
  );
  return nimbus === undefined ? t("otherSession") : `nimbus ${formatAddress(model, nimbus.host, null)}`;
}
